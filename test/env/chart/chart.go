// Package chart renders the operator's Helm chart with Helm's own engine, as
// `helm template` does.
package chart

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"
	releaseutil "helm.sh/helm/v4/pkg/release/v1/util"
	"helm.sh/helm/v4/pkg/strvals"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/binaries"
)

const (
	// Name is the default name of a release, and so of its objects.
	Name = "autoscale-operator"
	// Namespace is the default namespace of a release.
	Namespace = "autoscale-operator-system"
	// MutatingAdmissionPolicy is the API version with which the guard keeps a replica
	// count and lets the rest of an update through.
	MutatingAdmissionPolicy = "admissionregistration.k8s.io/v1/MutatingAdmissionPolicy"
	// OldestKubernetes is the oldest version that the API server of the tests can emulate. The
	// chart supports older ones.
	OldestKubernetes = "1.34"
)

// Release is what the chart is rendered for.
type Release struct {
	// Name and Namespace have the constants as their defaults.
	Name, Namespace string
	// KubeVersion is the cluster's version; by default it is Kubernetes 1.37.
	KubeVersion string
	// APIVersions are served besides those that Helm knows, as group/version or
	// group/version/kind. They have a default where KubeVersion has none.
	APIVersions []string
	// Stored are the objects that templates find by lookup.
	Stored []*unstructured.Unstructured
	// Upgrade renders the release as helm upgrade does.
	Upgrade bool
	// SkipSchemaValidation accepts values that the schema refuses.
	SkipSchemaValidation bool
	// CreateNamespace adds the release's namespace, as the first object.
	CreateNamespace bool
	// Chart is the folder of another chart, which may have the operator's below it.
	Chart string
}

// Render returns the objects of a release, without its hooks, in the order in which Helm
// installs them.
func Render(release Release, values map[string]any) ([]*unstructured.Unstructured, error) {
	files, err := Files(&release, values)
	if err != nil {
		return nil, err
	}
	_, manifests, err := releaseutil.SortManifests(files, nil, releaseutil.InstallOrder)
	if err != nil {
		return nil, err
	}
	var objects []*unstructured.Unstructured
	if release.CreateNamespace {
		namespace := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace"}}
		namespace.SetName(release.Namespace)
		objects = append(objects, namespace)
	}
	for _, manifest := range manifests {
		// Strict: Helm accepts a key that is there twice, kustomize and others do not.
		object, err := yaml.YAMLToJSONStrict([]byte(manifest.Content))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", manifest.Name, err)
		}
		if string(object) == "null" { // Nothing but comments.
			continue
		}
		o := &unstructured.Unstructured{}
		if err := o.UnmarshalJSON(object); err != nil {
			return nil, fmt.Errorf("%s: %w", manifest.Name, err)
		}
		objects = append(objects, o)
	}
	return objects, nil
}

// MetricProfiles returns the profiles of a release as plain objects, for installing them without
// Helm. Render leaves them out, because Helm installs them as hooks.
func MetricProfiles(release Release, values map[string]any) ([]*unstructured.Unstructured, error) {
	// The chart renders plain objects for an upgrade that does not know the cluster.
	release.Upgrade, release.APIVersions, release.Stored = true, nil, nil
	objects, err := Render(release, values)
	return slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return o.GetKind() != "MetricProfile" }), err
}

func (r *Release) defaults() error {
	if r.Name == "" {
		r.Name = Name
	}
	if r.Namespace == "" {
		r.Namespace = Namespace
	}
	if r.KubeVersion == "" {
		r.KubeVersion, r.APIVersions = "1.37.3", append(r.APIVersions, MutatingAdmissionPolicy)
	}
	if r.Chart == "" {
		root, err := binaries.CheckoutRoot()
		if err != nil {
			return err
		}
		r.Chart = filepath.Join(root, "charts", Name)
	}
	return nil
}

// Files returns the output of each template as text, and fills in the release's defaults.
func Files(r *Release, values map[string]any) (map[string]string, error) {
	files, err := renderTemplates(r, values)
	maps.DeleteFunc(files, func(name, _ string) bool { return strings.HasSuffix(name, notesFile) })
	return files, err
}

const notesFile = "/templates/NOTES.txt"

// Notes returns what Helm prints after an install or an upgrade.
func Notes(release Release, values map[string]any) (string, error) {
	files, err := renderTemplates(&release, values)
	return files[Name+notesFile], err
}

func renderTemplates(r *Release, values map[string]any) (map[string]string, error) {
	if err := r.defaults(); err != nil {
		return nil, err
	}
	chart, err := loader.Load(r.Chart)
	if err != nil {
		return nil, err
	}
	version, err := common.ParseKubeVersion(r.KubeVersion)
	if err != nil {
		return nil, err
	}
	if want := chart.Metadata.KubeVersion; want != "" && !chartutil.IsCompatibleRange(want, version.String()) {
		return nil, fmt.Errorf("the chart needs Kubernetes %s, and this is %s", want, version)
	}
	if err := chartutil.ProcessDependencies(chart, values); err != nil {
		return nil, err
	}
	capabilities := common.DefaultCapabilities.Copy()
	capabilities.KubeVersion = *version
	capabilities.APIVersions = slices.Concat(r.APIVersions, common.DefaultVersionSet)
	top, err := util.ToRenderValuesWithSchemaValidation(chart, values,
		common.ReleaseOptions{Name: r.Name, Namespace: r.Namespace, Revision: 1, IsInstall: !r.Upgrade, IsUpgrade: r.Upgrade}, capabilities, r.SkipSchemaValidation)
	if err != nil {
		return nil, err
	}
	return engine.RenderWithClientProvider(chart, top, lookup(r.Stored))
}

// Set parses values as the flag --set of Helm. It panics on a mistake, as it is for values
// that are written in a test.
func Set(values string) map[string]any {
	parsed, err := strvals.Parse(values)
	if err != nil {
		panic(err)
	}
	return parsed
}
