package chart

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/cel-go/cel"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/webhook/rules"
)

// webhookMatcher returns a function that names the AutoScaler webhooks whose match conditions select an update.
func webhookMatcher(t *testing.T) func(old, updated *v1alpha1.AutoScaler) []string {
	t.Helper()
	environment, err := cel.NewEnv(cel.OptionalTypes())
	require.NoError(t, err)
	conditions := map[string][]cel.Program{}
	for _, w := range webhooks(t, render(t)) {
		if !slices.Contains(w.Rules[0].Resources, "autoscalers") {
			continue
		}
		name, _, _ := strings.Cut(w.Name, ".")
		for _, condition := range w.MatchConditions {
			parsed, issues := environment.Parse(condition.Expression)
			require.NoError(t, issues.Err())
			program, err := environment.Program(parsed)
			require.NoError(t, err)
			conditions[name] = append(conditions[name], program)
		}
	}
	return func(old, updated *v1alpha1.AutoScaler) (matched []string) {
		variables := map[string]any{"request": map[string]any{"operation": "UPDATE"}}
		for name, a := range map[string]*v1alpha1.AutoScaler{"oldObject": old, "object": updated} {
			variables[name], err = runtime.DefaultUnstructuredConverter.ToUnstructured(a)
			require.NoError(t, err)
		}
		for name, programs := range conditions {
			matches := true
			for _, program := range programs {
				result, _, err := program.Eval(variables)
				require.NoError(t, err, name)
				matches = matches && result.Value().(bool)
			}
			if matches {
				matched = append(matched, name)
			}
		}
		return matched
	}
}

// pauseStates returns an AutoScaler for each combination of the fields of a pause.
func pauseStates(ends ...*metav1.Time) []*v1alpha1.AutoScaler {
	var states []*v1alpha1.AutoScaler
	for _, end := range ends {
		for _, reason := range []string{"", "INC-1"} {
			for _, paused := range []bool{false, true} {
				for _, keepsCount := range []bool{false, true} {
					a := builders.MakeAutoScaler("shop", "web").Obj()
					a.Spec.Paused, a.Spec.PausedUntil, a.Spec.PauseReason, a.Spec.PauseKeepsCount = paused, end, reason, keepsCount
					a.Spec.PodSettlingSeconds = new(int32(60))
					states = append(states, a)
				}
			}
		}
	}
	return states
}

func TestPauseMatchConditions(t *testing.T) {
	noon := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	later := noon.Add(time.Hour)
	states, matching := pauseStates(nil, &metav1.Time{Time: noon}, &metav1.Time{Time: later}), webhookMatcher(t)

	t.Run("fail open exactly if platform rules cannot deny the update and it cannot be a resume", func(t *testing.T) {
		denyUpdates, err := rules.New([]rules.Config{{Name: "frozen", Action: rules.Deny, Expression: "oldObject == null", Message: "frozen"}}, v1alpha1.Defaults{})
		require.NoError(t, err)
		for _, old := range states {
			for _, updated := range states {
				denials, _ := denyUpdates.Check(t.Context(), rules.Input{Object: updated, OldObject: old})
				mayResume := slices.ContainsFunc([]time.Time{noon, later}, func(now time.Time) bool { return old.PausedAt(now) && !updated.PausedAt(now) })
				want := []string{"defaults", "autoscalers"}
				switch {
				case old == updated:
					want = nil
				case len(denials) == 0 && !mayResume:
					want = []string{"stored-defaults", "pauses"}
				}
				require.ElementsMatch(t, want, matching(old, updated), "from %+v\nto %+v", old.Spec, updated.Spec)
			}
		}
	})
	for name, change := range map[string]func(*v1alpha1.AutoScalerSpec){
		"changes a field":        func(s *v1alpha1.AutoScalerSpec) { s.MaxReplicas++ },
		"changes a nested field": func(s *v1alpha1.AutoScalerSpec) { s.Metrics[0].Name += "2" },
		"adds a field":           func(s *v1alpha1.AutoScalerSpec) { s.DryRun = true },
		"removes a field":        func(s *v1alpha1.AutoScalerSpec) { s.PodSettlingSeconds = nil },
	} {
		t.Run("fail closed if the update also "+name, func(t *testing.T) {
			for _, old := range states {
				for _, state := range states {
					updated := state.DeepCopy()
					change(&updated.Spec)
					require.ElementsMatch(t, []string{"defaults", "autoscalers"}, matching(old, updated), "from %+v\nto %+v", old.Spec, updated.Spec)
				}
			}
		})
	}
}

func TestWebhookTimeouts(t *testing.T) {
	t.Run("let a pause through in 10 s if the operator hangs", func(t *testing.T) {
		var total int32
		for _, w := range webhooks(t, render(t, "webhook.timeoutSeconds=30")) {
			if *w.FailurePolicy == admissionv1.Ignore {
				total += *w.TimeoutSeconds
			}
		}
		assert.EqualValues(t, 10, total)
	})
}
