package webhook

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// onlyManager is found for every workload.
type onlyManager struct{ conflict *binding.ManagerError }

func (m onlyManager) Find(context.Context, string, workload.Key) error     { return m.conflict }
func (m onlyManager) FindLive(context.Context, string, workload.Key) error { return m.conflict }

func TestConflictAdvice(t *testing.T) {
	t.Run("points a dry run at the Rollout", func(t *testing.T) {
		objects := store(t, profile(), builders.Deployment("ns", "web", 0))
		v := validator(t, objects, objects)
		v.Managers = onlyManager{&binding.ManagerError{Target: "web", Resource: "rollouts.argoproj.io"}}
		warnings, err := v.ValidateCreate(request(t), builders.MakeAutoScaler("ns", "web").DryRun().Obj())
		require.NoError(t, err)
		assert.Contains(t, strings.Join(warnings, "\n"), "point spec.targetRef at the Rollout")
	})
	const afterKEDA = ", set claimPolicy: Wait, and make sure that restoreToOriginalReplicaCount is off a deploy earlier;"
	for name, tc := range map[string]struct {
		manager binding.ManagerError
		want    string
	}{
		"an HPA":         {binding.ManagerError{Resource: "hpa"}, "that autoscaler, set claimPolicy: Wait;"},
		"a ScaledObject": {binding.ManagerError{Kind: "ScaledObject", Resource: "scaledobjects.keda.sh"}, "that autoscaler" + afterKEDA},
		"KEDA's HPA":     {binding.ManagerError{Resource: "hpa", CreatedBy: `ScaledObject "web"`}, `ScaledObject "web"` + afterKEDA},
	} {
		t.Run("changes only manifests to replace "+name, func(t *testing.T) {
			objects := store(t, profile(), builders.Deployment("ns", "web", 2))
			v := validator(t, objects, objects)
			tc.manager.Target = "web"
			v.Managers = onlyManager{&tc.manager}

			_, rejection := v.ValidateCreate(request(t), builders.MakeAutoScaler("ns", "web").Obj())

			require.ErrorContains(t, rejection, `scales Deployment "web"; if this change removes `+tc.want)
			assert.NotRegexp(t, "delete|kubectl", rejection.Error())
		})
	}
	for name, tc := range map[string]struct {
		resource, createdBy, want string
	}{
		"a Rollout":                     {"rollouts.argoproj.io", "", "point spec.targetRef at the Rollout.*config.targetKinds"},
		"a Rollout with a controller":   {"rollouts.argoproj.io", `App "shop"`, "point spec.targetRef at the Rollout"},
		"an unknown kind":               {"scalers.example.com", "", "no longer scales this workload"},
		"the creator of an HPA":         {"hpa", `Canary "web"`, `turn off autoscaling in Canary "web"`},
		"the creator of a ScaledObject": {"scaledobjects.keda.sh", `App "shop"`, `turn off autoscaling in App "shop"`},
	} {
		t.Run("is not to delete "+name, func(t *testing.T) {
			objects := store(t, profile(), builders.Deployment("ns", "web", 2))
			v := validator(t, objects, objects)
			v.Managers = onlyManager{&binding.ManagerError{Target: "web", Resource: tc.resource, CreatedBy: tc.createdBy}}
			a := builders.MakeAutoScaler("ns", "web")

			_, rejection := v.ValidateCreate(request(t), a.Obj())
			require.Error(t, rejection)
			warnings, err := v.ValidateCreate(request(t), a.ClaimPolicy(v1alpha1.ClaimWait).Obj())
			require.NoError(t, err)

			for _, message := range []string{rejection.Error(), strings.Join(warnings, "\n")} {
				assert.Regexp(t, tc.want, message)
				assert.NotRegexp(t, "delet|is gone", message)
			}
		})
	}
}

func TestPauseWarnings(t *testing.T) {
	for name, tc := range map[string]struct {
		policy            v1alpha1.ClaimPolicy
		pauseLeft         time.Duration
		isPausedToo, want bool
	}{
		"warns a waiter": {v1alpha1.ClaimWait, time.Hour, false, true},
		"warns one that is told to delete the holder": {v1alpha1.ClaimReject, time.Hour, false, true},
		"is silent if the waiter is paused too":       {v1alpha1.ClaimWait, time.Hour, true, false},
		"is silent after the pause":                   {v1alpha1.ClaimWait, -time.Second, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			holder := stored("first", 60)
			holder.Spec.Paused, holder.Spec.PausedUntil = true, new(metav1.NewTime(now.Add(tc.pauseLeft)))
			objects := store(t, profile(), builders.Deployment("ns", "web", 2), holder, bindingOf("first"))
			a := builders.MakeAutoScaler("ns", "new").UID("new").ClaimPolicy(tc.policy).Obj()
			a.Spec.Paused = tc.isPausedToo

			warnings, err := validator(t, objects, objects).ValidateCreate(request(t), a)

			require.Equal(t, tc.policy == v1alpha1.ClaimReject, err != nil, "%v", err)
			assert.Equal(t, tc.want, slices.ContainsFunc(warnings, func(w string) bool {
				return strings.Contains(w, `"first" is paused, and that pause ends`) && IsAdvisory(w)
			}), "%v", warnings)
		})
	}
}
