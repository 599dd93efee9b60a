package validate

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

const kindValues = `config:
  endpoints: [{name: main, url: "http://prometheus"}]
  targetKinds:
  - {apiVersion: apps/v1, kind: StatefulSet}
  - {apiVersion: argoproj.io/v1alpha1, kind: Rollout}
  - {apiVersion: example.com/v1, kind: Cache, replicasPath: .spec.size}
`

func TestWorkloadKinds(t *testing.T) {
	values := filepath.Join(t.TempDir(), "values.yaml")
	require.NoError(t, os.WriteFile(values, []byte(kindValues), 0o600))
	configured := []string{"--config", values}
	const (
		statefulSet = "apiVersion: apps/v1, kind: StatefulSet"
		rollout     = "apiVersion: argoproj.io/v1alpha1, kind: Rollout"
		cache       = "apiVersion: example.com/v1, kind: Cache"
		requests    = "template: {spec: {containers: [{name: app, resources: {requests: {cpu: '1e-2147483648'}}}]}}"
	)
	object := func(kind, spec string) string {
		return "{" + kind + ", metadata: {name: web, namespace: production}, spec: {" + spec + "}}\n"
	}
	scaler := func(name, kind string) string {
		return "{apiVersion: autoscale.example.com/v1alpha1, kind: AutoScaler, metadata: {name: " + name + ", namespace: production}, spec: {targetRef: {" + kind + `, name: web},
  minReplicas: 1, maxReplicas: 9, metrics: [{name: cpu, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}]}}` + "\n"
	}
	const deploymentKind = "apiVersion: apps/v1, kind: Deployment"

	for name, tc := range map[string]struct {
		args, documents []string
		code            int
		want            []string
	}{
		"an enabled kind passes": {configured, []string{object(statefulSet, requests), scaler("web", statefulSet)}, cli.ExitOK, nil},
		"another kind is rejected with the value to set": {
			configured, []string{scaler("web", "apiVersion: apps/v1, kind: ReplicaSet")}, cli.ExitFound, []string{"error .*{apiVersion: apps/v1, kind: ReplicaSet} to the chart value config.targetKinds"},
		},
		"without --config, any kind is a note": {[]string{"--complete"}, []string{scaler("web", cache)}, cli.ExitOK, []string{"note .*a Cache needs an entry in config.targetKinds"}},
		"even then, a DaemonSet is rejected":   {nil, []string{scaler("web", "apiVersion: apps/v1, kind: DaemonSet")}, cli.ExitFound, []string{"error .*has no replica count"}},
		"and so is a misspelled kind":          {nil, []string{scaler("web", "kind: deployment")}, cli.ExitFound, []string{"error .*kind: Deployment"}},
		"a Deployment is not the StatefulSet of its name": {
			configured, []string{object(deploymentKind, "replicas: 3"), scaler("web", statefulSet)}, cli.ExitFound,
			[]string{`note .*StatefulSet "web" is not among the given files`},
		},
		"the two have separate owners": {
			configured, []string{object(deploymentKind, requests), object(statefulSet, requests), hpa, scaler("web", statefulSet)}, cli.ExitOK, nil,
		},
		"a second owner is rejected": {
			configured, []string{object(statefulSet, requests), scaler("web", statefulSet), scaler("second", statefulSet)}, cli.ExitFound, []string{`error .*AutoScaler "web" already scales StatefulSet "web"`},
		},
		"so is one alongside an HPA": {
			configured, []string{object(statefulSet, requests), strings.Replace(hpa, "Deployment", "StatefulSet", 1), scaler("web", statefulSet)}, cli.ExitFound,
			[]string{`error .*HorizontalPodAutoscaler "web" already scales StatefulSet "web"`},
		},
		"admission sees the pod template and the volumes": {
			configured, []string{object(statefulSet, "template: {spec: {containers: [{name: app}]}}, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}"), scaler("web", statefulSet)}, cli.ExitFound,
			[]string{"warning .*request", "warning .*deletes volumes"},
		},
		"an empty count is 1, and is no warning": {
			[]string{"--warnings-as-errors", "--checks-as-errors=false"}, []string{object(deploymentKind, "replicas: null, "+requests), scaler("web", deploymentKind)}, cli.ExitOK,
			[]string{"note Deployment .*an empty value counts as 1, so every apply"},
		},
		"a count is found at the kind's own path": {
			configured, []string{object(cache, "size: 3, template: small"), scaler("web", cache)}, cli.ExitFound, []string{`warning Cache production/web: .*AutoScaler "web" will own this count`},
		},
		"a custom resource without a count is a note": {configured, []string{object(cache, ""), scaler("web", cache)}, cli.ExitOK, []string{"note Cache .*spec.size is not set"}},
		"a Rollout is both a workload and a manager": {
			configured,
			[]string{object(deploymentKind, requests), object(rollout, "workloadRef: {"+deploymentKind+", name: web, scaleDown: onsuccess}"), scaler("web", rollout), scaler("old", deploymentKind)}, cli.ExitFound,
			[]string{"note Rollout .*spec.replicas is not set", `error .*Rollout "web" already scales Deployment "web"`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			code, findings := found(t, tc.args, tc.documents...)

			assert.Equal(t, tc.code, code)
			assert.Len(t, findings, len(tc.want))
			for _, pattern := range tc.want {
				assert.Regexp(t, pattern, strings.Join(findings, "\n"))
			}
		})
	}
}
