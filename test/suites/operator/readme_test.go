//go:build integration

package operator

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/script"
)

var (
	// indentedKubectl matches a command that package script would skip.
	indentedKubectl = regexp.MustCompile(`(?m)^ {4}[$ ]*kubectl .*`)
	// inlineKubectl matches a command with arguments within a sentence.
	inlineKubectl = regexp.MustCompile("`(kubectl [^` ]+ [^`]+)`")
)

// TestREADME runs the README's kubectl commands in order. The environment stands in for its make and helm commands.
func TestREADME(t *testing.T) {
	t.Parallel()
	root, err := binaries.CheckoutRoot()
	require.NoError(t, err)
	readme := filepath.Join(root, "README.md")
	text, err := os.ReadFile(readme)
	require.NoError(t, err)
	require.Empty(t, indentedKubectl.FindString(string(text)), "kubectl commands belong in fenced blocks")
	require.Contains(t, string(text), "guard.keepHPACounts=true")

	e := env.New(t, env.Own(), env.Operator(), env.Guard(), env.KeepHPACounts(), env.NoAuditLog(), env.Controllers())
	r := &reader{cluster: &cluster{T: t, Env: e, namespace: "shop-demo", user: e.As(t, e.Config)}, shell: script.NewReader(t, e.Kubeconfig())}
	require.NoError(t, os.Symlink(filepath.Join(root, "test"), filepath.Join(r.shell.Dir, "test")))
	r.shell.AfterBlock = r.awaitAdmission
	var printed strings.Builder
	r.shell.Log = io.MultiWriter(r.shell.Log, &printed)

	require.NoError(t, r.shell.Follow(t.Context(), readme))
	blocks, err := script.Read(readme)
	require.NoError(t, err)
	require.Equal(t, script.Text, blocks[0].Language)
	rejection := strings.Join(strings.Fields(blocks[0].Text), " ")
	assert.Contains(t, strings.Split(printed.String(), "\n"), rejection, "the page begins with a whole rejection")
	for _, match := range inlineKubectl.FindAllStringSubmatch(string(text), -1) {
		r.run(match[1])
	}

	eventually(r.cluster, "cpu-scaler", func() string { return r.holderOf("shop") }, "the guard knows the AutoScaler")
	r.awaitAdmission()
	r.run("kubectl apply -f shop")
	assert.Equal(t, int32(4), r.replicas("shop"), "neither the handover nor the next deploy changes the count")
	assert.True(t, apierrors.IsNotFound(r.get(&autoscalingv2.HorizontalPodAutoscaler{}, "shop")), "the next deploy does not bring the HPA back")

	// Follow has skipped the last block, so that the checks above see the example.
	r.run(blocks[len(blocks)-1].Text)
	assert.True(t, apierrors.IsNotFound(r.Client.Get(t.Context(), client.ObjectKey{Name: r.namespace}, &corev1.Namespace{})), "the namespace is gone")
	assert.NoDirExists(t, filepath.Join(r.shell.Dir, "shop"))
}

// awaitAdmission waits until admission knows the namespace's ScaleGuards, if the reader has created the namespace yet.
func (r *reader) awaitAdmission() {
	r.Helper()
	err := r.Client.Get(r.Context(), client.ObjectKey{Name: r.namespace}, &corev1.Namespace{})
	require.NoError(r, client.IgnoreNotFound(err))
	if err == nil {
		hasGuard := func() bool { return r.get(&v1alpha1.ScaleGuard{}, "guard") == nil }
		eventually(r.cluster, true, hasGuard, "the operator has seen the example's autoscaler")
		r.AwaitScaleGuards(r.T, r.namespace)
	}
}
