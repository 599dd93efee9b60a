//go:build integration

package operator

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/script"
)

var (
	// labels fills in the placeholders for alert labels.
	labels = strings.NewReplacer("NAMESPACE", "production", "TARGET", service, "NAME", service, "PROFILE", qps)
	// finalGrep matches a grep at the end of a pipeline, which may find nothing in a healthy cluster.
	finalGrep = regexp.MustCompile(`(?m)\| (grep(?: +(?:'[^']*'|[-\w]+))+)$`)
)

// runbooks runs every runbook command in a healthy cluster to catch typos and references to missing
// objects.
func (r *reader) runbooks() {
	r.manage()
	r.applyCertificates()
	for _, b := range r.blocks("runbooks") {
		if b.Language != script.Shell || b.Is(script.Elsewhere) || b.Section == restoreSection {
			continue
		}
		_, err := r.shell.Type(r.Context(), finalGrep.ReplaceAllString(labels.Replace(b.Text), `| { $1 || [ $$? = 1 ]; }`))
		assert.NoError(r, err, "runbooks.md:%d", b.Line)
	}
}

// applyCertificates creates the chart's objects for cert-manager, which itself does not run.
func (r *reader) applyCertificates() {
	r.Helper()
	certManager, err := binaries.SourceDir(r.Context(), binaries.CertManager)
	require.NoError(r, err)
	r.run("kubectl apply --server-side -f " + filepath.Join(certManager, "deploy", "crds") + `
kubectl wait crd --for=condition=Established --timeout=30s --all
helm template autoscale-operator charts/autoscale-operator --namespace autoscale-operator-system \
  --set 'config.endpoints[0].name=main,config.endpoints[0].url=http://prometheus.monitoring:9090' \
  --show-only templates/configmap.yaml --show-only templates/certificates.yaml | kubectl apply -f -`)
}

func TestRunbooks(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Webhooks(), env.Controllers())
	newReader := func(t *testing.T) *reader {
		t.Helper()
		return &reader{cluster: &cluster{T: t, Env: e, namespace: "production", user: e.As(t, e.Config)}, shell: script.NewReader(t, e.Kubeconfig())}
	}

	t.Run("show the quota that blocks new pods", func(t *testing.T) {
		r := newReader(t)
		// No controller writes the quota's status here, but the API server enforces it.
		r.run(`kubectl create namespace production
kubectl -n production create quota team --hard=pods=2
kubectl -n production patch quota team --subresource=status --type=merge -p '{"status": {"hard": {"pods": "2"}, "used": {"pods": "0"}}}'`)
		r.create(builders.Deployment(r.namespace, service, demanded))
		commands := labels.Replace(r.blocks("runbooks#AutoscaleReadyLag")[0].Text)

		require.EventuallyWithT(t, func(c *assert.CollectT) {
			output, err := r.shell.Type(t.Context(), commands)
			require.NoError(c, err)
			assert.Contains(c, output, "exceeded quota: team")
		}, waitTimeout, waitInterval)
	})

	t.Run("show that a renewal is overdue", func(t *testing.T) {
		r := newReader(t)
		r.applyCertificates()
		r.run(`kubectl -n autoscale-operator-system patch certificate autoscale-operator-serving --subresource=status --type=merge \
  -p '{"status": {"renewalTime": "2020-01-01T00:00:00Z", "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1}]}}'`)

		output, err := r.shell.Type(t.Context(), r.blocks("runbooks#AutoscaleCertificateExpiring")[0].Text)
		require.NoError(t, err)
		assert.Regexp(t, `(?s)Renewal Time: +2020.*Not After`, output)
	})
}
