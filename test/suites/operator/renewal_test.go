//go:build integration

package operator

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/process"
	"example.com/platform/autoscale-operator/test/env/script"
)

const (
	inSystem           = "kubectl -n autoscale-operator-system "
	servingCertificate = "certificate/autoscale-operator-serving"
	servingSecret      = "secret/autoscale-operator-serving-cert"
)

// renewal follows the runbook of AutoscaleCertificateExpiring, with cert-manager's controllers and its CA issuer.
type renewal struct {
	*reader
	onCall string
}

func TestCertificateRenewal(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own())
	shell := script.NewReader(t, e.Kubeconfig())
	newReader := func(t *testing.T) *reader {
		t.Helper()
		return &reader{cluster: &cluster{T: t, Env: e, namespace: "production", user: e.As(t, e.Config)}, shell: shell}
	}
	newReader(t).applyCertificates()
	// cert-manager gives these verbs to a namespace's admin, who may not patch the status.
	onCall := newReader(t).userWith("on-call", "get,list,watch certificates.cert-manager.io",
		"get,list,watch,delete certificaterequests.cert-manager.io", "update certificates/status.cert-manager.io")
	tools, err := binaries.Build(t.Context(), os.Stderr, binaries.CertManager)
	require.NoError(t, err)
	certManager, err := process.Start(t.Context(), process.Spec{
		Name: "certmanager", Dir: t.TempDir(), Path: tools.Path(binaries.CertManager), Args: []string{"--kubeconfig=" + e.Kubeconfig()},
	})
	require.NoError(t, err)
	t.Cleanup(func() { _ = certManager.Stop() })
	whenReady := func(t *testing.T) renewal {
		t.Helper()
		r := renewal{newReader(t), onCall}
		r.run(inSystem + "wait " + servingCertificate + " --for=condition=Ready --timeout=60s")
		return r
	}

	t.Run("replaces a valid certificate", func(t *testing.T) {
		r := whenReady(t)
		r.requireRenewal(r.certificate())
	})
	for name, tc := range map[string]struct {
		conditions  string
		lacksSecret bool
	}{
		"after a failure":  {conditions: `{"type": "Approved", "status": "True"}, {"type": "Ready", "status": "False", "reason": "Failed"}`},
		"after a denial":   {conditions: `{"type": "Denied", "status": "True", "reason": "Policy"}, {"type": "Ready", "status": "False", "reason": "Denied"}`},
		"without a Secret": {conditions: `{"type": "Approved", "status": "True"}, {"type": "Ready", "status": "False", "reason": "Failed"}`, lacksSecret: true},
	} {
		t.Run("fails while the issuer is down, and ends the backoff "+name, func(t *testing.T) {
			r := whenReady(t)
			before := r.certificate()
			r.run(inSystem + "delete issuer autoscale-operator-ca")
			r.requireNoRenewal()
			r.failRequest(tc.conditions)
			if tc.lacksSecret {
				r.run(inSystem + "delete " + servingSecret)
				r.run(inSystem + "wait " + servingCertificate + " --for=condition=Ready=false --timeout=60s")
			}
			r.applyCertificates()
			r.run(inSystem + "wait issuer/autoscale-operator-ca --for=condition=Ready --timeout=60s")
			r.run(inSystem + "wait " + servingCertificate + " --for=condition=Issuing=false --timeout=0")
			r.requireRenewal(before)
		})
	}
	t.Run("fails while cert-manager is down", func(t *testing.T) {
		r := whenReady(t)
		require.NoError(t, certManager.Stop())
		r.requireNoRenewal()
	})
}

// renew types the runbook's commands as the person on call.
func (r renewal) renew(timeout string) (string, error) {
	r.Helper()
	blocks := r.blocks("runbooks#AutoscaleCertificateExpiring")
	require.Len(r, blocks, 2)
	asOnCall := strings.NewReplacer("kubectl ", "kubectl --as="+r.onCall+" ", "--timeout=60s", "--timeout="+timeout)
	return r.shell.Type(r.Context(), asOnCall.Replace(blocks[1].Text))
}

func (r renewal) requireRenewal(before string) {
	r.Helper()
	_, err := r.renew("60s")
	require.NoError(r, err)
	assert.NotEqual(r, before, r.certificate())
}

// requireNoRenewal checks that the commands fail, and leave the certificate and its Ready condition.
func (r renewal) requireNoRenewal() {
	r.Helper()
	before := r.certificate()
	output, err := r.renew("3s")
	require.Error(r, err)
	assert.Regexp(r, `(?s)replaced.*(timed out|deadline)`, output)
	assert.Equal(r, before, r.certificate())
	r.run(inSystem + "wait " + servingCertificate + " --for=condition=Ready --timeout=0")
}

// failRequest ends the pending request as an issuer or an approver would, and waits until cert-manager backs off.
func (r renewal) failRequest(conditions string) {
	r.Helper()
	r.run(`revision=$(` + inSystem + `get ` + servingCertificate + ` -o jsonpath='{.status.revision}')
request=certificaterequest/autoscale-operator-serving-$((revision + 1))
` + inSystem + `wait "$request" --for=create --timeout=60s
` + inSystem + `wait "$request" --for=condition=Ready=false --timeout=60s
` + inSystem + `patch "$request" --subresource=status --type=merge -p '{"status": {"conditions": [` + conditions + `]}}'
` + inSystem + `wait ` + servingCertificate + ` --for=condition=Issuing=false --timeout=60s`)
}

func (r renewal) certificate() string {
	r.Helper()
	text, err := r.shell.Type(r.Context(), inSystem+"get "+servingSecret+` -o jsonpath='{.data.tls\.crt}'`)
	require.NoError(r, err)
	require.NotEmpty(r, text)
	return text
}
