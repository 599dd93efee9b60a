package explain

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// addZero tells an idle workload from a stopped one, and says what keeps a running one awake. It trusts a status
// of idle or stopped only while the count is still 0.
func (v *View) addZero(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, now time.Time) {
	if v.Workload != nil && v.Workload.Replicas != nil && *v.Workload.Replicas > 0 {
		v.AwakeBecause = awakeCauses(a, profiles, now)
		return
	}
	v.Idle = a.Status.Idle
	if v.Idle {
		v.WakesWhen = wakeConditions(a, profiles, now)
		return
	}
	target := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionTargetAvailable)
	v.Stopped = target != nil && target.Reason == v1alpha1.ReasonTargetAtZero
}

// wakeConditions completes the sentence "It wakes when ...", once for each cause.
func wakeConditions(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, now time.Time) []string {
	policy, _, err := spec.Policy(a, profiles, now)
	if err != nil {
		return nil // the conditions report an invalid spec
	}
	var all []string
	for i := range policy.Metrics {
		if m := &policy.Metrics[i]; m.Activation != nil {
			all = append(all, fmt.Sprintf("metric %s is above %s, or has no valid sample for %.0f s", m.Name, human.Exact(m.Activation.Threshold), m.Activation.MaxAge.Seconds()))
		}
	}
	for _, s := range a.Spec.Schedules {
		if s.MinReplicas != nil && *s.MinReplicas > 0 && !spec.HasEnded(&s, now) {
			all = append(all, fmt.Sprintf("schedule %s starts (%s)", s.Name, strings.TrimSpace(s.Start+" "+s.TimeZone)))
		}
	}
	return all
}

// awakeCauses names the metrics that may keep the last replicas, of which at least one is active. The status does not
// record activity, but any other cause for keeping these replicas has a rule of its own.
func awakeCauses(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, now time.Time) []string {
	trace := a.Status.LastDecision
	if trace == nil || trace.MinReplicas > 0 || trace.Rule != "" && trace.Rule != scaling.RuleAtMinActiveReplicas {
		return nil
	}
	policy, _, err := spec.Policy(a, profiles, now)
	if err != nil {
		return nil // the conditions report an invalid spec
	}
	lastReplicas := min(max(1, policy.ScaleToZero.MinActiveReplicas), trace.MaxReplicas)
	if trace.Result != lastReplicas {
		return nil
	}
	var causes []string
	for i := range policy.Metrics {
		m := &policy.Metrics[i]
		hasLoad := slices.ContainsFunc(trace.Metrics, func(t v1alpha1.MetricTrace) bool { return t.Name == m.Name && t.Raw > 0 })
		if m.Activation != nil && hasLoad {
			causes = append(causes, fmt.Sprintf("metric %s is above its activationThreshold of %s", m.Name, human.Exact(m.Activation.Threshold)))
		}
	}
	return causes
}

// guardEffect describes what a closed guard does.
func (v *View) guardEffect() string {
	switch protection := v.Binding.Protection; {
	case v.ReadErrors["policies"] != "":
		return protection.Describe() + " (" + cli.Escape(v.ReadErrors["policies"]) + ")"
	case !v.Idle || protection.IsAbsent():
		return protection.Describe()
	case protection.Deploy == guard.Allowed:
		return "the workload is at 0, but kubectl scale or a deploy can start it"
	}
	return "the workload is held at 0, but kubectl scale can wake it"
}

func (v *View) printZero(w io.Writer, c cli.Color) {
	switch {
	case v.Stopped:
		fmt.Fprintf(w, "State       %s: someone scaled it to 0, and it stays there until someone scales it up\n", c.Yellow("stopped"))
	case v.Idle && v.BlockedReason != "":
		fmt.Fprintf(w, "State       idle, and %s (%s)\n", c.Yellow("cannot be woken now"), cli.Escape(v.BlockedReason))
		return
	case v.Idle:
		fmt.Fprintln(w, "State       idle: no work has been seen, so it has no replicas")
	case len(v.AwakeBecause) > 0:
		fmt.Fprintf(w, "State       awake: %s\n", cli.Escape(strings.Join(v.AwakeBecause, ", or ")))
	case v.Decision != nil && v.Decision.Rule == scaling.RulePodsStarting:
		fmt.Fprintln(w, "State       awake: there is no more work, but the cooldown waits for a pod to become Ready")
	}
	label := "Wakes when"
	for _, condition := range v.WakesWhen {
		fmt.Fprintf(w, "%-12s%s\n", label, cli.Escape(condition))
		label = "  or"
	}
}

// useTracedActivity makes each metric stay as active as it was, given that its samples are now replica counts. The
// status has no total load, so a metric that asks for a replica counts as active unless the rule says otherwise.
func useTracedActivity(p *scaling.Policy, trace *v1alpha1.DecisionTrace) {
	allInactive := trace.Rule == scaling.RuleIdle || trace.Rule == scaling.RuleCoolingDown || trace.Rule == scaling.RulePodsStarting
	if trace.Rule == scaling.RulePodsBusy {
		p.MinReplicas = max(p.MinReplicas, min(p.ScaleToZero.MinActiveReplicas, p.MaxReplicas))
	}
	for i := range p.Metrics {
		m := &p.Metrics[i]
		if m.Activation == nil {
			continue
		}
		m.Activation = &scaling.Activation{MaxAge: m.Activation.MaxAge}
		if allInactive || trace.Metrics[i].Raw == 0 {
			m.Activation.Threshold = math.MaxInt32
		}
	}
}
