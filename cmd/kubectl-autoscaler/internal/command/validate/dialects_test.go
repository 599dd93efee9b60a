package validate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

func TestDialects(t *testing.T) {
	oldOverlay := func(field string) tree {
		return tree{"a/kustomization.yaml": onBase + "patches:\n- count.yaml\n", "a/count.yaml": webObject("apps/v1", "Deployment", field)}
	}
	templated := webObject("apps/v1", "Deployment", "replicas: 2", "template:", "  spec:", "    containers:",
		"    - image: {{ registry }}/web:{{ tag }}", "      name: app", "      resources: {"+cpuRequest+"}")
	keda1 := webObject("keda.k8s.io/v1alpha1", "ScaledObject", "scaleTargetRef: {deploymentName: web}")
	for name, tc := range map[string]struct {
		files tree
		want  string
	}{
		"a patch of Kustomize 4 that sets the count":    {baseOf(oldOverlay("replicas: 3"), uncounted, hpaWith()), "a/count.yaml:5 sets-replicas"},
		"a patch of Kustomize 4 that removes the count": {baseOf(oldOverlay("replicas: null"), counted, hpaWith()), ""},
		"a patch of Kustomize 4 under an AutoScaler":    {baseOf(oldOverlay("replicas: 3"), uncounted, webCPU), "a/count.yaml:5 sets-replicas"},
		"a ScaledObject of KEDA 1":                      {oneFile(counted, keda1), "all.yaml:5 sets-replicas"},
		"a templated image":                             {oneFile(hpaWith(), templated), "all.yaml:12 sets-replicas"},
		"a templated image and a conditional count":     {oneFile(hpaWith(), edited(templated, "replicas: 2", "{% if fixed %}\n  replicas: 2\n  {% endif %}")), ""},
		"a templated image under an AutoScaler":         {tree{"a.yaml": templated, "b.yaml": webCPU}, "b.yaml:5 missing-target, a.yaml:5 sets-replicas"},
	} {
		t.Run("checks "+name+" without a warning", func(t *testing.T) {
			enter(t, tc.files)
			assert.Equal(t, tc.want, faultsIn(t, "."))
			code, report := reported(t, "", ".", "--warnings-as-errors", "--checks-as-errors=false")
			assert.Equal(t, cli.ExitOK, code, "%+v", report.Findings)
		})
	}
	t.Run("says how to update the patches of Kustomize 4", func(t *testing.T) {
		enter(t, baseOf(oldOverlay("paused: false"), uncounted, hpaWith()))
		outcome{cli.ExitOK, []string{`write each as "- path: FILE"`}}.check(t, "--complete", "--warnings-as-errors")
	})
}
