package validate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// deleting returns the patches of a kustomization that delete the objects with this kind and name.
func deleting(kind, name string) string {
	return "patches:\n- {target: {kind: " + kind + ", name: " + name + "}, patch: '{$patch: delete, kind: Any, metadata: {name: any}}'}\n"
}

func TestUncheckedBases(t *testing.T) {
	const (
		dev   = "dev/kustomization.yaml"
		prod  = "prod/kustomization.yaml"
		named = ", base base/kustomization.yaml"
	)
	withoutHPA := deleting("HorizontalPodAutoscaler", "web")
	patching := func(operation string) string {
		return "patches:\n- {target: {kind: HorizontalPodAutoscaler}, patch: '- " + operation + "'}\n"
	}
	apiHPA := edited(webHPA, "name: web", "name: web-api")
	api := edited(uncounted, "name: web", "name: web-api", "app: web", "app: api")
	for name, tc := range map[string]struct {
		files tree
		want  string
	}{
		"names a base whose HPA is deleted":   {baseOf(tree{dev: onBase + withoutHPA}, webHPA, counted), "0/0" + named},
		"names one whose AutoScaler is":       {baseOf(tree{dev: onBase + deleting("AutoScaler", "web")}, webCPU, counted), "0/0" + named},
		"names one that loses one of its two": {baseOf(tree{dev: onBase + withoutHPA}, webHPA, uncounted, apiHPA, api), "1/1" + named},
		"names one whose HPA is replaced": {
			baseOf(tree{dev: "resources: [../base, own.yaml]\n" + withoutHPA, "dev/own.yaml": kedaWith()}, webHPA, uncounted), "1/1" + named,
		},
		"names an overlay that is a base too": {
			baseOf(tree{prod: onBase, dev: "resources: [../prod]\n" + withoutHPA}, webHPA, counted), "0/0" + named + ", base " + prod,
		},
		"does not name the base that deletes it": {
			baseOf(tree{dev: onBase + withoutHPA, "laptop/kustomization.yaml": "resources: [../dev]"}, webHPA, counted), "0/0" + named,
		},
		"is not misled by another base that is used twice": {
			baseOf(tree{
				dev: onBase + withoutHPA, "api/kustomization.yaml": "resources: [all.yaml]", "api/all.yaml": joined(apiHPA, api),
				"a/kustomization.yaml": "resources: [../api]\nnamespace: a", "b/kustomization.yaml": "resources: [../api]\nnamespace: b",
				"cluster/kustomization.yaml": "resources: [../dev, ../a, ../b]",
			}, webHPA, counted), "2/2" + named,
		},
		"accepts that another overlay keeps it": {baseOf(tree{dev: onBase + withoutHPA, prod: onBase}, webHPA, uncounted), "1/1"},
		"accepts that each overlay keeps one": {
			baseOf(tree{dev: onBase + withoutHPA, prod: onBase + deleting("HorizontalPodAutoscaler", "web-api")}, webHPA, uncounted, apiHPA, api), "2/2",
		},
		"accepts an overlay that completes it": {
			baseOf(tree{prod: onBase + patching("{op: add, path: /spec/maxReplicas, value: 9}")}, edited(webHPA, "maxReplicas", "minReplicas"), uncounted), "1/1",
		},
		"accepts a new name":                          {baseOf(tree{prod: onBase + patching("{op: replace, path: /metadata/name, value: shop}")}, webHPA, uncounted), "1/1"},
		"accepts a suffix that makes names ambiguous": {baseOf(tree{prod: onBase + "nameSuffix: -api"}, webHPA, uncounted, apiHPA, api), "2/2"},
		"accepts new annotations": {
			baseOf(tree{prod: onBase + patching("{op: add, path: /metadata/annotations, value: {a: b}}")}, webHPA, uncounted), "1/1",
		},
		"ignores other deleted objects": {baseOf(tree{dev: onBase + deleting("PodDisruptionBudget", "web")}, webHPA, uncounted, budgetWith("maxUnavailable: 1")), "1/1"},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, tc.files)
			code, report := reported(t, "", ".", "--warnings-as-errors")
			assert.Equal(t, cli.ExitOK, code)
			assert.Equal(t, tc.want, coverageOf(report))
		})
	}
	t.Run("advises a run of its own, which finds the fault", func(t *testing.T) {
		enter(t, baseOf(tree{dev: onBase + withoutHPA}, webHPA, counted))
		lines := linesOf(t, ".")
		require.Len(t, lines, 2)
		assert.Equal(t, "not checked: 1 base with an autoscaler that no overlay keeps: base/kustomization.yaml (HorizontalPodAutoscaler web); "+
			"if you deploy the base itself, check it in a run of its own", lines[0])
		assert.Contains(t, lines[1], "1 base not checked")
		assert.Contains(t, faultsIn(t, "base"), "sets-replicas")
	})
	t.Run("does not name a base outside the given paths", func(t *testing.T) {
		enter(t, baseOf(tree{dev: onBase + withoutHPA}, webHPA, counted))
		assert.NotContains(t, strings.Join(linesOf(t, "dev"), "\n"), "not checked")
	})
	t.Run("still names a base that admission has skipped", func(t *testing.T) {
		files := baseOf(tree{dev: onBase + deleting("AutoScaler", "web")}, webCPU, counted)
		files["base/kustomization.yaml"] = "resources: [all.yaml, 'https://tool.invalid/install.yaml']"
		enter(t, files)
		_, report := reported(t, "", ".")
		assert.Contains(t, coverageOf(report), "kustomization base/kustomization.yaml")
	})
}
