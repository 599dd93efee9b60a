//go:build integration

package upgrade

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env"
)

// readStored returns the objects that released operators stored during TestUpgrade.
func readStored(t *testing.T) (all []*unstructured.Unstructured) {
	t.Helper()
	paths, err := filepath.Glob("testdata/stored-*.yaml")
	require.NoError(t, err)
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		var stored []*unstructured.Unstructured
		require.NoError(t, yaml.Unmarshal(text, &stored))
		all = append(all, stored...)
	}
	require.NotEmpty(t, all)
	return all
}

func TestStoredObjects(t *testing.T) {
	e := env.New(t, env.Own(), env.NoAuditLog())
	for _, o := range readStored(t) {
		// The first release kept its timers here. The second one dropped them.
		unstructured.RemoveNestedField(o.Object, "status", "memory")
		restore(t, e.Client, o)

		typed, err := env.Scheme.New(o.GroupVersionKind())
		require.NoError(t, err)
		require.NoError(t, e.Client.Get(t.Context(), client.ObjectKeyFromObject(o), typed.(client.Object)), describe(o))
		decoded, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
		require.NoError(t, err)
		served := &unstructured.Unstructured{}
		served.SetGroupVersionKind(o.GroupVersionKind())
		require.NoError(t, e.Client.Get(t.Context(), client.ObjectKeyFromObject(o), served), describe(o))
		for _, part := range []string{"spec", "status"} {
			want := leaves(part, o.Object[part])
			assert.Subset(t, leaves(part, served.Object[part]), want, describe(o))
			assert.Subset(t, unquoted(leaves(part, decoded[part])), unquoted(want), describe(o))
		}
		require.NoError(t, e.Client.Delete(t.Context(), served), "another release may have an object of this name")
	}
}

// restore stores an object with its status. Strict validation fails where a field would be pruned.
func restore(t *testing.T, c client.Client, o *unstructured.Unstructured) {
	t.Helper()
	if name := o.GetNamespace(); name != "" {
		require.NoError(t, client.IgnoreAlreadyExists(c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})))
	}
	created := o.DeepCopy()
	require.NoError(t, c.Create(t.Context(), created, client.FieldValidation("Strict")), describe(o))
	if status, ok := o.Object["status"]; ok {
		created.Object["status"] = status
		require.NoError(t, c.Status().Update(t.Context(), created, client.FieldValidation("Strict")), describe(o))
	}
}

func describe(o *unstructured.Unstructured) string {
	return o.GetKind() + " " + client.ObjectKeyFromObject(o).String()
}

// unquoted removes the quotes from leaves, because the Go types keep a quantity as text even if it is
// stored as a number.
func unquoted(leaves []string) []string {
	plain := make([]string, len(leaves))
	for i, leaf := range leaves {
		plain[i] = strings.ReplaceAll(leaf, `"`, "")
	}
	return plain
}

// leaves lists the scalars of decoded JSON as "path=value". It skips zero values, which Go types omit.
func leaves(path string, value any) []string {
	all := []string{}
	switch value := value.(type) {
	case nil:
	case map[string]any:
		for key := range value {
			all = append(all, leaves(path+"."+key, value[key])...)
		}
	case []any:
		for i := range value {
			all = append(all, leaves(fmt.Sprintf("%s[%d]", path, i), value[i])...)
		}
	default:
		// metav1.Time is encoded in UTC and in whole seconds.
		if instant, err := time.Parse(time.RFC3339, fmt.Sprint(value)); err == nil {
			value = instant.UTC().Format(time.RFC3339)
		}
		if !reflect.ValueOf(value).IsZero() {
			all = append(all, fmt.Sprintf("%s=%#v", path, value))
		}
	}
	return all
}
