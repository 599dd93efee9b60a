//go:build release

package lifecycle

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/flux"
)

// retryFor is how long a person repeats a step on the steady clock. It outlasts every fault.
const retryFor = lastFault + settleWithin

// person takes the steps of a script as the manual describes them, and notes what they mean for a count of 0.
type person struct {
	*service
	revisions []revision
	hasPaused bool
	// knownStop is the version of the last change of the count that an AutoScaler has shown as a stop.
	knownStop int64
}

// view is what a person sees with kubectl get.
type view struct {
	version int64
	scaler  scaler
	// owner is the AutoScaler, if there is one.
	owner   v1alpha1.AutoScaler
	binding v1alpha1.ScaleBinding
}

func (v *view) paused() bool { return v.owner.PausedAt(time.Now()) }

func (v *view) holds() bool { return v.scaler == autoScaler && hasTakenOver(&v.owner) }

// showsStop reports whether the AutoScaler shows that it has seen a stop.
func (v *view) showsStop() bool {
	target := meta.FindStatusCondition(v.owner.Status.Conditions, v1alpha1.ConditionTargetAvailable)
	return v.holds() && target != nil && target.Reason == v1alpha1.ReasonTargetAtZero
}

func (p *person) look(ctx context.Context) (v view, err error) {
	var (
		autoScalers v1alpha1.AutoScalerList
		bindings    v1alpha1.ScaleBindingList
		hpas        autoscalingv2.HorizontalPodAutoscalerList
	)
	for _, list := range []client.ObjectList{&autoScalers, &bindings, &hpas} {
		if err := p.cluster.client.List(ctx, list, client.InNamespace(p.namespace)); err != nil {
			return v, err
		}
	}
	v.scaler, _ = inCharge(autoScalers.Items, hpas.Items)
	if len(autoScalers.Items) > 0 {
		v.owner = autoScalers.Items[0]
	}
	if len(bindings.Items) > 0 {
		v.binding = bindings.Items[0]
	}
	workload := p.workload()
	err = p.cluster.client.Get(ctx, client.ObjectKeyFromObject(workload), workload)
	v.version = versionOf(workload)
	return v, client.IgnoreNotFound(err)
}

// take carries out an event and records it.
func (p *person) take(ctx context.Context, e event) {
	p.setActing(true)
	defer p.setActing(false)
	s := &step{event: e, began: time.Now()}
	before, after := view{scaler: noScaler}, view{}
	if e.what != firstDeploy {
		p.retry(ctx, s, func() (err error) { before, err = p.look(ctx); return err })
	}
	if before.showsStop() {
		p.knownStop = p.lastChange()
	}
	p.carryOut(ctx, s, &before)
	p.retry(ctx, s, func() (err error) { after, err = p.look(ctx); return err })
	s.before, s.after = before.version, after.version
	if s.zero == stopped && (p.mayPassForIdle(s, &before, &after) || s.deploys && p.wasJustWoken(s.began)) {
		s.zero = ambiguous
	}
	p.record(func(h *history) { h.steps = append(h.steps, *s) })
}

// needsRepair reports whether the script has left a broken release or a slow policy behind.
func (p *person) needsRepair() bool {
	return p.slowDown || slices.ContainsFunc(p.revisions, func(r revision) bool { return r.defect != "" })
}

// lastChange returns the version at which the workload got its count.
func (p *person) lastChange() (version int64) {
	p.record(func(h *history) {
		if len(h.changes) > 0 {
			version = h.changes[len(h.changes)-1].version
		}
	})
	return version
}

// mayPassForIdle reports whether the manual warns that a stop can be taken for the operator's own 0.
func (p *person) mayPassForIdle(s *step, before, after *view) bool {
	if before.paused() && before.owner.Spec.PausedUntil != nil {
		return true
	}
	if before.scaler == autoScaler && before.owner.Spec.MinReplicas == 0 && !before.holds() {
		return true
	}
	if s.what == scaleByHand && before.holds() && p.remembersWake(s.before) {
		return false
	}
	// The operator needs a moment, and working writes, to notice that a workload is awake.
	isMarked := before.binding.Spec.Idle || after.binding.Spec.Idle
	return isMarked && (before.scaler == autoScaler || !p.calmFor(podsKnownAfter))
}

// remembersWake reports whether the last wake up to a version was the operator's, and the script does nothing
// that could make it forget that.
func (p *person) remembersWake(version int64) (byOperator bool) {
	p.record(func(h *history) {
		for _, c := range h.changes {
			if c.version <= version && (c.from == 0 || c.to == 0) {
				_, isWritten := h.writes[c.version]
				byOperator = isWritten && c.from == 0
			}
		}
	})
	return byOperator && !slices.ContainsFunc(p.events, func(e event) bool { return e.what == operatorKilled || e.what == responsesLost })
}

// wasJustWoken reports whether the manual says that a deploy's 0 may be taken for a copy of the idle count.
func (p *person) wasJustWoken(at time.Time) (woken bool) {
	p.record(func(h *history) {
		woken = slices.ContainsFunc(h.changes, func(c change) bool { return c.from == 0 && at.Sub(c.wall) <= time.Minute+pollInterval })
	})
	return woken
}

// mayInherit reports whether a new AutoScaler may take the count for part of the deploy that replaced an HPA.
func (p *person) mayInherit() (byDeploy bool) {
	version := p.lastChange()
	p.record(func(h *history) {
		byDeploy = slices.ContainsFunc(h.steps, func(s step) bool { return s.deploys && s.before < version && version <= s.after })
	})
	return byDeploy && p.hadHPA()
}

func (p *person) hadHPA() bool {
	return slices.ContainsFunc(p.revisions, func(r revision) bool { return r.scaler == hpa })
}

func (p *person) retry(ctx context.Context, s *step, attempt func() error) {
	deadline := p.cluster.now().steady + retryFor
	for delay := time.Second; ; delay = min(2*delay, 2*pollInterval) {
		err := attempt()
		if err == nil {
			return
		}
		if note := "retried after " + err.Error(); !slices.Contains(s.notes, note) {
			s.notes = append(s.notes, note)
		}
		if p.cluster.now().steady > deadline || !wait(ctx, delay) {
			s.rejected = err
			return
		}
	}
}

func (p *person) carryOut(ctx context.Context, s *step, v *view) {
	current := p.revisions[len(p.revisions)-1]
	if next, isDeploy := p.nextRevision(s.event, current); isDeploy {
		p.deploy(ctx, s, v, next)
		return
	}
	switch {
	case s.what == scaleByHand:
		p.scale(ctx, s)
	case v.scaler != autoScaler:
		s.notes = append(s.notes, "skipped")
	case s.what == pause:
		p.pause(ctx, s, v)
	case s.what == resume:
		s.blurs = []zero{entrusted}
		p.retry(ctx, s, func() error { return p.runPlugin(ctx, "resume", v.owner.Name) })
	case s.what == deleteAutoScaler:
		s.blurs = p.blurredByChange(v, revision{scaler: noScaler, replicas: current.replicas})
		p.retry(ctx, s, func() error { return client.IgnoreNotFound(p.cluster.client.Delete(ctx, &v.owner)) })
	case s.what == replace:
		// Like kubectl replace --force, this keeps the annotations by which Helm knows the object.
		s.blurs = p.blurredByChange(v, current)
		p.retry(ctx, s, func() error { return client.IgnoreNotFound(p.cluster.client.Delete(ctx, &v.owner)) })
		p.retry(ctx, s, func() error { return p.recreate(ctx, &v.owner, current) })
	}
}

// recreate creates an AutoScaler from its manifest, with the metadata of another.
func (p *person) recreate(ctx context.Context, like *v1alpha1.AutoScaler, r revision) error {
	o, err := decode(p.manifests(r)[1], p.namespace)
	if err != nil {
		return err
	}
	o.SetLabels(like.Labels)
	o.SetAnnotations(like.Annotations)
	manager := cmp.Or(map[tool]string{serverSideApply: gitOps, fluxLibrary: flux.FieldManager}[p.tool], "helm")
	return p.cluster.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(manager))
}

// nextRevision returns what an event deploys, if it is a deploy.
func (p *person) nextRevision(e event, current revision) (revision, bool) {
	next := current
	next.number = 0
	switch e.what {
	case firstDeploy:
	case deploy, deployBroken:
		next.image, next.defect = len(p.revisions), e.defect
	case repair:
		for _, earlier := range slices.Backward(p.revisions) {
			if next.defect != "" {
				next.image, next.defect = earlier.image, earlier.defect
			}
		}
		next.repaired = true
	case deployReplicas:
		next.replicas = e.replicas
	case deployBounds:
		next.bounds = e.bounds
	case rollBack:
		next = p.revisions[max(len(p.revisions)-2, 0)]
	case rollBackToFirst:
		next = p.revisions[0]
	case toAutoScaler:
		next.scaler = autoScaler
	case toDryRun:
		next.scaler = dryRun
	case toHPA:
		next.scaler = hpa
		if p.kind == opaqueKind {
			next.scaler = noScaler
		}
	case toFixedCount:
		next.scaler, next.replicas = noScaler, e.replicas
	case rename:
		next.autoScalerName = fmt.Sprintf("%s-%d", name, e.number)
	default:
		return next, false
	}
	return next, true
}

func (p *person) deploy(ctx context.Context, s *step, v *view, next revision) {
	changesScaler := next.scaler != v.scaler ||
		v.scaler == autoScaler && (next.autoScalerName != v.owner.Name || next.bounds.low != v.owner.Spec.MinReplicas)
	if changesScaler {
		s.blurs = p.blurredByChange(v, next)
	}
	s.deploys, s.zero = true, p.zeroOfDeploy(s, v, next, changesScaler)
	// The workload may be updated before its AutoScaler, so either minimum can apply.
	ignoresZero := next.bounds.low == 0 || (v.scaler == autoScaler && v.owner.Spec.MinReplicas == 0)
	if next.replicas == 0 && ignoresZero && !v.showsStop() {
		s.blurs = append(s.blurs, stopped)
	}
	s.notes = append(s.notes, fmt.Sprintf("%s, %s, bounds %d to %d", next.scaler, describeReplicas(next.replicas), next.bounds.low, next.bounds.high))

	p.setDeployed(next)

	// An HPA is admitted if the AutoScaler has replaced it, or else once that is a dry run.
	opensGuard := s.what == toHPA
	p.retry(ctx, s, func() error {
		if opensGuard {
			patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"dryRun":true}}`))
			if err := p.eachAutoScaler(ctx, func(a *v1alpha1.AutoScaler) error { return p.cluster.client.Patch(ctx, a, patch) }); err != nil {
				return err
			}
		}
		err := p.release(ctx, &next)
		opensGuard = opensGuard || err != nil && next.scaler == hpa && strings.Contains(err.Error(), "holds the replica count")
		return err
	})
	if s.what == firstDeploy {
		p.revisions = nil
	}
	p.revisions = append(p.revisions, next)
}

// zeroOfDeploy is the meaning of a 0 that the deploy of a revision writes.
func (p *person) zeroOfDeploy(s *step, v *view, next revision, changesScaler bool) zero {
	switch {
	case s.what == firstDeploy && next.scaler == autoScaler && next.bounds.low == 0:
		return entrusted
	case changesScaler || next.replicas != 0:
		return ambiguous
	case v.scaler == autoScaler && !v.holds() && p.hadHPA():
		return ambiguous // The takeover is still to come, and restores a count that a deploy has lowered.
	case next.bounds.low > 0 || next.scaler != autoScaler:
		return stopped
	case v.holds() && !v.paused() && v.binding.Spec.Guard == v1alpha1.GuardClosed:
		return entrusted
	}
	return ambiguous
}

// blurredByChange returns the meanings of 0 that do not survive a change of the autoscaler.
func (p *person) blurredByChange(v *view, next revision) []zero {
	blurs := []zero{entrusted}
	// The operator does not wake for an AutoScaler that it knows as paused.
	knownAsPaused := v.paused() || p.hasPaused && v.binding.Spec.Guard != v1alpha1.GuardClosed
	if v.scaler == autoScaler && knownAsPaused || next.scaler != autoScaler && next.replicas == 0 {
		blurs = append(blurs, idle)
	}
	if next.scaler == autoScaler && (next.bounds.low == 0 || p.mayInherit()) && p.knownStop != p.lastChange() {
		blurs = append(blurs, stopped)
	}
	return blurs
}

// scale is not repeated, because the guard is right to deny most counts.
func (p *person) scale(ctx context.Context, s *step) {
	s.zero = stopped
	s.notes = append(s.notes, describeReplicas(s.replicas))
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, s.replicas))
	err := p.cluster.client.SubResource("scale").Patch(ctx, p.workload(), patch,
		client.WithSubResourceBody(&unstructured.Unstructured{}), client.FieldOwner("kubectl"))
	if err != nil {
		s.notes = append(s.notes, err.Error())
	}
}

// pause is not repeated either, because it needs the operator.
func (p *person) pause(ctx context.Context, s *step, v *view) {
	p.hasPaused = true
	s.zero, s.blurs = stopped, []zero{entrusted}
	args := []string{"pause", v.owner.Name, "--timeout=20s"}
	if s.replicas != unset {
		args = append(args, fmt.Sprintf("--replicas=%d", s.replicas))
	}
	if s.lasts > 0 {
		args = append(args, "--for="+s.lasts.String())
	}
	s.notes = append(s.notes, strings.Join(args[3:], " "))
	began := time.Now()
	err := p.runPlugin(ctx, args...)
	if err != nil {
		s.notes = append(s.notes, err.Error())
	}
	if s.lasts == 0 {
		return
	}
	p.pauseEnds = time.Now().Add(s.lasts)
	s.zero = ambiguous
	if err == nil && v.owner.Spec.MinReplicas == 0 && time.Since(began) < s.lasts-pollInterval {
		s.zero = entrusted
	}
	if s.replicas == 0 || !v.showsStop() {
		s.blurs = append(s.blurs, stopped)
	}
}
