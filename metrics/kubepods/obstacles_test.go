package kubepods

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/scaling"
)

func TestReadObstacles(t *testing.T) {
	const exited = "lastState: {terminated: {exitCode: 1}}"
	for name, tc := range map[string]struct {
		status string
		want   scaling.Pod
	}{
		"no node fits":                       {`conditions: [{type: PodScheduled, status: "False"}]`, scaling.Pod{Unschedulable: true}},
		"an image is being pulled":           {"containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]", scaling.Pod{}},
		"a Secret is missing":                {"containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError}}}]", scaling.Pod{CannotStart: true}},
		"a container runs between crashes":   {"containerStatuses: [{restartCount: 3, state: {running: {}}, " + exited + "}]", scaling.Pod{Restarted: true}},
		"a container has exited once":        {"containerStatuses: [{state: {waiting: {}}, " + exited + "}]", scaling.Pod{Restarted: true, Retrying: true}},
		"a container has exited twice":       {"containerStatuses: [{restartCount: 1, state: {waiting: {}}, " + exited + "}]", scaling.Pod{Restarted: true}},
		"a container runs after two exits":   {"containerStatuses: [{restartCount: 2, state: {running: {}}, " + exited + "}]", scaling.Pod{Restarted: true, Retrying: true}},
		"an init container has exited once":  {"initContainerStatuses: [{restartCount: 1, state: {running: {}}, " + exited + "}]", scaling.Pod{}},
		"an init container has no image":     {"initContainerStatuses: [{state: {waiting: {reason: ErrImagePull}}}]", scaling.Pod{CannotStart: true}},
		"an init container runs again":       {"initContainerStatuses: [{restartCount: 3, state: {running: {}}, " + exited + "}]", scaling.Pod{CannotStart: true}},
		"an init container succeeds at last": {"initContainerStatuses: [{restartCount: 3, state: {terminated: {exitCode: 0}}, " + exited + "}]", scaling.Pod{}},
		"a sidecar has recovered":            {"initContainerStatuses: [{restartCount: 3, ready: true, state: {running: {}}, " + exited + "}]", scaling.Pod{}},
	} {
		t.Run(name, func(t *testing.T) {
			var from corev1.Pod
			require.NoError(t, yaml.UnmarshalStrict([]byte(tc.status), &from.Status))
			var got pod
			got.readObstacles(&from)
			assert.Equal(t, tc.want, got.Pod)
		})
	}
}
