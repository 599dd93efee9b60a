package binding

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/internal/expr"
)

// workloadsOf returns the keys of the workloads that an object scales, sorted. The error is the
// first invalid target; the others are returned all the same.
func workloadsOf(ctx context.Context, targets *expr.Program, obj *unstructured.Unstructured) ([]workload.Key, error) {
	if obj.GetDeletionTimestamp() != nil {
		return nil, nil
	}
	value, err := targets.Eval(ctx, map[string]any{objectVariable: obj.Object})
	if err != nil {
		return nil, err
	}
	var keys []workload.Key
	for i, target := range value.([]any) {
		key, invalid := targetKey(target)
		if invalid != nil && err == nil {
			err = fmt.Errorf("targets[%d]: %w", i, invalid)
		}
		if key != "" {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys), err
}

func targetKey(target any) (workload.Key, error) {
	fields, ok := target.(map[string]any)
	if !ok {
		return "", fmt.Errorf("is a %T, not a map", target)
	}
	text := map[string]string{}
	for _, key := range []string{"apiVersion", "group", "kind", "name"} {
		value, found := fields[key]
		if text[key], ok = value.(string); found && !ok {
			return "", fmt.Errorf("%s is a %T, not a string", key, value)
		}
	}
	if text["kind"] == "" || text["name"] == "" {
		return "", errors.New("has no kind or no name")
	}
	group := text["group"]
	if _, found := fields["group"]; !found {
		gv, err := schema.ParseGroupVersion(text["apiVersion"])
		if err != nil {
			return "", errors.New("apiVersion is not group/version")
		}
		group = gv.Group
	}
	key := workload.ManagedKey(schema.GroupKind{Group: group, Kind: text["kind"]}, text["name"])
	return workload.Key(strings.Clone(string(key))), nil // not a part of a large string
}
