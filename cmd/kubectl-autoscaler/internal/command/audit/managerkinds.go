package audit

import (
	"context"
	"errors"
	"fmt"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
)

// listManagers adds the other replica managers to the facts of their workloads. It lists each kind itself, because
// binding.Managers only logs what it has to leave out.
func (c *collector) listManagers(ctx context.Context, known map[targetID]facts) error {
	var errs []error
	for _, config := range c.registered {
		kind := schema.GroupVersionKind{Group: config.Group, Version: config.Version, Kind: config.Kind}
		resource := config.Resource + "." + config.Group
		err := c.listManagersOf(ctx, kind, unstructuredList(kind), known)
		c.noteOtherVersion(kind, err)
		if apierrors.IsForbidden(err) {
			c.forbidden = append(c.forbidden, resource)
			c.coverage.addGap(fmt.Sprintf("the owners of the kind %s, because %s", kind.Kind, whyUnread(resource, err)))
		} else {
			errs = append(errs, listError(resource, err))
		}
	}
	newHPAs := func() client.ObjectList { return &autoscalingv2.HorizontalPodAutoscalerList{} }
	err := c.listManagersOf(ctx, autoscalingv2.SchemeGroupVersion.WithKind(binding.HPAKind), newHPAs, known)
	return errors.Join(append(errs, listError("horizontalpodautoscalers.autoscaling", err))...)
}

func (c *collector) listManagersOf(ctx context.Context, kind schema.GroupVersionKind, newList func() client.ObjectList, known map[targetID]facts) error {
	objects, err := kube.List(ctx, c.client, newList, trimManager, client.InNamespace(c.namespace))
	for _, obj := range objects {
		obj.GetObjectKind().SetGroupVersionKind(kind) // a typed object comes without it
		_, conflicts, invalid := c.managers.Conflicts(ctx, obj)
		if invalid != nil {
			c.coverage.addGap(fmt.Sprintf("%s/%s in namespace %s, because its target cannot be read: %v", kind.Kind, obj.GetName(), obj.GetNamespace(), invalid))
		}
		for _, conflict := range conflicts {
			id := targetID{conflict.Namespace, conflict.Target}
			c.addManager(obj, kind, id.key)
			f := known[id]
			m := newManager(conflict, obj)
			m.findCreator(f.managers) // HPAs are listed last
			f.managers = append(f.managers, m)
			known[id] = f
		}
	}
	return err
}

// trimManager drops the sets of managed fields, which are often most of an object.
func trimManager(obj client.Object) client.Object {
	entries := obj.GetManagedFields()
	for i := range entries {
		entries[i].FieldsV1 = nil
	}
	obj.SetManagedFields(entries)
	return obj
}

func unstructuredList(kind schema.GroupVersionKind) func() client.ObjectList {
	return func() client.ObjectList {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		return list
	}
}
