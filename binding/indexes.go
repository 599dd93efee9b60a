package binding

import (
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// Indexes that controller and webhook look up.
const (
	// AutoScalerTarget indexes AutoScalers by workload.Key.
	AutoScalerTarget = "binding.autoscalerTarget"
	// AutoScalerProfile indexes AutoScalers by MetricProfile.
	AutoScalerProfile = "binding.autoscalerProfile"
	// ManagerTarget indexes other replica managers by workload.Key.
	ManagerTarget = "binding.managerTarget"
)

// IndexAutoScaler is the function of the index AutoScalerTarget.
func IndexAutoScaler(obj client.Object) []string {
	a, ok := obj.(*v1alpha1.AutoScaler)
	if !ok || a.DecodeError != "" {
		return nil
	}
	return []string{string(workload.KeyOf(a.Spec.TargetRef))}
}

// IndexProfiles is the function of the index AutoScalerProfile.
func IndexProfiles(obj client.Object) []string {
	a, ok := obj.(*v1alpha1.AutoScaler)
	if !ok {
		return nil
	}
	var names []string
	for i := range a.Spec.Metrics {
		if name := a.Spec.Metrics[i].MetricProfileRef; name != "" {
			names = append(names, name)
		}
	}
	return names
}

// IndexHPA is the function of the index ManagerTarget for HorizontalPodAutoscalers.
func IndexHPA(obj client.Object) []string { return indexValues(HPATargets(obj)) }

func indexValues(keys []workload.Key) (values []string) {
	for _, key := range keys {
		values = append(values, string(key))
	}
	return values
}

// HPATargets returns the workload of a HorizontalPodAutoscaler. One that is being deleted has none.
func HPATargets(obj client.Object) []workload.Key {
	hpa, ok := obj.(*autoscalingv2.HorizontalPodAutoscaler)
	if !ok || hpa.DeletionTimestamp != nil {
		return nil
	}
	ref := hpa.Spec.ScaleTargetRef
	gv, err := schema.ParseGroupVersion(ref.APIVersion)
	if err != nil {
		return nil
	}
	return []workload.Key{workload.ManagedKey(gv.WithKind(ref.Kind).GroupKind(), ref.Name)}
}
