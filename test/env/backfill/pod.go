package backfill

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// CreateReadyPod creates a pod from a template, and reports as its kubelet that it was Ready after some time.
func CreateReadyPod(ctx context.Context, c client.Client, key client.ObjectKey, template *corev1.PodTemplateSpec, after time.Duration) (*corev1.Pod, error) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, Labels: template.Labels}, Spec: *template.Spec.DeepCopy()}
	if err := c.Create(ctx, pod); err != nil {
		return nil, err
	}
	pod.Status.Phase = corev1.PodRunning
	pod.Status.Conditions = []corev1.PodCondition{
		{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(pod.CreationTimestamp.Add(after))},
	}
	return pod, c.Status().Update(ctx, pod)
}
