package explain

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/cluster"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/targets"
	"example.com/platform/autoscale-operator/scaling"
)

// View is the output of explain. Its JSON is stable.
type View struct {
	Namespace  string `json:"namespace"`
	AutoScaler string `json:"autoscaler"`
	// Target is the workload's name.
	Target      string `json:"target"`
	TargetKind  string `json:"targetKind"`
	MinReplicas int32  `json:"minReplicas"`
	MaxReplicas int32  `json:"maxReplicas"`
	PollSeconds int32  `json:"pollIntervalSeconds"`
	// BlockedReason is the reason of AbleToScale if writes are not allowed.
	BlockedReason string `json:"blockedReason,omitempty"`
	// Workload is nil if the target does not exist or cannot be read.
	Workload *Workload `json:"workload,omitempty"`
	Binding  *Binding  `json:"binding,omitempty"`
	// A workload at 0 is Idle if the AutoScaler will wake it for one of the reasons in WakesWhen, and Stopped if
	// someone else scaled it to 0.
	Idle      bool     `json:"idle,omitempty"`
	WakesWhen []string `json:"wakesWhen,omitempty"`
	Stopped   bool     `json:"stopped,omitempty"`
	// AwakeBecause is set if an active metric keeps the last replicas. At least one of its entries is true.
	AwakeBecause []string `json:"awakeBecause,omitempty"`
	// NextStarts has an entry for each schedule that will start again.
	NextStarts []ScheduleStart `json:"nextStarts,omitempty"`
	// Sources has an entry for each metric of the spec.
	Sources []Source `json:"sources,omitempty"`
	// Decision is the last decision in the status.
	Decision   *v1alpha1.DecisionTrace  `json:"lastDecision,omitempty"`
	Shadow     *v1alpha1.Shadow         `json:"shadow,omitempty"`
	Forecast   *v1alpha1.ForecastStatus `json:"forecast,omitempty"`
	Contention *v1alpha1.Contention     `json:"contention,omitempty"`
	Busy       *v1alpha1.BusyStatus     `json:"busy,omitempty"`
	// LastWrite is the last successful scale write.
	LastWrite  *Write             `json:"lastWrite,omitempty"`
	ScaleUp    *ScaleUp           `json:"lastScaleUp,omitempty"`
	Conditions []metav1.Condition `json:"conditions"`
	// Next is the projection for constant load. NextUnknown is the reason if there is none.
	Next        []Move `json:"next"`
	NextUnknown string `json:"nextUnknown,omitempty"`
	// ReadErrors has the error for each part that could not be read: workload, pods, binding, guard, policies and operator.
	ReadErrors map[string]string `json:"readErrors,omitempty"`

	// outage is empty unless it is known that no operator runs for the namespace.
	outage string
	// isOutdated is set if the status is about an earlier spec.
	isOutdated bool
	// isRolling is set while a rollout waits for its new pods.
	isRolling bool
	// settlingSeconds is the AutoScaler's podSettlingSeconds.
	settlingSeconds int32
}

func (v *View) recordError(part string, err error) {
	if err == nil {
		return
	}
	if v.ReadErrors == nil {
		v.ReadErrors = map[string]string{}
	}
	v.ReadErrors[part] = err.Error()
}

// Workload has the target's replica counts. A custom resource may lack either of them.
type Workload struct {
	Replicas *int32 `json:"replicas,omitempty"`
	Ready    *int32 `json:"readyReplicas,omitempty"`
}

// Write is a change of the count. From is nil if the status no longer has it.
type Write struct {
	From *int32      `json:"from,omitempty"`
	To   int32       `json:"to"`
	Time metav1.Time `json:"time"`
}

// Binding summarizes the target's ScaleBinding.
type Binding struct {
	Owner string `json:"owner,omitempty"`
	Mine  bool   `json:"mine"`
	// WaitsFor is the replica manager that this AutoScaler is waiting to replace.
	WaitsFor string                     `json:"waitsFor,omitempty"`
	Phase    v1alpha1.ScaleBindingPhase `json:"phase"`
	Epoch    int64                      `json:"epoch"`
	Guard    v1alpha1.GuardState        `json:"guard"`
	// Indexed is true if a ScaleGuard lists the target.
	Indexed bool `json:"indexed"`
	// Protection is what the installed policies do with other writers. It is set while the guard is closed.
	Protection guard.Protection `json:"protection,omitzero"`
}

type gatherer struct{ client client.Client }

// view reads an AutoScaler and related objects. Errors for the latter are recorded in the view.
func (g *gatherer) view(ctx context.Context, namespace, name string, now time.Time) (*View, error) {
	a, err := cluster.GetAutoScaler(ctx, g.client, client.ObjectKey{Namespace: namespace, Name: name})
	if err != nil {
		return nil, err
	}
	target := workload.KeyOf(a.Spec.TargetRef)
	v := &View{
		Namespace: namespace, AutoScaler: name, Target: target.Name(), TargetKind: target.Kind(),
		MinReplicas: a.Spec.MinReplicas, MaxReplicas: a.Spec.MaxReplicas, PollSeconds: cmp.Or(a.Spec.PollIntervalSeconds, v1alpha1.DefaultPollIntervalSeconds),
		Decision: a.Status.LastDecision, Shadow: a.Status.Shadow, Forecast: a.Status.Forecast, Contention: a.Status.Contention, Conditions: a.Status.Conditions,
		Busy: a.Status.Busy, LastWrite: lastWrite(a), Next: []Move{}, BlockedReason: blockedReason(a),
		settlingSeconds: ptr.Deref(a.Spec.PodSettlingSeconds, 0), isOutdated: a.Status.ObservedGeneration < a.Generation,
	}
	if v.BlockedReason == "" && a.PausedAt(now) {
		v.BlockedReason = v1alpha1.ReasonPaused
	}
	w := g.addWorkload(ctx, v, target)
	v.isRolling = w != nil && w.Ready > 0 && w.Rollout() != nil
	g.addScaleUp(ctx, v, a, w, now)
	g.addBinding(ctx, v, a)
	profiles, unreadable := g.profiles(ctx, a)
	v.Sources, v.NextStarts = sourcesOf(a, profiles), nextStarts(a.Spec.Schedules, now)
	g.addMissingRequests(ctx, v, a, w, profiles)
	v.addZero(a, profiles, now)
	v.addProjection(a, profiles, unreadable, now)
	return v, ctx.Err()
}

func blockedReason(a *v1alpha1.AutoScaler) string {
	if able := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionAbleToScale); able != nil && able.Status != metav1.ConditionTrue {
		return able.Reason
	}
	return ""
}

// lastWrite takes the previous count from the last decision, if that decision caused the write.
func lastWrite(a *v1alpha1.AutoScaler) *Write {
	s := &a.Status
	if s.AppliedReplicas == nil || s.LastSuccessfulScaleTime == nil {
		return nil
	}
	w := &Write{To: *s.AppliedReplicas, Time: *s.LastSuccessfulScaleTime}
	if d := s.LastDecision; d != nil && d.Time.Truncate(time.Second).Equal(w.Time.Time) && d.Result == w.To && d.Current != w.To {
		w.From = &d.Current
	}
	return w
}

// managerPattern extracts the manager from the message of the Bound condition.
var managerPattern = regexp.MustCompile(`: ([A-Za-z0-9]+) "([^"]+)"`)

// waitsFor returns the replica manager that the AutoScaler is waiting to replace, or "".
func waitsFor(a *v1alpha1.AutoScaler) string {
	bound := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionBound)
	if bound == nil || bound.Reason != v1alpha1.ReasonWaitingForRelease {
		return ""
	}
	if found := managerPattern.FindStringSubmatch(bound.Message); found != nil {
		return found[1] + "/" + found[2]
	}
	return "another replica manager"
}

// addWorkload returns nil if the workload cannot be read.
func (g *gatherer) addWorkload(ctx context.Context, v *View, target workload.Key) *workload.Workload {
	w, err := targets.Get(ctx, g.client, v.Namespace, target)
	if err != nil {
		v.recordError("workload", client.IgnoreNotFound(err))
		return nil
	}
	v.Workload = &Workload{}
	if w.HasReplicas {
		v.Workload.Replicas = &w.Replicas
	}
	if w.HasReady {
		v.Workload.Ready = &w.Ready
	}
	return w
}

func (g *gatherer) addBinding(ctx context.Context, v *View, a *v1alpha1.AutoScaler) {
	var b v1alpha1.ScaleBinding
	target := workload.KeyOf(a.Spec.TargetRef)
	if err := g.client.Get(ctx, client.ObjectKey{Namespace: v.Namespace, Name: target.BindingName()}, &b); err != nil {
		v.recordError("binding", client.IgnoreNotFound(err))
		return
	}
	if workload.KeyOf(b.Spec.TargetRef) != target {
		return // it belongs to another workload whose binding has the same name
	}
	v.Binding = &Binding{Phase: b.Phase(), Epoch: b.Spec.Epoch, Guard: v1alpha1.GuardOpen, Mine: !b.Free() && b.Spec.OwnerUID == a.UID}
	if b.Spec.OwnerRef != nil {
		v.Binding.Owner = b.Spec.OwnerRef.Name
	}
	if v.Binding.Mine {
		v.Binding.WaitsFor = waitsFor(a)
	}
	if !b.Closed() {
		return
	}
	v.Binding.Guard = v1alpha1.GuardClosed
	var err error
	v.Binding.Protection, err = guard.Of(ctx, g.client, v.Namespace, target)
	v.recordError("policies", err)
	var guards v1alpha1.ScaleGuardList
	if err := g.client.List(ctx, &guards, client.InNamespace(v.Namespace)); err != nil {
		v.recordError("guard", err)
		return
	}
	for i := range guards.Items {
		if _, held := guards.Items[i].HolderOf(string(target)); held {
			v.Binding.Indexed = true
		}
	}
	if !v.Binding.Indexed {
		v.Binding.Protection = guard.Absent()
	}
}

// addProjection sets v.Next or v.NextUnknown. unreadable is why a profile is missing, if one is.
func (v *View) addProjection(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, unreadable string, now time.Time) {
	if a.Status.LastDecision == nil {
		if !v.Stopped {
			v.NextUnknown = "nothing has been decided yet"
		}
		return
	}
	if unreadable != "" {
		v.NextUnknown = unreadable
		return
	}
	// Schedules alone are traced as one metric.
	if max(1, len(profiles)) != len(a.Status.LastDecision.Metrics) {
		v.NextUnknown = "the metrics have changed since the last decision"
		return
	}
	if a.Status.LastDecision.Rule == scaling.RuleRateIncomplete {
		v.NextUnknown = "the rate may read too low until its range is full of samples"
		return
	}
	if a.Status.LastDecision.Rule == scaling.RuleLowOrdinalsNotReady {
		v.NextUnknown = "the scale-down waits for the pods with the lowest ordinals to become Ready"
		return
	}
	if rule := a.Status.LastDecision.Rule; v.isRolling || rule == scaling.RuleRolloutInProgress || rule == scaling.RuleRolloutCompensated {
		v.NextUnknown = "during the rollout, a scale-down depends on its new pods; if they fail, the count is held and may be raised"
		return
	}
	if rule := a.Status.LastDecision.Rule; rule == scaling.RulePodsTurnedUnready || rule == scaling.RulePodsSettling {
		v.NextUnknown = "the metric does not show the whole load until the pods are Ready and have settled"
		return
	}
	moves, err := project(a, profiles, now)
	if err != nil {
		v.NextUnknown = err.Error()
		return
	}
	if v.dependsOnBusyPods(moves) {
		v.NextUnknown = "the scale-down depends on when the busy pods finish"
		if deadline := v.Busy.Deadline; deadline != nil {
			v.NextUnknown += fmt.Sprintf("; it waits until %s at the latest", deadline.UTC().Format(time.RFC3339))
		}
		return
	}
	v.Next = append(v.Next, moves...)
}

// profiles returns each metric's profile, or nil, and the reason why the first one cannot be read.
func (g *gatherer) profiles(ctx context.Context, a *v1alpha1.AutoScaler) (profiles []*v1alpha1.MetricProfile, unknown string) {
	profiles = make([]*v1alpha1.MetricProfile, len(a.Spec.Metrics))
	for i := range a.Spec.Metrics {
		name := a.Spec.Metrics[i].MetricProfileRef
		if name == "" {
			continue
		}
		p := &v1alpha1.MetricProfile{}
		switch err := g.client.Get(ctx, client.ObjectKey{Name: name}, p); {
		case apierrors.IsForbidden(err):
			unknown = cmp.Or(unknown, fmt.Sprintf("you are not allowed to read MetricProfile %s (kubectl get metricprofile %s)", name, name))
		case err != nil:
			unknown = cmp.Or(unknown, fmt.Sprintf("MetricProfile %s: %s", name, err))
		default:
			profiles[i] = p
		}
	}
	return profiles, unknown
}
