package validate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

func hpaUpTo(maximum string, fields ...string) string {
	return edited(hpaWith(fields...), "maxReplicas: 9", "maxReplicas: "+maximum)
}

func TestInvalidValue(t *testing.T) {
	const (
		cpuTarget   = "spec.metrics[0].resource.target"
		queueTarget = "spec.metrics[0].external.target"
	)
	onCPU := func(target string) string {
		return hpaWith("metrics: [{type: Resource, resource: {name: cpu, " + target + "}}]")
	}
	onQueue := func(target string, fields ...string) string {
		return hpaWith(append(fields, "metrics: [{type: External, external: {metric: {name: queue}, target: {"+target+"}}}]")...)
	}
	asV1 := func(hpa string) string { return edited(hpa, "/v2", "/v1") }
	for name, tc := range map[string]struct{ autoscaler, invalid, unknown string }{
		"passes equal bounds":                          {autoscaler: hpaUpTo("3", "minReplicas: 3")},
		"passes a minimum of 0 with a queue":           {autoscaler: onQueue("type: Value, value: 500m", "minReplicas: 0")},
		"passes a quantity that is a number":           {autoscaler: onQueue("type: AverageValue, averageValue: 0.5")},
		"passes a target that is null next to another": {autoscaler: onQueue("type: Value, value: 1, averageValue: null"), unknown: queueTarget + ".averageValue"},
		"passes the fields of v2beta1":                 {autoscaler: edited(onCPU("targetAverageUtilization: 50"), "/v2", "/v2beta1")},
		"passes a patch":                               {autoscaler: webObject("autoscaling/v2", "HorizontalPodAutoscaler", "minReplicas: 4")},
		"passes KEDA's defaults":                       {autoscaler: kedaWith()},
		"passes KEDA's idle count":                     {autoscaler: kedaWith("idleReplicaCount: 0", "minReplicaCount: 0")},
		"finds a minimum above the maximum":            {autoscaler: hpaUpTo("3", "minReplicas: 4"), invalid: "spec.minReplicas"},
		"finds a negative minimum":                     {autoscaler: hpaWith("minReplicas: -1"), invalid: "spec.minReplicas"},
		"finds a minimum of 0 with only CPU":           {autoscaler: hpaWith("minReplicas: 0"), invalid: "spec.minReplicas"},
		"finds a maximum of 0":                         {autoscaler: hpaUpTo("0"), invalid: "spec.maxReplicas"},
		"finds a maximum that is too large":            {autoscaler: hpaUpTo("3000000000"), invalid: "spec.maxReplicas"},
		"finds a maximum in quotes":                    {autoscaler: hpaUpTo("'5'"), invalid: "spec.maxReplicas"},
		"finds a fraction":                             {autoscaler: hpaUpTo("2.5"), invalid: "spec.maxReplicas"},
		"finds a misspelled maximum":                   {autoscaler: edited(hpaWith(), "maxReplicas", "maxReplica"), invalid: "spec"},
		"finds a utilization of 0":                     {autoscaler: onCPU("target: {type: Utilization, averageUtilization: 0}"), invalid: cpuTarget + ".averageUtilization"},
		"finds a percent sign":                         {autoscaler: onCPU("target: {type: Utilization, averageUtilization: 80%}"), invalid: cpuTarget + ".averageUtilization"},
		"finds a utilization of 0 in v1":               {autoscaler: asV1(hpaWith("targetCPUUtilizationPercentage: 0")), invalid: "spec.targetCPUUtilizationPercentage"},
		"finds the fields of v2beta1 in v2":            {autoscaler: onCPU("targetAverageUtilization: 50"), invalid: cpuTarget},
		"finds two targets":                            {autoscaler: onCPU("target: {type: Utilization, averageUtilization: 50, averageValue: 1}"), invalid: cpuTarget},
		"finds a target without a type":                {autoscaler: onQueue("value: 1"), invalid: queueTarget + ".type"},
		"finds a quantity of 0":                        {autoscaler: onQueue("type: Value, value: '0'"), invalid: queueTarget + ".value"},
		"finds an unknown unit":                        {autoscaler: onQueue("type: Value, value: 5MB"), invalid: queueTarget + ".value"},
		"finds KEDA's minimum above its maximum":       {autoscaler: kedaWith("minReplicaCount: 4", "maxReplicaCount: 3"), invalid: "spec.minReplicaCount"},
		"finds it above the default maximum":           {autoscaler: kedaWith("minReplicaCount: 101"), invalid: "spec.minReplicaCount"},
		"finds an idle count without a minimum":        {autoscaler: kedaWith("idleReplicaCount: 0"), invalid: "spec.idleReplicaCount"},
		"does not check a blank":                       {autoscaler: hpaUpTo("", "minReplicas: 4"), unknown: "spec.maxReplicas"},
		"does not check an empty string":               {autoscaler: hpaUpTo("''"), unknown: "spec.maxReplicas"},
		"does not check a variable":                    {autoscaler: hpaWith("minReplicas: ${MIN:=20}"), unknown: "spec.minReplicas"},
		"does not check another notation":              {autoscaler: hpaUpTo("__MAX__"), unknown: "spec.maxReplicas"},
		"does not check a part of a number":            {autoscaler: onQueue("type: Value, value: '1${UNIT}'"), unknown: queueTarget + ".value"},
		"does not check a blank target":                {autoscaler: onCPU("target: null"), unknown: cpuTarget},
		"does not check KEDA's variable":               {autoscaler: kedaWith("idleReplicaCount: 0", "minReplicaCount: $MIN"), unknown: "spec.minReplicaCount"},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, oneFile(tc.autoscaler, uncounted))

			code, report := reported(t, "", ".")

			var invalid, unknown []string
			for _, f := range report.Findings {
				assert.Equal(t, lint.InvalidValue, f.Check, f.Message)
				invalid = append(invalid, f.Field)
			}
			for _, u := range report.Unread {
				assert.Equal(t, manifest.UnknownValue, u.Cause)
				unknown = append(unknown, u.Detail)
			}
			assert.Equal(t, tc.invalid, strings.Join(invalid, ", "))
			assert.Equal(t, tc.unknown, strings.Join(unknown, ", "))
			assert.Equal(t, min(len(invalid), cli.ExitFound), code)
		})
	}
	t.Run("does not parse an extreme quantity", func(t *testing.T) {
		enter(t, oneFile(onQueue("type: Value, value: '1e999999999'"), uncounted))
		outcome{cli.ExitOK, []string{"too large to parse"}}.check(t)
	})
	t.Run("can be accepted", func(t *testing.T) {
		accepting := withMetadata(hpaUpTo("0"), "name: web, annotations: {accept.autoscale.example.com/invalid-value: Flux patches it}")
		enter(t, oneFile(accepting, uncounted))
		code, report := reported(t, "", ".")
		assert.Equal(t, cli.ExitOK, code)
		assert.Len(t, report.Accepted, 1)
	})
	t.Run("judges each overlay, and not their base", func(t *testing.T) {
		raise := func(field string) string {
			return onBase + "patches:\n- target: {kind: HorizontalPodAutoscaler}\n  patch: |\n    - {op: add, path: /spec/" + field + ", value: 20}\n"
		}
		enter(t, baseOf(tree{"a/kustomization.yaml": raise("maxReplicas"), "b/kustomization.yaml": raise("minReplicas")}, hpaWith("minReplicas: 10"), uncounted))
		_, report := reported(t, "", ".")
		require.Len(t, report.Findings, 1)
		assert.Equal(t, "b/kustomization.yaml", report.Findings[0].Kustomization)
	})
	t.Run("names an unknown value in the summary", func(t *testing.T) {
		enter(t, oneFile(hpaUpTo("${MAX}", "minReplicas: ${MIN}"), uncounted))
		lines := linesOf(t, ".")
		require.Len(t, lines, 2)
		assert.Contains(t, lines[0], "not checked: 2 values left blank or given as a variable: all.yaml:5:3 (spec.minReplicas) and all.yaml:7:3;")
		assert.Contains(t, lines[1], "2 values not checked")
	})
}

func TestMisspelledKind(t *testing.T) {
	scaleObject := edited(kedaWith(), "ScaledObject", "ScaleObject")
	for name, tc := range map[string]struct {
		files tree
		outcome
	}{
		"is an error for a ScaledObject":   {oneFile(scaleObject, uncounted), outcome{cli.ExitFound, []string{`keda.sh/v1alpha1 has no kind "ScaleObject"`}}},
		"is an error for an HPA":           {oneFile(edited(hpaWith(), "Autoscaler", "AutoScaler"), uncounted), outcome{cli.ExitFound, []string{"autoscaling/v2 has no kind"}}},
		"is an error for a workload":       {oneFile(edited(counted, "Deployment", "deployment")), outcome{cli.ExitFound, []string{`apps/v1 has no kind "deployment"`}}},
		"is an error in a kustomization":   {baseOf(tree{"a/kustomization.yaml": onBase}, scaleObject, uncounted), outcome{cli.ExitFound, []string{"has no kind"}}},
		"is a note for a variable":         {oneFile(edited(counted, "Deployment", "${KIND}")), outcome{cli.ExitOK, []string{"so the object was not checked"}}},
		"is not one of KEDA's other kinds": {oneFile(edited(kedaWith(), "ScaledObject", "ScaledJob"), uncounted), outcome{}},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, tc.files)
			tc.check(t, "--checks-as-errors=false")
		})
	}
}
