//go:build integration

package integration

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/crds"
)

// validate runs validate --server on a folder with these files, and returns its exit status and its output.
func validate(t *testing.T, files map[string]string, args ...string) (int, string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), env.Plugin(t), append([]string{"validate", ".", "--server", "--kubeconfig=" + environment.Kubeconfig()}, args...)...)
	command.Dir = t.TempDir()
	for name, text := range files {
		file := filepath.Join(command.Dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	}
	output, err := command.CombinedOutput()
	if err != nil {
		require.ErrorAs(t, err, new(*exec.ExitError))
	}
	return command.ProcessState.ExitCode(), string(output)
}

func TestValidateOnServer(t *testing.T) {
	scaledObject, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	datadog, err := crds.DatadogPodAutoscaler(t.Context())
	require.NoError(t, err)
	installUntilCleanup(t, scaledObject, datadog)

	h := newHarness(t)
	for _, name := range []string{"free", "held", "scaled"} {
		h.create(builders.Deployment(h.namespace, name, 3))
	}
	h.create(h.autoscalerNamed("holder").Target("held").Obj(), builders.HPA(h.namespace, "stored", "scaled"))
	h.hold("guard", "held<hpa:replaced", "held=holder")
	namespace := "--namespace=" + h.namespace

	// Each format takes the object's name and its workload's.
	const (
		head = "metadata: {name: %s}\nspec:\n  "
		ref  = "{apiVersion: apps/v1, kind: Deployment, name: '%s'}\n  "
		hpa  = "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\n" + head + "scaleTargetRef: " + ref + "maxReplicas: 9\n"
		keda = "apiVersion: keda.sh/v1alpha1\nkind: ScaledObject\n" + head + "scaleTargetRef: " + ref + "triggers: [{type: cpu, metadata: {value: '50'}}]\n"
		dpa  = "apiVersion: datadoghq.com/v1alpha2\nkind: DatadogPodAutoscaler\n" + head + "targetRef: " + ref + "owner: Local\n"
		ours = "apiVersion: autoscale.example.com/v1alpha1\nkind: AutoScaler\n" + head + "targetRef: " + ref +
			"minReplicas: 2\n  maxReplicas: 9\n  metrics: [{name: cpu, type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}}]\n"
	)
	type files = map[string]string
	for kind, format := range map[string]string{"an HPA": hpa, "a ScaledObject": keda, "a DatadogPodAutoscaler": dpa, "an AutoScaler": ours} {
		for _, target := range []string{"free", "held", "scaled"} {
			t.Run("agrees with kubectl on "+kind+" for a "+target+" workload", func(t *testing.T) {
				manifest := fmt.Sprintf(format, "new", target)
				want := 0
				applied, err := h.kubectl([]byte(manifest), "apply", "--dry-run=server", "-f", "-")
				if err != nil {
					want = 1
				}
				require.Equal(t, target == "held" || (target == "scaled" && format == ours), err != nil, applied)

				code, output := validate(t, files{"a.yaml": manifest}, namespace)

				assert.Equal(t, want, code, output)
				assert.NotContains(t, output, "against the cluster")
			})
		}
	}

	const rejected, unchecked = "error: .*AutoScaler holder", "not checked: 1 object against the cluster: .*"
	second := fmt.Sprintf(hpa, "new", "held")
	overlay := "resources: [a.yaml]\nnamespace: " + h.namespace
	counted := func(name, kustomization string) files {
		return files{"a.yaml": "{apiVersion: apps/v1, kind: Deployment, metadata: {name: " + name + "}, spec: {replicas: 2}}", "kustomization.yaml": kustomization}
	}
	const setsReplicas = `(?s)"holder" in the cluster owns this count.* 1 error`
	for name, tc := range map[string]struct {
		files files
		args  []string
		code  int
		want  string
	}{
		"rejects an HPA that moves to a held workload": {files{"a.yaml": fmt.Sprintf(hpa, "stored", "held")}, []string{namespace}, 1, rejected},
		"sends an HPA as Kustomize renders it":         {files{"a.yaml": second, "kustomization.yaml": overlay}, nil, 1, rejected},
		"sends other kinds as Kustomize renders them":  {files{"a.yaml": fmt.Sprintf(dpa, "new", "held"), "kustomization.yaml": overlay}, nil, 1, rejected},
		"gives that output the default namespace":      {files{"a.yaml": second, "kustomization.yaml": "resources: [a.yaml]"}, []string{namespace}, 1, rejected},
		"notes the warning about the replaced HPA":     {files{"a.yaml": fmt.Sprintf(hpa, "replaced", "held")}, []string{namespace}, 0, "note: .*AutoScaler holder"},
		"names an HPA that the account may not apply":  {files{"a.yaml": second}, []string{namespace, "--as=nobody"}, 0, unchecked + "forbidden"},
		"names a file that no kustomization lists":     {files{"a.yaml": "", "b.yaml": second, "kustomization.yaml": overlay}, []string{namespace}, 0, unchecked + "no kustomization"},
		"names whatever else keeps the guard from deciding": {
			files{
				"a.yaml": fmt.Sprintf(hpa, "a", "${APP}"), "b.yaml": second + "  bogus: 1\n",
				"c.yaml": strings.Replace(fmt.Sprintf(hpa, "c", "free"), "/v2", "/v2beta1", 1), "d.yaml": strings.Replace(fmt.Sprintf(ours, "d", "other"), ": 9", ": ${MAX}", 1),
			},
			[]string{namespace}, 0, "not checked: 4 objects against the cluster",
		},
		"finds a count under its rendered name": {counted("eld", overlay+"\nnamePrefix: h"), nil, 1, setsReplicas},
		"reports that count once":               {counted("held", "resources: [a.yaml]"), []string{namespace}, 1, setsReplicas},
		"passes a count in another namespace":   {counted("held", "resources: [a.yaml]\nnamespace: staging"), []string{namespace}, 0, " 0 errors"},
		"names a count that does not render":    {counted("held", overlay+"\npatches: [{patch: x}]"), []string{namespace}, 0, unchecked + "did not render"},
		"names a chart": {
			files{"Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}", "templates/hpa.yaml": second},
			[]string{namespace}, 0, "not checked: 1 chart against the cluster: Chart.yaml; pipe the output of your helm template",
		},
	} {
		t.Run(name, func(t *testing.T) {
			code, output := validate(t, tc.files, append(tc.args, "--warnings-as-errors")...)
			assert.Equal(t, tc.code, code, output)
			assert.Regexp(t, tc.want, output)
		})
	}
	for name, token := range map[string]string{"a token that the server rejects": "expired", "an empty token": ""} {
		t.Run("fails with "+name, func(t *testing.T) {
			config, err := clientcmd.LoadFromFile(environment.Kubeconfig())
			require.NoError(t, err)
			config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo] = &clientcmdapi.AuthInfo{Token: token}
			loggedOut := filepath.Join(t.TempDir(), "config")
			require.NoError(t, clientcmd.WriteToFile(*config, loggedOut))

			code, output := validate(t, files{"a.yaml": second}, namespace, "--kubeconfig="+loggedOut)

			assert.Equal(t, 2, code, output)
			assert.Regexp(t, "log in to the cluster .*check the kubeconfig and its credentials", output)
		})
	}
	t.Run("takes a request from a LimitRange that the account may list", func(t *testing.T) {
		manifests := files{
			"a.yaml": fmt.Sprintf(hpa, "new", "free"),
			"b.yaml": "{apiVersion: apps/v1, kind: Deployment, metadata: {name: free}, spec: {template: {spec: {containers: [{name: app}]}}}}",
		}
		output, err := h.kubectl([]byte("apiVersion: v1\nkind: LimitRange\nmetadata: {name: defaults}\nspec: {limits: [{type: Container, default: {cpu: 1}}]}"), "create", "-f", "-")
		require.NoError(t, err, output)

		code, output := validate(t, manifests, namespace)
		assert.Zero(t, code, output)

		code, output = validate(t, manifests, namespace, "--as=nobody")
		assert.Equal(t, 1, code, output)
		assert.Contains(t, output, "missing-request")
	})
	t.Run("passes a count that the AutoScaler in the cluster accepts", func(t *testing.T) {
		accepting := h.autoscalerNamed("accepting").Target("accepted").Obj()
		accepting.Annotations = map[string]string{"accept.autoscale.example.com/sets-replicas": "on purpose"}
		h.create(accepting)

		code, output := validate(t, counted("accepted", overlay))

		assert.Zero(t, code, output)
		assert.Contains(t, output, "1 accepted")
	})
	t.Run("stores nothing", func(t *testing.T) {
		assert.Equal(t, "stored=scaled ", h.mustKubectl("get", "hpa,scaledobjects", "-o", "jsonpath={range .items[*]}{.metadata.name}={.spec.scaleTargetRef.name} {end}"))
	})
}
