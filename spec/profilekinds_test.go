package spec

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestProfileTargetKinds(t *testing.T) {
	const byKind = "sum(load{kind=$target_kind})"
	scalerOf := func(kind string) *v1alpha1.AutoScaler {
		a := builders.MakeAutoScaler("production", "web").Target("web").Metric("load", "load", "100").Obj()
		a.Spec.TargetRef.Kind = kind
		return a
	}
	profile := func(query string, kinds ...v1alpha1.KindName) *v1alpha1.MetricProfile {
		return builders.MakeMetricProfile("load").Query(query).TargetKinds(kinds...).Obj()
	}
	withParameter := func(p *v1alpha1.MetricProfile, values ...v1alpha1.ParameterValue) *v1alpha1.MetricProfile {
		p.Spec.Parameters = []v1alpha1.ProfileParameter{{Name: "target_kind", Values: values, Default: values[0]}}
		return p
	}
	perTarget := func(p *v1alpha1.MetricProfile) *v1alpha1.MetricProfile {
		p.Spec.Series = v1alpha1.SeriesPerTarget
		return p
	}
	nameInFreshness := profile("sum(load)")
	nameInFreshness.Spec.Freshness = &v1alpha1.Freshness{Query: "avg(up{deployment=$target})", MinHealthyShare: "1"}

	for name, tc := range map[string]struct {
		profile             *v1alpha1.MetricProfile
		kind, query, reject string
	}{
		"inserts the kind":                                  {profile: profile(byKind, "*"), kind: "StatefulSet", query: `sum(load{kind="StatefulSet"})`},
		"reads an empty kind as Deployment":                 {profile: profile(byKind, "Deployment"), query: `sum(load{kind="Deployment"})`},
		"overrides the declaration in a stored profile":     {profile: withParameter(profile(byKind, "*"), "Deployment"), kind: "Rollout", query: `sum(load{kind="Rollout"})`},
		"leaves a stored parameter of that name alone":      {profile: withParameter(profile(byKind), "video", "audio"), kind: "StatefulSet", query: `sum(load{kind="video"})`},
		"leaves that name in a stored string alone":         {profile: profile(`sum(load{a="$target_kind"})`), query: `sum(load{a="$target_kind"})`},
		"allows all kinds if the name is not used":          {profile: profile("sum(load{namespace=$namespace})"), kind: "StatefulSet", query: `sum(load{namespace="production"})`},
		"allows a listed kind for a shared query":           {profile: perTarget(profile("load", "StatefulSet")), kind: "StatefulSet", query: "load"},
		"rejects other kinds if the name is used":           {profile: profile("sum(load{deployment=$target})"), kind: "StatefulSet", reject: "targetKinds to [Deployment, StatefulSet]"},
		"rejects other kinds if only freshness uses it":     {profile: nameInFreshness, kind: "Rollout", reject: "targetKinds to [Deployment, Rollout]"},
		"rejects other kinds for a shared query":            {profile: perTarget(profile("load")), kind: "StatefulSet", reject: "selects series by the workload's name"},
		"rejects a kind that is not listed, Deployment too": {profile: profile("sum(load)", "StatefulSet"), reject: "add Deployment to its targetKinds"},
	} {
		t.Run(name, func(t *testing.T) {
			require.Empty(t, ValidateMetricProfile(tc.profile))
			q, err := MetricQuery(scalerOf(tc.kind), 0, tc.profile)
			if tc.reject == "" {
				require.NoError(t, err)
				assert.Equal(t, tc.query, q.Load)
				return
			}
			var rejected *ParameterError
			require.ErrorAs(t, err, &rejected)
			assert.Equal(t, "spec.metrics[0].metricProfileRef", rejected.Errs[0].Field)
			assert.ErrorContains(t, err, tc.reject)
		})
	}

	t.Run("does not let an AutoScaler choose the kind", func(t *testing.T) {
		a := scalerOf("StatefulSet")
		a.Spec.Metrics[0].Parameters = map[string]string{"target_kind": "Deployment"}
		_, err := MetricQuery(a, 0, withParameter(profile(byKind, "*"), "Deployment"))
		assert.ErrorContains(t, err, "spec.metrics[0].parameters[target_kind]")
	})

	for name, tc := range map[string]struct {
		profile *v1alpha1.MetricProfile
		want    string
	}{
		"is required for the placeholder":                  {profile(byKind), "to use $target_kind, set targetKinds"},
		"does not take over a parameter with other values": {withParameter(profile(byKind, "*"), "video", "audio"), "rename or remove the parameter"},
		"adds no placeholder to a shared query":            {perTarget(profile("load{kind=$target_kind}", "*")), "$target_kind has no value in a query for all targets"},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ErrorContains(t, ValidateMetricProfile(tc.profile).ToAggregate(), tc.want)
		})
	}
}
