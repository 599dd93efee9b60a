package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/spec"
)

// maxPods is how many pods of a workload are enough to learn their requests and their startup time.
const maxPods = 50

// cluster is the inventory of a live cluster.
type cluster struct {
	client client.Client
	// namespace is empty for all namespaces.
	namespace string
	platform  *decode.Platform
}

func (c *cluster) find(ctx context.Context, wanted input.Selection) (*input.Listing, error) {
	found := &input.Listing{Inventory: c}
	for _, name := range wanted.Kinds {
		k := input.KindNamed(name)
		switch objects, err := c.read(ctx, k, wanted); {
		case err == nil:
			found.Objects = append(found.Objects, slices.DeleteFunc(objects, func(o input.Object) bool { return !wanted.Matches(o) })...)
		case meta.IsNoMatchError(err) && len(wanted.Kinds) == 1:
			return nil, fmt.Errorf("this cluster does not serve %ss; is the CRD %s.%s installed?", k.Kind, k.Resource, k.Group)
		case meta.IsNoMatchError(err), apierrors.IsNotFound(err): // for example without KEDA, or without the operator
		case apierrors.IsForbidden(err):
			found.Problems = append(found.Problems, c.explainForbidden(k, wanted))
		default:
			return nil, fmt.Errorf("read %s: %w", k.Resource, err)
		}
	}
	switch {
	case len(found.Objects) > 0 && wanted.Name != "":
		found.Problems = nil
		return found, nil
	case len(found.Objects) > 0:
		return found, nil
	case len(found.Problems) > 0:
		return nil, errors.New(strings.Join(found.Problems, "\n"))
	case c.namespace == metav1.NamespaceAll:
		return nil, fmt.Errorf("there is no %s in the cluster", wanted)
	}
	return nil, fmt.Errorf("there is no %s in namespace %s; choose another with -n", wanted, c.namespace)
}

// read gets the object with the name, which needs no permission to list, or else lists those with the labels.
func (c *cluster) read(ctx context.Context, k input.Kind, wanted input.Selection) ([]input.Object, error) {
	if wanted.Name == "" {
		return c.list(ctx, k.GroupVersionKind, wanted.Labels)
	}
	u := newObject(k.GroupVersionKind)
	err := c.client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: wanted.Name}, u)
	return []input.Object{{Unstructured: u}}, err
}

func (c *cluster) list(ctx context.Context, kind schema.GroupVersionKind, selector labels.Selector) ([]input.Object, error) {
	newList := func() client.ObjectList {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		return list
	}
	keep := func(u *unstructured.Unstructured) input.Object { return input.Object{Unstructured: u} }
	return kube.List(ctx, c.client, newList, keep, client.InNamespace(c.namespace), client.MatchingLabelsSelector{Selector: selector})
}

func (c *cluster) explainForbidden(k input.Kind, wanted input.Selection) string {
	resource := k.Resource + "." + k.Group
	switch {
	case wanted.Name != "":
		return forbidden("get", resource+" in namespace "+c.namespace)
	case c.namespace == metav1.NamespaceAll:
		return forbidden("list", resource+" in all namespaces") + ", or choose a namespace with -n"
	}
	return forbidden("list", resource+" in namespace "+c.namespace)
}

func forbidden(verb, resource string) string {
	return fmt.Sprintf("RBAC does not allow you to %s %s; ask for that permission", verb, resource)
}

// explain leaves out the names that the API server's message has, so that it is the same for many workloads.
func explain(err error, verb, resource string) string {
	if apierrors.IsForbidden(err) {
		return forbidden(verb, resource)
	}
	return fmt.Sprintf("%s %s: %v", verb, resource, err)
}

// ReadAutoScaler implements input.Inventory.
func (c *cluster) ReadAutoScaler(ctx context.Context, from input.Object) (*input.AutoScaler, error) {
	declared := &v1alpha1.AutoScaler{}
	if err := decode.Into(from.Object, declared); err != nil {
		return nil, err
	}
	if err := spec.ValidateStored(declared); err != nil {
		return nil, err
	}
	a := &input.AutoScaler{Declared: declared, Effective: declared.DeepCopy()}
	v1alpha1.Default(a.Effective, c.platform.Defaults)
	for _, m := range declared.Spec.Metrics {
		profile, err := c.readProfile(ctx, m.MetricProfileRef)
		if err != nil {
			return nil, fmt.Errorf("metric %s: %w", m.Name, err)
		}
		a.Profiles = append(a.Profiles, profile)
	}
	return a, nil
}

// readProfile falls back to the chart's profile, because a tenant's Role cannot cover this cluster-scoped kind.
func (c *cluster) readProfile(ctx context.Context, name string) (*v1alpha1.MetricProfile, error) {
	if name == "" {
		return nil, nil
	}
	profile := &v1alpha1.MetricProfile{}
	switch err := c.client.Get(ctx, client.ObjectKey{Name: name}, profile); {
	case err == nil:
		return profile, nil
	case apierrors.IsForbidden(err) && c.platform.ChartProfiles[name] != nil:
		return c.platform.ChartProfiles[name], nil
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("there is no MetricProfile %q", name)
	default:
		return nil, errors.New(explain(err, "get", "metricprofiles."+v1alpha1.GroupVersion.Group))
	}
}

// ReadTarget makes do with what it can read, because a replay is possible without any pod.
func (c *cluster) ReadTarget(ctx context.Context, namespace string, kind schema.GroupVersionKind, name string) (*input.Target, error) {
	target := newObject(kind)
	switch err := c.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, target); {
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return nil, input.ErrNoTarget
	case err != nil:
		return &input.Target{Problem: explain(err, "get", c.resourceOf(kind))}, nil
	}
	t := &input.Target{Workload: target}
	t.Pods, t.Problem = c.readPods(ctx, target)
	var budgets policyv1.PodDisruptionBudgetList
	if err := c.client.List(ctx, &budgets, client.InNamespace(namespace)); err != nil {
		t.BudgetProblem = explain(err, "list", "poddisruptionbudgets.policy")
	}
	for i := range budgets.Items {
		t.AddBudget(&budgets.Items[i])
	}
	return t, nil
}

func (c *cluster) readPods(ctx context.Context, target *unstructured.Unstructured) (pods []corev1.Pod, problem string) {
	w, _ := workload.Kind{APIVersion: target.GetAPIVersion(), Kind: target.GetKind()}.View(target) // any kind can be unstructured
	selector, err := w.PodSelector(ctx, c.client)
	if err != nil && w.Selector() != nil {
		selector, err = metav1.LabelSelectorAsSelector(w.Selector())
	}
	if err != nil {
		return nil, explain(err, "get", c.resourceOf(target.GroupVersionKind())+"/scale")
	}
	if selector == nil || selector.Empty() {
		return nil, ""
	}
	var list corev1.PodList
	if err := c.client.List(ctx, &list, client.InNamespace(w.GetNamespace()), client.MatchingLabelsSelector{Selector: selector}, client.Limit(maxPods)); err != nil {
		return nil, explain(err, "list", "pods")
	}
	return kubepods.Own(w, list.Items), ""
}

// resourceOf names a kind as a Role does.
func (c *cluster) resourceOf(kind schema.GroupVersionKind) string {
	mapping, err := c.client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return kind.Kind
	}
	return mapping.Resource.GroupResource().String()
}

func newObject(kind schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	return u
}
