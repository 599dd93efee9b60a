package validate

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// TestForeignDryRun has the responses that TestValidateOnServer does not get from its real API server.
func TestForeignDryRun(t *testing.T) {
	denial := func(policy string) string {
		return fmt.Sprintf("ValidatingAdmissionPolicy '%[1]s' with binding '%[1]s' denied request: no", policy)
	}
	discovery := map[string]string{
		"/api":                 `{}`,
		"/apis":                `{"groups": [{"name": "autoscaling", "versions": [{"groupVersion": "autoscaling/v2", "version": "v2"}]}]}`,
		"/apis/autoscaling/v2": `{"resources": [{"name": "horizontalpodautoscalers", "kind": "HorizontalPodAutoscaler", "namespaced": true}]}`,
	}
	const unchecked = "not checked: 1 object against the cluster: .*"
	for name, tc := range map[string]struct {
		status  int
		message string
		code    int
		want    string
	}{
		"recognizes the guard under any release's name": {http.StatusForbidden, denial("my-guard-x-guard-horizontalpodautoscalers"), cli.ExitFound, "error: HorizontalPodAutoscaler default/web: no"},
		"names the rejection of another policy":         {http.StatusForbidden, denial("cost-guard-replicas"), cli.ExitOK, unchecked + "cost-guard-replicas"},
		"names a failure of the server":                 {http.StatusInternalServerError, "failed calling webhook", cli.ExitOK, unchecked + "failed calling webhook"},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				switch body, found := discovery[r.URL.Path]; {
				case found:
					fmt.Fprint(w, body)
				case r.Method == http.MethodGet:
					http.NotFound(w, r)
				default:
					w.WriteHeader(tc.status)
					fmt.Fprintf(w, `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": %d, "message": %q}`, tc.status, tc.message)
				}
			}))
			defer server.Close()
			enter(t, tree{"config": fmt.Sprintf("{current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: %q}}]}", server.URL)})

			code, out, errs := run(t, joined(webHPA, uncounted), "-", "--server", "--kubeconfig=config", "-n", "default")

			assert.Equal(t, tc.code, code, errs)
			assert.Regexp(t, tc.want, out)
		})
	}
}
