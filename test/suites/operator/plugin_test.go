//go:build integration

package operator

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
)

type output struct {
	out, err string
	code     int
}

// plugin runs kubectl autoscaler as a user, in the test's namespace.
func (c *cluster) plugin(user string, args ...string) output {
	c.Helper()
	flags := slices.Index(args, "__complete") + 2 // after the subcommand
	command := exec.CommandContext(c.Context(), env.Plugin(c), slices.Insert(args, flags, "--as="+user, "--namespace="+c.namespace)...)
	command.Env = append(os.Environ(), "KUBECONFIG="+c.Kubeconfig())
	var out, errs bytes.Buffer
	command.Stdout, command.Stderr = &out, &errs
	if err := command.Run(); err != nil {
		require.ErrorAs(c, err, new(*exec.ExitError))
	}
	c.Logf("kubectl autoscaler %q: %d\n%s%s", args, command.ProcessState.ExitCode(), &out, &errs)
	return output{out.String(), errs.String(), command.ProcessState.ExitCode()}
}

// userWith creates a user with permissions of the form "verbs resource.group" and returns its name.
func (c *cluster) userWith(name string, permissions ...string) string {
	c.Helper()
	name += "-" + c.namespace
	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: name}}
	for _, permission := range permissions {
		verbs, resource, _ := strings.Cut(permission, " ")
		resource, group, _ := strings.Cut(resource, ".")
		role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{resource}, Verbs: strings.Split(verbs, ",")})
	}
	c.create(role, &rbacv1.ClusterRoleBinding{
		ObjectMeta: role.ObjectMeta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: name},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: name}},
	})
	// The authorizer learns of both objects from a watch.
	first := role.Rules[0]
	resource, subresource, _ := strings.Cut(first.Resources[0], "/")
	require.EventuallyWithT(c, func(t *assert.CollectT) {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:               name,
			ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: first.Verbs[0], Group: first.APIGroups[0], Resource: resource, Subresource: subresource},
		}}
		require.NoError(t, c.Client.Create(c.Context(), review))
		assert.True(t, review.Status.Allowed)
	}, time.Minute, 20*time.Millisecond, "the permissions of %s take effect", name)
	return name
}

func TestThePluginShowsWhoOwnsAndWhy(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	c.load(900)
	reader := c.userWith("reader", "get,list,watch *.*")
	c.create(builders.HPA(c.namespace, "scaled", "scaled"), builders.HPA(c.namespace, "one", "fought-over"), builders.HPA(c.namespace, "two", "fought-over"),
		c.autoscaler("web").Steps(4, 2).Window(300).DownInterval(60).Obj())
	for name, replicas := range map[string]int32{"web": 9, "scaled": 2, "fought-over": 2, "alone": 2} {
		c.create(builders.Deployment(c.namespace, name, replicas))
	}
	c.awaitReason("web", v1alpha1.ConditionReady, "True Managing", "held")

	t.Run("audit", func(t *testing.T) {
		result := c.plugin(reader, "audit")
		assert.Equal(t, 1, result.code)
		assert.Zero(t, c.plugin(reader, "audit", "--fail-on=").code)
		var order []string
		for line := range strings.Lines(result.out) {
			if cells := strings.Fields(line); cells[0] == c.namespace {
				order = append(order, cells[1]+" "+cells[3])
			}
		}
		assert.Equal(t, []string{"fought-over contested", "alone unowned", "scaled managed", "web held"}, order)
		assert.Contains(t, result.out, "HorizontalPodAutoscaler/one and HorizontalPodAutoscaler/two target it")
		assert.Contains(t, result.err, "4 Deployments: 1 contested, 1 unowned, 1 managed, 1 held")
		assert.Equal(t, 1, c.plugin(reader, "audit", "-A", "--fail-on", "contested").code)
		assert.Zero(t, c.plugin(reader, "audit", "--fail-on", "pending").code)
		assert.Zero(t, c.plugin(reader, "audit", "-l", "no=such", "--fail-on", "contested").code)
		result = c.plugin(reader, "audit", "-n", "nothere", "--fail-on", "contested")
		assert.Equal(t, 2, result.code)
		assert.Contains(t, result.err, "error: there is no namespace nothere")

		var found struct {
			Deployments []struct {
				Binding *struct {
					AutoScaler, Phase string
					Epoch             int64
				}
				LastForeignWrite *struct{ Manager string }
			}
		}
		require.NoError(t, json.Unmarshal([]byte(c.plugin(reader, "audit", "-o", "json").out), &found))
		require.Len(t, found.Deployments, 4)
		held := found.Deployments[3]
		require.NotNil(t, held.Binding)
		assert.Equal(t, "web Held", held.Binding.AutoScaler+" "+held.Binding.Phase)
		assert.NotNil(t, held.LastForeignWrite, "creating the Deployment set its count")
	})
	t.Run("with few rights", func(t *testing.T) {
		result := c.plugin(c.userWith("lister", "list deployments.apps"), "audit")
		assert.Equal(t, 2, result.code)
		assert.Contains(t, result.out, "fought-over", "readable objects are still listed")
		assert.Contains(t, result.err, "the audit is incomplete")
		for _, kind := range []string{"4 Deployments: 4 unknown", "ScaleBindings", "AutoScalers", "horizontalpodautoscalers"} {
			assert.Contains(t, result.err, kind)
		}
		result = c.plugin(c.userWith("blind", "list deployments.apps", "list horizontalpodautoscalers.autoscaling", "list autoscalers.autoscale.example.com"), "audit")
		assert.Equal(t, 2, result.code)
		assert.Contains(t, result.out, "AutoScaler web may hold it, but the ScaleBindings cannot be read")

		result = c.plugin(c.userWith("narrow", "get autoscalers.autoscale.example.com"), "explain", "web")
		assert.Zero(t, result.code)
		assert.Regexp(t, `Count +cannot be read: deployments\.apps "web" is forbidden`, result.out)
		assert.Regexp(t, `Owner +cannot be read: scalebindings\..* is forbidden`, result.out)
		assert.Regexp(t, `Next +unknown: you are not allowed to read MetricProfile`, result.out)
		assert.Contains(t, result.out, "The last decision")
	})
	t.Run("explain", func(t *testing.T) {
		result := c.plugin(reader, "explain", "web")
		assert.Contains(t, result.out, "9 wanted")
		assert.Contains(t, result.out, "this AutoScaler, Held (epoch 1)")
		assert.Regexp(t, `load +Valid +9 +9 +9 +9 +9`, result.out)
		assert.Contains(t, result.out, "nothing, unless the load changes")
		result = c.plugin(reader, "explain")
		assert.Equal(t, 2, result.code)
		assert.Contains(t, result.err, "NAME is missing: specify an AutoScaler, as in kubectl autoscaler explain web; namespace "+c.namespace+" has web")
	})
	t.Run("a claim that waits", func(t *testing.T) {
		c.create(builders.Deployment(c.namespace, "pay", 2), builders.HPA(c.namespace, "pay", "pay"), c.autoscaler("pay").ClaimPolicy(v1alpha1.ClaimWait).Obj())
		c.awaitReason("pay", v1alpha1.ConditionBound, "False WaitingForRelease", "it waits")
		assert.Regexp(t, `Owner +claimed by this AutoScaler, which is waiting for HorizontalPodAutoscaler/pay to be deleted \(epoch 1\)`, c.plugin(reader, "explain", "asc/pay").out)
		assert.Regexp(t, `pay +2 +managed +HorizontalPodAutoscaler/pay +1 +Open .* AutoScaler pay is waiting`, c.plugin(reader, "audit").out)
	})
	t.Run("completion", func(t *testing.T) {
		assert.Contains(t, c.plugin(reader, "__complete", "audit", "--fail-on", "contested,").out, "contested,unowned\n")
		assert.Contains(t, c.plugin(reader, "__complete", "explain", "").out, "web\n")
		assert.Contains(t, c.plugin(reader, "__complete", "handover", "hpa/").out, "hpa/scaled\n")
		assert.Contains(t, c.plugin(reader, "__complete", "recommend", "autoscaler/").out, "autoscaler/web\n")
		result := c.plugin(reader, "__complete", "explain", "--server=https://127.0.0.1:1", "")
		assert.Equal(t, ":4\n", result.out, "a cluster that cannot be reached")
		assert.NotContains(t, result.err, "rror")
	})
	writes, err := c.Writes(t.Context(), reader)
	require.NoError(t, err)
	assert.Empty(t, writes)
}

const (
	secondManifest = `apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: second
spec:
  targetRef: {name: web}
  minReplicas: 2
  maxReplicas: 2
  metrics:
  - {name: load, type: Prometheus, metricProfileRef: PROFILE, targetPerReplica: "100"}
`
	// freshManifest has an AutoScaler whose profile the cluster does not have yet.
	freshManifest = `apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: fresh
spec:
  endpoint: main
  query: sum(up{namespace=$namespace, deployment=$target})
  semantics: Total
  allowedNamespaces: ["*"]
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: fresh
spec:
  targetRef: {name: free}
  minReplicas: 2
  maxReplicas: 20
  metrics:
  - {name: load, type: Prometheus, metricProfileRef: fresh, targetPerReplica: "100"}
`
	stopManifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 0
`
)

func TestValidateAsksTheServerAndStoresNothing(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	applied := c.autoscaler("applied").Target("web").DryRun().Obj()
	applied.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: `{"apiVersion":"autoscale.example.com/v1alpha1","kind":"AutoScaler","metadata":{"name":"applied"},"spec":{"dryRun":true}}`}
	c.create(builders.Deployment(c.namespace, "web", 2), builders.Deployment(c.namespace, "free", 2),
		c.autoscaler("web").Obj(), c.autoscaler("plain").Target("web").DryRun().Obj(), applied)
	named := func(name string) string {
		return strings.NewReplacer("PROFILE", c.profile(), "name: second", "name: "+name).Replace(secondManifest)
	}
	taken := `spec.targetRef.name: Forbidden: AutoScaler "web" already scales Deployment "web"`
	object := "error: AutoScaler " + c.namespace + "/"
	const own = " autoscalers.autoscale.example.com"
	users := map[string]string{
		"applier": c.userWith("applier", "get,create,patch"+own, "get,create,patch metricprofiles.autoscale.example.com"),
		"creator": c.userWith("creator", "get,create"+own), "reader": c.userWith("reader", "get,list,watch *.*"),
	}
	for name, tc := range map[string]struct {
		user, manifest string
		server         bool
		code           int
		out, err       []string
	}{
		"without the server":           {"reader", named("second"), false, 0, []string{`MetricProfile "` + c.profile() + `" is not among the given files`}, nil},
		"a Deployment that is held":    {"applier", named("second"), true, 1, []string{object + "second: " + taken}, nil},
		"a manifest that stops it":     {"reader", stopManifest, true, 1, []string{`AutoScaler "web" in the cluster owns this count`, "which stops the workload"}, nil},
		"that, and no right to list":   {"creator", stopManifest, true, 0, []string{"whether an AutoScaler owns this count is unknown"}, nil},
		"a generated name":             {"applier", strings.Replace(named("second"), "name: second", "generateName: second-", 1), true, 1, []string{taken}, nil},
		"a profile that is new":        {"applier", freshManifest, true, 0, []string{`the cluster has no MetricProfile "fresh" yet; it is among the given files, and must be applied first`}, nil},
		"dryRun stays":                 {"applier", named("plain") + "  dryRun: true\n", true, 0, nil, nil},
		"dryRun is removed":            {"applier", named("plain"), true, 1, []string{object + "plain: " + taken}, nil},
		"dryRun is removed by apply":   {"applier", named("applied"), true, 1, []string{object + "applied: " + taken, "1 object checked in 1 file, 0 of other kinds: 1 error"}, nil},
		"a field that does not exist":  {"applier", named("web") + "  bogus: 1\n", true, 1, []string{object + `web: unknown field "spec.bogus"`}, nil},
		"no right to create":           {"reader", freshManifest, true, 2, []string{"2 objects checked in 1 file"}, []string{"you are not allowed to create metricprofiles.autoscale.example.com there"}},
		"rights for a part of it":      {"creator", named("second") + "---\n" + freshManifest, true, 2, []string{taken}, []string{"you are not allowed to get metricprofiles.autoscale.example.com there"}},
		"no right to patch what there": {"creator", named("web"), true, 2, nil, []string{"you are not allowed to patch autoscalers.autoscale.example.com there"}},
	} {
		t.Run(name, func(t *testing.T) {
			file := t.TempDir() + "/app.yaml"
			require.NoError(t, os.WriteFile(file, []byte(tc.manifest), 0o600))
			args := []string{"validate", "-f", file}
			if tc.server {
				args = append(args, "--server")
			}
			result := c.plugin(users[tc.user], args...)
			assert.Equal(t, tc.code, result.code)
			for _, want := range tc.out {
				assert.Equal(t, 1, strings.Count(result.out, want), want)
			}
			for _, want := range tc.err {
				assert.Contains(t, result.err, want)
			}
		})
	}
	var list v1alpha1.AutoScalerList
	require.NoError(t, c.user.List(t.Context(), &list, client.InNamespace(c.namespace)))
	assert.Len(t, list.Items, 3)
	assert.True(t, list.Items[0].Spec.DryRun && list.Items[1].Spec.DryRun, "applied and plain")
}
