package explain

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// podsReader is a reader whose Deployment has pods.
type podsReader struct {
	*reader
	replicas int32
	failure  string
	pods     []corev1.Pod
}

func (r *podsReader) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	d, ok := into.(*appsv1.Deployment)
	if !ok {
		return r.reader.Get(ctx, key, into)
	}
	d.Name, d.Spec = key.Name, appsv1.DeploymentSpec{Replicas: &r.replicas, Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}}
	if r.failure != "" {
		d.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: r.failure}}
	}
	return nil
}

func (r *podsReader) List(ctx context.Context, into client.ObjectList, _ ...client.ListOption) error {
	if list, ok := into.(*corev1.PodList); ok {
		list.Items = r.pods
	}
	return r.reader.List(ctx, into)
}

// podAt returns a pod that was created, scheduled, started and Ready so many seconds after noon. It is
// still in the first stage that has no time.
func podAt(seconds ...int) corev1.Pod {
	at := func(stage int) metav1.Time {
		return metav1.NewTime(noon.Add(time.Duration(seconds[stage]) * time.Second))
	}
	p := corev1.Pod{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: at(0)}}
	if len(seconds) == 1 {
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "0/3 nodes are available"}}
		return p
	}
	p.Spec.NodeName = "node"
	p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionTrue, LastTransitionTime: at(1)}}
	state := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}
	if len(seconds) > 2 {
		state = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at(2)}}
	}
	p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", State: state}}
	if len(seconds) > 3 {
		p.Status.Conditions = append(p.Status.Conditions, corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: at(3)})
	}
	return p
}

func restarted(p corev1.Pod) corev1.Pod {
	p.Status.ContainerStatuses[0].RestartCount = 3
	return p
}

// explainScaleUp explains a scale-up from 1 to 4 at noon, an hour later. One pod is older than it.
func explainScaleUp(t *testing.T, r *podsReader) (*View, string) {
	t.Helper()
	if r.reader == nil {
		r.reader = newReader(t, "none", nil)
	}
	r.autoscaler.Status.LastSuccessfulScaleTime = nil
	r.autoscaler.Status.LastScaleUp = &v1alpha1.ScaleUp{From: 1, To: 4, Time: metav1.NewTime(noon)}
	r.pods = append(r.pods, podAt(-900, -900, -890, -880))
	v, err := (&gatherer{client: r}).view(t.Context(), "production", "web", noon.Add(time.Hour))
	require.NoError(t, err)
	var out bytes.Buffer
	v.printScaleUp(&out, noon.Add(time.Hour))
	return v, out.String()
}

func TestScaleUp(t *testing.T) {
	t.Run("shows each stage, and the cure for the longest", func(t *testing.T) {
		v, text := explainScaleUp(t, &podsReader{replicas: 4, pods: []corev1.Pod{podAt(1, 96, 110, 130), podAt(0, 0, 2, 22), podAt(1, 91, 103, 124)}})
		assert.Equal(t, `
The last scale-up, from 1 to 4, 60m ago: 3 new pods Ready after 2m10s

  STAGE        UNTIL                MEDIAN   SLOWEST   STILL WAITING
  creation     the pod exists       1s       1s        -
  scheduling   it has a node        1m30s    1m35s     -
  start        its containers run   12s      14s       -
  readiness    it is Ready          20s      21s       -
  Most of the time went to waiting for a node, so a faster application would not help. Keep spare room
  in the cluster, for example with placeholder pods of low priority, or check the pods' requests and affinities.
`, text)
		encoded, err := json.Marshal(v)
		require.NoError(t, err)
		assert.Contains(t, string(encoded), `"lastScaleUp":{"from":1,"to":4,`)
		assert.Contains(t, string(encoded), `{"name":"scheduling","medianSeconds":90,"maxSeconds":95}`)
	})

	quick, ofAJob := podAt(0, 0, 1, 3), podAt(0)
	ofAJob.OwnerReferences = []metav1.OwnerReference{{APIVersion: "batch/v1", Kind: "Job", Name: "migrate", Controller: new(true)}}
	gated := podAt(0)
	gated.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: "example.com/quota"}}
	for name, tc := range map[string]struct {
		reader podsReader
		want   []string
	}{
		"blames a slow application": {
			podsReader{replicas: 4, pods: []corev1.Pod{podAt(0, 0, 2, 80), podAt(0, 0, 2, 90), podAt(0, 20, 22, 100)}},
			[]string{"Ready after 1m40s", "more nodes would not help"},
		},
		"counts the time of a pod that still has no node": {
			podsReader{replicas: 4, pods: []corev1.Pod{quick, quick, podAt(0)}},
			[]string{"2 of 3 new pods Ready so far", "1 pod: 0/3 nodes are available", "waiting for a node"},
		},
		"blames a scheduling gate, and not the nodes": {
			podsReader{replicas: 4, pods: []corev1.Pod{quick, quick, gated}},
			[]string{"A scheduling gate holds pods back"},
		},
		"names an image that cannot be pulled": {
			podsReader{replicas: 4, pods: []corev1.Pod{quick, podAt(0, 0), podAt(0, 0)}},
			[]string{"2 pods: container app: ImagePullBackOff", "fix or undo the rollout"},
		},
		"blames the application for a crash loop, and not the time until its last start": {
			podsReader{replicas: 4, pods: []corev1.Pod{quick, quick, restarted(podAt(0, 0, 3590))}},
			[]string{"1 pod: a container has restarted", "fix or undo the rollout"},
		},
		"names the quota that keeps pods from being created": {
			podsReader{replicas: 4, failure: "exceeded quota", pods: []corev1.Pod{quick}},
			[]string{"1 of 3 new pods Ready so far", "2 pods: exceeded quota", "before the pods existed"},
		},
		"follows pods that are created one after another": {
			podsReader{replicas: 4, pods: []corev1.Pod{podAt(0, 0, 1, 600), podAt(600, 600, 601, 1200), podAt(1200, 1200, 1201, 1800)}},
			[]string{"3 new pods Ready after 30m"},
		},
		"does not wait for pods that a scale-down has removed": {
			podsReader{replicas: 2, pods: []corev1.Pod{quick}},
			[]string{"1 new pod Ready after 3s (2 more removed, replaced or restarted)"},
		},
		"leaves out a pod that restarted later, a Job's pod and a surge": {
			podsReader{replicas: 4, pods: []corev1.Pod{ofAJob, quick, quick, restarted(podAt(0, 0, 3000, 3010)), podAt(60)}},
			[]string{"2 new pods Ready after 3s (1 more"},
		},
		"does not time the pods of a later rollout": {
			podsReader{replicas: 4, pods: []corev1.Pod{podAt(3000), podAt(3000), podAt(3000)}},
			[]string{"ago: its pods have since been removed, replaced or restarted\n"},
		},
		"tolerates a node whose clock is behind": {
			podsReader{replicas: 2, pods: []corev1.Pod{podAt(5, 5, -20, -10)}},
			[]string{"Ready after 5s"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, text := explainScaleUp(t, &tc.reader)
			for _, want := range tc.want {
				assert.Contains(t, text, want)
			}
		})
	}
	t.Run("offers no cure for a quick one", func(t *testing.T) {
		_, text := explainScaleUp(t, &podsReader{replicas: 4, pods: []corev1.Pod{quick, quick, quick}})
		assert.NotContains(t, text, "Most of the time")
	})
	t.Run("says that the pods cannot be read", func(t *testing.T) {
		v, text := explainScaleUp(t, &podsReader{reader: newReader(t, "PodList", errors.New("no right")), replicas: 4})
		assert.Contains(t, text, "its pods cannot be read: no right")
		assert.Equal(t, "no right", v.ReadErrors["pods"])
	})
}
