package controller

import (
	"context"
	"errors"
	"fmt"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/prometheus"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// profile returns a MetricProfile, or an invalid sample where it cannot be used.
func (r *Reconciler) profile(ctx context.Context, a *v1alpha1.AutoScaler, name string) (*v1alpha1.MetricProfile, scaling.Sample, error) {
	var p v1alpha1.MetricProfile
	err := r.Client.Get(ctx, types.NamespacedName{Name: name}, &p, readOnly)
	switch {
	case apierrors.IsNotFound(err):
		r.validations.delete(name)
		return nil, invalid(v1alpha1.ReasonProfileNotFound, fmt.Sprintf("there is no MetricProfile %q", name)), nil
	case err != nil:
		return nil, scaling.Sample{}, err
	}
	if wrong := r.validations.validate(&p); wrong != "" {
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
	profile    version
}

func (e *evaluation) profileQueries(i int) profileQueries {
	a, profile := e.autoScaler, e.inputs[i].profile
	if len(e.state.queries) != len(e.inputs) {
		e.state.queries = make([]memo[queryInputs, profileQueries], len(e.inputs))
	}
	return e.state.queries[i].get(queryInputs{a.Generation, versionOf(profile)}, func() (q profileQueries) {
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

func invalid(reason, message string) scaling.Sample {
	return scaling.Sample{Validity: scaling.Invalid, Reason: reason, Message: message}
}

// profileValidations caches the validation of MetricProfiles, because parsing the same queries at
// each evaluation would be most of the work. The zero value is ready.
type profileValidations struct {
	mu     sync.Mutex
	byName map[string]profileValidation
}

// profileValidation is what is wrong with one generation of a profile; empty: nothing.
type profileValidation struct {
	uid        types.UID
	generation int64
	message    string
}

func (v *profileValidations) validate(p *v1alpha1.MetricProfile) string {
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

func (v *profileValidations) delete(name string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	delete(v.byName, name)
}
