package replay

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/tune"
)

// baseline is another autoscaler that the AutoScaler is compared with.
type baseline struct {
	// name identifies it in CSV and JSON, and label in the reports for people.
	name, label string
	// kind is set for one from a file.
	kind       string
	autoscaler simulate.Autoscaler
}

// The values of --compare that are not file names.
const defaultHPA, forecast = "hpa", "forecast"

func (o *options) baselines(ctx context.Context, s *scenario) ([]baseline, error) {
	taken := map[string]bool{s.autoscaler.Name: true}
	var all []baseline
	for _, with := range o.compare {
		r, err := o.baseline(ctx, s, with)
		if err != nil {
			return nil, fmt.Errorf("--compare %s: %w", with, err)
		}
		r.label = r.labelFor(with, s.autoscaler.Name, taken[r.name])
		for taken[r.name] {
			r.name += " (" + cli.Escape(with) + ")"
		}
		taken[r.name] = true
		all = append(all, r)
	}
	return all, nil
}

// labelFor says what a baseline is. One whose name is taken is called after its file.
func (b baseline) labelFor(with, subject string, isNameTaken bool) string {
	switch {
	case with == forecast:
		return subject + " with forecast"
	case with == defaultHPA:
		return defaultHPA
	case isNameTaken:
		return b.kind + " in " + cli.Escape(with)
	}
	return b.kind + " " + b.name
}

func metricNames(a *v1alpha1.AutoScaler) []string {
	names := make([]string, len(a.Spec.Metrics))
	for i := range names {
		names[i] = a.Spec.Metrics[i].Name
	}
	return names
}

func (o *options) baseline(ctx context.Context, s *scenario, with string) (baseline, error) {
	switch with {
	case defaultHPA:
		return s.equivalentHPA()
	case forecast:
		if !s.isAutoScaler() {
			return baseline{}, errors.New("only an AutoScaler has a forecast; draft one with kubectl autoscaler handover --metrics=profiles, and replay that")
		}
		return baseline{name: forecast, autoscaler: simulate.NewPolicy(s.autoscaler, s.profiles, inOrder(len(s.profiles))).Forecast(o.readyAfter)}, nil
	}
	return o.baselineFromFile(ctx, s, with)
}

// equivalentHPA returns an HPA with the autoscaler's bounds and targets, and the default behavior.
func (s *scenario) equivalentHPA() (baseline, error) {
	metrics := s.autoscaler.Spec.Metrics
	if len(metrics) == 0 {
		return baseline{}, errors.New("the AutoScaler has no metric for an HPA to follow")
	}
	if i := slices.IndexFunc(inOrder(len(metrics)), s.isBacklog); i >= 0 {
		return baseline{}, fmt.Errorf("metric %q is a backlog, which an HPA does not support; pass your own HPA as a file", metrics[i].Name)
	}
	model, err := tune.ModelHPA(s.autoscaler, nil, inOrder(len(metrics)))
	return baseline{name: defaultHPA, autoscaler: model}, err
}

func (o *options) baselineFromFile(ctx context.Context, s *scenario, with string) (baseline, error) {
	// The file may use the profiles of the replayed autoscaler, even if those are in a cluster.
	platform := *s.platform
	platform.ChartProfiles = maps.Clone(platform.ChartProfiles)
	for _, p := range s.profiles {
		if p != nil {
			platform.ChartProfiles[p.Name] = p
		}
	}
	file := input.Flags{Files: input.Files{Names: []string{with}}, Kinds: input.AllKinds}
	found, err := file.FindInFiles(ctx, &input.Request{Stdin: o.streams.In, Platform: &platform, Base: s.inventory, KeepsOtherNamespaces: true}, s.object.GetNamespace())
	if err != nil {
		return baseline{}, err
	}
	if all := len(found.Objects); all > 1 {
		found.Objects = slices.DeleteFunc(found.Objects, func(o input.Object) bool { return !s.hasWorkloadOf(o) })
		if len(found.Objects) != 1 {
			return baseline{}, fmt.Errorf("it has %d autoscalers, and %d of them scale %q; put the one to compare with in a file of its own",
				all, len(found.Objects), s.object.WorkloadName())
		}
	}
	other, err := o.describe(ctx, found)
	if err != nil {
		return baseline{}, err
	}
	indexes, err := s.metricIndexes(other)
	if err != nil {
		return baseline{}, err
	}
	model, err := other.model(indexes)
	if policy, isPolicy := model.(*simulate.Policy); isPolicy && other.autoscaler.ForecastMode() == v1alpha1.ForecastScale {
		policy.Forecast(o.readyAfter)
	}
	return baseline{name: other.autoscaler.Name, kind: other.kind(), autoscaler: model}, err
}

// hasWorkloadOf reports whether another autoscaler names the same workload. A manifest may omit its namespace.
func (s *scenario) hasWorkloadOf(other input.Object) bool {
	own, theirs := s.object.GetNamespace(), other.GetNamespace()
	return other.WorkloadName() == s.object.WorkloadName() && (own == theirs || own == "" || theirs == "")
}

// metricIndexes finds the recorded metric for each of another autoscaler's. CPU and memory go by what they measure,
// because a percentage cannot stand in for cores. Others go by name, which is ignored if both sides have one metric.
func (s *scenario) metricIndexes(other *scenario) ([]int, error) {
	own, theirs := s.autoscaler.Spec.Metrics, other.autoscaler.Spec.Metrics
	var indexes []int
	for j := range theirs {
		name, wanted := theirs[j].Name, other.usage(j)
		if id := theirs[j].SourceMetric(); id != nil && !other.isAutoScaler() {
			name = id.Name
		}
		i := slices.IndexFunc(inOrder(len(own)), func(i int) bool {
			usage := s.usage(i)
			if usage.Resource != "" && wanted.Resource != "" {
				return usage == wanted
			}
			id := own[i].SourceMetric()
			return own[i].Name == name || id != nil && id.Name == name || len(own) == 1 && len(theirs) == 1 && usage == wanted
		})
		switch {
		case i < 0:
			return nil, fmt.Errorf("no load is recorded for its metric %q in the unit of its target; the replayed metrics are [%s]", name, strings.Join(metricNames(s.autoscaler), ", "))
		case other.isBacklog(j) && !s.isBacklog(i):
			return nil, fmt.Errorf("metric %q is a backlog there, and the recording has no arrivals", name)
		}
		indexes = append(indexes, i)
	}
	return indexes, nil
}
