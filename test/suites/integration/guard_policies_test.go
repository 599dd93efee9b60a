//go:build integration

package integration

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/strvals"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

func decodeObjects(t require.TestingT, manifests string) []*unstructured.Unstructured {
	var all []*unstructured.Unstructured
	for manifest := range strings.SplitSeq(manifests, "\n---\n") {
		o := &unstructured.Unstructured{}
		require.NoError(t, yaml.UnmarshalStrict([]byte(manifest), &o.Object))
		all = append(all, o)
	}
	return all
}

func isPolicy(o *unstructured.Unstructured) bool {
	return o.GetLabels()["app.kubernetes.io/component"] == "guard"
}

// policies renders the environment's admission policies with these additional values.
func policies(t *testing.T, settings string) []*unstructured.Unstructured {
	t.Helper()
	values := kinds.Values()
	require.NoError(t, strvals.ParseInto(settings, values))
	var release chart.Release
	if !environment.CanMutate(t) {
		release.KubeVersion = chart.OldestKubernetes
	}
	all, err := chart.Render(release, values)
	require.NoError(t, err)
	return slices.DeleteFunc(all, func(o *unstructured.Unstructured) bool { return !isPolicy(o) })
}

// enforce replaces the guard's policies until the test ends.
func (h *harness) enforce(wanted []*unstructured.Unstructured) {
	h.Helper()
	usual := policies(h.T, "")
	replace := func(ctx context.Context, old, wanted []*unstructured.Unstructured) {
		for _, o := range old {
			if !slices.ContainsFunc(wanted, func(w *unstructured.Unstructured) bool {
				return w.GetKind() == o.GetKind() && w.GetName() == o.GetName()
			}) {
				require.NoError(h, client.IgnoreNotFound(admin.Delete(ctx, o.DeepCopy())))
			}
		}
		require.NoError(h, install.ApplyPolicies(ctx, environment.Config, wanted))
	}
	h.Cleanup(func() { replace(context.Background(), wanted, usual) })
	replace(h.Context(), usual, wanted)
}

func TestModesOfTheRules(t *testing.T) {
	rules := []string{scaleRule, deploymentRule, hpaRule}
	for _, tc := range []struct {
		mode             string
		denied           int // number of requests
		replicas         int32
		warned, recorded int // number of rules
	}{
		{"", 2, 3, 1, 3}, // the chart's defaults: an update of a Deployment keeps the count
		{"Deny", 3, 3, 0, 3}, {"Warn", 0, 10, 3, 3}, {"Audit", 0, 10, 0, 3}, {"Off", 0, 10, 0, 0},
	} {
		t.Run("mode "+tc.mode, func(t *testing.T) {
			h := held(t)
			if tc.mode != "" {
				h.enforce(policies(t, strings.ReplaceAll(
					"guard.modes.scale=MODE,guard.modes.deployments=MODE,guard.modes.horizontalPodAutoscalers=MODE,guard.modes.managers=MODE", "MODE", tc.mode)))
			}
			user := "eve-" + strings.ToLower(tc.mode)
			u, hpa := h.as(user), builders.HPA(h.namespace, "web", "web")
			denied := 0
			for i, err := range []error{scale(h, u, "web", 9), h.patch(u, `{"spec":{"replicas":10}}`), u.Create(t.Context(), hpa)} {
				if err != nil {
					denied++
					require.True(t, apierrors.IsForbidden(err), "%v", err)
					assert.ErrorContains(t, err, rules[i])
				}
			}
			warnings := u.Warnings()
			requests, err := environment.Requests(t.Context(), user)
			require.NoError(t, err)
			var recorded []string
			for _, r := range requests {
				recorded = append(recorded, r.PolicyFailures...)
			}
			assert.Equal(t, tc.denied, denied)
			assert.Equal(t, tc.replicas, h.replicas())
			assert.Len(t, warnings, tc.warned)
			require.Len(t, recorded, tc.recorded, "in the audit log")
			for i, text := range recorded {
				assert.True(t, strings.HasPrefix(text, rules[i]+": "), text)
				assert.Contains(t, text, "AutoScaler scaler holds")
			}
		})
	}
}

func TestExemptNamespacesAreLeftAloneByName(t *testing.T) {
	h, other := held(t), held(t)
	h.enforce(policies(t, "guard.exemptNamespaces={"+h.namespace+"}"))
	u := h.as(person)
	assert.NoError(t, scale(h, u, "web", 9))
	assert.NoError(t, u.Create(t.Context(), builders.HPA(h.namespace, "web", "web")))
	assert.True(t, apierrors.IsForbidden(scale(other, u, "web", 9)))
	assert.True(t, apierrors.IsForbidden(u.Create(t.Context(), h.scaleGuard("by-hand", "x=y"))), "only the operator may write ScaleGuards")
}

// requireOpen checks that the guard blocks nothing on a held Deployment.
func (h *harness) requireOpen() {
	h.Helper()
	u := h.as(deployer)
	hpa := builders.HPA(h.namespace, "web", "web")
	require.NoError(h, scale(h, h.as(hpaController), "web", 5))
	require.NoError(h, h.patch(u, `{"spec":{"replicas":1}}`))
	require.Equal(h, int32(1), h.replicas())
	h.mustKubectl("rollout", "restart", "deployment/web")
	require.NoError(h, u.Create(h.Context(), hpa))
	require.NoError(h, u.Delete(h.Context(), hpa))
}

func TestFC37_WithoutItsParameterKindTheGuardStopsNothing(t *testing.T) {
	h, later := held(t), held(t)
	all, err := chart.Render(chart.Release{}, nil)
	require.NoError(t, err)
	deleted := slices.DeleteFunc(all, func(o *unstructured.Unstructured) bool {
		return o.GetName() != "scaleguards.autoscale.example.com" && o.GetName() != "scalebindings.autoscale.example.com"
	})
	require.Len(t, deleted, 2)
	for _, crd := range deleted {
		h.delete(crd.DeepCopy())
		require.Eventually(t, func() bool {
			return apierrors.IsNotFound(admin.Get(t.Context(), client.ObjectKeyFromObject(crd), crd.DeepCopy()))
		}, waitTimeout, waitInterval)
	}
	h.awaitGuard("web", false)
	h.requireOpen()
	// An API server that starts now reads policies whose parameters have an unknown kind.
	h.enforce(policies(t, "guard.breakGlassGroups={another}"))
	h.requireOpen()

	require.NoError(t, install.ApplyPolicies(t.Context(), environment.Config, deleted))
	later.hold("guard", "web=web")
	require.NoError(t, later.patch(later.as(deployer), `{"spec":{"replicas":9}}`))
	assert.Equal(t, int32(3), later.replicas(), "the guard works again once its kind is back")
}

func TestAnExpressionThatErrsStopsNothing(t *testing.T) {
	for name, expression := range map[string]string{
		"a missing field": `params.spec.nothing.here == 1`,
		"a wrong type":    `params.spec.held > 1`,
		"too expensive":   `[0,1,2,3,4,5,6,7,8,9].all(a, [0,1,2,3,4,5,6,7,8,9].all(b, [0,1,2,3,4,5,6,7,8,9].all(c, [0,1,2,3,4,5,6,7,8,9].all(d, [0,1,2,3,4,5,6,7,8,9].all(e, [0,1,2,3,4,5,6,7,8,9].all(f, a+b+c+d+e+f < 100))))))`,
	} {
		t.Run(name, func(t *testing.T) {
			all, broken := policies(t, ""), 0
			set := func(o *unstructured.Unstructured, field string, value map[string]any) {
				require.NoError(t, unstructured.SetNestedSlice(o.Object, []any{value}, "spec", field))
			}
			for _, o := range all {
				if _, found, _ := unstructured.NestedMap(o.Object, "spec", "paramKind"); !found {
					continue
				}
				broken++
				if broken%2 == 0 {
					set(o, "matchConditions", map[string]any{"name": "broken", "expression": expression})
					continue
				}
				unstructured.RemoveNestedField(o.Object, "spec", "matchConditions") // fail after matching instead
				if o.GetKind() == "MutatingAdmissionPolicy" {
					set(o, "mutations", map[string]any{"patchType": "ApplyConfiguration", "applyConfiguration": map[string]any{
						"expression": `(` + expression + `) ? Object{} : Object{spec: Object.spec{replicas: 13}}`,
					}})
				} else {
					set(o, "validations", map[string]any{"expression": expression, "message": "it erred"})
				}
			}
			require.Greater(t, broken, 5)
			h := held(t)
			h.enforce(all)
			h.requireOpen()
		})
	}
}

// Each kind of replica manager may be created, moved and changed, but not onto a held Deployment.
func TestNoOtherReplicaManagerIsCreatedForAHeldDeployment(t *testing.T) {
	scaledObject, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	watermark, err := crds.WatermarkPodAutoscaler()
	require.NoError(t, err)
	hpas := &apiextensionsv1.CustomResourceDefinition{Spec: apiextensionsv1.CustomResourceDefinitionSpec{
		Group: "autoscaling", Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: "HorizontalPodAutoscaler"},
		Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{Name: "v2"}},
	}}
	oldHPAs := hpas.DeepCopy()
	oldHPAs.Spec.Versions[0].Name = "v1"
	for _, tc := range []struct {
		crd  *apiextensionsv1.CustomResourceDefinition
		rule string
		// equivalents are other ways to specify the same target.
		equivalents []map[string]any
		// exempt holds spec fields that stop the manager from scaling.
		exempt map[string]any
	}{
		{hpas, hpaRule, nil, nil},
		{oldHPAs, hpaRule, nil, nil},
		{scaledObject, "autoscale-operator-guard-scaledobjects.keda.sh", []map[string]any{{"scaleTargetRef": map[string]any{"name": "web"}}}, nil},
		{watermark, "autoscale-operator-guard-watermarkpodautoscalers.datadoghq.com", nil, map[string]any{"dryRun": true}},
	} {
		t.Run(tc.crd.Spec.Names.Kind+" "+tc.crd.Spec.Versions[0].Name, func(t *testing.T) {
			h := newHarness(t)
			u := h.as(person)
			manager := func(name, apiVersion, kind, target string, fields map[string]any) *unstructured.Unstructured {
				o := managerOf(tc.crd, h.namespace, name, target)
				spec := o.Object["spec"].(map[string]any)
				ref := spec["scaleTargetRef"].(map[string]any)
				ref["apiVersion"], ref["kind"] = apiVersion, kind
				if tc.crd.Spec.Group == "autoscaling" {
					delete(spec, "triggers")
					spec["maxReplicas"] = int64(3)
				}
				for field, value := range fields {
					spec[field] = value
				}
				return o
			}
			if tc.crd.Name != "" {
				require.NoError(t, client.IgnoreAlreadyExists(admin.Create(t.Context(), tc.crd.DeepCopy())))
				t.Cleanup(func() { _ = admin.Delete(context.Background(), tc.crd.DeepCopy()) })
			}
			before, other := manager("before", "apps/v1", "Deployment", "web", nil), manager("other", "apps/v1", "Deployment", "my-web", nil)
			require.Eventually(t, func() bool { return u.Create(t.Context(), before) == nil }, waitTimeout, waitInterval)
			h.deployment(3)
			h.hold("guard", "web=scaler")

			refused := append(slices.Clone(tc.equivalents), nil)
			for _, apiVersion := range []string{"apps/v1", "extensions/v1beta1"} {
				for _, fields := range refused {
					err := u.Create(t.Context(), manager("web", apiVersion, "Deployment", "web", fields))
					require.True(t, apierrors.IsForbidden(err), "%v", err)
					h.requireGuarded(err.Error(), tc.rule, "web", "scaler")
				}
			}
			require.NoError(t, u.Create(t.Context(), other), "another Deployment")
			assert.NoError(t, u.Create(t.Context(), manager("web", "apps/v1", "StatefulSet", "web", nil), client.DryRunAll))
			assert.NoError(t, u.Create(t.Context(), manager("web", "example.com/v1", "Deployment", "web", nil), client.DryRunAll))
			if tc.exempt != nil {
				assert.NoError(t, u.Create(t.Context(), manager("web", "apps/v1", "Deployment", "web", tc.exempt), client.DryRunAll))
			}
			err := u.Patch(t.Context(), other, mergePatch(`{"spec":{"scaleTargetRef":{"name":"web"}}}`))
			assert.True(t, apierrors.IsForbidden(err), "retargeting to the held Deployment: %v", err)

			// The pre-existing manager can still be updated and deleted.
			for _, patch := range []string{
				`{"spec":{"minReplicas":2}}`, `{"spec":{"scaleTargetRef":{"apiVersion":"extensions/v1beta1"}}}`, `{"metadata":{"finalizers":["example.com/wait"]}}`,
			} {
				require.NoError(t, u.Patch(t.Context(), before, mergePatch("%s", patch)), patch)
			}
			require.NoError(t, u.Delete(t.Context(), before))
			require.NoError(t, u.Patch(t.Context(), before, mergePatch(`{"metadata":{"finalizers":null}}`)))
			assert.True(t, apierrors.IsNotFound(u.Get(t.Context(), client.ObjectKeyFromObject(before), before)))
		})
	}
}

// A custom kind lists several targets by group. Its expression fails for some objects.
func TestAManagerMayHaveSeveralTargets(t *testing.T) {
	h := held(t)
	fleet := decodeObjects(t, `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: fleets.fleet.example.com}
spec:
  group: fleet.example.com
  scope: Namespaced
  names: {plural: fleets, kind: Fleet, listKind: FleetList}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}`)
	require.NoError(t, install.ApplyPolicies(t.Context(), environment.Config, fleet))
	t.Cleanup(func() { _ = admin.Delete(context.Background(), fleet[0]) })
	h.enforce(policies(t, `config.managers[0].group=fleet.example.com,config.managers[0].version=v1,config.managers[0].resource=fleets,config.managers[0].kind=Fleet,`+
		`config.managers[0].targets=object.spec.members.map(m\, {"group": m.group\, "kind": dyn("Deployment")\, "name": m.name})`))
	u := h.as(person)
	create := func(members ...any) error {
		return u.Create(t.Context(), &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "fleet.example.com/v1", "kind": "Fleet", "metadata": map[string]any{"namespace": h.namespace, "generateName": "fleet-"},
			"spec": map[string]any{"members": members},
		}})
	}
	member := func(group, name string) any { return map[string]any{"group": group, "name": name} }
	require.NoError(t, create(member("apps", "one"), member("apps", "two"), member("other.example.com", "web")))
	err := create(member("apps", "one"), member("apps", "web"))
	require.True(t, apierrors.IsForbidden(err), "%v", err)
	h.requireGuarded(err.Error(), "autoscale-operator-guard-fleets.fleet.example.com", "web", "scaler")
	assert.NoError(t, create(map[string]any{"name": "web"}), "an expression error must not block the request")
}
