//go:build integration

package operator

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

func TestPluginWithOtherKinds(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Operator(), env.Guard(), env.TargetKinds())
	require.NoError(t, kinds.InstallCRDs(t.Context(), e.Config))
	c := newCluster(t, e)
	reader := c.userWith("reader", "get,list,watch *.*")
	profile := builders.MakeMetricProfile("any-kind").Query("sum(load_of_any_kind)").Obj()
	e.Metrics.On("load_of_any_kind").Value(400)
	c.create(profile, builders.Deployment(c.namespace, "web", 7))
	for _, kind := range kinds.All {
		a := builders.MakeAutoScaler(c.namespace, kind.Resource).Poll(5).Metric("load", profile.Name, "100").Obj()
		a.Spec.TargetRef = kind.Key("web").Reference(kind.APIVersion)
		c.create(kinds.New(kind, c.namespace, "web", 2), a)
	}
	replicas := func(kind workload.Kind) int32 {
		obj := kinds.New(kind, c.namespace, "web", 0)
		require.NoError(t, c.get(obj, "web"))
		return kinds.Replicas(kind, obj)
	}
	for _, kind := range kinds.All {
		eventually(c, 4, func() int32 { return replicas(kind) }, "scaled")
		eventually(c, kind.Resource, func() string { return c.holderOf(string(kind.Key("web"))) }, "guarded")
	}

	t.Run("audit has a row for each kind of one name", func(t *testing.T) {
		result := c.plugin(reader, "audit", "-o", "wide")
		assert.Zero(t, result.code)
		assert.Regexp(t, `NAMESPACE +WORKLOAD `, result.out)
		assert.Regexp(t, ` web +7 +unowned `, result.out)
		for _, kind := range kinds.All {
			assert.Regexp(t, kind.Kind+`/web +4 +held +AutoScaler/`+kind.Resource+` +1 +Closed .* autoscale-operator `, result.out)
		}
		assert.Contains(t, result.err, "4 workloads: 1 unowned, 3 held")

		var found struct {
			Deployments, Workloads []struct{ Kind, Deployment string }
		}
		require.NoError(t, json.Unmarshal([]byte(c.plugin(reader, "audit", "-o", "json").out), &found))
		assert.Len(t, found.Workloads, 4)
		assert.Equal(t, []struct{ Kind, Deployment string }{{"Deployment", "web"}}, found.Deployments)
	})
	t.Run("audit lists a workload that nothing targets only if its kind is enabled", func(t *testing.T) {
		alone := kinds.New(kinds.Cache, c.namespace, "alone", -1)
		alone.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "example.com/v1", Kind: "Shop", Name: "eu", UID: "1", Controller: new(true)}})
		c.create(alone)
		config := filepath.Join(t.TempDir(), "config.yaml")
		require.NoError(t, os.WriteFile(config, []byte(kinds.Config), 0o600))

		assert.NotContains(t, c.plugin(reader, "audit").out, "alone")
		assert.Regexp(t, `Cache/alone +- +unowned .* spec.size is not set; Shop/eu controls it`, c.plugin(reader, "audit", "--config", config).out)
	})
	t.Run("audit sees a Rollout that scales a Deployment down", func(t *testing.T) {
		rollout := kinds.New(kinds.Rollout, c.namespace, "migrating", 1)
		ref := map[string]string{"apiVersion": "apps/v1", "kind": "Deployment", "name": "old", "scaleDown": "onsuccess"}
		require.NoError(t, unstructured.SetNestedStringMap(rollout.Object, ref, "spec", "workloadRef"))
		c.create(rollout, builders.Deployment(c.namespace, "old", 2))

		assert.Regexp(t, ` old +2 +managed +Rollout/migrating `, c.plugin(reader, "audit").out)
	})
	t.Run("audit is incomplete without an AutoScaler's kind, but not without an HPA's", func(t *testing.T) {
		hpa := builders.HPA(c.namespace, "bare", "bare")
		hpa.Spec.ScaleTargetRef.Kind = "ReplicaSet"
		c.create(hpa)
		permissions := []string{"list *.autoscale.example.com", "list *.autoscaling", "list *.argoproj.io", "list deployments.apps", "list statefulsets.apps"}

		result := c.plugin(c.userWith("without-caches", permissions...), "audit")
		assert.Equal(t, 2, result.code)
		assert.Regexp(t, `the audit is incomplete: .*Cache`, result.err)
		assert.Regexp(t, ` web +7 +unowned `, result.out)

		result = c.plugin(c.userWith("with-caches", append(permissions, "get,list *.cache.example.com")...), "audit")
		assert.Zero(t, result.code)
		assert.Regexp(t, `warning: .* left out: .*ReplicaSet`, result.err)
		assert.Regexp(t, `Cache/web +4 +held`, result.out, "without the CRD, the count comes from the scale subresource")
	})
	for _, kind := range kinds.All {
		t.Run("explain and pause work for a "+kind.Kind, func(t *testing.T) {
			explained := c.plugin(reader, "explain", kind.Resource).out
			assert.Contains(t, explained, "scales "+kind.Kind+" web: ")
			assert.Regexp(t, `Count +4 wanted.*\nOwner +this AutoScaler, Held .*\nGuard +closed: `, explained)

			onCall := c.userWith("on-call-"+kind.Resource, "get,patch autoscalers.autoscale.example.com", "patch "+kind.Resource+"/scale."+kind.GroupKind().Group)
			paused := c.plugin(onCall, "pause", kind.Resource, "--replicas=9")
			require.Zero(t, paused.code, paused.err)
			assert.Contains(t, paused.out, kind.Kind+" "+c.namespace+"/web is scaled to 9")
			assert.EqualValues(t, 9, replicas(kind))
			assert.EqualValues(t, 7, c.replicas("web"), "the Deployment of that name")
		})
	}
}

func TestPluginAtZero(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	admin := c.userWith("admin", "* *.*")
	c.load(0)
	a := c.autoscaler("worker").Bounds(0, 5).Obj()
	a.Spec.Metrics[0].ActivationThreshold, a.Spec.ScaleToZero = "3", &v1alpha1.ScaleToZero{CooldownSeconds: new(int32(0))}
	c.create(builders.Deployment(c.namespace, "worker", 1), a)
	c.awaitReason("worker", v1alpha1.ConditionReady, "True Idle", "there is no work")

	t.Run("shows an idle workload and what wakes it", func(t *testing.T) {
		assert.Regexp(t, `State +idle: .*\nWakes when +metric load is above 3`, c.plugin(admin, "explain", "worker").out)
		assert.Regexp(t, `worker +0 +held .* idle: `, c.plugin(admin, "audit").out)
	})
	t.Run("returns from a pause when the guard has let go, so that a deploy can start it", func(t *testing.T) {
		isGuarded := func() bool { return c.holderOf("worker") != "" }
		for range 3 { // The operator waits a moment after each change of the index.
			require.Eventually(t, isGuarded, time.Minute, 10*time.Millisecond)
			require.Zero(t, c.plugin(admin, "pause", "worker").code)
			require.False(t, isGuarded())
			require.Zero(t, c.plugin(admin, "resume", "worker").code)
		}
	})
	t.Run("warns that a pause keeps it at 0, and wakes it after resume", func(t *testing.T) {
		assert.Contains(t, c.plugin(admin, "pause", "worker").err, "is idle and does not wake during the pause")
		assert.Contains(t, c.plugin(admin, "explain", "worker").out, "cannot be woken now (Paused)")
		c.load(100)
		require.Zero(t, c.plugin(admin, "resume", "worker").code)
		c.awaitReplicas("worker", 1, "woken")
	})
	t.Run("shows a person's 0 as stopped", func(t *testing.T) {
		require.Zero(t, c.plugin(admin, "pause", "worker", "--replicas=0").code)
		require.Zero(t, c.plugin(admin, "resume", "worker").code)
		c.awaitReason("worker", v1alpha1.ConditionTargetAvailable, "False TargetAtZero", "stopped")

		assert.Regexp(t, `State +stopped: `, c.plugin(admin, "explain", "worker").out)
		assert.Regexp(t, `worker +0 +held .* stopped: `, c.plugin(admin, "audit").out)
	})
}
