package replay

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReadObjects(t *testing.T) {
	replay := func(args ...string) []string { return append(args, "--load", "testdata/spike.json", "-o", "csv") }
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join("testdata", name))
		require.NoError(t, err)
		return string(text)
	}
	t.Run("renders a kustomization", func(t *testing.T) {
		dir := filepath.Dir(file(t, "base.yaml", read("order-service.yaml")))
		for name, text := range map[string]string{
			"kustomization.yaml": "{resources: [base.yaml], patches: [{path: max.yaml, target: {kind: AutoScaler}}]}",
			"max.yaml":           "{apiVersion: autoscale.example.com/v1alpha1, kind: AutoScaler, metadata: {name: order-service}, spec: {maxReplicas: 7}}",
		} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}
		patched := file(t, "patched.yaml", strings.Replace(read("order-service.yaml"), "maxReplicas: 20", "maxReplicas: 7", 1))
		assert.Equal(t, succeed(t, replay("-f", patched)...), succeed(t, replay("-f", dir)...))
	})
	compare := func(version string) []string {
		hpa := file(t, "hpa.yaml", strings.Replace(read("hpa.yaml"), "autoscaling/v2", version, 1))
		return replay("-f", "testdata/order-service.yaml", "--compare", hpa)
	}
	t.Run("compares with an HPA of v2beta2", func(t *testing.T) {
		assert.Equal(t, succeed(t, compare("autoscaling/v2")...), succeed(t, compare("autoscaling/v2beta2")...))
	})
	t.Run("replays an HPA as it does next to an AutoScaler", func(t *testing.T) {
		load := []string{"--load", "testdata/spike.json"}
		alone := decisions(t, append(load, "-f", "testdata/hpa.yaml")...)
		compared := decisions(t, append(load, "-f", "testdata/order-service.yaml", "--compare", "testdata/hpa.yaml")...)
		assert.Equal(t, compared.Summaries[1], alone.Summaries[0])
	})
	t.Run("compares with the autoscaler of the same workload in a file that has several", func(t *testing.T) {
		other := strings.ReplaceAll(read("hpa.yaml"), "order-service", "cart")
		both := file(t, "both.yaml", other+"\n---\n"+read("hpa.yaml"))
		assert.Equal(t, succeed(t, compare("autoscaling/v2")...), succeed(t, replay("-f", "testdata/order-service.yaml", "--compare", both)...))
	})
	t.Run("warns about a misspelled field of an HPA", func(t *testing.T) {
		_, warnings, _ := run(t, "", replay("-f", file(t, "hpa.yaml", strings.Replace(read("hpa.yaml"), "minReplicas", "minReplica", 1)))...)
		assert.Contains(t, warnings, `unknown field "spec.minReplica"`)
	})
	t.Run("prefers the AutoScaler to an HPA in the same files", func(t *testing.T) {
		assert.Equal(t, succeed(t, replay("-f", "testdata/order-service.yaml")...), succeed(t, replay("-f", "testdata/hpa.yaml,testdata/order-service.yaml")...))
	})
}

func TestCPULimit(t *testing.T) {
	deployment := func(limit string) string {
		return file(t, "deployment.yaml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: "+
			"[{name: app, resources: {requests: {cpu: 1}, limits: {cpu: "+limit+"}}}]}}}}")
	}
	hpa := func(target string) string {
		return hpaWith(t, "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: "+target+"}}}")
	}
	replay := func(target, limit string) document {
		return decisions(t, "-f", hpa(target), "-f", deployment(limit), "--load", constantLoad(t, "950"))
	}
	t.Run("keeps an HPA from ever reaching a target close to it", func(t *testing.T) {
		assert.Equal(t, int32(1), finalCounts(replay("95", "1"))["own"])
		assert.Equal(t, int32(10), finalCounts(replay("95", "20"))["own"])
	})
	t.Run("makes a shortage last longer", func(t *testing.T) {
		assert.Greater(t, replay("70", "1").Summaries[0].UnderProvisionedSeconds, 2*replay("70", "20").Summaries[0].UnderProvisionedSeconds)
	})
}
