package validate

import (
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// deploymentFields are those that the webhook reads. The others may have quantities that hang the parser.
type deploymentFields struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     struct {
		Replicas *int32 `json:"replicas"`
		Template struct {
			Spec struct {
				Resources      resourceFields    `json:"resources"`
				Containers     []containerFields `json:"containers"`
				InitContainers []containerFields `json:"initContainers"`
			} `json:"spec"`
		} `json:"template"`
	} `json:"spec"`
}

type containerFields struct {
	Name          string                         `json:"name"`
	RestartPolicy *corev1.ContainerRestartPolicy `json:"restartPolicy"`
	Resources     resourceFields                 `json:"resources"`
}

type resourceFields struct {
	Requests amounts `json:"requests"`
	Limits   amounts `json:"limits"`
}

// amounts has quantities as they are written.
type amounts map[corev1.ResourceName]v1alpha1.Quantity

// toList keeps only whether an amount is 0, which is all that the webhook asks.
func (a amounts) toList() corev1.ResourceList {
	list := corev1.ResourceList{}
	for name, text := range a {
		list[name] = resource.Quantity{}
		if strings.Trim(string(text), "0.mkKMGi") != "" {
			list[name] = *resource.NewQuantity(1, resource.DecimalSI)
		}
	}
	return list
}

func (r resourceFields) toRequirements() corev1.ResourceRequirements {
	return corev1.ResourceRequirements{Requests: r.Requests.toList(), Limits: r.Limits.toList()}
}

func toContainers(all []containerFields) []corev1.Container {
	var containers []corev1.Container
	for _, c := range all {
		containers = append(containers, corev1.Container{Name: c.Name, RestartPolicy: c.RestartPolicy, Resources: c.Resources.toRequirements()})
	}
	return containers
}

func deploymentOf(u *unstructured.Unstructured) (*appsv1.Deployment, error) {
	var fields deploymentFields
	if err := toTyped(u, &fields); err != nil {
		return nil, err
	}
	pod := &fields.Spec.Template.Spec
	return &appsv1.Deployment{ObjectMeta: fields.Metadata, Spec: appsv1.DeploymentSpec{
		Replicas: fields.Spec.Replicas,
		Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{
			Resources: new(pod.Resources.toRequirements()), Containers: toContainers(pod.Containers), InitContainers: toContainers(pod.InitContainers),
		}},
	}}, nil
}

// stubDeployment has the containers and the requests that an AutoScaler's metrics need.
func stubDeployment(a *v1alpha1.AutoScaler) *appsv1.Deployment {
	requests := resourceFields{Requests: amounts{corev1.ResourceCPU: "1", corev1.ResourceMemory: "1"}}
	containers := []containerFields{{Resources: requests}}
	for n := range a.Spec.Metrics {
		if source := a.Spec.Metrics[n].ContainerResource; source != nil {
			containers = append(containers, containerFields{Name: source.Container, Resources: requests})
		}
	}
	var d appsv1.Deployment
	d.Spec.Template.Spec.Containers = toContainers(containers)
	return &d
}
