package convert_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

func TestKustomize(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"app/base/kustomization.yaml": "resources: [hpa.yaml]",
		"app/base/hpa.yaml":           withMetadata(hpaHead, "{name: web}"),
		"app/prod/kustomization.yaml": "{namespace: prod, resources: [../base], patches: [{path: max.yaml}]}",
		"app/prod/max.yaml":           "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 300}}",
		"remote/kustomization.yaml":   "resources: [hpa.yaml, 'https://example.invalid/base']",
		"remote/hpa.yaml":             hpaHead,
		"broken/kustomization.yaml":   "resources: [hpa.yaml, missing.yaml]",
		"broken/hpa.yaml":             hpaHead,
	} {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
	for _, path := range []string{"app", "app/prod", "app/prod/kustomization.yaml"} {
		t.Run("drafts what the overlay renders for "+path, func(t *testing.T) {
			out, advice, code := execute(t, "", "-R", "-f", path)
			require.Zero(t, code, advice)
			assert.Equal(t, 1, strings.Count(out, "kind: AutoScaler"))
			assert.Contains(t, out, "namespace: prod\n")
			assert.Contains(t, out, "maxReplicas: 300\n")
		})
	}
	for _, path := range []string{"remote", "broken"} {
		t.Run("drafts the files of a "+path+" kustomization as they are, and says so", func(t *testing.T) {
			out, advice, code := execute(t, "", "-f", path)
			require.Zero(t, code, advice)
			assert.Contains(t, out, "maxReplicas: 20\n")
			assert.Regexp(t, `not rendered: 1\n.*kustomization.yaml`, advice)
			assert.Regexp(t, `(?s)the draft lacks its patches.*Ready to apply: 0`, advice)
		})
	}
	t.Run("names the overlay of each of several drafts", func(t *testing.T) {
		out, _, _ := execute(t, "", "-R", "-f", ".")
		assert.Contains(t, out, "HorizontalPodAutoscaler prod/web (as rendered by "+filepath.FromSlash("app/prod/kustomization.yaml")+")")
	})
}

func TestRenamingKustomization(t *testing.T) {
	const (
		deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}"
		references = "nameReference: [{kind: Deployment, fieldSpecs: [{kind: AutoScaler, path: spec/targetRef/name}]}, " +
			"{kind: MetricProfile, fieldSpecs: [{kind: AutoScaler, path: spec/metrics/metricProfileRef}]}]"
		transformer = "{apiVersion: builtin, kind: PrefixSuffixTransformer, metadata: {name: t}, prefix: t-, fieldSpecs: [{path: metadata/name}]}"
	)
	hpa := withMetadata(metric("{type: AverageValue, averageValue: 1}"), "{name: web}")
	enter := func(t *testing.T, base, overlay string) {
		t.Helper()
		t.Chdir(t.TempDir())
		require.NoError(t, os.CopyFS(".", fstest.MapFS{
			"base/kustomization.yaml":      {Data: []byte("resources: [web.yaml]\n" + base)},
			"base/web.yaml":                {Data: []byte(hpa + "---\n" + deployment)},
			"component/kustomization.yaml": {Data: []byte("{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, nameSuffix: -c}")},
			"my prod/kustomization.yaml":   {Data: []byte(overlay + "\nresources:\n- ../base\n")},
			"my prod/references.yaml":      {Data: []byte(references)},
			"my prod/transformer.yaml":     {Data: []byte(transformer)},
			"test/kustomization.yaml":      {Data: []byte("{nameSuffix: -test, resources: [../base]}")},
		}))
	}
	for name, tc := range map[string]struct{ base, overlay, want string }{
		"a suffix":                 {"", "nameSuffix: -prod", "web-prod"},
		"a prefix and a namespace": {"", "namePrefix: prod-\nnamespace: shop", "prod-web"},
		"a suffix of its base":     {"nameSuffix: -eu", "", "web-eu"},
		"the same suffix twice":    {"nameSuffix: -a", "nameSuffix: -a", "web-a-a"},
		"a component":              {"", "nameSuffix: -prod\ncomponents: [../component]", "web-c-prod"},
		"a transformer":            {"", "namePrefix: p-\ntransformers: [transformer.yaml]", "t-p-web"},
		"name references":          {"", "nameSuffix: -prod\nconfigurations: [references.yaml]", "web-prod"},
	} {
		t.Run("prints steps that work with "+name, func(t *testing.T) {
			enter(t, tc.base, tc.overlay)
			draft, steps, code := execute(t, "", "-f", "my prod", "--metrics=profiles")
			require.Zero(t, code, steps)
			assert.Contains(t, steps, "kubectl apply -k 'my prod'\n")
			assert.NotContains(t, steps, "apply -f")
			assert.Contains(t, steps, "get autoscaler "+tc.want+" ")
			assert.Contains(t, steps, "delete hpa "+tc.want+"\n")

			require.NoError(t, os.WriteFile("my prod/draft.yaml", []byte(draft), 0o600))
			require.NoError(t, os.WriteFile("my prod/kustomization.yaml", []byte(tc.overlay+"\nresources: [../base, draft.yaml]"), 0o600))
			rendered, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), "my prod")
			require.NoError(t, err)

			byKind := map[string]*resource.Resource{}
			for _, object := range rendered.Resources() {
				byKind[object.GetKind()] = object
			}
			var a v1alpha1.AutoScaler
			require.NoError(t, yaml.Unmarshal([]byte(byKind["AutoScaler"].MustYaml()), &a))
			assert.Equal(t, tc.want, a.Name)
			assert.Equal(t, byKind["Deployment"].GetName(), a.Spec.TargetRef.Name)
			assert.Equal(t, byKind["MetricProfile"].GetName(), a.Spec.Metrics[0].MetricProfileRef)
		})
	}
	t.Run("says where each of several drafts belongs", func(t *testing.T) {
		enter(t, "", "nameSuffix: -prod")
		drafts, steps, _ := execute(t, "", "-R", "-f", ".")
		assert.Regexp(t, `(?s)resources of my prod.kustomization.yaml, which deploys it as web-prod\..*resources of test.kustomization.yaml, which deploys it as web-test\.`, drafts)
		assert.Contains(t, drafts, "Do not apply this file as a whole")
		assert.Contains(t, steps, "kubectl apply -k FOLDER")
	})
}

func TestOverlays(t *testing.T) {
	const owners = "../command/validate/testdata/owners/"
	t.Run("prints identical drafts once, and says once that the others are alternatives", func(t *testing.T) {
		out, advice, code := execute(t, "", "-R", "-f", owners+"healthy-overlays")
		require.Zero(t, code, advice)
		assert.Equal(t, 2, strings.Count(out, "kind: AutoScaler"))
		assert.Regexp(t, `(?s)prod.kustomization.*staging.kustomization.*maxReplicas: 12.*test.kustomization.*maxReplicas: 2`, out)
		assert.Equal(t, 1, strings.Count(out, "Do not apply this file as a whole"))
		assert.Equal(t, 1, strings.Count(advice, "Do not apply this file as a whole"))
		assert.Contains(t, advice, "Ready to apply: 2")
	})
	t.Run("lets the draft of identical overlays be applied", func(t *testing.T) {
		out, advice, _ := execute(t, "", "-R", "-f", owners+"healthy-overlays", "--exclude", "test")
		assert.Equal(t, 1, strings.Count(out, "kind: AutoScaler"))
		assert.NotContains(t, out+advice, "Do not apply")
	})
	for name, want := range map[string]string{"no-request": "lacks a cpu request", "wrong-kind": "is a Deployment", "vpa-on-cpu": "controlledResources"} {
		t.Run("asks for a review of "+name, func(t *testing.T) {
			out, advice, _ := execute(t, "", "-f", owners+"faults.yaml", "hpa/"+name)
			assert.Contains(t, out, "# Review:")
			assert.Contains(t, advice, want)
		})
	}
	t.Run("only mentions a count in the manifest", func(t *testing.T) {
		out, advice, _ := execute(t, "", "-f", owners+"faults.yaml", "hpa/sets-count")
		assert.NotContains(t, out, "# Review:")
		assert.Contains(t, advice, "remove-replicas.md")
	})
	for faulty, healthy := range map[string]string{"a": "b", "b": "a"} {
		t.Run("names only environment "+faulty+" of a shared draft if only that has a fault", func(t *testing.T) {
			const unrequested = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{name: app}]}}}}"
			requested := strings.Replace(unrequested, "name: app", "name: app, resources: {limits: {cpu: 1}}", 1)
			t.Chdir(t.TempDir())
			require.NoError(t, os.CopyFS(".", fstest.MapFS{
				healthy + "/web.yaml": {Data: []byte(hpaHead + "---\n" + requested)},
				faulty + "/web.yaml":  {Data: []byte(hpaHead + "---\n" + unrequested)},
			}))
			out, advice, _ := execute(t, "", "-R", "-f", ".")
			assert.Equal(t, 1, strings.Count(out, "kind: AutoScaler"))
			assert.Regexp(t, `# Review: For `+faulty+`.web.yaml`, out)
			assert.Regexp(t, `lacks a cpu request.*\n +`+faulty+`.web.yaml.*\n\n`, advice)
			assert.Regexp(t, `To review: 1\n +`+faulty+`.web.yaml`, advice)
		})
	}
	t.Run("asks for a review of both owners of a workload", func(t *testing.T) {
		out, advice, _ := execute(t, withMetadata(hpaHead, "{name: one}")+"---\n"+withMetadata(hpaHead, "{name: two}"), "-f", "-")
		assert.Equal(t, 2, strings.Count(out, "# Review:"))
		assert.Equal(t, 1, strings.Count(advice, "scales the same workload"))
		assert.Contains(t, advice, "To review: 2")
	})
	t.Run("follows a Canary only in its own environment", func(t *testing.T) {
		const canary = "{apiVersion: flagger.app/v1beta1, kind: Canary, metadata: {name: web}, spec: {targetRef: {name: web}}}"
		dir := t.TempDir()
		require.NoError(t, os.CopyFS(dir, fstest.MapFS{"a/web.yaml": {Data: []byte(hpaHead)}, "b/web.yaml": {Data: []byte(hpaHead + "---\n" + canary)}}))
		out, _, _ := execute(t, "", "-R", "-f", dir)
		assert.Equal(t, 2, strings.Count(out, "kind: AutoScaler"))
		assert.Equal(t, 1, strings.Count(out, "name: web-primary"))
	})
}
