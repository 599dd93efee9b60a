//go:build integration

package guard

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/list"
)

const waitTimeout, waitInterval = time.Minute, 100 * time.Millisecond

func TestOnAPIServer(t *testing.T) {
	versions := map[string][]env.Option{"from 1.36": nil}
	if list.Release { // CI runs this table in memory, and other tests of the guard on Kubernetes 1.30.
		versions["before 1.36"] = []env.Option{env.OldestKubernetes()}
	}
	for name, options := range versions {
		t.Run(name, func(t *testing.T) {
			e := env.New(t, append(options, env.Own(), env.Guard(), env.KeepHPACounts(), env.Webhooks(), env.TargetKinds(), env.NoAuditLog())...)
			require.NoError(t, kinds.InstallCRDs(t.Context(), e.Config))
			installManagers(t, e)
			t.Run("table", func(t *testing.T) {
				runTable(t, e.CanMutate(t), func(t *testing.T, labels map[string]string) server {
					t.Helper()
					return newNamespace(t, e, labels)
				})
			})
			// The operator starts only now, because it would delete the table's ScaleGuards.
			t.Run("commands", func(t *testing.T) { testCommands(t, e) })
		})
	}
}

func installManagers(t *testing.T, e *env.Env) {
	t.Helper()
	keda, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	wpa, err := crds.WatermarkPodAutoscaler()
	require.NoError(t, err)
	dpa, err := crds.DatadogPodAutoscaler(t.Context())
	require.NoError(t, err)
	require.NoError(t, install.ApplyCRDs(t.Context(), e.Config, []*apiextensionsv1.CustomResourceDefinition{keda, wpa, dpa}))
}

// apiServer is a namespace of a real API server.
type apiServer struct {
	t    *testing.T
	env  *env.Env
	name string
}

func newNamespace(t *testing.T, e *env.Env, labels map[string]string) *apiServer {
	t.Helper()
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "shop-", Labels: labels}}
	require.NoError(t, e.Client.Create(t.Context(), namespace))
	return &apiServer{t: t, env: e, name: namespace.Name}
}

func (s *apiServer) namespace() string { return s.name }

func (s *apiServer) store(guards []v1alpha1.ScaleGuard) {
	for _, guard := range guards {
		guard.ResourceVersion = ""
		require.NoError(s.t, s.env.As(s.t, s.env.Operator).Create(s.t.Context(), &guard))
	}
	s.env.AwaitScaleGuards(s.t, s.name)
}

func (s *apiServer) get(kind workload.Kind) *unstructured.Unstructured {
	object := kinds.New(kind, s.name, "web", noCount)
	require.NoError(s.t, s.env.Client.Get(s.t.Context(), client.ObjectKeyFromObject(object), object))
	return object
}

// policyPrefix is what Kubernetes puts before a policy's message.
var policyPrefix = regexp.MustCompile(`^.* with binding '[^']*'( denied request)?: `)

func (s *apiServer) send(c *call) response {
	u := s.env.As(s.t, s.env.UserConfig(cmp.Or(c.user, "ada"), append(slices.Clone(c.groups), "system:masters")...))
	var err error
	// The API server cannot mutate a kind until it has loaded its schema, which takes up to five seconds.
	require.EventuallyWithT(s.t, func(t *assert.CollectT) {
		err = s.write(u, c)
		assert.False(t, apierrors.IsServiceUnavailable(err), "%v", err)
	}, waitTimeout, waitInterval)

	var result response
	for _, warning := range u.Warnings() {
		result.warnings = append(result.warnings, policyPrefix.ReplaceAllString(warning, ""))
	}
	switch {
	case err != nil:
		result.rejection = policyPrefix.ReplaceAllString(err.Error(), "")
	case c.dryRun:
		result.object = c.object
	default:
		result.object = s.get(c.kind)
		s.env.AwaitCached(s.t, result.object)
	}
	return result
}

func (s *apiServer) write(u *env.User, c *call) error {
	ctx, writer := s.t.Context(), client.WithFieldOwner(u, c.fieldManager)
	if c.dryRun {
		writer = client.NewDryRunClient(writer)
	}
	switch c.verb {
	case create:
		return writer.Create(ctx, c.object)
	case replace:
		return writer.Update(ctx, c.object)
	case updateStatus:
		return writer.Status().Update(ctx, c.object)
	case apply:
		return writer.Apply(ctx, client.ApplyConfigurationFromUnstructured(c.object), client.ForceOwnership)
	default:
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, kinds.Replicas(c.kind, c.object)))
		return writer.SubResource("scale").Patch(ctx, c.object, patch, client.WithSubResourceBody(&unstructured.Unstructured{}))
	}
}
