//go:build release

package lifecycle

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/flux"
)

// service is one run of a script, in a namespace of its own.
type service struct {
	*script
	cluster                    *testCluster
	namespace                  string
	prometheus                 *fixture.Answer
	scheduledFrom, scheduledTo time.Time
	// pauseEnds is the end of the last timed pause.
	pauseEnds time.Time
	// kustomization has what Flux has applied, and is nil before its first reconcile.
	kustomization *flux.Kustomization
	isRepaired    atomic.Bool

	mu      sync.Mutex
	history history
	// acting is set while a person takes a step, and acted until a moment has recorded that.
	acting, acted bool
	placements    map[types.UID]placement
	deployed      revision
	alerts        []string
}

// result is the judge's verdict on a run.
type result struct {
	script     *script
	outcome    string
	violations []violation
	jobs       jobCount
	tally      *tally
	// story is the timeline, with the AutoScaler's last conditions.
	story string
	// log has the operator's lines about the namespace.
	log       string
	namespace string
}

func (r *result) breaks(broken rule) bool {
	return slices.ContainsFunc(r.violations, func(v violation) bool { return v.rule == broken })
}

// wait reports false if the context ends first.
func wait(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

func (s *service) record(change func(*history)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.history)
}

func (s *service) setActing(acting bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.acting, s.acted = acting, true
}

func (s *service) setDeployed(r revision) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.deployed = r
}

func (s *service) latest() (m moment) {
	s.record(func(h *history) {
		if len(h.moments) > 0 {
			m = h.moments[len(h.moments)-1]
		}
	})
	return m
}

// calmFor reports whether the operator has had some time, without faults, since the workload last had no replicas.
func (s *service) calmFor(length time.Duration) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	recent := s.history.during(length+sampleInterval, s.cluster.now())
	return !slices.ContainsFunc(recent[:max(len(recent)-2, 1)], func(m moment) bool { return m.count == 0 || m.suffers(writeFaults...) })
}

// follow takes the script's steps, and returns at its end.
func (s *service) follow(ctx context.Context, p *person) {
	for _, e := range s.events {
		if e.isStep() && s.cluster.reach(ctx, e.at) {
			p.take(ctx, e)
		}
	}
	s.cluster.reach(ctx, s.length())
}

// run follows the script, and waits for the right count.
func (s *service) run(ctx context.Context, p *person) result {
	s.follow(ctx, p)
	if p.needsRepair() {
		p.take(ctx, event{what: repair})
		s.isRepaired.Store(true)
	}
	over := []time.Time{s.pauseEnds, time.Now()}
	switch s.schedule.period {
	case begins:
		over = append(over, s.scheduledFrom)
	case ends:
		over = append(over, s.scheduledTo)
	}
	wait(ctx, time.Until(slices.MaxFunc(over, time.Time.Compare)))

	r := result{script: s.script, namespace: s.namespace, tally: newTally()}
	var unsettled *violation
	review := func(h *history) {
		j := judge{&s.setup, h, r.tally}
		r.violations, r.story = j.review(), h.timeline(s.cluster.start())
		r.jobs, _ = j.reviewJobs()
	}
	// A script that has failed already does not hold up its batch.
	s.onceObserved(ctx, review)
	if len(r.violations) == 0 {
		r.outcome, unsettled = s.settle(ctx, r.tally)
		s.onceObserved(ctx, review)
	}
	if unsettled != nil {
		r.violations = append(r.violations, *unsettled)
	}
	if len(r.violations) > 0 {
		r.story += s.conditions(ctx, p)
	}
	return r
}

// onceObserved passes the history on when a moment has followed the last change of the count. The judge needs that
// moment, because the one before may still show a pause that had ended when the operator wrote.
func (s *service) onceObserved(ctx context.Context, review func(*history)) {
	for reviewed := false; !reviewed; {
		s.record(func(h *history) {
			isObserved := len(h.changes) == 0 || h.indexAfter(h.changes[len(h.changes)-1].wall) < len(h.moments)
			if reviewed = isObserved || ctx.Err() != nil; reviewed {
				review(h)
			}
		})
		if !reviewed {
			wait(ctx, sampleInterval/10)
		}
	}
}

// settle returns as soon as the count has been right for long enough, or else the last violation.
func (s *service) settle(ctx context.Context, counted *tally) (outcome string, last *violation) {
	over := s.cluster.now()
	rightSince := over.steady
	for wait(ctx, sampleInterval) {
		var now moment
		var wrong *violation
		s.record(func(h *history) {
			now = h.moments[len(h.moments)-1]
			outcome, wrong = judge{&s.setup, h, counted}.outcome(&now)
		})
		switch {
		case wrong != nil && now.steady-over.steady > settleWithin+2*s.jobsWindow+8*s.grace: // Up to 8 pods end in turn.
			return "", wrong
		case wrong != nil:
			rightSince = now.steady
		case now.steady-rightSince >= settledFor:
			return outcome, nil
		}
	}
	return "", &violation{ruleServed, "the batch ran out of time: " + context.Cause(ctx).Error()}
}

func (s *service) conditions(ctx context.Context, p *person) string {
	v, err := p.look(ctx)
	if err != nil {
		return err.Error()
	}
	text := fmt.Sprintf("the ScaleBinding in the end: phase %q, guard %q, idle %t\n", v.binding.Status.Phase, v.binding.Spec.Guard, v.binding.Spec.Idle)
	for _, c := range v.owner.Status.Conditions {
		text += fmt.Sprintf("%s=%s %s: %s\n", c.Type, c.Status, c.Reason, c.Message)
	}
	return text
}

// inCharge returns what scales the workload. An HPA comes first, because the AutoScalers wait for it.
func inCharge(autoScalers []v1alpha1.AutoScaler, hpas []autoscalingv2.HorizontalPodAutoscaler) (scaler, bounds) {
	if len(hpas) > 0 {
		return hpa, bounds{*hpas[0].Spec.MinReplicas, hpas[0].Spec.MaxReplicas}
	}
	found := noScaler
	for i := range autoScalers {
		if spec := &autoScalers[i].Spec; !spec.DryRun {
			return autoScaler, bounds{spec.MinReplicas, spec.MaxReplicas}
		}
		found = dryRun
	}
	return found, bounds{}
}

// hasTakenOver reports whether an AutoScaler shows that it has taken over with its present spec.
func hasTakenOver(a *v1alpha1.AutoScaler) bool {
	return a.Status.ObservedGeneration == a.Generation && meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionBound)
}

func shownBy(a *v1alpha1.AutoScaler) (s shown) {
	if ready := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionReady); ready != nil {
		s.ready, s.reason = string(ready.Status), ready.Reason
	}
	if limited := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionScalingLimited); limited != nil {
		s.limited = limited.Reason
	}
	return s
}

func unhealthyConditions(a *v1alpha1.AutoScaler) (found []falseCondition) {
	for _, c := range a.Status.Conditions {
		if c.Status == metav1.ConditionFalse && c.Type != v1alpha1.ConditionScalingLimited {
			found = append(found, falseCondition{c.Type, c.Reason})
		}
	}
	return found
}

// observe records a moment, from which the metrics are served too.
func (s *service) observe(ctx context.Context, now instant, pods []*corev1.Pod) error {
	var autoScalers v1alpha1.AutoScalerList
	var hpas autoscalingv2.HorizontalPodAutoscalerList
	for _, list := range []client.ObjectList{&autoScalers, &hpas} {
		if err := s.cluster.cache.List(ctx, list, client.InNamespace(s.namespace), client.UnsafeDisableDeepCopy); err != nil {
			return err
		}
	}
	elapsed := s.cluster.elapsed()
	m := moment{instant: now, load: s.loadAt(elapsed), leaderless: !s.cluster.hasLeader.Load()}
	previous := s.latest()
	m.saturates = s.saturates
	m.stalled = s.cluster.isStalled() || !previous.wall.IsZero() && now.wall.Sub(previous.wall) > pollInterval
	for i := range autoScalers.Items {
		if a := &autoScalers.Items[i]; i == 0 || hasTakenOver(a) {
			m.shown, m.unhealthy = shownBy(a), unhealthyConditions(a)
		}
	}
	m.bound = slices.ContainsFunc(autoScalers.Items, func(a v1alpha1.AutoScaler) bool { return hasTakenOver(&a) })
	m.scaler, m.bounds = inCharge(autoScalers.Items, hpas.Items)
	m.paused = slices.ContainsFunc(autoScalers.Items, func(a v1alpha1.AutoScaler) bool { return a.PausedAt(now.wall) })
	m.sparesJobs = !slices.ContainsFunc(autoScalers.Items, func(a v1alpha1.AutoScaler) bool { return !a.SparesBusyPods() })
	if !now.wall.Before(s.scheduledFrom) && now.wall.Before(s.scheduledTo) {
		m.scheduled = s.schedule.effect
	}
	for _, e := range s.events {
		if e.activeAt(elapsed) && slices.Contains(faults, e.what) {
			m.faults = append(m.faults, e.what)
		}
		if e.activeAt(elapsed) && e.what == longJobs {
			m.jobSlots = append(m.jobSlots, e.pods)
		}
	}
	s.observePods(pods, &m, &previous)
	s.record(func(h *history) {
		m.image = "web:0"
		if s.kind.rolls() {
			m.image, m.defect = fmt.Sprint("web:", s.deployed.image), s.deployed.defect
		}
		m.count, m.asked, m.askedMax = h.count(), s.deployed.replicas, s.deployed.bounds.high
		m.alerts = s.alerts
		m.acting, s.acted = s.acting || s.acted, false
		h.moments = append(h.moments, m)
	})
	s.updatePrometheus(&m)
	return nil
}

func (h *history) count() int32 {
	if len(h.changes) == 0 {
		return unset
	}
	return h.changes[len(h.changes)-1].to
}

func (s *service) observeCount(version int64, count int32) {
	s.record(func(h *history) {
		if count != h.count() {
			h.changes = append(h.changes, change{instant: s.cluster.now(), version: version, from: h.count(), to: count})
		}
	})
}
