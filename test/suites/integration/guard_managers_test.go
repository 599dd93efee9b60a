//go:build integration

package integration

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// installUntilCleanup installs CRDs that other tests expect to be absent.
func installUntilCleanup(t *testing.T, all ...*apiextensionsv1.CustomResourceDefinition) {
	t.Helper()
	require.EventuallyWithT(t, func(c *assert.CollectT) { // another test may still be deleting one
		require.NoError(c, install.ApplyCRDs(t.Context(), environment.Config, all))
		for _, crd := range all {
			stored := &apiextensionsv1.CustomResourceDefinition{}
			require.NoError(c, admin.Get(t.Context(), client.ObjectKeyFromObject(crd), stored))
			assert.Nil(c, stored.DeletionTimestamp)
		}
	}, 2*waitTimeout, waitInterval)
	t.Cleanup(func() {
		for _, crd := range all {
			require.Eventually(t, func() bool { return apierrors.IsNotFound(admin.Delete(context.Background(), crd.DeepCopy())) }, waitTimeout, waitInterval)
		}
	})
}

// The guard and the operator each derive the targets of a manager, so every case checks both.
func TestGuardOfKindsAgainstManagers(t *testing.T) {
	scaledObject, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	datadog, err := crds.DatadogPodAutoscaler(t.Context())
	require.NoError(t, err)
	installUntilCleanup(t, scaledObject, datadog)
	require.NoError(t, kinds.InstallCRDs(t.Context(), environment.Config))
	managers, err := binding.NewManagers(binding.ManagersOptions{Registered: binding.DefaultManagers()})
	require.NoError(t, err)

	const (
		deployment = "apiVersion: apps/v1, kind: Deployment, name: web"
		keda       = "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, spec: {scaleTargetRef: {%s}, triggers: [{type: cpu, metadata: {value: '50'}}]}}"
		dpa        = "{apiVersion: datadoghq.com/v1alpha2, kind: DatadogPodAutoscaler, spec: {owner: Local, targetRef: {%s}, applyPolicy: {%s}}}"
		rollout    = "{apiVersion: argoproj.io/v1alpha1, kind: Rollout, spec: {%s}}"
	)
	f := fmt.Sprintf
	for name, tc := range map[string]struct {
		held     workload.Kind
		manifest string
		conflict bool
	}{
		"rejects a ScaledObject for a StatefulSet":                     {kinds.StatefulSet, f(keda, "apiVersion: apps/v1, kind: StatefulSet, name: web"), true},
		"rejects one that omits the apiVersion":                        {kinds.StatefulSet, f(keda, "kind: StatefulSet, name: web"), true},
		"admits one for the Deployment of that name":                   {kinds.StatefulSet, f(keda, "name: web"), false},
		"admits one for a StatefulSet of another group":                {kinds.StatefulSet, f(keda, "apiVersion: apps.kruise.io/v1beta1, kind: StatefulSet, name: web"), false},
		"rejects a ScaledObject for a Rollout":                         {kinds.Rollout, f(keda, "apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web"), true},
		"rejects one for another version of a kind":                    {kinds.Cache, f(keda, "apiVersion: cache.example.com/v2, kind: Cache, name: web"), true},
		"rejects one with the kind in lower case":                      {kinds.StatefulSet, f(keda, "kind: statefulset, name: web"), true},
		"rejects a DatadogPodAutoscaler":                               {workload.Deployment, f(dpa, deployment, ""), true},
		"rejects one that only scales up":                              {workload.Deployment, f(dpa, deployment, "scaleDown: {strategy: Disabled}"), true},
		"admits one that only previews":                                {workload.Deployment, f(dpa, deployment, "mode: Preview"), false},
		"admits one that only scales vertically":                       {workload.Deployment, f(dpa, deployment, "scaleUp: {strategy: Disabled}, scaleDown: {strategy: Disabled}"), false},
		"warns of a Rollout that scales the Deployment down":           {workload.Deployment, f(rollout, "workloadRef: {"+deployment+", scaleDown: progressively}"), true},
		"warns of a Rollout that stops the Deployment":                 {workload.Deployment, f(rollout, "workloadRef: {"+deployment+", scaleDown: onsuccess}"), true},
		"admits a Rollout that only reads the Deployment's template":   {workload.Deployment, f(rollout, "workloadRef: {"+deployment+"}"), false},
		"admits a Rollout with its own template":                       {workload.Deployment, f(rollout, "replicas: 3"), false},
		"admits a held Rollout that replaces a Deployment of its name": {kinds.Rollout, f(rollout, "workloadRef: {"+deployment+", scaleDown: onsuccess}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			g := newGuarded(t, tc.held)
			g.holdWith()
			manager := decodeObjects(t, tc.manifest)[0]
			manager.SetNamespace(g.namespace)
			manager.SetName("web")

			u := g.as(deployer)
			switch err := u.Create(t.Context(), manager.DeepCopy(), client.DryRunAll); {
			case !tc.conflict:
				require.NoError(t, err)
			case manager.GetKind() == kinds.Rollout.Kind:
				require.NoError(t, err)
				assert.Contains(t, strings.Join(u.Warnings(), "\n"), g.holds()+", which this Rollout replaces")
			default:
				require.ErrorContains(t, err, g.holds()+", which this "+manager.GetKind()+" targets")
			}

			_, conflicts, err := managers.Conflicts(t.Context(), manager)
			require.NoError(t, err)
			assert.Equal(t, tc.conflict, len(conflicts) == 1 && string(conflicts[0].Target) == g.entry(""), "the operator finds %v", conflicts)
		})
	}

	create := func(g *guarded, name, manifest string) (*unstructured.Unstructured, []string) {
		g.Helper()
		u, manager := g.as(deployer), decodeObjects(g, manifest)[0]
		manager.SetNamespace(g.namespace)
		manager.SetName(name)
		require.NoError(g, u.Create(g.Context(), manager))
		return manager, u.Warnings()
	}

	t.Run("rejects the end of a preview", func(t *testing.T) {
		g := newGuarded(t, workload.Deployment)
		g.holdWith()
		manager, _ := create(g, "web", f(dpa, deployment, "mode: Preview"))
		assert.ErrorContains(t, g.as(deployer).Patch(t.Context(), manager, mergePatch(`{"spec":{"applyPolicy":{"mode":"Apply"}}}`)), g.holds())
	})

	t.Run("admits the predecessor of a StatefulSet with a warning", func(t *testing.T) {
		g := newGuarded(t, kinds.StatefulSet)
		g.holdWith(g.entry("<scaledobjects.keda.sh:old"))
		_, warnings := create(g, "old", f(keda, "kind: StatefulSet, name: web"))
		assert.Contains(t, strings.Join(warnings, "\n"), "AutoScaler scaler took over StatefulSet "+g.namespace+"/web from this ScaledObject")
	})
}
