package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

func TestKubeconfig(t *testing.T) {
	none := filepath.Join(t.TempDir(), "none")
	t.Setenv("KUBECONFIG", none)
	for name, tc := range map[string]struct{ flag, want string }{
		"says how to name one":       {"--context=", "load kubeconfig: there is no kubeconfig.*--kubeconfig or KUBECONFIG.*--context"},
		"names a missing context":    {"--context=x", `context "x" does not exist`},
		"names a file that it lacks": {"--kubeconfig=" + none, "no such file"},
	} {
		t.Run(name, func(t *testing.T) {
			_, errs, _ := run(t, "", "audit", "-A", tc.flag)
			assert.Regexp(t, tc.want, errs)
		})
	}
}

func TestLogin(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	for _, status := range []int{http.StatusUnauthorized, http.StatusForbidden} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }))
		t.Cleanup(server.Close)
		for _, command := range []string{"audit", "explain web", "pause web --for=1h", "resume web", "handover --all"} {
			t.Run(fmt.Sprintf("%s suggests the token if discovery gets %d", command, status), func(t *testing.T) {
				_, errs, code := run(t, "", append(strings.Fields(command), "--server="+server.URL)...)
				assert.Equal(t, 2, code)
				assert.Regexp(t, "^error: log in to the cluster at .* an empty or expired token\n$", errs)
			})
		}
	}
}

func TestCompletion(t *testing.T) {
	cluster := useCluster(t, "{apiVersion: v1, kind: Namespace, metadata: {name: default}}", "{apiVersion: v1, kind: Namespace, metadata: {name: production}}")
	away := httptest.NewServer(nil)
	away.Close()
	config := filepath.Join(t.TempDir(), "config")
	require.NoError(t, os.WriteFile(config, fmt.Appendf(nil, `
clusters: [{name: here, cluster: {server: %q}}, {name: away, cluster: {server: %q}}]
users: [{name: jane, user: {}}]
contexts: [{name: b, context: {cluster: away, user: jane}}, {name: a, context: {cluster: here, user: jane}}]
current-context: a`, cluster.url, away.URL), 0o600))
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	here := []string{"--kubeconfig", config}

	for name, tc := range map[string]struct {
		args []string
		want string
	}{
		"contexts":                    {append(here, "--context"), "a\nb\n"},
		"clusters":                    {append(here, "--cluster"), "away\nhere\n"},
		"users":                       {append(here, "--user"), "jane\n"},
		"namespaces":                  {append(here, "--namespace"), "default\nproduction\n"},
		"namespaces, by its letter":   {append(here, "-n"), "default\nproduction\n"},
		"namespaces that are away":    {append(here, "--context", "b", "-n"), ""},
		"contexts of no kubeconfig":   {[]string{"--context"}, ""},
		"namespaces of no kubeconfig": {[]string{"-n"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			out, errs, _ := run(t, "", slices.Concat([]string{cobra.ShellCompRequestCmd, "audit"}, tc.args, []string{""})...)
			assert.Equal(t, tc.want+":4\n", out, "no file is offered")
			assert.Equal(t, "Completion ended with directive: ShellCompDirectiveNoFileComp\n", errs)
		})
	}
}

func TestServerSideDryRun(t *testing.T) {
	const head = "apiVersion: autoscale.example.com/v1alpha1\nkind: AutoScaler\n"
	const stored = head + "metadata: {name: web, namespace: shop, uid: u, labels: {a: b}%s}\nspec: {dryRun: true, maxReplicas: 9, minReplicas: 2}\nstatus: {x: 1}\n"
	const wanted = head + "metadata: {name: web, namespace: shop, labels: {c: d}}\nspec: {maxReplicas: 5}\n"
	rejectedWith := func(t *testing.T, annotations string, rejection *apierrors.StatusError) (patch, report string) {
		t.Helper()
		patches := make(chan []byte, 1)
		useCluster(t, fmt.Sprintf(stored, annotations)).onPatch = func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body) // a part of it would fail the comparison
			patches <- body
			status := rejection.Status()
			status.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(int(status.Code))
			serveJSON(status)(w, r)
		}
		report, errs, _ := run(t, wanted, "validate", "-f", "-", "--server")
		require.Len(t, patches, 1, errs)
		return string(<-patches), report
	}

	const lastApplied = `, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"autoscale.example.com/v1alpha1","kind":"AutoScaler",` +
		`"metadata":{"name":"web","namespace":"shop","labels":{"a":"b"}},"spec":{"dryRun":true,"maxReplicas":9}}'}`
	for name, tc := range map[string]struct{ annotations, want string }{
		"is known":     {lastApplied, `{"metadata":{"labels":{"a":null,"c":"d"}},"spec":{"dryRun":null,"maxReplicas":5}}`},
		"is not known": {"", `{"metadata":{"labels":{"c":"d"}},"spec":{"dryRun":null,"maxReplicas":5,"minReplicas":null}}`},
	} {
		t.Run("sends the patch of kubectl apply if what was applied "+name, func(t *testing.T) {
			patch, _ := rejectedWith(t, tc.annotations, apierrors.NewBadRequest("no"))
			assert.JSONEq(t, tc.want, patch)
		})
	}

	const strict = `strict decoding error: unknown field "spec.a", unknown field "spec.metrics[0].b"`
	unknown := []string{`unknown field "spec.a"`, `unknown field "spec.metrics[0].b"`}
	invalidPatch := func(patch, why string) *apierrors.StatusError {
		return apierrors.NewInvalid(schema.GroupKind{}, "", field.ErrorList{field.Invalid(field.NewPath("patch"), patch, why)})
	}
	for name, tc := range map[string]struct {
		rejection *apierrors.StatusError
		want      []string
	}{
		"each unknown field of a bad request": {apierrors.NewBadRequest(`AutoScaler in version "v1alpha1" cannot be handled as a AutoScaler: ` + strict), unknown},
		"each unknown field of a patch":       {invalidPatch(`{"spec":{"note":"strict decoding error: unknown field \"x\""}}`, strict), unknown},
		"an invalid patch without its text":   {invalidPatch(`{"a":1}`, "cannot unmarshal"), []string{"cannot unmarshal"}},
	} {
		t.Run("reports "+name, func(t *testing.T) {
			_, report := rejectedWith(t, "", tc.rejection)
			var fromServer []string
			for line := range strings.Lines(report) {
				// The object's own errors begin with their field.
				if _, message, isFinding := strings.Cut(strings.TrimSpace(line), "error: AutoScaler shop/web: "); isFinding && !strings.HasPrefix(message, "spec") {
					fromServer = append(fromServer, message)
				}
			}
			assert.Equal(t, tc.want, fromServer, report)
		})
	}
}
