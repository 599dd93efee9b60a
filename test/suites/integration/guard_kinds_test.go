//go:build integration

package integration

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/list"
)

// poolKind has an irregular plural, a second version, and a nested count whose path is not a CEL identifier.
var poolKind = workload.Kind{APIVersion: "pool.example.com/v1", Kind: "Proxy", Resource: "proxies", ReplicasPath: ".spec.worker-pool.count"}

const (
	poolValues = "config.targetKinds[3].apiVersion=pool.example.com/v1,config.targetKinds[3].kind=Proxy," +
		"config.targetKinds[3].resource=proxies,config.targetKinds[3].replicasPath=.spec.worker-pool.count"
	poolCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: proxies.pool.example.com}
spec:
  group: pool.example.com
  scope: Namespaced
  names: {plural: proxies, kind: Proxy, listKind: ProxyList}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: &subresources {scale: {specReplicasPath: .spec.worker-pool.count, statusReplicasPath: .status.count}}
    schema: &schema {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - {name: v2, served: true, storage: false, subresources: *subresources, schema: *schema}`
)

var applyModes = map[string][]string{"client-side": nil, "server-side": {"--server-side", "--force-conflicts"}}

// guarded is the workload "web" of some kind, in a namespace of its own.
type guarded struct {
	*harness
	kind workload.Kind
}

func newGuarded(t *testing.T, kind workload.Kind) *guarded {
	t.Helper()
	return &guarded{harness: newHarness(t), kind: kind}
}

func (g *guarded) object(replicas int32) *unstructured.Unstructured {
	return kinds.New(g.kind, g.namespace, "web", replicas)
}

// entry returns the workload's key followed by the rest of an entry of a ScaleGuard.
func (g *guarded) entry(rest string) string {
	return string(g.kind.Key("web")) + rest
}

// holdWith stores a ScaleGuard with the workload's entry and these others. It waits until the guard
// rejects an HPA, which it does at any count.
func (g *guarded) holdWith(others ...string) {
	g.Helper()
	g.create(g.scaleGuard("guard", append(others, g.entry("=scaler"))...))
	environment.AwaitScaleGuards(g, g.namespace)
	u := g.as(deployer)
	require.Eventually(g, func() bool {
		return apierrors.IsForbidden(u.Create(g.Context(), g.hpa("probe"), client.DryRunAll))
	}, waitTimeout, waitInterval)
}

func (g *guarded) hpa(name string) *autoscalingv2.HorizontalPodAutoscaler {
	hpa := builders.HPA(g.namespace, name, "web")
	hpa.Spec.ScaleTargetRef.APIVersion, hpa.Spec.ScaleTargetRef.Kind = g.kind.APIVersion, g.kind.Kind
	return hpa
}

func (g *guarded) scale(u *env.User, replicas int32) error {
	return u.SubResource("scale").Patch(g.Context(), g.object(-1), mergePatch(`{"spec":{"replicas":%d}}`, replicas),
		client.WithSubResourceBody(&unstructured.Unstructured{}))
}

// setCount patches the count to a JSON value. With null, it removes the field.
func (g *guarded) setCount(u *env.User, value string) error {
	fields := strings.Split(g.kind.ReplicasPath, ".")[1:]
	for _, field := range slices.Backward(fields) {
		value = fmt.Sprintf("{%q:%s}", field, value)
	}
	environment.AwaitCached(g, g.object(-1))
	return u.Patch(g.Context(), g.object(-1), mergePatch("%s", value), client.FieldOwner("script"))
}

func (g *guarded) kubectl(input []byte, args ...string) (string, error) {
	g.Helper()
	environment.AwaitCached(g, g.object(-1))
	return g.harness.kubectl(input, args...)
}

// deploy applies the manifest of a version with kubectl. Negative replicas omit the count.
func (g *guarded) deploy(version string, replicas int32, flags ...string) (string, error) {
	g.Helper()
	o := g.object(replicas)
	o.SetLabels(map[string]string{"version": version})
	manifest, err := yaml.Marshal(o.Object)
	require.NoError(g, err)
	return g.kubectl(manifest, append([]string{"apply", "--validate=false", "-f", "-"}, flags...)...)
}

func (g *guarded) mustDeploy(version string, replicas int32, flags ...string) string {
	g.Helper()
	output, err := g.deploy(version, replicas, flags...)
	require.NoError(g, err, output)
	require.Equal(g, version, g.stored().GetLabels()["version"], "the rest of the manifest is applied")
	return output
}

func (g *guarded) stored() *unstructured.Unstructured {
	g.Helper()
	o := g.object(-1)
	require.NoError(g, admin.Get(g.Context(), g.key("web"), o))
	return o
}

func (g *guarded) count() int32 {
	g.Helper()
	return kinds.Replicas(g.kind, g.stored())
}

func (g *guarded) view() *workload.Workload {
	g.Helper()
	w, err := g.kind.View(g.stored())
	require.NoError(g, err)
	return w
}

// holds is the start of the guard's messages about the workload.
func (g *guarded) holds() string {
	return "AutoScaler scaler holds the replica count of " + g.kind.Kind + " " + g.namespace + "/web"
}

var guardedKinds = append([]workload.Kind{workload.Deployment, poolKind}, kinds.All...)

// eachKind runs a subtest with a new namespace for each kind.
func eachKind(t *testing.T, sentence string, test func(g *guarded)) {
	t.Helper()
	eachOf(t, guardedKinds, sentence, test)
}

func eachOf(t *testing.T, selected []workload.Kind, sentence string, test func(g *guarded)) {
	t.Helper()
	t.Run(sentence, func(t *testing.T) {
		for _, kind := range selected {
			t.Run(kind.Kind, func(t *testing.T) { test(newGuarded(t, kind)) })
		}
	})
}

// eachApply is like eachKind, with client-side and with server-side apply. CI runs one built-in and one custom kind.
func eachApply(t *testing.T, sentence string, test func(g *guarded, flags []string)) {
	t.Helper()
	selected := []workload.Kind{workload.Deployment, kinds.Cache}
	if list.Release {
		selected = guardedKinds
	}
	for mode, flags := range applyModes {
		eachOf(t, selected, sentence+", "+mode, func(g *guarded) { test(g, flags) })
	}
}

// guardKinds installs the CRDs after their policies, with these additional values.
func guardKinds(t *testing.T, values string) {
	t.Helper()
	newHarness(t).enforce(policies(t, strings.TrimSuffix(poolValues+","+values, ",")))
	require.NoError(t, kinds.InstallCRDs(t.Context(), environment.Config))
	require.NoError(t, install.ApplyPolicies(t.Context(), environment.Config, decodeObjects(t, poolCRD)))
	if values != "" || !environment.CanMutate(t) {
		return
	}
	// The API server cannot mutate a new kind until it has loaded its schema, which it does every five seconds.
	for _, kind := range []workload.Kind{kinds.Rollout, kinds.Cache, poolKind} {
		g := newGuarded(t, kind)
		g.create(g.object(3))
		g.holdWith()
		u := g.as(deployer)
		require.EventuallyWithT(t, func(c *assert.CollectT) { assert.NoError(c, g.setCount(u, "9")) }, waitTimeout, waitInterval)
	}
}

// make test-apiserver also runs this test on the oldest supported Kubernetes.
func TestGuardOfKinds(t *testing.T) {
	guardKinds(t, "")

	eachKind(t, "rejects a write to /scale, except to and from 0", func(g *guarded) {
		g.create(g.object(3))
		g.holdWith()
		u := g.as(person)
		err := g.scale(u, 9)
		require.True(g, apierrors.IsForbidden(err), "%v", err)
		assert.ErrorContains(g, err, g.holds()+". To scale by hand, pause it first: kubectl autoscaler pause scaler -n "+g.namespace)
		require.NoError(g, g.scale(g.as(env.OperatorUser), 5))
		require.NoError(g, g.scale(u, 0))
		require.NoError(g, g.scale(u, 2))
		assert.Equal(g, int32(2), g.count())
	})

	eachKind(t, "lets an update stop and start the workload", func(g *guarded) {
		g.create(g.object(3))
		g.holdWith()
		u := g.as(deployer)
		require.NoError(g, g.setCount(u, "0"))
		require.Zero(g, g.count())
		require.NoError(g, g.setCount(u, "4"))
		assert.Equal(g, int32(4), g.count())
		warnings := u.Warnings()
		require.Len(g, warnings, 1)
		assert.Contains(g, warnings[0], "This update stops "+g.kind.Kind+" "+g.namespace+"/web, and AutoScaler scaler does not start it again")
	})

	eachKind(t, "warns of a 0 right after a wake, and keeps the count if it can", func(g *guarded) {
		g.create(g.object(3))
		g.holdWith(g.entry("@woken"))
		u := g.as(deployer)
		require.NoError(g, g.setCount(u, "0"))
		assert.Equal(g, environment.CanMutate(g), g.count() == 3)
		assert.Regexp(g, "run: kubectl .* --replicas[= ]0$", strings.Join(u.Warnings(), "\n"))
	})

	for entry, keeps := range map[string]bool{"@open": false, "@keep": environment.CanMutate(t)} {
		eachKind(t, "warns of a lower count during a pause with the entry "+entry, func(g *guarded) {
			g.create(g.object(9), g.scaleGuard("guard", g.entry(entry)))
			environment.AwaitScaleGuards(g, g.namespace)
			u, probe := g.as(deployer), g.object(2)
			require.Eventually(g, func() bool {
				return u.Apply(g.Context(), client.ApplyConfigurationFromUnstructured(probe.DeepCopy()), client.FieldOwner("probe"), client.ForceOwnership, client.DryRunAll) == nil &&
					len(u.Warnings()) > 0
			}, waitTimeout, waitInterval)
			u = g.as(deployer)
			require.NoError(g, g.setCount(u, "2"))
			assert.Equal(g, keeps, g.count() == 9)
			assert.Contains(g, strings.Join(u.Warnings(), "\n"), "is paused")
			require.NoError(g, g.scale(u, 1))
			assert.Equal(g, int32(1), g.count())
		})
	}

	eachKind(t, "rejects a new HPA, but admits the predecessor with a warning", func(g *guarded) {
		g.holdWith(g.entry("<hpa:old"))
		u := g.as(deployer)
		assert.ErrorContains(g, u.Create(g.Context(), g.hpa("new")), g.holds())
		require.NoError(g, u.Create(g.Context(), g.hpa("old")))
		assert.Contains(g, strings.Join(u.Warnings(), "\n"), "AutoScaler scaler took over "+g.kind.Kind+" "+g.namespace+"/web from this HorizontalPodAutoscaler")
	})

	eachKind(t, "takes an HPA with the kind in lower case for what it is, as the operator does", func(g *guarded) {
		g.holdWith()
		hpa := g.hpa("web")
		hpa.Spec.ScaleTargetRef.Kind = strings.ToLower(g.kind.Kind)
		assert.ErrorContains(g, g.as(deployer).Create(g.Context(), hpa.DeepCopy()), g.holds())

		g.create(hpa)
		managers, err := binding.NewManagers(binding.ManagersOptions{Cached: indexed(admin), Live: admin})
		require.NoError(g, err)
		for _, find := range []func(context.Context, string, workload.Key) error{managers.Find, managers.FindLive} {
			assert.ErrorContains(g, find(g.Context(), g.namespace, workload.Key(g.entry(""))), `HorizontalPodAutoscaler "web" already scales `+g.kind.Kind)
		}
	})

	eachKind(t, "never rejects a 0 that is no stop, and keeps the count if it can", func(g *guarded) {
		g.create(g.object(3))
		g.holdWith(g.entry("@ignoreZero"))
		u := g.as(deployer)
		require.NoError(g, g.setCount(u, "0"))
		assert.Equal(g, environment.CanMutate(g), g.count() == 3)
		assert.Regexp(g, "run: kubectl .* --replicas[= ]0$", strings.Join(u.Warnings(), "\n"))
		require.NoError(g, g.scale(g.as(env.OperatorUser), 2))
		require.NoError(g, g.scale(u, 0))
		assert.Zero(g, g.count())
		assert.False(g, g.view().SetByUpdate())
	})

	eachKind(t, "leaves workloads of other kinds with the same name alone", func(g *guarded) {
		g.holdWith()
		u := g.as(person)
		for _, kind := range append([]workload.Kind{workload.Deployment}, kinds.All...) {
			if kind == g.kind {
				continue
			}
			other := &guarded{harness: g.harness, kind: kind}
			g.create(other.object(3))
			require.NoError(g, other.scale(u, 9), kind.Kind)
			require.NoError(g, other.setCount(u, "7"), kind.Kind)
			assert.Equal(g, int32(7), other.count(), kind.Kind)

			hpa := other.hpa(strings.ToLower(kind.Kind))
			require.NoError(g, u.Create(g.Context(), hpa), kind.Kind)
			hpa.Spec.ScaleTargetRef = g.hpa("").Spec.ScaleTargetRef
			assert.ErrorContains(g, u.Update(g.Context(), hpa), g.holds(), "an HPA that changes only the kind of its target")
		}
		assert.Empty(g, u.Warnings())
	})

	eachKind(t, "lets /scale wake an idle workload", func(g *guarded) {
		g.create(g.object(0))
		g.holdWith(g.entry("@idle"))
		require.NoError(g, g.scale(g.as(person), 2))
		assert.Equal(g, int32(2), g.count())
	})

	t.Run("guards every version of a kind", func(t *testing.T) {
		g := newGuarded(t, poolKind)
		g.kind.APIVersion = "pool.example.com/v2"
		g.create(g.object(3))
		g.holdWith()
		u := g.as(person)
		assert.ErrorContains(t, g.scale(u, 9), g.holds())
		require.NoError(t, g.setCount(u, "9"))
		assert.Equal(t, environment.CanMutate(t), g.count() == 3)
		assert.Contains(t, strings.Join(u.Warnings(), "\n"), g.holds())
	})

	t.Run("lets anybody set a count that is missing", func(t *testing.T) {
		g := newGuarded(t, kinds.Cache)
		g.create(g.object(-1))
		g.holdWith()
		u := g.as(deployer)
		require.NoError(t, g.setCount(u, "4"))
		assert.Equal(t, int32(4), g.count())
		assert.Empty(t, u.Warnings())
	})

	t.Run("finds the longest key in the largest ScaleGuard", func(t *testing.T) {
		h := newHarness(t)
		name := strings.Repeat(strings.Repeat("w", 62)+".", 4) + "x" // 253 characters
		key, filler := "Cache.cache.example.com:"+name, "filler-with-an-ordinary-name=/"
		last := key + "=scaler/" + key + "@idle/"
		guard, cache := h.scaleGuard("guard", "x"), kinds.New(kinds.Cache, h.namespace, name, 0)
		guard.Spec.Held = "/" + strings.Repeat(filler, (v1alpha1.MaxHeldBytes-len(last)-1)/len(filler)) + last
		h.create(cache, guard)
		u := h.as(deployer)
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			assert.NoError(c, u.Patch(t.Context(), cache.DeepCopy(), mergePatch(`{"spec":{"size":9}}`), client.DryRunAll, client.FieldOwner("script")))
			assert.Contains(c, strings.Join(u.Warnings(), "\n"), "To wake it by hand")
		}, waitTimeout, waitInterval)
	})

	if environment.CanMutate(t) {
		testPreservedCounts(t)
	} else {
		testAdmittedCounts(t)
	}
}

func testPreservedCounts(t *testing.T) {
	t.Helper()
	eachApply(t, "keeps the count in a deploy", func(g *guarded, flags []string) {
		g.mustDeploy("1", 3, flags...)
		g.holdWith()
		require.NoError(g, g.scale(g.as(env.OperatorUser), 7))
		for _, version := range []string{"2", "3"} { // The first makes kubectl an owner of the count again.
			assert.Contains(g, g.mustDeploy(version, 3, flags...), g.holds()+": it stays at 7, and the rest was applied")
		}
		assert.NotContains(g, g.mustDeploy("4", -1, flags...), "Warning")
		assert.Equal(g, int32(7), g.count())
	})

	eachApply(t, "records the higher count of the last deploy", func(g *guarded, flags []string) {
		g.mustDeploy("1", 3, flags...)
		g.holdWith()
		began := time.Now().Truncate(time.Minute)
		for _, replicas := range []int32{6, 6, 4} {
			g.mustDeploy("2", replicas, flags...)
			asked, at, found := g.view().SuppressedUpdate()
			require.True(g, found)
			assert.Equal(g, replicas, asked)
			assert.WithinRange(g, at, began, time.Now())
		}
		g.mustKubectl("annotate", g.kind.GroupResource().String()+"/web", "note=no deploy")
		_, _, found := g.view().SuppressedUpdate()
		assert.True(g, found, "an update of the metadata keeps the record")
		g.mustDeploy("3", 3, flags...)
		_, _, found = g.view().SuppressedUpdate()
		assert.False(g, found, "a deploy that is applied whole removes it")

		g.mustDeploy("4", 6, flags...)
		g.mustDeploy("5", 0, flags...)
		_, _, found = g.view().SuppressedUpdate()
		assert.False(g, found, "so does a change of the count that goes through")
	})

	eachApply(t, "keeps a count that is left out even if it is not held", func(g *guarded, flags []string) {
		if g.kind == poolKind {
			g.Skip("its manifest leaves out the whole section")
		}
		g.mustDeploy("1", 3, flags...)
		g.mustDeploy("2", -1, flags...)
		assert.Equal(g, int32(3), g.count())
		g.mustDeploy("3", 1, flags...)
		assert.Equal(g, int32(1), g.count(), "an explicit count is applied")
	})

	eachApply(t, "keeps an idle workload at 0 in a deploy", func(g *guarded, flags []string) {
		g.mustDeploy("1", 3, flags...)
		require.NoError(g, g.scale(g.as(env.OperatorUser), 0))
		g.holdWith(g.entry("@idle"))
		assert.Contains(g, g.mustDeploy("2", 3, flags...), g.holds()+": it stays idle at 0, and the rest was applied")
		require.Zero(g, g.count())
		assert.Equal(g, int32(3), g.view().Suppressed())
		assert.NotContains(g, g.mustDeploy("3", -1, flags...), "Warning")
		assert.Zero(g, g.count())
	})

	eachKind(t, "puts back a count that a patch removes", func(g *guarded) {
		g.create(g.object(1))
		g.holdWith()
		require.NoError(g, g.setCount(g.as(deployer), "null"))
		assert.Equal(g, int32(1), g.count())
	})

	t.Run("names a command that wakes an idle workload", func(t *testing.T) {
		g := newGuarded(t, kinds.Cache)
		g.create(g.object(0))
		g.holdWith(g.entry("@idle"))
		u := g.as(deployer)
		require.NoError(t, g.setCount(u, "2"))
		_, command, found := strings.Cut(u.Warnings()[0], "To wake it by hand, run: kubectl ")
		require.True(t, found)
		g.mustKubectl(strings.Fields(command)...)
		assert.Equal(t, int32(2), g.count())
	})

	t.Run("is not misled by another field with the count's name", func(t *testing.T) {
		g := newGuarded(t, poolKind)
		apply := func(pool string) string {
			t.Helper()
			output, err := g.kubectl([]byte(`{"apiVersion": "pool.example.com/v1", "kind": "Proxy", "metadata": {"name": "web"},
				"spec": {"disks": {"count": 2}`+pool+`}}`), "apply", "--validate=false", "-f", "-")
			require.NoError(t, err, output)
			return output
		}
		apply(`, "worker-pool": {"count": 3, "image": "1"}`)
		require.NoError(t, g.scale(g.as(hpaController), 7))
		apply(`, "worker-pool": {"image": "2"}`)
		require.Equal(t, int32(7), g.count())

		g.holdWith()
		assert.NotContains(t, apply(`, "worker-pool": {"image": "3"}`), "Warning")
	})

	t.Run("does not bring back a section of a workload that is not held", func(t *testing.T) {
		g := newGuarded(t, poolKind)
		g.mustDeploy("1", 3)
		g.mustDeploy("2", -1)
		assert.NotContains(t, g.stored().Object["spec"], "worker-pool")
	})
}

// testAdmittedCounts covers the mode Warn, and Preserve before Kubernetes 1.36.
func testAdmittedCounts(t *testing.T) {
	t.Helper()
	eachKind(t, "admits another count with a warning", func(g *guarded) {
		g.create(g.object(3))
		g.holdWith()
		u := g.as(deployer)
		require.NoError(g, g.setCount(u, "9"))
		assert.Equal(g, int32(9), g.count())
		assert.Contains(g, strings.Join(u.Warnings(), "\n"), g.holds()+", which is 3 and would become 9")
	})

	eachKind(t, "admits an update that wakes an idle workload with a warning", func(g *guarded) {
		g.create(g.object(0))
		g.holdWith(g.entry("@idle"))
		u := g.as(deployer)
		require.NoError(g, g.setCount(u, "2"))
		assert.Equal(g, int32(2), g.count())
		assert.Contains(g, strings.Join(u.Warnings(), "\n"), g.holds()+", which is idle at 0 and would become 2")
	})
}

func TestGuardOfKindsInModeWarn(t *testing.T) {
	guardKinds(t, "guard.modes.deployments=Warn")
	testAdmittedCounts(t)
}

func TestGuardOfKindsInModeDeny(t *testing.T) {
	guardKinds(t, "guard.modes.deployments=Deny")

	eachKind(t, "rejects an update that changes or removes the count", func(g *guarded) {
		g.create(g.object(3))
		g.holdWith()
		u := g.as(deployer)
		field := strings.TrimPrefix(g.kind.ReplicasPath, ".spec.")
		assert.ErrorContains(g, g.setCount(u, "9"), g.holds()+", which is 3 and would become 9. Leave "+field+" out of what you apply")
		removed := "would be removed"
		if g.kind.APIVersion == "apps/v1" {
			removed = "would become 1"
		}
		assert.ErrorContains(g, g.setCount(u, "null"), removed)
	})

	eachKind(t, "rejects an update that wakes an idle workload, but not a deploy without a count", func(g *guarded) {
		g.mustDeploy("1", -1)
		require.NoError(g, g.setCount(g.as(env.OperatorUser), "0"))
		g.holdWith(g.entry("@idle"))
		assert.ErrorContains(g, g.setCount(g.as(deployer), "2"), g.holds()+", which is idle at 0 and would become 2")
		g.mustDeploy("2", -1)
		assert.Zero(g, g.count())
	})
}

func TestGuardWithTheStatefulSetController(t *testing.T) {
	e := env.New(t, env.Own(), env.Guard(), env.TargetKinds(), env.Nodes(1, 0))
	namespace := e.Namespace(t)
	key := client.ObjectKey{Namespace: namespace, Name: "web"}
	operator, u := e.As(t, e.Operator), e.As(t, e.UserConfig(deployer, masters))
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "web"}}
	scaleAs := func(u *env.User, replicas int32, options ...client.SubResourceUpdateOption) error {
		body := &autoscalingv1.Scale{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "web"}, Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
		return u.SubResource("scale").Update(t.Context(), set.DeepCopy(), append(options, client.WithSubResourceBody(body))...)
	}
	requirePods := func(count int, version string) {
		t.Helper()
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			var pods corev1.PodList
			require.NoError(c, e.Client.List(t.Context(), &pods, client.InNamespace(namespace)))
			require.NoError(c, e.Client.Get(t.Context(), key, set))
			assert.Equal(c, set.Generation, set.Status.ObservedGeneration)
			assert.EqualValues(c, count, set.Status.ReadyReplicas)
			assert.Len(c, pods.Items, count)
			for _, pod := range pods.Items {
				assert.Equal(c, version, pod.Annotations["version"])
			}
		}, time.Minute, 100*time.Millisecond)
	}
	deploy := func(ctx context.Context, version string) {
		t.Helper()
		o := kinds.New(kinds.StatefulSet, namespace, "web", 1)
		require.NoError(t, unstructured.SetNestedField(o.Object, version, "spec", "template", "metadata", "annotations", "version"))
		require.NoError(t, u.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("deployer"), client.ForceOwnership))
	}
	deploy(t.Context(), "1")
	require.NoError(t, operator.Create(t.Context(), &v1alpha1.ScaleGuard{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "guard"},
		Spec:       v1alpha1.ScaleGuardSpec{Count: 1, Held: "/StatefulSet.apps:web=web/StatefulSet.apps:web@idle/"},
	}))
	e.AwaitScaleGuards(t, namespace)
	require.True(t, apierrors.IsForbidden(scaleAs(u, 9, client.DryRunAll)))

	t.Run("a deploy replaces all pods that the operator asked for", func(t *testing.T) {
		require.NoError(t, scaleAs(operator, 3))
		requirePods(3, "1")
		deploy(t.Context(), "2")
		requirePods(3, "2")
	})

	t.Run("a deploy starts no pod of an idle workload, and the next wake runs the new version", func(t *testing.T) {
		require.NoError(t, scaleAs(operator, 0))
		deploy(t.Context(), "3")
		requirePods(0, "3")
		require.NoError(t, scaleAs(u, 1))
		requirePods(1, "3")
	})
}
