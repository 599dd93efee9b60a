package audit

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestUnscopedQuery(t *testing.T) {
	const (
		group    = "autoscale.example.com/v1alpha1"
		accepted = "annotations: {accept.autoscale.example.com/unscoped-query: The broker has no namespaces.}"
	)
	profile := func(metadata, matchers string) string {
		return "apiVersion: " + group + "\nkind: MetricProfile\nmetadata: {name: rps, " + metadata + "}\nspec: {query: 'sum(a{" + matchers + "})'}\n"
	}
	web := liveObject("apps/v1", "Deployment", "")
	user := liveObject(group, "AutoScaler", "targetRef: {name: web}, dryRun: true, maxReplicas: 9, metrics: [{name: a, metricProfileRef: rps}, {name: b, metricProfileRef: rps}]")
	other := liveObject(group, "AutoScaler", "targetRef: {name: web}, maxReplicas: 9, metrics: [{name: a, metricProfileRef: other}]")

	for name, tc := range map[string]struct {
		objects            []string
		findings, accepted int
	}{
		"is reported once for a user of the profile": {[]string{web, user, profile("", "app=$target")}, 1, 0},
		"is not reported for a confined query":       {[]string{web, user, profile("", "namespace=$namespace, app=$target")}, 0, 0},
		"is not reported for other AutoScalers":      {[]string{web, other, profile("", "app=$target")}, 0, 0},
		"can be accepted on the profile":             {[]string{web, user, profile(accepted, "app=$target")}, 0, 1},
		"cannot be accepted by a tenant":             {[]string{web, withMetadata(user, "name: web, "+accepted), profile("", "app=$target")}, 1, 0},
	} {
		t.Run(name, func(t *testing.T) {
			r := audited(t, "", tc.objects...)

			require.Len(t, r.entries, 1)
			assert.Len(t, r.entries[0].Findings, tc.findings)
			assert.Len(t, r.entries[0].Accepted, tc.accepted)
			assert.Equal(t, tc.findings > 0, r.has("unscoped-query"))
			for _, f := range r.entries[0].Findings {
				assert.Contains(t, f.Message, `MetricProfile "rps", spec.query: selector a{app=$target}`)
			}
		})
	}
}
