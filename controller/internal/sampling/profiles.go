package sampling

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/memo"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

const noHistoryOfPodLevel = "the pods have pod-level requests, which kube-state-metrics does not export; " +
	"use a MetricProfile with an absolute target, such as the chart's cpu-cores"

// profile returns a MetricProfile, or an invalid sample where it cannot be used.
func (r *Reader) profile(ctx context.Context, a *v1alpha1.AutoScaler, name string) (*v1alpha1.MetricProfile, scaling.Sample, error) {
	var p v1alpha1.MetricProfile
	err := r.Client.Get(ctx, types.NamespacedName{Name: name}, &p, client.UnsafeDisableDeepCopy)
	switch {
	case apierrors.IsNotFound(err):
		r.Validations.delete(name)
		return nil, invalid(v1alpha1.ReasonProfileNotFound, fmt.Sprintf("there is no MetricProfile %q", name)), nil
	case err != nil:
		return nil, scaling.Sample{}, err
	}
	if wrong := r.Validations.validate(&p); wrong != "" {
		return &p, invalid(v1alpha1.ReasonProfileInvalid, fmt.Sprintf("MetricProfile %q: %s", name, wrong)), nil
	}
	if !p.Allows(a.Namespace) {
		return &p, invalid(v1alpha1.ReasonProfileForbidden, fmt.Sprintf("MetricProfile %q does not allow namespace %q", name, a.Namespace)), nil
	}
	return &p, scaling.Sample{}, nil
}

// profileQueries are the queries for the present load of a metric with a MetricProfile.
type profileQueries struct {
	total prometheus.MetricQuery
	// perPod is nil if the profile has none.
	perPod *prometheus.MetricQuery
	err    error
}

// queryInputs identifies what a metric's queries are made from.
type queryInputs struct {
	generation int64
	profile    memo.Version
}

func (e *reading) profileQueries(i int) profileQueries {
	a, profile := e.AutoScaler, e.Inputs[i].Profile
	if len(e.state.queries) != len(e.Inputs) {
		e.state.queries = make([]memo.Of[queryInputs, profileQueries], len(e.Inputs))
	}
	return e.state.queries[i].Get(queryInputs{a.Generation, memo.VersionOf(profile)}, func() (q profileQueries) {
		if q.total, q.err = spec.MetricQuery(a, i, profile); q.err == nil && profile.Spec.PerPod != nil {
			q.perPod = new(prometheus.MetricQuery)
			*q.perPod, q.err = spec.PodQuery(a, i, profile)
		}
		return q
	})
}

// queryError is the sample of a metric that cannot be queried.
func queryError(p *v1alpha1.MetricProfile, err error) scaling.Sample {
	reason := v1alpha1.ReasonProfileInvalid
	if parameters := (*spec.ParameterError)(nil); errors.As(err, &parameters) {
		reason = v1alpha1.ReasonParametersInvalid
	}
	return invalid(reason, fmt.Sprintf("MetricProfile %q: %v", p.Name, err))
}

// Validations caches the validation of MetricProfiles, because parsing the same queries at
// each evaluation would be most of the work. The zero value is ready.
type Validations struct {
	mu     sync.Mutex
	byName map[string]profileValidation
}

// profileValidation is what is wrong with one generation of a profile; empty: nothing.
type profileValidation struct {
	uid        types.UID
	generation int64
	message    string
}

func (v *Validations) validate(p *v1alpha1.MetricProfile) string {
	v.mu.Lock()
	known, ok := v.byName[p.Name]
	v.mu.Unlock()
	if ok && known.uid == p.UID && known.generation == p.Generation {
		return known.message
	}
	known = profileValidation{uid: p.UID, generation: p.Generation}
	if errs := spec.ValidateMetricProfile(p); len(errs) > 0 {
		known.message = errs.ToAggregate().Error()
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.byName == nil {
		v.byName = map[string]profileValidation{}
	}
	v.byName[p.Name] = known
	return known.message
}

func (v *Validations) delete(name string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	delete(v.byName, name)
}

// addProfileQueries adds the queries of a metric with a MetricProfile. It returns an invalid sample if
// there are none.
func (e *reading) addProfileQueries(to *subscription[prometheus.MetricQuery], i int) scaling.Sample {
	in := &e.Inputs[i]
	queries := e.profileQueries(i)
	live := queries.total
	if queries.err != nil {
		return queryError(in.Profile, queries.err)
	}
	switch past := spec.PastLoadQuery(e.AutoScaler, in.Profile, live, e.Now); {
	case e.AutoScaler.Spec.Metrics[i].IsBusyOnly():
		in.NoHistory = spec.NoHistoryWithoutTarget
	case len(past) == 0:
		in.NoHistory = spec.NoHistoryOfAverage
	case e.totalMissesRequests(i):
		in.NoHistory = noHistoryOfPodLevel
	default:
		to.add(past[0], use{metric: i, past: true}, past[0].Timeout)
	}
	if queries.perPod != nil && !in.UsesTotal {
		live = *queries.perPod
	}
	to.add(live, use{metric: i}, live.Timeout)
	return scaling.Sample{}
}

// totalMissesRequests reports whether a profile's total is relative to other requests than the pods have.
func (e *reading) totalMissesRequests(metric int) bool {
	perPod := e.Policy.Metrics[metric].PerPod
	hasPodLevelRequest := func(p scaling.Pod) bool { return p.PodLevel }
	return perPod != nil && perPod.RelativeToRequest && slices.ContainsFunc(e.Inputs[metric].Pods, hasPodLevelRequest)
}
