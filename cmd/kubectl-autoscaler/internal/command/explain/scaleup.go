package explain

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
)

// replacementGap tells the pods of a scale-up from those that have replaced them. A pod is a replacement
// if it was created this long after the write and after the pod before it.
const replacementGap = 15 * time.Minute

// clockSkew is how far the operator's clock may be ahead of the API server's.
const clockSkew = time.Second

// reasonRestarted is the reason of a pod that runs between two crashes.
const reasonRestarted = "a container has restarted"

// StageName names a part of the time from a write to a Ready pod.
type StageName string

// The stages, in their order.
const (
	// StageCreation ends when the Pod object exists.
	StageCreation StageName = "creation"
	// StageScheduling ends when the pod has a node.
	StageScheduling StageName = "scheduling"
	// StageStart ends when all containers run, after volumes, images and init containers.
	StageStart StageName = "start"
	// StageReadiness ends when the pod is Ready.
	StageReadiness StageName = "readiness"
)

var stageNames = []StageName{StageCreation, StageScheduling, StageStart, StageReadiness}

// ScaleUp shows where the time of the last write that added replicas went.
type ScaleUp struct {
	v1alpha1.ScaleUp `json:",inline"`
	// Pods is the number of added pods that could be timed, including any that have yet to be created. The
	// others have been removed, replaced or restarted, which loses their times.
	Pods int `json:"pods"`
	// Ready of them are Ready, and the last of those took ReadySeconds from the write.
	Ready        int   `json:"readyPods"`
	ReadySeconds int64 `json:"readySeconds"`
	// Stages are those that a pod has reached. Longest is the one in which the pods spent the most time.
	Stages  []Stage   `json:"stages,omitempty"`
	Longest StageName `json:"longestStage,omitempty"`
}

// Stage is the time that the pods spent in one stage, up to now for those that are still in it.
type Stage struct {
	Name          StageName `json:"name"`
	MedianSeconds int64     `json:"medianSeconds"`
	MaxSeconds    int64     `json:"maxSeconds"`
	// Waiting is the number of pods that are still in the stage, and Reason is what one of them reports.
	Waiting int    `json:"waitingPods,omitempty"`
	Reason  string `json:"reason,omitempty"`
	// Gated is set if a scheduling gate holds back one of the pods that are waiting.
	Gated bool `json:"gated,omitempty"`
}

func (g *gatherer) addScaleUp(ctx context.Context, v *View, a *v1alpha1.AutoScaler, w *workload.Workload, now time.Time) {
	write := a.Status.LastScaleUp
	if write == nil || w == nil {
		return
	}
	pods, err := g.pods(ctx, w)
	if err != nil {
		v.ScaleUp = &ScaleUp{ScaleUp: *write}
		v.recordError("pods", err)
		return
	}
	v.ScaleUp = summarize(write, timelines(write, w, pods), now)
}

func (g *gatherer) pods(ctx context.Context, w *workload.Workload) ([]corev1.Pod, error) {
	selector, err := w.PodSelector(ctx, g.client)
	if err != nil {
		return nil, err
	}
	if selector == nil {
		return nil, errors.New("the workload has no selector")
	}
	var list corev1.PodList
	if err := g.client.List(ctx, &list, client.InNamespace(w.GetNamespace()), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(kubepods.Own(w, list.Items), hasEnded), nil
}

func hasEnded(p corev1.Pod) bool {
	return kubepods.Describe(&p, scaling.PodRequest{}).Phase == scaling.PodTerminating
}

// timeline has the end of each stage that a pod has completed, and the reason why it is in the next.
type timeline struct {
	ends   []time.Time
	reason string
	gated  bool
}

// timelines returns those of the first pods that were created after a write, and of the pods that the
// workload still owes it.
func timelines(write *v1alpha1.ScaleUp, w *workload.Workload, pods []corev1.Pod) []timeline {
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	var all []timeline
	left, previous := int(write.To-write.From), write.Time.Time
	for i := range pods {
		created := pods[i].CreationTimestamp.Time
		if created.Before(write.Time.Add(-clockSkew)) {
			continue
		}
		if left == 0 || created.Sub(previous) > replacementGap {
			return all
		}
		left, previous = left-1, created
		if t, known := timelineOf(&pods[i]); known {
			all = append(all, t)
		}
	}
	missing := min(left, int(min(write.To, w.Replicas))-len(pods))
	return append(all, slices.Repeat([]timeline{{reason: w.Failure()}}, max(0, missing))...)
}

// timelineOf reports false for a pod that is Ready after a restart, whose status has only the last run.
func timelineOf(p *corev1.Pod) (t timeline, known bool) {
	t.ends = []time.Time{p.CreationTimestamp.Time}
	scheduled, ready := conditionOf(p, corev1.PodScheduled), conditionOf(p, corev1.PodReady)
	if p.Spec.NodeName == "" {
		t.reason, t.gated = cmp.Or(scheduled.Message, scheduled.Reason), len(p.Spec.SchedulingGates) > 0
		return t, true
	}
	t.ends = append(t.ends, scheduled.LastTransitionTime.Time)

	isReady, restarted := ready.Status == corev1.ConditionTrue, slices.ContainsFunc(p.Status.ContainerStatuses, hasRestarted)
	started, hasStarted := containersStarted(p)
	switch {
	case isReady:
		t.ends = append(t.ends, started, ready.LastTransitionTime.Time)
		return t, !restarted
	case restarted:
		t.ends = append(t.ends, conditionOf(p, corev1.PodInitialized).LastTransitionTime.Time)
		t.reason = cmp.Or(waitingReason(p), reasonRestarted)
	case hasStarted:
		t.ends, t.reason = append(t.ends, started), ready.Message
	default:
		t.reason = waitingReason(p)
	}
	return t, true
}

func conditionOf(p *corev1.Pod, name corev1.PodConditionType) corev1.PodCondition {
	if i := slices.IndexFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == name }); i >= 0 {
		return p.Status.Conditions[i]
	}
	return corev1.PodCondition{}
}

func hasRestarted(c corev1.ContainerStatus) bool { return c.RestartCount > 0 }

// containersStarted returns when the last container started, and whether all have.
func containersStarted(p *corev1.Pod) (last time.Time, all bool) {
	all = len(p.Status.ContainerStatuses) > 0
	for _, c := range p.Status.ContainerStatuses {
		var started metav1.Time
		switch exited := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); {
		case c.State.Running != nil:
			started = c.State.Running.StartedAt
		case exited != nil:
			started = exited.StartedAt
		default:
			all = false
		}
		last = later(last, started.Time)
	}
	return last, all
}

// waitingReason looks at the init containers first, because the others wait for them.
func waitingReason(p *corev1.Pod) string {
	for _, c := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
		if waiting := c.State.Waiting; waiting != nil {
			return "container " + c.Name + ": " + waiting.Reason
		}
	}
	return ""
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// summarize never lets a stage end before it began, because its times come from the clocks of several machines.
func summarize(write *v1alpha1.ScaleUp, pods []timeline, now time.Time) *ScaleUp {
	s := &ScaleUp{ScaleUp: *write, Pods: len(pods)}
	began := slices.Repeat([]time.Time{write.Time.Time}, len(pods))
	var longest int64
	for n, name := range stageNames {
		stage := Stage{Name: name}
		var seconds []int64
		var sum int64
		for i, pod := range pods {
			end := now
			switch {
			case len(pod.ends) < n:
				continue
			case len(pod.ends) == n:
				stage.Waiting, stage.Reason = stage.Waiting+1, cmp.Or(stage.Reason, pod.reason)
				stage.Gated = stage.Gated || pod.gated
			default:
				end = pod.ends[n]
			}
			end = later(began[i], end)
			took := int64(end.Sub(began[i]) / time.Second)
			seconds, sum, began[i] = append(seconds, took), sum+took, end
		}
		if len(seconds) == 0 {
			break
		}
		slices.Sort(seconds)
		stage.MedianSeconds, stage.MaxSeconds = seconds[len(seconds)/2], seconds[len(seconds)-1]
		s.Stages = append(s.Stages, stage)
		if sum > longest {
			s.Longest, longest = name, sum
		}
	}
	for i, pod := range pods {
		if len(pod.ends) == len(stageNames) {
			s.Ready, s.ReadySeconds = s.Ready+1, max(s.ReadySeconds, int64(began[i].Sub(write.Time.Time)/time.Second))
		}
	}
	return s
}
