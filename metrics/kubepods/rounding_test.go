package kubepods

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/scaling"
)

// readBack converts millicores to a cgroup's cpu.weight and back, by the formulas of KEP 2254.
func readBack(millicores int) int {
	shares := max(millicores*1024/1000, 2)
	weight := 1 + (shares-2)*9999/262142
	shares = 2 + (weight-1)*262142/9999
	return (shares*1000 + 1023) / 1024
}

func TestPodLevelRequest(t *testing.T) {
	cpu := scaling.PodRequest{Resource: "cpu"}
	millicores := func(spec, status int) float64 {
		p := meshedPod()
		p.Spec.Resources = new(requesting(fmt.Sprintf("%dm", spec)))
		p.Status.Resources = new(requesting(fmt.Sprintf("%dm", status)))
		return 1000 * Describe(p, cpu).Request
	}

	t.Run("is the spec's if the kubelet has only rounded it", func(t *testing.T) {
		require.Equal(t, 28, readBack(50), "as reported in kubernetes/kubernetes#137628")
		for spec := 2; spec <= 16_000; spec++ {
			require.InDelta(t, spec, millicores(spec, readBack(spec)), 1e-6)
		}
	})
	t.Run("is the status' during a resize", func(t *testing.T) {
		assert.InDelta(t, 72, millicores(100, 72), 1e-6)
		assert.InDelta(t, 101, millicores(100, 101), 1e-6)
	})
	t.Run("does not hide the small resize of a container", func(t *testing.T) {
		p := meshedPod()
		p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", Resources: new(requesting("990m"))}}
		assert.InDelta(t, 1.49, Describe(p, cpu).Request, 1e-9)
	})
}
