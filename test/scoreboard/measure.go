package main

import (
	"context"
	"fmt"
	"runtime"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/tune"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

const (
	readyAfter = 2 * time.Minute
	// perReplica is the metric's value at a load that needs one replica.
	perReplica = 100
	// A hand-set HPA has this target, in percent of a pod's request, and this minimum.
	handSetTarget, handSetMinimum = 60, 2
)

// workload is a load under an HPA without a behavior.
func workload(l *loads.Load, target int, minimum int32, capacity float64) *tune.Workload {
	a := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{
		MinReplicas: minimum, MaxReplicas: maxReplicas,
		Metrics: []v1alpha1.MetricSpec{{Name: metric, MetricProfileRef: metric, TargetPerReplica: strconv.Itoa(target)}},
	}}
	v1alpha1.Default(a, v1alpha1.Defaults{})
	history := make([]simulate.Load, len(l.Values))
	for i, value := range l.Values {
		history[i].Value = value * perReplica
	}
	return &tune.Workload{
		AutoScaler: a, Profiles: []*v1alpha1.MetricProfile{{Spec: v1alpha1.MetricProfileSpec{Semantics: v1alpha1.SemanticsTotal}}},
		HPA: &tune.HPA{}, Metrics: []tune.Metric{{Load: history, Capacity: capacity}},
		Start: l.Start, Step: l.Step, ReadyAfter: readyAfter,
	}
}

// settingsResult has the advice with default flags, and with the request stated as the pods' capacity.
type settingsResult struct{ byDefault, tested *tune.Result }

// recommend searches for better settings than those of a hand-set HPA on CPU, whose pods are limited to their request.
func recommend(ctx context.Context, l *loads.Load) (r settingsResult, err error) {
	w := workload(l, handSetTarget, handSetMinimum, 0)
	w.Profiles[0].Spec.PerPod = &v1alpha1.PerPodQuery{Resource: v1alpha1.ResourceCPU, RelativeToRequest: true}
	w.Metrics[0].Ceiling = perReplica
	if r.byDefault, err = tune.Search(ctx, w, tune.Options{}); err != nil {
		return r, err
	}
	w.Metrics[0].Capacity, w.Metrics[0].IsTested = perReplica, true
	r.tested, err = tune.Search(ctx, w, tune.Options{})
	return r, err
}

// forecastResult has the figures of the later days.
type forecastResult struct {
	// plain is an HPA with default settings, and forecast an AutoScaler with the same settings and a forecast.
	plain, forecast tune.Figures
	// tuned is the cheapest HPA with the shortage of the forecast as its budget.
	tuned tune.Figures
}

// compareForecast takes any load above the tolerance for a shortage, as a replay does by default.
func compareForecast(ctx context.Context, l *loads.Load) (forecastResult, error) {
	w := workload(l, perReplica, minReplicas, capacity*perReplica)
	w.AutoScaler.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastScale}
	with, err := tune.Evaluate(ctx, w)
	if err != nil {
		return forecastResult{}, err
	}
	w.AutoScaler.Spec.Forecast = nil
	r, err := tune.Search(ctx, w, tune.Options{MaxShortage: new(with.Later.ShortagePerDay()), OwnKindOnly: true})
	if err != nil {
		return forecastResult{}, err
	}
	return forecastResult{plain: r.Today.Later, forecast: with.Later, tuned: r.HPA.Later}, nil
}

// measureAll measures the loads in parallel. The results are in their order.
func measureAll[R any](ctx context.Context, all []loads.Load, measure func(context.Context, *loads.Load) (R, error)) ([]R, error) {
	for i := range all {
		if all[i].Length() < tune.MinHistory {
			return nil, fmt.Errorf("%s: covers %.1f days, but at least %d are needed; leave the file out", all[i].Name, all[i].Length().Hours()/24, tune.MinHistory/day)
		}
	}
	results := make([]R, len(all))
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(runtime.GOMAXPROCS(0))
	for i := range all {
		g.Go(func() (err error) {
			if results[i], err = measure(ctx, &all[i]); err != nil {
				return fmt.Errorf("%s: %w", all[i].Name, err)
			}
			return nil
		})
	}
	return results, g.Wait()
}
