//go:build integration

package twin

import (
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// step is something that happens to a workload while an autoscaler scales it.
type step func(*twin)

func setLoad(cores float64) step {
	return func(tw *twin) { tw.service.SetLoad(cores) }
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
