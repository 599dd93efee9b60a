//go:build integration

package twin

import (
	"fmt"
	"time"

	"github.com/stretchr/testify/require"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// step is something that happens to a workload while an autoscaler scales it.
type step func(*twin)

func setLoad(cores float64) step {
	return func(tw *twin) { tw.service.SetLoad(cores) }
}

// setLoadAfterSample gives all twins the same samples from metrics-server. It is for a fall to so many replicas that one
// more is within the tolerance. A twin whose sample still had a moment of the old load would keep that one for good.
func setLoadAfterSample(cores float64) step {
	return func(tw *twin) { tw.service.SetLoadAfterSample(cores) }
}

// rampLoad changes the case's initial load linearly.
func rampLoad(cores float64, over time.Duration) step {
	return func(tw *twin) {
		began := time.Now()
		tw.await("the end of the ramp", func() bool {
			progress := min(1, time.Since(began).Seconds()/over.Seconds())
			tw.service.SetLoad(tw.load + progress*(cores-tw.load))
			return progress == 1
		})
	}
}

// outlastWindow leaves everything as it is until the autoscalers have had time to scale down.
func outlastWindow(tw *twin) {
	began := time.Now()
	tw.await("the end of the window", func() bool { return time.Since(began) > metricsLag+scaleDownWindow+pollInterval })
}

func setBound(field string, replicas int32) step {
	return func(tw *twin) {
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{%q:%d}}`, field, replicas))
		require.NoError(tw, tw.bed.Client.Patch(tw.Context(), tw.autoscaler, patch))
	}
}

func awaitReadyPods(count int32) step {
	return func(tw *twin) { tw.await("the added pods", func() bool { return tw.workload.readyPods() >= count }) }
}

func awaitLostPod(tw *twin) {
	tw.await("the loss of a Ready pod", func() bool { return tw.workload.readyPods() < tw.replicas })
}

// runJob starts a Job whose pods have the workload's labels and use their whole request. The cluster has no
// Job controller, so the step creates the pods too.
func runJob(pods int32) step {
	return func(tw *twin) {
		namespace, name := tw.workload.key.Namespace, tw.workload.service()+"-migration"
		template := corev1.PodTemplateSpec{Spec: tw.pod.spec(), ObjectMeta: metav1.ObjectMeta{
			Labels:      map[string]string{podmodel.ServiceLabel: tw.workload.service()},
			Annotations: map[string]string{podmodel.FaultAnnotation: string(podmodel.Batch)},
		}}
		template.Spec.RestartPolicy = corev1.RestartPolicyNever
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: batchv1.JobSpec{Parallelism: &pods, Template: template}}
		require.NoError(tw, tw.bed.Client.Create(tw.Context(), job))
		for range pods {
			pod := &corev1.Pod{ObjectMeta: *template.ObjectMeta.DeepCopy(), Spec: *template.Spec.DeepCopy()}
			pod.Namespace, pod.GenerateName = namespace, name+"-"
			pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(job, batchv1.SchemeGroupVersion.WithKind("Job"))}
			require.NoError(tw, tw.bed.Client.Create(tw.Context(), pod))
		}
	}
}

// rollOut deploys a new image and waits until it has replaced all pods.
func rollOut(edits ...edit) step {
	return func(tw *twin) { tw.await("the end of the rollout", tw.workload.update(tw.T, edits...)) }
}

// beginRollout deploys a new image and does not wait.
func beginRollout(edits ...edit) step {
	return func(tw *twin) { tw.workload.update(tw.T, edits...) }
}

// surge doubles the pods with a rollout that never ends. The new pods have the fault.
func surge(fault podmodel.Fault) step {
	return func(tw *twin) {
		tw.workload.update(tw.T, keepOldPods, withFault(fault))
		tw.await("the surge pods", func() bool { return tw.workload.readyPods() >= 2*tw.replicas })
	}
}

func breakPods(count int, fault podmodel.Fault) step {
	return func(tw *twin) {
		var pods corev1.PodList
		labels := client.MatchingLabels{podmodel.ServiceLabel: tw.workload.service()}
		require.NoError(tw, tw.bed.Client.List(tw.Context(), &pods, client.InNamespace(tw.workload.key.Namespace), labels))
		for _, pod := range pods.Items[:count] {
			broken := pod.DeepCopy()
			metav1.SetMetaDataAnnotation(&broken.ObjectMeta, podmodel.FaultAnnotation, string(fault))
			require.NoError(tw, tw.bed.Client.Patch(tw.Context(), broken, client.MergeFrom(&pod)))
		}
	}
}
