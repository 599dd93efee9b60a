// Package flux applies objects as Flux's kustomize-controller does, with the library that it uses and its
// options. Fetching the source, building it and the interval are left to the caller.
package flux

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/cli-utils/pkg/kstatus/polling/clusterreader"
	"github.com/fluxcd/cli-utils/pkg/kstatus/polling/engine"
	"github.com/fluxcd/cli-utils/pkg/object"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/jsondiff"
	"github.com/fluxcd/pkg/ssa/normalize"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// FieldManager is the name under which Flux writes.
const FieldManager = "kustomize-controller"

const (
	group        = "kustomize.toolkit.fluxcd.io"
	waitInterval = 500 * time.Millisecond
)

// Kustomization is a Flux Kustomization with prune: true. It is safe for concurrent use, and runs one
// reconcile at a time.
type Kustomization struct {
	manager         *ssa.ResourceManager
	namespace, name string
	ignore          []jsondiff.IgnoreRule

	mu sync.Mutex
	// inventory is what the last successful reconcile applied.
	inventory []*unstructured.Unstructured
}

// New returns a Kustomization that has applied nothing yet. Objects without a namespace go into the
// given one. The rules are its spec.ignore.
func New(c client.Client, namespace, name string, ignore ...jsondiff.IgnoreRule) *Kustomization {
	poller := polling.NewStatusPoller(c, c.RESTMapper(), polling.Options{
		ClusterReaderFactory: engine.ClusterReaderFactoryFunc(clusterreader.NewDirectClusterReader),
	})
	manager := ssa.NewResourceManager(c, poller, ssa.Owner{Field: FieldManager, Group: group})
	return &Kustomization{manager: manager, namespace: namespace, name: name, ignore: ignore}
}

// Reconcile applies the objects that have drifted, and then deletes those that have left the set. If
// the server-side dry run of one namespaced object fails, none is applied or deleted.
//
// It returns a line for each change, such as "Deployment/shop/web configured", and does not modify the objects.
func (k *Kustomization) Reconcile(ctx context.Context, objects []*unstructured.Unstructured) ([]string, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	desired, err := k.prepare(objects)
	if err != nil {
		return nil, err
	}
	applied, err := k.manager.ApplyAllStaged(ctx, desired, k.applyOptions())
	if err != nil {
		return changes(applied), fmt.Errorf("apply: %w", err)
	}
	kept := object.UnstructuredSetToObjMetadataSet(desired)
	stale := slices.DeleteFunc(k.inventory, func(o *unstructured.Unstructured) bool {
		return kept.Contains(object.UnstructuredToObjMetadata(o))
	})
	pruned, err := k.manager.DeleteAll(ctx, stale, ssa.DeleteOptions{
		PropagationPolicy: metav1.DeletePropagationBackground,
		Inclusions:        k.manager.GetOwnerLabels(k.name, k.namespace),
		Exclusions:        map[string]string{group + "/prune": "disabled"},
	})
	k.inventory = desired
	if err != nil {
		k.inventory = slices.Concat(desired, stale) // The next reconcile tries again.
		err = fmt.Errorf("prune: %w", err)
	}
	return slices.Concat(changes(applied), changes(pruned)), err
}

// Wait waits until all applied objects are healthy, as spec.wait does.
func (k *Kustomization) Wait(ctx context.Context, timeout time.Duration) error {
	k.mu.Lock()
	set := object.UnstructuredSetToObjMetadataSet(k.inventory)
	k.mu.Unlock()
	return k.manager.WaitForSetWithContext(ctx, set, ssa.WaitOptions{Interval: waitInterval, Timeout: timeout})
}

// prepare returns copies of the objects in the form in which Flux applies them.
func (k *Kustomization) prepare(objects []*unstructured.Unstructured) ([]*unstructured.Unstructured, error) {
	copies := make([]*unstructured.Unstructured, len(objects))
	for i, o := range objects {
		copies[i] = o.DeepCopy()
		// A kind that is not served yet counts as cluster-scoped, and the apply reports it if it is still missing.
		if namespaced, _ := k.manager.Client().IsObjectNamespaced(o); namespaced && o.GetNamespace() == "" {
			copies[i].SetNamespace(k.namespace)
		}
	}
	k.manager.SetOwnerLabels(copies, k.name, k.namespace)
	return copies, normalize.UnstructuredList(copies)
}

func (k *Kustomization) applyOptions() ssa.ApplyOptions {
	options := ssa.DefaultApplyOptions()
	options.DriftIgnoreRules = k.ignore
	// Flux takes over the fields of these managers, and so removes those that are not in the manifest. The
	// names are prefixes.
	options.Cleanup = ssa.ApplyCleanupOptions{
		Annotations: []string{corev1.LastAppliedConfigAnnotation},
		FieldManagers: []ssa.FieldManager{
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: FieldManager, OperationType: metav1.ManagedFieldsOperationUpdate},
		},
	}
	return options
}

func changes(set *ssa.ChangeSet) []string {
	if set == nil {
		return nil
	}
	var lines []string
	for _, entry := range set.Entries {
		if entry.Action != ssa.UnchangedAction && entry.Action != ssa.SkippedAction {
			lines = append(lines, entry.String())
		}
	}
	return lines
}
