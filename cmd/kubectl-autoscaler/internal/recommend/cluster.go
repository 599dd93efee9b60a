package recommend

import (
	"context"
	"errors"
	"fmt"
	"strings"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/loader"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// maxPods is how many pods of a workload are enough to learn their requests and their startup time.
const maxPods = 50

// cluster is the inventory of a live cluster.
type cluster struct {
	client client.Client
	// namespace is empty for all namespaces.
	namespace string
	platform  *loader.Platform
}

func (c *cluster) find(ctx context.Context, wanted selection) (*listing, error) {
	if wanted.name != "" && c.namespace == metav1.NamespaceAll {
		return nil, errors.New("a name cannot be combined with -A; pass its namespace with -n")
	}
	found := &listing{}
	for _, k := range kinds {
		if !wanted.hasKind(k.Kind) {
			continue
		}
		switch objects, err := c.read(ctx, k, wanted.name); {
		case err == nil:
			found.objects = append(found.objects, objects...)
		case meta.IsNoMatchError(err), apierrors.IsNotFound(err): // for example without KEDA, or without the operator
		case apierrors.IsForbidden(err):
			found.problems = append(found.problems, c.explainForbidden(k, wanted))
		default:
			return nil, fmt.Errorf("read %s: %w", k.resource, err)
		}
	}
	switch {
	case len(found.objects) > 0 && wanted.name != "":
		return &listing{objects: found.objects}, nil
	case len(found.objects) > 0:
		return found, nil
	case len(found.problems) > 0:
		return nil, errors.New(strings.Join(found.problems, "\n"))
	case c.namespace == metav1.NamespaceAll:
		return nil, fmt.Errorf("there is no %s in the cluster", wanted)
	}
	return nil, fmt.Errorf("there is no %s in namespace %s; choose another with -n, or all with -A", wanted, c.namespace)
}

// read lists the objects of a kind, or gets the one with the name.
func (c *cluster) read(ctx context.Context, k kind, name string) ([]object, error) {
	if name != "" {
		u := newObject(k.GroupVersionKind)
		err := c.client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: name}, u)
		return []object{{Unstructured: u}}, err
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(k.GroupVersionKind)
	err := c.client.List(ctx, list, client.InNamespace(c.namespace))
	objects := make([]object, len(list.Items))
	for i := range objects {
		objects[i].Unstructured = &list.Items[i]
	}
	return objects, err
}

func (c *cluster) explainForbidden(k kind, wanted selection) string {
	resource := k.resource + "." + k.Group
	switch {
	case wanted.name != "":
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

func (c *cluster) readAutoScaler(ctx context.Context, from object) (*autoscaler, error) {
	declared := &v1alpha1.AutoScaler{}
	if err := convert(from.Object, declared); err != nil {
		return nil, err
	}
	if err := spec.ValidateStored(declared); err != nil {
		return nil, err
	}
	a := &autoscaler{object: from, declared: declared, effective: declared.DeepCopy()}
	v1alpha1.Default(a.effective, c.platform.Defaults)
	for _, m := range declared.Spec.Metrics {
		profile, err := c.readProfile(ctx, m.MetricProfileRef)
		if err != nil {
			return nil, fmt.Errorf("metric %s: %w", m.Name, err)
		}
		a.profiles = append(a.profiles, profile)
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

// readPods makes do with what it can read, because a replay is possible without any pod.
func (c *cluster) readPods(ctx context.Context, of *autoscaler) (*pods, error) {
	kind, name := of.target()
	target := newObject(kind)
	switch err := c.client.Get(ctx, client.ObjectKey{Namespace: of.GetNamespace(), Name: name}, target); {
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return nil, skip("Its target does not exist.")
	case err != nil:
		return &pods{problem: explain(err, "get", c.resourceOf(kind))}, nil
	}
	p := podsFromTemplate(target)
	selector, err := c.selectorOf(ctx, target)
	if err != nil {
		p.problem = explain(err, "get", c.resourceOf(kind)+"/scale")
		return p, nil
	}
	if selector.Empty() {
		return p, nil
	}
	var list corev1.PodList
	if err := c.client.List(ctx, &list, client.InNamespace(of.GetNamespace()), client.MatchingLabelsSelector{Selector: selector}, client.Limit(maxPods)); err != nil {
		p.problem = explain(err, "list", "pods")
	}
	p.setRunning(list.Items)
	return p, nil
}

// selectorOf asks the scale subresource only for a kind that has no label selector in the usual place.
func (c *cluster) selectorOf(ctx context.Context, target *unstructured.Unstructured) (labels.Selector, error) {
	var fields struct {
		Selector metav1.LabelSelector `json:"selector"`
	}
	if convert(target.Object["spec"], &fields) == nil && len(fields.Selector.MatchLabels)+len(fields.Selector.MatchExpressions) > 0 {
		return metav1.LabelSelectorAsSelector(&fields.Selector)
	}
	scale := newObject(autoscalingv1.SchemeGroupVersion.WithKind("Scale"))
	if err := c.client.SubResource("scale").Get(ctx, target, scale); err != nil {
		return nil, err
	}
	text, _, err := unstructured.NestedString(scale.Object, "status", "selector")
	if err != nil {
		return nil, err
	}
	return labels.Parse(text)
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
