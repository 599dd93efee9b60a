package workload_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/binding/workload"
)

func TestRollout(t *testing.T) {
	deployment, set := workload.Deployment, workload.Kind{APIVersion: "apps/v1", Kind: "StatefulSet"}
	argo, custom := workload.Kind{APIVersion: "argoproj.io/v1alpha1", Kind: "Rollout"}, workload.Kind{APIVersion: "example.com/v1", Kind: "Cache"}
	const (
		rejected  = `, conditions: [{type: ReplicaFailure, status: "True", message: forbidden}]`
		revisions = "currentRevision: a, updateRevision: b"
		canary    = "stableRS: a, currentPodHash: b"
	)
	for name, tc := range map[string]struct {
		kind                 workload.Kind
		pods, updated, ready int32
		spec, status         string
		waits                bool
	}{
		"a Deployment with crashing new pods":    {deployment, 5, 2, 3, "", "unavailableReplicas: 2", true},
		"the same, just after a scale-down":      {deployment, 9, 3, 6, "", "", true},
		"the same, with all new pods removed":    {deployment, 4, 0, 4, "", "", true},
		"a Deployment with rejected new pods":    {deployment, 4, 0, 4, "", "unavailableReplicas: 1", true},
		"the same, paused":                       {deployment, 4, 0, 4, "paused: true", "unavailableReplicas: 1" + rejected, true},
		"a paused Deployment that is healthy":    {deployment, 5, 2, 5, "paused: true", "", false},
		"a Deployment paused before its change":  {deployment, 4, 0, 3, "paused: true", "unavailableReplicas: 1", false},
		"a Deployment with one revision":         {deployment, 4, 4, 1, "", "unavailableReplicas: 3", false},
		"the same, with no Ready pod":            {deployment, 4, 4, 0, "", "unavailableReplicas: 4", false},
		"a StatefulSet with a crashing new pod":  {set, 4, 1, 3, "", revisions, true},
		"a StatefulSet with a rejected new pod":  {set, 3, 0, 3, "", revisions, true},
		"a partitioned StatefulSet that shrinks": {set, 5, 1, 4, "", revisions, false},
		"a StatefulSet with an evicted pod":      {set, 4, 3, 3, "", "currentRevision: a, updateRevision: a", false},
		"a StatefulSet that has just shrunk":     {set, 6, 0, 5, "updateStrategy: {type: RollingUpdate}", revisions, true},
		"a StatefulSet at its partition":         {set, 4, 1, 4, "updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 3}}", revisions, false},
		"a StatefulSet with OnDelete":            {set, 4, 1, 4, "updateStrategy: {type: OnDelete}", revisions, false},
		"a crashing canary":                      {argo, 5, 1, 4, "", canary, true},
		"a rejected canary":                      {argo, 4, 0, 4, "", canary + rejected, true},
		"a healthy canary":                       {argo, 5, 1, 5, "", canary, false},
		"an aborted canary":                      {argo, 5, 1, 4, "", canary + ", abort: true", false},
		"a blue-green Rollout":                   {argo, 8, 4, 4, "strategy: {blueGreen: {activeService: web}}", canary, false},
		"another kind that counts updated pods":  {custom, 4, 1, 3, "", "", true},
	} {
		t.Run(name, func(t *testing.T) {
			obj := tc.kind.NewObject()
			require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil,
				"{apiVersion: %s, kind: %s, spec: {replicas: 4, %s}, status: {replicas: %d, updatedReplicas: %d, readyReplicas: %d, %s}}",
				tc.kind.APIVersion, tc.kind.Kind, tc.spec, tc.pods, tc.updated, tc.ready, tc.status), obj))
			var want *workload.Rollout
			if tc.waits {
				want = &workload.Rollout{Replicas: 4, Old: tc.pods - tc.updated, New: tc.updated, Ready: tc.ready, OldGrows: tc.kind == deployment || tc.kind == argo}
			}
			for _, form := range []string{"as it is stored", "as it is cached"} {
				w, err := tc.kind.View(obj)
				require.NoError(t, err)
				assert.Equal(t, want, w.Rollout(), form)
				_, err = tc.kind.Reduce()(obj)
				require.NoError(t, err)
			}
		})
	}
}
