package webhook

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestAllErrorsOfAMetricProfileComeAtOnce(t *testing.T) {
	v := &MetricProfileValidator{Endpoints: []string{"main"}}
	p := builders.MakeMetricProfile("bad").Endpoint("other").Query("rate(a[2h]) + b").Obj()
	p.Spec.RequireNamespaceMatcher = true

	_, err := v.ValidateCreate(t.Context(), p)

	require.Error(t, err)
	assert.NotContains(t, err.Error(), p.Spec.Query, "an error does not repeat the query")
	for _, want := range []string{
		`spec.endpoint: Unsupported value: "other": supported values: "main"`,
		"selector a[2h] looks back 7200 s",
		"selector a[2h] lacks namespace=$namespace",
		"selector b lacks namespace=$namespace",
	} {
		assert.ErrorContains(t, err, want)
	}
}

func TestUnscopedQueries(t *testing.T) {
	const (
		unscoped = "sum by (pod) (a{app=$target})"
		refusal  = "selector a{app=$target} also reads the workloads of that name in other namespaces"
	)
	v := &MetricProfileValidator{Endpoints: []string{"main"}}
	for path, set := range map[string]func(s *v1alpha1.MetricProfileSpec, query string){
		"spec.query":            func(s *v1alpha1.MetricProfileSpec, query string) { s.Query = query },
		"spec.arrivalRateQuery": func(s *v1alpha1.MetricProfileSpec, query string) { s.ArrivalRateQuery = query },
		"spec.freshness.query":  func(s *v1alpha1.MetricProfileSpec, query string) { s.Freshness = &v1alpha1.Freshness{Query: query} },
		"spec.perPod.query":     func(s *v1alpha1.MetricProfileSpec, query string) { s.PerPod = &v1alpha1.PerPodQuery{Query: query} },
	} {
		with := func(query string) *v1alpha1.MetricProfile {
			p := builders.MakeMetricProfile("rps").Obj()
			set(&p.Spec, query)
			return p
		}
		t.Run("are rejected in a new "+path, func(t *testing.T) {
			_, err := v.ValidateCreate(t.Context(), with(unscoped))
			assert.ErrorContains(t, err, path+": Forbidden: "+refusal)
		})
		t.Run("are rejected in a changed "+path, func(t *testing.T) {
			_, err := v.ValidateUpdate(t.Context(), with(unscoped), with("2 * "+unscoped))
			assert.ErrorContains(t, err, refusal)
		})
		t.Run("may stay in a stored "+path, func(t *testing.T) {
			edited := with(unscoped)
			edited.Spec.TimeoutSeconds++
			_, err := v.ValidateUpdate(t.Context(), with(unscoped), edited)
			require.NoError(t, err)
			assert.Empty(t, spec.ValidateMetricProfile(edited), "the controller goes on using it")
		})
		t.Run("can be accepted with a reason in "+path, func(t *testing.T) {
			p := with(unscoped)
			for reason, isAdmitted := range map[string]bool{"The broker has no namespaces.": true, " ": false} {
				p.Annotations = map[string]string{"accept.autoscale.example.com/unscoped-query": reason}
				_, err := v.ValidateCreate(t.Context(), p)
				assert.Equal(t, isAdmitted, err == nil, err)
			}
		})
	}
}

func TestAnUpdateOfAProfileMayKeepAQueryBeyondItsBoundsButNotMakeAnother(t *testing.T) {
	v := &MetricProfileValidator{Endpoints: []string{"main"}}
	stored := builders.MakeMetricProfile("old").Query("sum(rate(up[2h]))").Obj()
	update := func(change func(*v1alpha1.MetricProfile)) error {
		p := stored.DeepCopy()
		change(p)
		_, err := v.ValidateUpdate(t.Context(), stored, p)
		return err
	}

	assert.NoError(t, update(func(p *v1alpha1.MetricProfile) { p.Spec.TimeoutSeconds++ }), "kept")
	assert.NoError(t, update(func(p *v1alpha1.MetricProfile) { p.Spec.MaxRangeSeconds = 7200 }), "mended by its bound")
	assert.NoError(t, update(func(p *v1alpha1.MetricProfile) { p.Spec.Query = "sum(rate(up[1h]))" }), "mended by its query")
	assert.ErrorContains(t, update(func(p *v1alpha1.MetricProfile) { p.Spec.Query = "sum(rate(up[3h]))" }), "looks back 10800 s")
	assert.ErrorContains(t, update(func(p *v1alpha1.MetricProfile) { p.Spec.MaxRangeSeconds = 60 }), "allows 60 s")
	assert.ErrorContains(t, update(func(p *v1alpha1.MetricProfile) { p.Spec.RequireNamespaceMatcher = true }), "lacks namespace")
	assert.ErrorContains(t, update(func(p *v1alpha1.MetricProfile) { p.Spec.Query = "sum(rate(up[2h])) + 1" }), "looks back 7200 s",
		"another query with the same fault is not the one that was kept")
	assert.NoError(t, update(func(p *v1alpha1.MetricProfile) {
		now := metav1.Now()
		p.DeletionTimestamp, p.Spec.Query = &now, "("
	}), "an object on its way out is left alone")
}

func TestAnUpdateOfAProfileMayKeepEachOfItsQueriesButNotMakeAnotherBadOne(t *testing.T) {
	v := &MetricProfileValidator{Endpoints: []string{"main"}}
	stored := builders.MakeMetricProfile("old").Obj()
	stored.Spec.Semantics, stored.Spec.ClearanceSeconds = v1alpha1.SemanticsBacklog, 60
	stored.Spec.ArrivalRateQuery = "sum(rate(arrived[2h]))"
	stored.Spec.Freshness = &v1alpha1.Freshness{Query: "max(rate(up[3h]))", MinHealthyShare: "0.5"}
	update := func(change func(*v1alpha1.MetricProfileSpec)) error {
		p := stored.DeepCopy()
		change(&p.Spec)
		_, err := v.ValidateUpdate(t.Context(), stored, p)
		return err
	}

	assert.NoError(t, update(func(s *v1alpha1.MetricProfileSpec) { s.TimeoutSeconds++ }), "kept")
	assert.NoError(t, update(func(s *v1alpha1.MetricProfileSpec) { s.ArrivalRateQuery = "sum(rate(arrived[1h]))" }), "mended")
	assert.ErrorContains(t, update(func(s *v1alpha1.MetricProfileSpec) { s.ArrivalRateQuery += " + 1" }), "spec.arrivalRateQuery")
	assert.ErrorContains(t, update(func(s *v1alpha1.MetricProfileSpec) { s.Freshness.Query += " + 1" }), "spec.freshness.query")
	assert.ErrorContains(t, update(func(s *v1alpha1.MetricProfileSpec) { s.MaxRangeSeconds = 60 }), "allows 60 s", "another bound")
}

func TestWhoLosesAProfileThatIsNarrowedIsNamedBeforeIt(t *testing.T) {
	stored := builders.MakeMetricProfile("total").Allow("shop", "billing").Obj()
	stored.Spec.Query = "sum(a{queue=$queue})"
	stored.Spec.Parameters = []v1alpha1.ProfileParameter{{Name: "queue", Values: []v1alpha1.ParameterValue{"fast", "slow"}, Default: "fast"}}
	user := func(namespace, name, queue string) client.Object {
		a := builders.MakeAutoScaler(namespace, name).Target(name).Metric("load", "total", "1").Obj()
		if queue != "" {
			a.Spec.Metrics[0].Parameters = map[string]string{"queue": queue}
		}
		return a
	}
	elsewhere := builders.MakeAutoScaler("shop", "other").Metric("load", "another", "1").Obj()
	v := &MetricProfileValidator{Endpoints: []string{"main"}, Cached: store(t, elsewhere,
		user("shop", "e", ""), user("shop", "d", ""), user("shop", "c", "slow"), user("billing", "b", ""), user("billing", "a", ""),
		user("never", "x", ""))}
	for name, tc := range map[string]struct {
		change func(*v1alpha1.MetricProfileSpec)
		want   []string
	}{
		"a namespace is taken out": {
			func(s *v1alpha1.MetricProfileSpec) { s.AllowedNamespaces = s.AllowedNamespaces[1:] },
			[]string{"spec: 3 AutoScaler(s) can no longer use this profile and are not scaled down: shop/c, shop/d, shop/e [profile-users-lost]"},
		},
		"all are": {
			func(s *v1alpha1.MetricProfileSpec) { s.AllowedNamespaces = []v1alpha1.NamespaceName{"new"} },
			[]string{"spec: 5 AutoScaler(s) can no longer use this profile and are not scaled down: billing/a, billing/b, shop/c and 2 more [profile-users-lost]"},
		},
		"a value is taken out, and a namespace": {
			func(s *v1alpha1.MetricProfileSpec) {
				s.AllowedNamespaces, s.Parameters[0].Values = s.AllowedNamespaces[:1], s.Parameters[0].Values[:1]
			},
			[]string{"spec: 3 AutoScaler(s) can no longer use this profile and are not scaled down: billing/a, billing/b, shop/c [profile-users-lost]"},
		},
		"a namespace is added": {func(s *v1alpha1.MetricProfileSpec) { s.AllowedNamespaces = append(s.AllowedNamespaces, "third") }, nil},
		"something else":       {func(s *v1alpha1.MetricProfileSpec) { s.TimeoutSeconds++ }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			p := stored.DeepCopy()
			tc.change(&p.Spec)
			warnings, err := v.ValidateUpdate(t.Context(), stored, p)
			require.NoError(t, err)
			assert.ElementsMatch(t, tc.want, warnings)
		})
	}
}

func TestUsersThatCannotBeLookedUpStopNoUpdateOfAProfile(t *testing.T) {
	failing := interceptor.NewClient(store(t), interceptor.Funcs{
		List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
			return errors.New("no")
		},
	})
	v := &MetricProfileValidator{Endpoints: []string{"main"}, Cached: failing}
	stored := builders.MakeMetricProfile("total").Obj()
	narrowed := stored.DeepCopy()
	narrowed.Spec.AllowedNamespaces = []v1alpha1.NamespaceName{"other"}
	warnings, err := v.ValidateUpdate(t.Context(), stored, narrowed)
	require.NoError(t, err)
	assert.Empty(t, warnings)
}

func TestProfileEndpoint(t *testing.T) {
	t.Run("names the value to set if the operator has none", func(t *testing.T) {
		_, err := (&MetricProfileValidator{}).ValidateCreate(t.Context(), builders.MakeMetricProfile("load").Obj())
		assert.ErrorContains(t, err, `spec.endpoint: Unsupported value: "main": the operator has no endpoints; add this one to the chart's config.endpoints`)
	})
}
