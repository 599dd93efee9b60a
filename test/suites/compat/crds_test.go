//go:build integration

package compat

import (
	"bytes"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/release"
	"example.com/platform/autoscale-operator/test/suites/compat/schema"
)

const (
	waitTimeout  = time.Minute
	waitInterval = 50 * time.Millisecond
)

func readCRD(t *testing.T, elements ...string) *apiextensionsv1.CustomResourceDefinition {
	t.Helper()
	crd := &apiextensionsv1.CustomResourceDefinition{}
	require.NoError(t, yaml.UnmarshalStrict(readFile(t, elements...), crd))
	return crd
}

func releasedCRDs(t *testing.T, commit release.Commit) []string {
	t.Helper()
	return glob(t, commit.Path(t, "config", "crd", "*.yaml"))
}

func TestFC44_CRDs(t *testing.T) {
	var changes []string
	for _, path := range releasedCRDs(t, release.Latest) {
		old := readCRD(t, path)
		for _, change := range schema.Broken(old, readCRD(t, checkout, "config", "crd", filepath.Base(path))) {
			changes = append(changes, old.Spec.Names.Kind+" "+change)
		}
	}
	assertOnlyExceptions(t, "crds", changes)
}

// TestCRDExceptions is the proof for the exceptions. One API server serves the released CRDs, in another
// group, and the current ones. It is sent the release's manifests and variants of them. What the released
// schema accepts, the current one must accept and return unchanged, defaults included.
func TestCRDExceptions(t *testing.T) {
	if hasTodaysCRDs(t, release.Latest) {
		t.Log("the release's CRDs are identical to the current ones")
		return
	}
	e := env.New(t, env.Own(), env.NoAuditLog())
	c, namespace := e.As(t, e.Config), e.Namespace(t)
	releasedGroup := string(release.Latest) + "." + v1alpha1.GroupVersion.Group
	installInGroup(t, c, release.Latest, releasedGroup)
	submit := func(group, kind string, spec any) (any, error) {
		o := &unstructured.Unstructured{Object: document{"apiVersion": group + "/v1alpha1", "kind": kind, "spec": spec}}
		o.SetNamespace(namespace)
		o.SetName("web")
		err := c.Create(t.Context(), o, client.DryRunAll, client.FieldValidation("Strict"))
		return o.Object["spec"], err
	}
	accepted := 0
	compare := func(name, kind string, spec any) bool {
		before, err := submit(releasedGroup, kind, spec)
		if err != nil {
			require.True(t, apierrors.IsInvalid(err) || apierrors.IsBadRequest(err), "%s: %v", name, err)
			return false
		}
		accepted++
		after, err := submit(v1alpha1.GroupVersion.Group, kind, spec)
		if assert.NoError(t, err, name) {
			assert.Equal(t, before, after, name)
		}
		return true
	}

	varied := map[string]bool{}
	// The schema accepts some invalid manifests, which only the webhook rejects.
	for _, manifest := range slices.Concat(release.Latest.Manifests(t, "valid"), release.Latest.Manifests(t, "invalid")) {
		objects := manifest.Objects(t, namespace)
		last := objects[len(objects)-1]
		kind, spec := last.GetKind(), last.Object["spec"]
		if last.GetAPIVersion() != v1alpha1.GroupVersion.String() || !compare(manifest.Name, kind, spec) {
			continue
		}
		for _, v := range variants(kind+" spec", spec, varied) {
			compare(manifest.Name+" with "+v.change, kind, v.value)
		}
	}
	t.Logf("%d fields varied, %d objects accepted by both schemas", len(varied), accepted)
	assert.Greater(t, accepted, 500, "too few objects were compared")
}

func hasTodaysCRDs(t *testing.T, commit release.Commit) bool {
	t.Helper()
	return !slices.ContainsFunc(releasedCRDs(t, commit), func(path string) bool {
		return !bytes.Equal(readFile(t, path), readFile(t, checkout, "config", "crd", filepath.Base(path)))
	})
}

func installInGroup(t *testing.T, c client.Client, commit release.Commit, group string) {
	t.Helper()
	for _, path := range releasedCRDs(t, commit) {
		crd := readCRD(t, path)
		crd.Name, crd.Spec.Group = crd.Spec.Names.Plural+"."+group, group
		require.NoError(t, c.Create(t.Context(), crd))
		list := &unstructured.UnstructuredList{Object: document{"apiVersion": group + "/v1alpha1", "kind": crd.Spec.Names.Kind + "List"}}
		require.EventuallyWithT(t, func(ct *assert.CollectT) { assert.NoError(ct, c.List(t.Context(), list)) }, waitTimeout, waitInterval)
	}
}

// probes replace scalar values. They lie on both sides of the bounds and patterns of the schemas.
var probes = []any{
	nil, true, -1, 0, 1, 100, 100000, 100001,
	"", "a", "0", "1", "0.000001", "100m", "1.5m", "999999999999.999999", "999999999999.999999m",
	"0%", "1%", "100%", "101%", "1000%", "9999%",
}

type variant struct {
	change string
	value  any
}

// variants returns copies of a value in which one field is removed, emptied or replaced by a probe.
// It skips the fields in varied, and adds the others to it.
func variants(path string, value any, varied map[string]bool) []variant {
	var all []variant
	switch value := value.(type) {
	case document:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			field := path + "." + key
			changes := variants(field, value[key], varied)
			if !varied[field] {
				varied[field] = true
				changes = append(changes, replacements(field, value[key])...)
				smaller := maps.Clone(value)
				delete(smaller, key)
				all = append(all, variant{"no " + field, smaller})
			}
			for _, v := range changes {
				changed := maps.Clone(value)
				changed[key] = v.value
				all = append(all, variant{v.change, changed})
			}
		}
	case []any:
		for i := range value {
			for _, v := range variants(path+"[]", value[i], varied) {
				changed := slices.Clone(value)
				changed[i] = v.value
				all = append(all, variant{v.change, changed})
			}
		}
	}
	return all
}

func replacements(field string, value any) []variant {
	candidates := probes
	switch value.(type) {
	case document:
		candidates = []any{document{}}
	case []any:
		candidates = []any{[]any{}}
	}
	all := make([]variant, len(candidates))
	for i, candidate := range candidates {
		all[i] = variant{fmt.Sprintf("%s = %#v", field, candidate), candidate}
	}
	return all
}

// TestValidManifests sends the manifests that a release admitted to the running operator.
func TestValidManifests(t *testing.T) {
	e := env.New(t, env.Own(), env.Operator(), env.Guard(), env.NoAuditLog())
	for _, manifest := range release.Latest.Manifests(t, "valid") {
		t.Run(manifest.Name, func(t *testing.T) {
			namespace, sender := e.Namespace(t), e.As(t, e.Config)
			require.NoError(t, sender.DeleteAllOf(t.Context(), &v1alpha1.MetricProfile{}))
			for _, o := range manifest.Objects(t, namespace) {
				if o.GetKind() == "ScaleBinding" {
					sender = e.As(t, e.Operator)
				}
				// The webhook's cache may still have the previous case's MetricProfile.
				require.EventuallyWithT(t, func(c *assert.CollectT) {
					assert.NoError(c, sender.Create(t.Context(), o.DeepCopy(), client.FieldValidation("Strict")))
				}, waitTimeout, waitInterval)
			}
			// Otherwise each later change of a MetricProfile would make the operator evaluate them again.
			require.NoError(t, e.Client.DeleteAllOf(t.Context(), &v1alpha1.AutoScaler{}, client.InNamespace(namespace)))
		})
	}
}
