package lint

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// autoscaler is what the checks need of an AutoScaler, an HPA or a ScaledObject.
type autoscaler struct {
	*object
	// order is its position among the autoscalers.
	order int
	// target has the defaults of the autoscaler's kind, and targetField is its path.
	target      autoscalingv1.CrossVersionObjectReference
	targetField string
	// copies are the nearest manifests of the workload.
	copies []*target
	// minimum and maximum may be unknownCount.
	minimum, maximum int
	utilizations     []utilization
	// isDryRun is true if it never sets the count.
	isDryRun bool
	// waits is true for an AutoScaler that lets another owner go first.
	waits bool
	// isOpaque is true for a replica manager of another kind, of which only the target is known.
	isOpaque bool
	// atZero says what a manifest's count of 0 does to the workload.
	atZero string
}

// utilization is a metric whose target is a percentage of a request.
type utilization struct {
	scaling.PodRequest
	field string
}

const stopsWorkload = "stops the workload until someone scales it up"

func (l *Linter) newAutoscaler(o *object) *autoscaler {
	a := &autoscaler{object: o, order: len(l.autoscalers), targetField: "spec.scaleTargetRef", atZero: stopsWorkload}
	a.target = fieldsAt[autoscalingv1.CrossVersionObjectReference](o.Document, "spec", "scaleTargetRef")
	a.minimum = fieldsAt[scalar](o.Document, "spec", "minReplicas").count(1)
	a.maximum = fieldsAt[scalar](o.Document, "spec", "maxReplicas").count(unknownCount)
	switch o.Object.GetKind() {
	case input.KindHPA:
		a.readHPA()
	case input.KindScaledObject:
		a.readScaledObject()
	default:
		a.readAutoScaler(l.options.Profiles)
	}
	return a
}

func (a *autoscaler) reference() reference { return newReference(a.target.Kind, a.target.Name) }

func (a *autoscaler) isOurs() bool { return a.Object.GetKind() == input.KindAutoScaler }

// usesHPA is true for an HPA, and for a ScaledObject, which creates one.
func (a *autoscaler) usesHPA() bool { return !a.isOurs() && !a.isOpaque }

func (a *autoscaler) addUtilization(field, resource, container string) {
	if resource == string(corev1.ResourceCPU) || resource == string(corev1.ResourceMemory) {
		a.utilizations = append(a.utilizations, utilization{scaling.PodRequest{Resource: resource, Container: container}, field})
	}
}

// hpaMetric has the fields of every version of the API.
type hpaMetric struct {
	Resource          hpaResource `json:"resource"`
	ContainerResource hpaResource `json:"containerResource"`
}

type hpaResource struct {
	Name                     string `json:"name"`
	Container                string `json:"container"`
	TargetAverageUtilization scalar `json:"targetAverageUtilization"`
	Target                   struct {
		AverageUtilization scalar `json:"averageUtilization"`
		AverageValue       scalar `json:"averageValue"`
	} `json:"target"`
}

// addHPAMetric goes by the value that is set and not by the target's type, as the HPA controller does.
func (a *autoscaler) addHPAMetric(field string, m hpaMetric) {
	r := cmp.Or(m.Resource, m.ContainerResource)
	if r.Target.AverageValue == "" && cmp.Or(r.Target.AverageUtilization, r.TargetAverageUtilization) != "" {
		a.addUtilization(field, r.Name, r.Container)
	}
}

func (a *autoscaler) readHPA() {
	metrics := fieldsAt[[]hpaMetric](a.Document, "spec", "metrics")
	for i, m := range metrics {
		a.addHPAMetric(fmt.Sprintf("spec.metrics[%d]", i), m)
	}
	var annotated []hpaMetric
	if a.Object.GroupVersionKind().Version == "v1" {
		_ = json.Unmarshal([]byte(textAt(a.Document, "metadata", "annotations", metricsAnnotation)), &annotated) // the API server ignores an invalid one
	}
	for _, m := range annotated {
		a.addHPAMetric("metadata.annotations["+metricsAnnotation+"]", m)
	}
	switch {
	case fieldsAt[scalar](a.Document, "spec", "targetCPUUtilizationPercentage") != "":
		a.addUtilization("spec.targetCPUUtilizationPercentage", string(corev1.ResourceCPU), "")
	case len(metrics)+len(annotated) == 0 && textAt(a.Document, "spec", "metrics") == "":
		a.addUtilization("spec", string(corev1.ResourceCPU), "") // the default is 80% of the CPU request
	}
}

type trigger struct {
	Type       string `json:"type"`
	MetricType string `json:"metricType"`
	Metadata   struct {
		Type          string `json:"type"`
		ContainerName string `json:"containerName"`
	} `json:"metadata"`
}

func (a *autoscaler) readScaledObject() {
	if a.Object.GroupVersionKind().Group == keda1Group {
		a.target.Name = textAt(a.Document, "spec", "scaleTargetRef", "deploymentName")
	}
	a.target.APIVersion = cmp.Or(a.target.APIVersion, workload.Deployment.APIVersion)
	a.target.Kind = cmp.Or(a.target.Kind, workload.Deployment.Kind)
	a.minimum = cmp.Or(fieldsAt[scalar](a.Document, "spec", "idleReplicaCount"), fieldsAt[scalar](a.Document, "spec", "minReplicaCount")).count(0)
	a.maximum = fieldsAt[scalar](a.Document, "spec", "maxReplicaCount").count(unknownCount)
	a.atZero = "removes the running pods until KEDA starts new ones"
	for i, t := range fieldsAt[[]trigger](a.Document, "spec", "triggers") {
		if cmp.Or(t.MetricType, t.Metadata.Type) == "Utilization" {
			a.addUtilization(fmt.Sprintf("spec.triggers[%d]", i), t.Type, t.Metadata.ContainerName)
		}
	}
}

func (a *autoscaler) readAutoScaler(profiles map[string]*v1alpha1.MetricProfile) {
	own := &v1alpha1.AutoScaler{Spec: fieldsAt[v1alpha1.AutoScalerSpec](a.Document, "spec")}
	if a.minimum != 0 {
		own.Spec.MinReplicas = v1alpha1.DefaultMinReplicas // only 0 makes a difference below
	}
	ref := fieldsAt[v1alpha1.TargetReference](a.Document, "spec", "targetRef")
	kind := workload.KeyOf(ref).GroupKind()
	if kind.Group == appsGroup {
		ref.APIVersion = workload.Deployment.APIVersion
	}
	a.target, a.targetField = autoscalingv1.CrossVersionObjectReference{APIVersion: ref.APIVersion, Kind: kind.Kind, Name: ref.Name}, "spec.targetRef"
	a.isDryRun = own.Spec.DryRun || hasVariable(textAt(a.Document, "spec", "dryRun"))
	a.atZero, a.waits = effectOfZero(own), own.Spec.ClaimPolicy == v1alpha1.ClaimWait
	if len(own.Spec.Schedules) > 0 {
		a.maximum = unknownCount // a schedule may have another range
	}
	for i := range own.Spec.Metrics {
		m := &own.Spec.Metrics[i]
		profile := profiles[m.MetricProfileRef]
		if measure, request := spec.PodMetric(own, m, profile), spec.PodRequest(m, profile); measure != nil && measure.RelativeToRequest && request.Resource != "" {
			a.utilizations = append(a.utilizations, utilization{request, fmt.Sprintf("spec.metrics[%d]", i)})
		}
	}
}

func effectOfZero(a *v1alpha1.AutoScaler) string {
	if a.Spec.MinReplicas == 0 {
		return "before Kubernetes 1.36 removes the running pods until the AutoScaler starts new ones"
	}
	return stopsWorkload
}

// withoutGeneratedHPAs removes the HPAs that belong to a ScaledObject in their group, which speaks for them.
func withoutGeneratedHPAs(all []*autoscaler) []*autoscaler {
	var byName, byHPAName index[string, *autoscaler]
	for _, a := range all {
		if name := a.Object.GetName(); a.Object.GetKind() == input.KindScaledObject {
			byName.add(name, a, a.group)
			byHPAName.add(cmp.Or(textAt(a.Document, "spec", "advanced", "horizontalPodAutoscalerConfig", "name"), "keda-hpa-"+name), a, a.group)
		}
	}
	return slices.DeleteFunc(all, func(a *autoscaler) bool {
		owner := cmp.Or(input.Object{Unstructured: a.Object}.ScaledObject(), textAt(a.Document, "metadata", "labels", "scaledobject.keda.sh/name"))
		hasOwner := len(byName.within(a.group, a.namespace, owner))+len(byHPAName.within(a.group, a.namespace, a.Object.GetName())) > 0
		return a.Object.GetKind() == input.KindHPA && hasOwner
	})
}
