//go:build integration && upgrade

package upgrade

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/binaries"
)

// newFields are AutoScalers that only the checkout's CRD can hold.
var newFields = map[string]func(*v1alpha1.AutoScalerSpec){
	"new-policy": func(s *v1alpha1.AutoScalerSpec) {
		s.Behavior.ScaleDown = &v1alpha1.ScalingRules{SelectPolicy: "Disabled"}
	},
	"new-quantity": func(s *v1alpha1.AutoScalerSpec) { s.Metrics[0].TargetPerReplica = "0.1k" },
	"new-metric": func(s *v1alpha1.AutoScalerSpec) {
		s.Metrics = append(s.Metrics, v1alpha1.MetricSpec{Name: "cpu", Resource: &v1alpha1.ResourceMetricSource{
			Name: "cpu", Target: v1alpha1.MetricTarget{Type: "Utilization", AverageUtilization: cpuTarget},
		}})
	},
}

func (p *platform) storeNewFields() {
	for name, change := range newFields {
		autoScaler := p.workload(name, 4).Obj()
		change(&autoScaler.Spec)
		p.create(autoScaler)
		p.awaitReplicas(name, 4)
	}
	// Without its policy, which the older CRD prunes, this one would scale down.
	p.demand("new-policy", 2)
}

// prepareRollback runs the commands of the manual, which need jq.
func (p *platform) prepareRollback() {
	p.Helper()
	manual, err := os.ReadFile("../../docs/upgrade.md")
	require.NoError(p, err)
	_, section, _ := strings.Cut(string(manual), "### AutoScalers that use newer fields")
	_, script, found := strings.Cut(section, "```sh elsewhere\n")
	require.True(p, found)
	script, _, _ = strings.Cut(script, "```")

	dir := p.TempDir()
	command := exec.CommandContext(p.Context(), "bash", "-o", "errexit", "-o", "pipefail", "-c", script)
	command.Dir = dir
	path := filepath.Dir(p.tools.Path(binaries.Kubectl)) + string(os.PathListSeparator) + os.Getenv("PATH")
	command.Env = []string{"HOME=" + dir, "KUBECONFIG=" + p.cluster.Kubeconfig(), "PATH=" + path}
	output, err := command.CombinedOutput()
	require.NoError(p, err, "%s", output)
	for name := range newFields {
		assert.Contains(p, string(output), "/"+name+" patched")
	}
}
