package kubepods

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/scaling"
)

// workloadByName takes the verdict on a pod from the name of its controller.
type workloadByName struct{}

func (workloadByName) IsForeign(_ schema.GroupKind, name string, _ map[string]string) (foreign, certain bool) {
	return name != "own", name == "foreign"
}

func TestOwn(t *testing.T) {
	for name, tc := range map[string]struct{ selected, want []string }{
		"leaves out the pods of others":                      {[]string{"foreign", "own", "probably"}, []string{"own"}},
		"keeps a pod without a controller":                   {[]string{"bare", "foreign", "own"}, []string{"bare", "own"}},
		"keeps doubtful pods if no others remain":            {[]string{"foreign", "probably"}, []string{"probably"}},
		"finds none if all are certainly another workload's": {[]string{"foreign"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var selected []corev1.Pod
			var objects []any
			for _, name := range tc.selected {
				p := labeled(name, "web")
				if name != "bare" {
					p.OwnerReferences = []metav1.OwnerReference{{Name: name, Controller: new(true)}}
				}
				selected, objects = append(selected, *p), append(objects, p)
			}
			s := newStore()
			require.NoError(t, s.Replace(objects, ""))
			found, err := s.find(Query{Selector: labels.Everything(), Workload: workloadByName{}})
			require.NoError(t, err)

			var watched, listed []string
			for _, p := range found {
				watched = append(watched, p.Name)
			}
			for _, p := range Own(workloadByName{}, selected) {
				listed = append(listed, p.Name)
			}
			assert.Equal(t, tc.want, watched)
			assert.Equal(t, tc.want, listed)
		})
	}
}

func TestCrashed(t *testing.T) {
	unready := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	exited := func(after time.Duration) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{FinishedAt: metav1.NewTime(unready.Add(after))}}
	}
	for name, tc := range map[string]struct {
		status corev1.ContainerStatus
		want   bool
	}{
		"is an unready pod whose container has exited": {corev1.ContainerStatus{State: exited(0)}, true},
		"or waits for a restart":                       {corev1.ContainerStatus{LastTerminationState: exited(0)}, true},
		"or runs between two crashes":                  {corev1.ContainerStatus{State: running, LastTerminationState: exited(time.Minute)}, true},
		"but not one that has recovered since":         {corev1.ContainerStatus{State: running, LastTerminationState: exited(-time.Hour)}, false},
		"nor one that has never exited":                {corev1.ContainerStatus{State: running}, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := &corev1.Pod{Status: corev1.PodStatus{
				Conditions:        []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(unready)}},
				ContainerStatuses: []corev1.ContainerStatus{tc.status},
			}}
			assert.Equal(t, tc.want, Describe(p, scaling.PodRequest{}).Crashed)
		})
	}
}
