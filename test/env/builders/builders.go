// Package builders builds test objects that are valid by default.
package builders

import (
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// AutoScaler builds an AutoScaler.
type AutoScaler struct{ obj v1alpha1.AutoScaler }

// MakeAutoScaler returns a builder that targets the Deployment "web" with bounds 2 to 20, a 15 s
// poll interval, default steps and no scale-down window.
func MakeAutoScaler(namespace, name string) *AutoScaler {
	return &AutoScaler{v1alpha1.AutoScaler{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "AutoScaler"},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec: v1alpha1.AutoScalerSpec{
			TargetRef:           v1alpha1.TargetReference{Name: "web"},
			MinReplicas:         2,
			MaxReplicas:         20,
			PollIntervalSeconds: 15,
			Behavior:            &v1alpha1.Behavior{ScaleDownStabilizationSeconds: new(int32)},
		},
	}}
}

// Obj returns a copy of the object, with a default metric if none was added.
func (b *AutoScaler) Obj() *v1alpha1.AutoScaler {
	if len(b.obj.Spec.Metrics) == 0 {
		b.Metric("load", "total", "100")
	}
	return b.obj.DeepCopy()
}

// UID sets metadata.uid.
func (b *AutoScaler) UID(uid string) *AutoScaler { b.obj.UID = types.UID(uid); return b }

// Target sets the Deployment.
func (b *AutoScaler) Target(name string) *AutoScaler { b.obj.Spec.TargetRef.Name = name; return b }

// Kind is a workload.Kind. Importing that would make the tests of pure packages compile all of client-go, once
// for each architecture.
type Kind interface {
	GroupVersionKind() schema.GroupVersionKind
}

// Workload sets a target of any kind.
func (b *AutoScaler) Workload(kind Kind, name string) *AutoScaler {
	apiVersion, kindName := kind.GroupVersionKind().ToAPIVersionAndKind()
	b.obj.Spec.TargetRef = v1alpha1.TargetReference{APIVersion: apiVersion, Kind: kindName, Name: name}
	return b
}

// Bounds sets minReplicas and maxReplicas.
func (b *AutoScaler) Bounds(low, high int32) *AutoScaler {
	b.obj.Spec.MinReplicas, b.obj.Spec.MaxReplicas = low, high
	return b
}

// Poll sets pollIntervalSeconds.
func (b *AutoScaler) Poll(seconds int32) *AutoScaler {
	b.obj.Spec.PollIntervalSeconds = seconds
	return b
}

// ClaimPolicy sets what happens while another AutoScaler holds the target.
func (b *AutoScaler) ClaimPolicy(p v1alpha1.ClaimPolicy) *AutoScaler {
	b.obj.Spec.ClaimPolicy = p
	return b
}

// Paused sets paused.
func (b *AutoScaler) Paused() *AutoScaler { b.obj.Spec.Paused = true; return b }

// DryRun sets dryRun.
func (b *AutoScaler) DryRun() *AutoScaler { b.obj.Spec.DryRun = true; return b }

// Metric adds a metric of a profile.
func (b *AutoScaler) Metric(name, profile, targetPerReplica string) *AutoScaler {
	b.obj.Spec.Metrics = append(b.obj.Spec.Metrics, v1alpha1.MetricSpec{
		Name: name, Type: v1alpha1.MetricTypePrometheus, MetricProfileRef: profile,
		TargetPerReplica: targetPerReplica, MaxAgeSeconds: 45,
	})
	return b
}

// Utilization adds a metric with a target in percent of the pods' requests.
func (b *AutoScaler) Utilization(resource v1alpha1.ResourceName, percent int32) *AutoScaler {
	target := v1alpha1.MetricTarget{Type: v1alpha1.TargetUtilization, AverageUtilization: percent}
	return b.Source(v1alpha1.MetricSpec{Name: string(resource), Resource: &v1alpha1.ResourceMetricSource{Name: resource, Target: target}})
}

// Source adds a metric of any type.
func (b *AutoScaler) Source(m v1alpha1.MetricSpec) *AutoScaler {
	b.obj.Spec.Metrics = append(b.obj.Spec.Metrics, m)
	return b
}

// Steps sets the common behavior's steps.
func (b *AutoScaler) Steps(up, down int32) *AutoScaler {
	b.obj.Spec.Behavior.ScaleUpMaxStep, b.obj.Spec.Behavior.ScaleDownMaxStep = new(intstr.FromInt32(up)), new(intstr.FromInt32(down))
	return b
}

// UpAtOnce lets each scale-up reach the demand in one step.
func (b *AutoScaler) UpAtOnce() *AutoScaler {
	b.obj.Spec.Behavior.ScaleUpMaxStep = new(intstr.FromString("1000%"))
	return b
}

// Window sets the common behavior's scale-down window.
func (b *AutoScaler) Window(seconds int32) *AutoScaler {
	b.obj.Spec.Behavior.ScaleDownStabilizationSeconds = &seconds
	return b
}

// DownInterval sets the common behavior's minimum interval between scale-downs.
func (b *AutoScaler) DownInterval(seconds int32) *AutoScaler {
	b.obj.Spec.Behavior.ScaleDownMinIntervalSeconds = &seconds
	return b
}

// Tolerance sets the common behavior's tolerance in both directions.
func (b *AutoScaler) Tolerance(share string) *AutoScaler {
	b.obj.Spec.Behavior.ToleranceUp, b.obj.Spec.Behavior.ToleranceDown = share, share
	return b
}

// MetricProfile builds a MetricProfile.
type MetricProfile struct{ obj v1alpha1.MetricProfile }

// MakeMetricProfile returns a builder for the endpoint "main" that allows all namespaces.
func MakeMetricProfile(name string) *MetricProfile {
	return &MetricProfile{v1alpha1.MetricProfile{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "MetricProfile"},
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: v1alpha1.MetricProfileSpec{
			Endpoint: "main",
			// The name in the query lets a fixture respond differently per profile. It is a gauge,
			// because a fixture has only present values.
			Query:             "sum(requests_in_flight{profile='" + name + "', namespace=$namespace, deployment=$target})",
			Semantics:         v1alpha1.SemanticsTotal,
			AllowedNamespaces: []v1alpha1.NamespaceName{v1alpha1.AllNamespaces},
			TimeoutSeconds:    2,
		},
	}}
}

// Obj returns a copy of the object.
func (b *MetricProfile) Obj() *v1alpha1.MetricProfile { return b.obj.DeepCopy() }

// Query sets the query.
func (b *MetricProfile) Query(q string) *MetricProfile { b.obj.Spec.Query = q; return b }

// Endpoint sets the endpoint.
func (b *MetricProfile) Endpoint(name string) *MetricProfile { b.obj.Spec.Endpoint = name; return b }

// Allow sets the namespaces that may use it.
func (b *MetricProfile) Allow(namespaces ...v1alpha1.NamespaceName) *MetricProfile {
	b.obj.Spec.AllowedNamespaces = namespaces
	return b
}

// Deployment returns a minimal Deployment. Negative replicas leave spec.replicas unset.
func Deployment(namespace, name string, replicas int32) *appsv1.Deployment {
	labels := map[string]string{"app": name}
	d := &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "example.com/" + name}}},
			},
		},
	}
	if replicas >= 0 {
		d.Spec.Replicas = &replicas
	}
	return d
}

// HPA returns a HorizontalPodAutoscaler that targets a Deployment.
func HPA(namespace, name, deployment string) *autoscalingv2.HorizontalPodAutoscaler {
	low := int32(1)
	return &autoscalingv2.HorizontalPodAutoscaler{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec: autoscalingv2.HorizontalPodAutoscalerSpec{
			ScaleTargetRef: autoscalingv2.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: deployment},
			MinReplicas:    &low,
			MaxReplicas:    10,
		},
	}
}
