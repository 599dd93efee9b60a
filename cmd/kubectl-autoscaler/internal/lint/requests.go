package lint

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
)

// checkRequests reports all the requests that a workload lacks in one finding.
func (l *Linter) checkRequests(a *autoscaler) []Finding {
	var unmet []utilization
	var resources []string
	for _, u := range a.utilizations {
		lacksRequest := func(w *target) bool {
			return l.templateOf(w).lacksRequest(u.PodRequest) && !l.hasDefaultRequest(w.object, u.Resource)
		}
		if !slices.Contains(resources, u.Resource) && every(a.copies, lacksRequest) && !l.hasDefaultRequest(a.object, u.Resource) {
			unmet, resources = append(unmet, u), append(resources, u.Resource)
		}
	}
	if len(unmet) == 0 {
		return nil
	}
	w := l.templateOf(a.copies[0])
	message := fmt.Sprintf("the utilization cannot be computed, because %s lacks a %s request; set resources.requests for %s",
		describe(w.Document), human.List(resources, " and a "), human.List(w.containersWithout(unmet), " and "))
	return []Finding{{Check: MissingRequest, Autoscaler: a.Document, Document: a.Document, Field: unmet[0].field, Message: message, Related: w.Document, Resources: resources}}
}

// lacksRequest is false for a container that the template does not have, because it may be injected. It is also false
// without the overlay's patches, which often set the resources.
func (w *target) lacksRequest(request scaling.PodRequest) bool {
	if w.pod() == nil || w.LacksPatches {
		return false
	}
	described := kubepods.Describe(w.pod(), request)
	return !described.NoContainer && described.Request == 0
}

func (w *target) containersWithout(unmet []utilization) []string {
	var names []string
	for _, c := range slices.Concat(w.pod().Spec.Containers, w.pod().Spec.InitContainers) {
		lacks := func(u utilization) bool {
			return mayEqual(u.Container, c.Name) && w.lacksRequest(scaling.PodRequest{Resource: u.Resource, Container: c.Name})
		}
		if len(names) < maxContainersNamed && slices.ContainsFunc(unmet, lacks) {
			names = append(names, fmt.Sprintf("container %q", c.Name))
		}
	}
	if len(names) == 0 {
		return []string{"the pod"} // its own request is 0
	}
	return names
}

const maxContainersNamed = 10

// limitRangeItem has the fields from which the API server derives a default request.
type limitRangeItem struct {
	Type           corev1.LimitType  `json:"type"`
	DefaultRequest map[string]scalar `json:"defaultRequest"`
	Default        map[string]scalar `json:"default"`
	Max            map[string]scalar `json:"max"`
	Min            map[string]scalar `json:"min"`
}

func (l *Linter) addLimitRange(o *object) {
	l.limitRangeNames.add(o.Object.GetName(), o, o.group, everywhere)
	for _, item := range fieldsAt[[]limitRangeItem](o.Document, "spec", "limits") {
		for _, name := range []string{string(corev1.ResourceCPU), string(corev1.ResourceMemory)} {
			if item.Type == corev1.LimitTypeContainer && cmp.Or(item.DefaultRequest[name], item.Default[name], item.Max[name], item.Min[name]) != "" {
				l.limitRanges.add(name, o, o.group, everywhere)
			}
		}
	}
}

// liveRequest is a request that a LimitRange in the cluster gives to the pods of an autoscaler's workload.
type liveRequest struct {
	autoscaler *manifest.Document
	resource   string
}

// AddLiveLimitRanges adds those of the namespace that an autoscaler is deployed to. It leaves out any that a manifest
// will replace. The API server has derived their default requests from the other fields.
func (l *Linter) AddLiveLimitRanges(autoscaler *manifest.Document, namespace string, live []corev1.LimitRange) {
	group := l.objectOf(autoscaler).group
	for n := range live {
		name := live[n].Name
		if len(l.limitRangeNames.exactly(everywhere, namespace, name)) > 0 || len(l.limitRangeNames.exactly(group, "", name)) > 0 {
			continue
		}
		for _, item := range live[n].Spec.Limits {
			for resource, request := range item.DefaultRequest {
				if item.Type == corev1.LimitTypeContainer && !request.IsZero() {
					l.liveRequests[liveRequest{autoscaler, string(resource)}] = true
				}
			}
		}
	}
}

// HasDefaultRequest reports whether a LimitRange gives the containers in a document's namespace a request.
func (l *Linter) HasDefaultRequest(d *manifest.Document, resource string) bool {
	return l.hasDefaultRequest(l.objectOf(d), resource)
}

func (l *Linter) hasDefaultRequest(o *object, resource string) bool {
	isIn := func(namespace string) bool { return len(l.limitRanges.exactly(everywhere, namespace, resource)) > 0 }
	switch {
	case l.liveRequests[liveRequest{o.Document, resource}]:
		return true
	case o.namespace != "":
		return isIn(o.namespace) || len(l.limitRanges.exactly(o.group, "", resource)) > 0
	case o.Origin != nil:
		return isIn(anyNamespace) // a kustomization often gets its namespace from Flux or Argo CD
	}
	return isIn("") || isIn(metav1.NamespaceDefault)
}
