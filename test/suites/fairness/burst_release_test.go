//go:build integration && release

package fairness

import (
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/argocd"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/deploy"
	"example.com/platform/autoscale-operator/test/env/flux"
)

// largeBurst is the number of AutoScalers that a deploy may have with small limits.
const largeBurst = 200

func TestLargeBurst(t *testing.T) {
	setups := map[string]setup{
		"with one replica":              {replicas: 1},
		"with claims.requirePermission": {config: "claims: {requirePermission: true}"},
		"with default limits":           {defaultLimits: true},
	}
	for round := range 5 {
		setups[fmt.Sprint("in round ", round+1)] = setup{}
	}
	for name, s := range setups {
		t.Run("is installed "+name, func(t *testing.T) {
			c := start(t, s)
			require.NoError(t, c.helm(c.fleet(largeBurst)))
			c.awaitOwners(largeBurst)
			c.assertUnharmed()
		})
	}

	t.Run("of changes that need a claim is applied", func(t *testing.T) {
		c := start(t, setup{pinned: true})
		require.NoError(t, c.helm(c.fleet(largeBurst, "dryRun=true")))
		require.NoError(t, c.helm(c.fleet(largeBurst)))
		c.awaitOwners(largeBurst)
		c.assertUnharmed()
	})

	t.Run("of server-side dry runs passes and claims nothing", func(t *testing.T) {
		c := start(t, setup{})
		require.NoError(t, errors.Join(c.createAtOnce(c.deployer.Config, largeBurst, client.DryRunAll)...))
		c.awaitOwners(0)
		c.assertUnharmed()
	})

	t.Run("is applied by Flux", func(t *testing.T) {
		c := start(t, setup{})
		kustomization := flux.New(c.As(t, c.deployer.Config), c.namespace, deploy.Name)
		require.NoError(t, deploy.Flux(kustomization)(t.Context(), c.fleet(largeBurst)))
		c.awaitOwners(largeBurst)
		c.assertUnharmed()
	})

	t.Run("is synced by Argo CD", func(t *testing.T) {
		c := start(t, setup{})
		server, err := argocd.Start(t.Context(), argocd.Options{Dir: t.TempDir(), Admin: c.Config, Kubeconfig: c.deployer.Kubeconfig})
		require.NoError(t, err)
		t.Cleanup(func() { assert.NoError(t, server.Stop()) })
		spec := argocd.Spec{
			"project": "default", "syncPolicy": map[string]any{"syncOptions": []any{"Validate=false"}},
			"destination": map[string]any{"server": "https://kubernetes.default.svc", "namespace": c.namespace},
		}
		require.NoError(t, deploy.ArgoCD(server.Application(c.namespace), spec)(t.Context(), c.fleet(largeBurst)))
		c.awaitOwners(largeBurst)
		c.assertUnharmed()
	})
}

// TestOversizedBurst sends more than the API server queues for one account, and allows Helm to run out of retries.
func TestOversizedBurst(t *testing.T) {
	const maxDeploys = 4
	for _, services := range []int{500, 1000} {
		t.Run(fmt.Sprint("of ", services, " is completed by deploying again"), func(t *testing.T) {
			c := start(t, setup{})
			err := c.helm(c.fleet(services))
			for deploys := 1; err != nil && deploys < maxDeploys; deploys++ {
				text := err.Error()
				t.Logf("deploy %d: %d objects failed, %d of them after giving way and %d in a webhook call", deploys,
					strings.Count(text, "apply failed"), strings.Count(text, "no capacity left"), strings.Count(text, "failed calling webhook"))
				err = c.helm(c.fleet(services))
			}
			require.NoError(t, err)
			c.awaitOwners(services)
			t.Logf("%d stalls, %d exits", c.stalls(), c.exits())
		})
	}
}

func TestSlowBurst(t *testing.T) {
	t.Run("is installed while another webhook delays each claim", func(t *testing.T) {
		c := start(t, setup{defaultLimits: true})
		c.delayBindings(2 * time.Second)
		require.NoError(t, c.helm(c.fleet(80)))
		c.assertUnharmed()
	})

	t.Run("does not give way while there are seats", func(t *testing.T) {
		c := start(t, setup{defaultLimits: true})
		c.delayBindings(2 * time.Second)
		require.NoError(t, c.helm(c.fleet(10)))
		assert.Zero(t, c.stalls())
	})
}

// createAtOnce creates the missing ones of n AutoScalers without workloads, and returns the errors.
func (c *cluster) createAtOnce(config *rest.Config, n int, options ...client.CreateOption) []error {
	user := c.As(c, config)
	stored := c.storedNames()
	errs := make([]error, n)
	var creating sync.WaitGroup
	for i := range n {
		name := fmt.Sprint("service-", i)
		if stored.Has(name) {
			continue
		}
		creating.Go(func() {
			errs[i] = user.Create(c.Context(), builders.MakeAutoScaler(c.namespace, name).Target(name).Obj(), options...)
		})
	}
	creating.Wait()
	return errs
}

func (c *cluster) storedNames() sets.Set[string] {
	var stored v1alpha1.AutoScalerList
	require.NoError(c, c.Client.List(c.Context(), &stored, client.InNamespace(c.namespace)))
	names := sets.New[string]()
	for i := range stored.Items {
		names.Insert(stored.Items[i].Name)
	}
	return names
}

// delayBindings registers a webhook that delays the creation of each ScaleBinding.
func (c *cluster) delayBindings(delay time.Duration) {
	c.Helper()
	var called atomic.Bool
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		if json.NewDecoder(r.Body).Decode(&review) != nil {
			return
		}
		called.Store(true)
		select {
		case <-r.Context().Done():
		case <-time.After(delay):
		}
		review.Request, review.Response = nil, &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
		_ = json.NewEncoder(w).Encode(review) // This only fails if the API server has given up.
	}))
	c.Cleanup(server.Close)
	require.NoError(c, c.Client.Create(c.Context(), &registrationv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "slow"},
		Webhooks: []registrationv1.ValidatingWebhook{{
			Name: "slow.example.com", SideEffects: new(registrationv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
			ClientConfig: registrationv1.WebhookClientConfig{
				URL: &server.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			Rules: []registrationv1.RuleWithOperations{{
				Operations: []registrationv1.OperationType{registrationv1.Create},
				Rule:       registrationv1.Rule{APIGroups: []string{v1alpha1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"scalebindings"}},
			}},
		}},
	}))
	operator := c.As(c, c.Operator)
	probe := &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "probe"},
		Spec:       v1alpha1.ScaleBindingSpec{TargetRef: v1alpha1.TargetReference{Name: "probe"}, Epoch: 1},
	}
	require.EventuallyWithT(c, func(ct *assert.CollectT) {
		assert.NoError(ct, operator.Create(c.Context(), probe.DeepCopy(), client.DryRunAll))
		assert.True(ct, called.Load(), "the webhook takes effect")
	}, waitTimeout, waitInterval)
}
