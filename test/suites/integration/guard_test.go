//go:build integration

package integration

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// Test users have full RBAC permissions, so only the guard can deny them.
const (
	masters       = "system:masters"
	person        = "ada"
	deployer      = "system:serviceaccount:argocd:argocd-application-controller"
	hpaController = "system:serviceaccount:kube-system:horizontal-pod-autoscaler"
	breakGlass    = "autoscale.example.com:break-glass"
)

// Rules of the guard.
const (
	scaleRule      = "autoscale-operator-guard-scale"
	deploymentRule = "autoscale-operator-guard-deployments"
	hpaRule        = "autoscale-operator-guard-horizontalpodautoscalers"
)

func (h *harness) as(name string, groups ...string) *env.User {
	h.Helper()
	return environment.As(h, environment.UserConfig(name, append(groups, masters)...))
}

// kubectl runs kubectl as a person and returns its output.
func (h *harness) kubectl(input []byte, args ...string) (string, error) {
	h.Helper()
	environment.AwaitCached(h, builders.Deployment(h.namespace, "web", 0))
	command := environment.Kubectl(h, append([]string{"--namespace=" + h.namespace, "--as=" + person, "--as-group=" + masters}, args...)...)
	command.Stdin = bytes.NewReader(input)
	output, err := command.CombinedOutput()
	return string(output), err
}

func (h *harness) mustKubectl(args ...string) string {
	h.Helper()
	output, err := h.kubectl(nil, args...)
	require.NoError(h, err, output)
	return output
}

// scaleGuard returns a ScaleGuard with these entries, each "deployment=holder".
func (h *harness) scaleGuard(name string, entries ...string) *v1alpha1.ScaleGuard {
	return &v1alpha1.ScaleGuard{
		ObjectMeta: metav1.ObjectMeta{Namespace: h.namespace, Name: name},
		Spec:       v1alpha1.ScaleGuardSpec{Held: "/" + strings.Join(entries, "/") + "/", Count: 1}, // Count is informational
	}
}

// hold makes AutoScalers hold Deployments, as the operator does. The last Deployment must exist.
func (h *harness) hold(guard string, entries ...string) {
	h.Helper()
	require.NoError(h, h.as(env.OperatorUser).Create(h.Context(), h.scaleGuard(guard, entries...)))
	last, _, _ := strings.Cut(entries[len(entries)-1], "=")
	h.awaitGuard(last, true)
}

// awaitGuard waits until the guard of a Deployment is closed, or open.
func (h *harness) awaitGuard(deployment string, closed bool) {
	h.Helper()
	environment.AwaitScaleGuards(h, h.namespace)
	err := scale(h, h.as(deployer), deployment, 97, client.DryRunAll)
	require.Equal(h, closed, apierrors.IsForbidden(err), "%v", err)
}

// held returns a harness where the AutoScaler "scaler" holds the Deployment "web" at 3 replicas.
func held(t *testing.T) *harness {
	t.Helper()
	h := newHarness(t)
	h.deployment(3)
	h.hold("guard", "web=scaler")
	return h
}

// scale writes the scale subresource.
func scale(h *harness, u *env.User, deployment string, replicas int32, opts ...client.SubResourceUpdateOption) error {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: h.namespace, Name: deployment}}
	body := &autoscalingv1.Scale{ObjectMeta: d.ObjectMeta, Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
	return u.SubResource("scale").Update(h.Context(), d, append(opts, client.WithSubResourceBody(body))...)
}

func mergePatch(format string, args ...any) client.Patch {
	return client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...))
}

// patch sends a merge patch of the Deployment "web".
func (h *harness) patch(u *env.User, patch string) error {
	environment.AwaitCached(h, builders.Deployment(h.namespace, "web", 0))
	return u.Patch(h.Context(), builders.Deployment(h.namespace, "web", 0), mergePatch("%s", patch), client.FieldOwner("script"))
}

// requireGuarded checks that a message names the rule, the holder and a command for that holder.
func (h *harness) requireGuarded(message, rule, deployment, holder string) {
	h.Helper()
	require.Contains(h, message, "ValidatingAdmissionPolicy '"+rule+"'")
	require.Contains(h, message, "AutoScaler "+holder+" holds the replica count of Deployment "+h.namespace+"/"+deployment)
	if rule == scaleRule || rule == deploymentRule {
		require.Contains(h, message, "kubectl autoscaler pause "+holder+" -n "+h.namespace)
	} else {
		require.Contains(h, message, "kubectl -n "+h.namespace+" patch autoscalers.autoscale.example.com "+holder+" ")
	}
}

func TestInvariant_FC33_ForeignScaleWritesAreRefused(t *testing.T) {
	h := held(t)
	for _, user := range []string{person, deployer, hpaController} {
		u := h.as(user)
		for name, err := range map[string]error{
			"PUT": scale(h, u, "web", 9), "a dry run": scale(h, u, "web", 9, client.DryRunAll),
			"PATCH": u.SubResource("scale").Patch(t.Context(), h.getDeployment(), mergePatch(`{"spec":{"replicas":9}}`)),
		} {
			require.True(t, apierrors.IsForbidden(err), "%s by %s: %v", name, user, err)
			h.requireGuarded(err.Error(), scaleRule, "web", "scaler")
		}
		assert.NoError(t, scale(h, u, "web", 3), "a write that changes nothing passes")
	}
	output, err := h.kubectl(nil, "scale", "deployment/web", "--replicas=9")
	require.Error(t, err, output)
	h.requireGuarded(output, scaleRule, "web", "scaler")
	assert.Equal(t, int32(3), h.replicas())
}

func TestFC33_TheOperatorsOwnWritePasses(t *testing.T) {
	h := held(t)
	require.NoError(t, scale(h, environment.As(t, environment.Operator), "web", 7))
	assert.Equal(t, int32(7), h.replicas())
}

func TestFC22_WhoeverMayScaleMaySuspendAndResume(t *testing.T) {
	h := held(t)
	require.NoError(t, scale(h, h.as(deployer), "web", 0), "a hook that stops the service for a migration")
	require.NoError(t, scale(h, h.as(deployer), "web", 2))
	assert.True(t, apierrors.IsForbidden(scale(h, h.as(person), "web", 3)), "then the count is held again")
	h.mustKubectl("scale", "deployment/web", "--replicas=0")
	require.NoError(t, scale(h, h.as(person), "web", 2))

	// An update of the Deployment may do the same.
	for _, tc := range []struct {
		user          string
		replicas, now int32
	}{{deployer, 3, 2}, {deployer, 0, 0}, {deployer, 4, 4}} {
		require.NoError(t, h.patch(h.as(tc.user), fmt.Sprintf(`{"spec":{"replicas":%d}}`, tc.replicas)))
		require.Equal(t, tc.now, h.replicas(), "%+v", tc)
	}
}

func TestBreakGlassPassesEveryRule(t *testing.T) {
	h := held(t)
	u := h.as(person, breakGlass)
	assert.NoError(t, scale(h, u, "web", 8))
	assert.NoError(t, h.patch(u, `{"spec":{"replicas":9}}`))
	assert.Equal(t, int32(9), h.replicas())
	assert.NoError(t, u.Create(t.Context(), builders.HPA(h.namespace, "web", "web")))
	assert.NoError(t, u.Create(t.Context(), h.scaleGuard("by-hand", "x=y")))
	assert.Empty(t, u.Warnings())
}

func TestNamesThatContainOneAnotherAreNotConfused(t *testing.T) {
	names := []string{"web", "my-web", "web-a", "a.web", "web.a", "we", "eb", "a"}
	h := newHarness(t)
	for _, name := range names {
		h.create(builders.Deployment(h.namespace, name, 3))
	}
	u := h.as(person)
	for _, name := range names {
		h.hold("guard", "zz=a", name+"=web.a") // the holders have names of other Deployments
		for _, other := range names {
			err := scale(h, u, other, 9, client.DryRunAll)
			if other != name {
				require.NoError(t, err, "%s is not held", other)
				continue
			}
			require.Error(t, err)
			h.requireGuarded(err.Error(), scaleRule, name, "web.a")
		}
		h.mustKubectl("delete", "scaleguards.autoscale.example.com", "--all") // the escape hatch when the operator is down
		h.awaitGuard(name, false)
	}
}

func TestEveryScaleGuardOfTheNamespaceCounts(t *testing.T) {
	h, other := newHarness(t), newHarness(t)
	h.deployment(3)
	other.deployment(3)
	h.create(h.scaleGuard("guard", "api=api"))
	h.hold("guard-1", "web=") // a holder with the Deployment's name is left out

	err := scale(h, h.as(person), "web", 9)
	require.Error(t, err)
	h.requireGuarded(err.Error(), scaleRule, "web", "web")
	assert.NoError(t, scale(other, h.as(person), "web", 9), "another namespace")
}

// The largest ScaleGuard, searched for the longest name, is within the API server's cost limit.
func TestTheLargestScaleGuardIsStillSearched(t *testing.T) {
	h := newHarness(t)
	long := strings.Repeat(strings.Repeat("w", 62)+".", 4) + "x" // 253 characters
	d := builders.Deployment(h.namespace, "web", 3)
	d.Name = long
	h.create(d)
	entry, last := v1alpha1.HeldEntry("filler-with-an-ordinary-name", "filler-with-an-ordinary-name"), v1alpha1.HeldEntry(long, "web")
	g := h.scaleGuard("guard", "x")
	g.Spec.Held = "/" + strings.Repeat(entry, (v1alpha1.MaxHeldBytes-len(last)-1)/len(entry)) + last
	require.NoError(t, h.as(env.OperatorUser).Create(t.Context(), g))
	h.awaitGuard(long, true)

	u := h.as(person)
	require.NoError(t, u.Patch(t.Context(), d, mergePatch(`{"spec":{"replicas":9}}`), client.FieldOwner("script")))
	assert.Equal(t, int32(3), *d.Spec.Replicas)
	h.requireGuarded(strings.Join(u.Warnings(), "\n"), deploymentRule, long, "web")
	assert.True(t, apierrors.IsForbidden(u.Create(t.Context(), builders.HPA(h.namespace, "web", long))))
}

func TestOnlyTheOperatorWritesItsOwnKinds(t *testing.T) {
	for kind, obj := range map[string]client.Object{
		"ScaleBinding": &v1alpha1.ScaleBinding{Spec: v1alpha1.ScaleBindingSpec{TargetRef: v1alpha1.TargetReference{Name: "web"}, Epoch: 1}},
		"ScaleGuard":   &v1alpha1.ScaleGuard{Spec: v1alpha1.ScaleGuardSpec{Held: "/web=web/", Count: 1}},
	} {
		t.Run(kind, func(t *testing.T) {
			h := newHarness(t)
			obj.SetNamespace(h.namespace)
			obj.SetName("web")
			operator, u := environment.As(t, environment.Operator), h.as(person)
			requireForbidden := func(err error) {
				t.Helper()
				require.True(t, apierrors.IsForbidden(err), "%v", err)
				require.ErrorContains(t, err, "only the operator writes a "+kind)
				require.ErrorContains(t, err, "Leave it out of what you apply. To free a workload, remove its AutoScaler")
				_, command, _ := strings.Cut(err.Error(), "run: kubectl ")
				require.NotEmpty(t, command)
				h.mustKubectl(strings.Fields(command)...)
			}
			requireForbidden(u.Create(t.Context(), obj.DeepCopyObject().(client.Object)))
			require.NoError(t, operator.Create(t.Context(), obj))
			if b, ok := obj.(*v1alpha1.ScaleBinding); ok {
				requireForbidden(u.Patch(t.Context(), b.DeepCopy(), mergePatch(`{"spec":{"epoch":2}}`)))
				requireForbidden(u.Status().Patch(t.Context(), b.DeepCopy(), mergePatch(`{"status":{"phase":"Held","epoch":1}}`)))
			} else {
				requireForbidden(u.Patch(t.Context(), obj.DeepCopyObject().(client.Object), mergePatch(`{"spec":{"held":"/x=y/"}}`)))
			}
			require.NoError(t, u.Update(t.Context(), obj.DeepCopyObject().(client.Object)), "storage migration needs no-op updates")
			require.NoError(t, u.Patch(t.Context(), obj, mergePatch(`{"metadata":{"labels":{"team":"shop"}}}`)))
			require.NoError(t, u.Delete(t.Context(), obj))
		})
	}
}

// Any user with write access can set labels, so labels must not exempt an object.
func TestFC42_LabelsExemptNothing(t *testing.T) {
	labels := map[string]string{
		"control-plane": "controller-manager", "autoscale.example.com/ignore": "true", "app.kubernetes.io/name": "autoscale-operator",
		"admission.autoscale.example.com/ignore": "true",
	}
	h := held(t)
	u := h.as(person)
	hpa, d, ns := builders.HPA(h.namespace, "web", "web"), h.getDeployment(), &corev1.Namespace{}
	require.NoError(t, u.Get(t.Context(), client.ObjectKey{Name: h.namespace}, ns))
	for _, obj := range []client.Object{ns, d, hpa} {
		obj.SetLabels(labels)
	}
	require.NoError(t, u.Update(t.Context(), ns))
	require.NoError(t, u.Update(t.Context(), d))
	assert.True(t, apierrors.IsForbidden(scale(h, u, "web", 9)))
	assert.True(t, apierrors.IsForbidden(u.Create(t.Context(), hpa)))
	require.NoError(t, h.patch(u, `{"spec":{"replicas":9}}`))
	assert.Equal(t, int32(3), h.replicas())
}

func TestTheIndexOfANamespaceThatIsBeingDeletedIsLeftAlone(t *testing.T) {
	h := bound(t)
	h.delete(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: h.namespace}})
	r := guardindex.Reconciler{Client: admin, Clock: h.clock}
	result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: types.NamespacedName{Name: h.namespace}})
	require.NoError(t, err, "an error would be retried forever")
	assert.Zero(t, result.RequeueAfter)
}
