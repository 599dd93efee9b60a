//go:build integration

package race

import (
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

type scenario struct {
	// name is the prefix of its object names.
	name string
	run  func(*round) error
}

var scenarios = []scenario{
	{"pair", (*round).pair},
	{"hpa", (*round).withHPA},
	{"move", (*round).retarget},
	{"again", (*round).recreate},
	{"wait", (*round).handover},
}

// crowd is not among the scenarios, because it runs only until enough requests have given way.
var crowd = scenario{"crowd", (*round).manyPairs}

// manyPairs creates two AutoScalers for each of many workloads, all at once. They take every seat of their priority
// level, so some give way in the middle of a claim. Each workload must still get exactly one.
//
// Each workload has its own namespace, as in the other scenarios. Namespaces take turns in the operator's queue, so in
// a single one the whole crowd would get the share of one other round.
func (r *round) manyPairs() error {
	const workloads = 30
	var creations, checks []func() error
	for i := range workloads {
		r.namespace = r.controlPlane.Namespace(r)
		key, err := r.workload(r.kind, fmt.Sprint("-", i))
		if err != nil {
			return err
		}
		candidates := []*candidate{r.candidate(fmt.Sprint("a", i), 3, key), r.candidate(fmt.Sprint("b", i), 5, key)}
		outcomes := make([]outcome, len(candidates))
		for j, c := range candidates {
			creations = append(creations, func() (err error) { outcomes[j], err = r.create(c, key); return err })
		}
		checks = append(checks, func() error {
			winner, err := exactlyOne(candidates, outcomes)
			if err != nil {
				return err
			}
			return r.awaitOwner(winner, key)
		})
	}
	if err := concurrently(creations...); err != nil {
		return err
	}
	return concurrently(checks...)
}

// pair creates two or three AutoScalers concurrently for one workload. Exactly one must be admitted,
// and the refusals must name the owner.
func (r *round) pair() error {
	key, err := r.workload(r.kind, "")
	if err != nil {
		return err
	}
	candidates := []*candidate{r.candidate("a", 3, key), r.candidate("b", 5, key), r.candidate("c", 7, key)}[:2+r.random.IntN(2)]
	outcomes := make([]outcome, len(candidates))
	var creations []func() error
	for i, c := range candidates {
		creations = append(creations, func() (err error) { outcomes[i], err = r.create(c, key); return err })
	}
	if err := concurrently(append(creations, func() error { return r.readBinding(key) })...); err != nil {
		return err
	}
	winner, err := exactlyOne(candidates, outcomes)
	if err != nil {
		return err
	}
	return r.awaitOwner(winner, key)
}

// withHPA creates an AutoScaler and an HPA concurrently. Either one is refused, or both are stored and
// the AutoScaler reports the conflict and does not scale until the HPA is deleted.
func (r *round) withHPA() error {
	key, err := r.workload(r.kind, "")
	if err != nil {
		return err
	}
	c := r.candidate("a", 3, key)
	var result outcome
	err = concurrently(
		func() (err error) { result, err = r.create(c, key); return err },
		func() error { return r.createHPA(key) },
	)
	if err != nil {
		return err
	}
	if r.hpa != nil && result == admitted {
		if err := r.checkHPAConflict(c, key); err != nil {
			return err
		}
	}
	if err := r.deleteHPA(key); err != nil {
		return err
	}
	if result != admitted {
		if result, err = r.create(c, key); err != nil || result != admitted {
			return errors.Join(err, fmt.Errorf("after the HPA was deleted: %s", result))
		}
	}
	return r.awaitOwner(c, key)
}

// createHPA creates an HPA after a short delay or just before the first scale write. A refusal is
// fine, because the workload may already be owned.
func (r *round) createHPA(key types.NamespacedName) error {
	sleep(r.ctx, time.Duration(r.random.IntN(60))*time.Millisecond)
	if r.random.IntN(4) == 0 {
		if err := r.await(key, "an operator reads the scale", func(t *target) bool { return t.scaleReads > 0 }); err != nil {
			return err
		}
	}
	ref := targetRef(key)
	hpa := builders.HPA(key.Namespace, ref.Name, ref.Name)
	hpa.Spec.ScaleTargetRef.Kind = ref.Kind
	call := r.recorder.now()
	err := r.deployer.Create(r.ctx, hpa)
	switch {
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err):
		r.count("HPA refused")
		return nil
	case err != nil:
		return err
	}
	r.hpa = hpa
	r.recorder.recordOp(key, call, "", op{verb: hpaStored})
	return nil
}

func (r *round) deleteHPA(key types.NamespacedName) error {
	if r.hpa == nil {
		return nil
	}
	call := r.recorder.now()
	if err := r.deployer.Delete(r.ctx, r.hpa); err != nil {
		return err
	}
	r.recorder.recordOp(key, call, "", op{verb: hpaGone})
	r.hpa = nil
	return nil
}

// checkHPAConflict expects the AutoScaler to report the HPA and not to scale, even after a spec change
// that requests more replicas.
func (r *round) checkHPAConflict(c *candidate, key types.NamespacedName) error {
	r.count("both stored")
	conflicting := func(a *v1alpha1.AutoScaler) bool {
		bound := condition(a, v1alpha1.ConditionBound)
		return bound.Status == metav1.ConditionFalse && bound.Reason == v1alpha1.ReasonConflictingHPA && bound.ObservedGeneration == a.Generation
	}
	if err := r.awaitStatus(c, key, "ConflictingHPA", conflicting); err != nil {
		return err
	}
	quiet := span{call: r.recorder.now()}
	r.recorder.addCount(c, 9)
	a := r.autoscaler(c, key)
	a.Spec.Metrics[0].TargetPerReplica = perReplica(9)
	patch := client.MergeFrom(r.autoscaler(c, key))
	if err := r.edit(a, patch); err != nil {
		return err
	}
	generation := a.Generation
	if err := r.awaitStatus(c, key, "ConflictingHPA for the new generation", func(a *v1alpha1.AutoScaler) bool {
		return a.Generation == generation && conflicting(a)
	}); err != nil {
		return err
	}
	quiet.ret = r.recorder.now()
	r.recorder.update(key, func(t *target) { t.quiet = append(t.quiet, quiet) })
	return nil
}

// edit patches an AutoScaler without touching its claim.
func (r *round) edit(a *v1alpha1.AutoScaler, patch client.Patch) error {
	_, err := r.retry(func() (outcome, error) {
		changed := a.DeepCopy()
		err := r.deployer.Patch(r.ctx, changed, patch)
		if apierrors.IsInternalError(err) || apierrors.IsTimeout(err) || apierrors.IsTooManyRequests(err) {
			return unavailable, nil
		}
		*a = *changed
		return admitted, err
	})
	return err
}

// awaitStatus waits for a condition of an AutoScaler.
func (r *round) awaitStatus(c *candidate, key types.NamespacedName, what string, cond func(*v1alpha1.AutoScaler) bool) error {
	name := types.NamespacedName{Namespace: key.Namespace, Name: c.name}
	return r.await(key, c.label+" reports "+what, func(*target) bool {
		a := r.recorder.autoscalers[name]
		return a != nil && a.UID == c.uid && cond(a)
	})
}

// retarget changes targetRef to a workload that is already owned, or that another AutoScaler is
// retargeted to concurrently. x and y have the same name, and differ only in their kind.
func (r *round) retarget() error {
	x, errX := r.workload(r.kind, "")
	y, errY := r.workload(r.kind.other(), "")
	z, errZ := r.workload(r.kind, "-z")
	if err := errors.Join(errX, errY, errZ); err != nil {
		return err
	}
	a, b := r.candidate("a", 3, x, y, z), r.candidate("b", 5, x, y, z)
	var outcomes [2]outcome
	err := concurrently(
		func() (err error) { outcomes[0], err = r.create(a, x); return err },
		func() (err error) { outcomes[1], err = r.create(b, y); return err },
	)
	if err != nil || outcomes != [2]outcome{admitted, admitted} {
		return errors.Join(err, fmt.Errorf("two AutoScalers of two workloads: %v", outcomes))
	}
	if r.random.IntN(3) == 0 {
		return r.retargetToOwned(b, a, y, x)
	}
	return r.retargetToContested(a, b, x, y, z)
}

// retargetToOwned expects a refusal when the owner of y moves to x, which has an owner.
func (r *round) retargetToOwned(mover, holder *candidate, y, x types.NamespacedName) error {
	result, err := r.move(mover, y, x)
	if err != nil || result != refusedHeld {
		return errors.Join(err, fmt.Errorf("moved onto a workload that is held: %s", result))
	}
	return errors.Join(r.awaitOwner(holder, x), r.awaitOwner(mover, y))
}

// retargetToContested moves the owners of x and y to z concurrently. The winner must release its old
// workload, and the loser must keep its own.
func (r *round) retargetToContested(a, b *candidate, x, y, z types.NamespacedName) error {
	var outcomes [2]outcome
	err := concurrently(
		func() (err error) { outcomes[0], err = r.move(a, x, z); return err },
		func() (err error) { outcomes[1], err = r.move(b, y, z); return err },
		func() error { return r.readBinding(z) },
	)
	if err != nil {
		return err
	}
	winner, err := exactlyOne([]*candidate{a, b}, outcomes[:])
	if err != nil {
		return err
	}
	if winner == a {
		return errors.Join(r.awaitOwner(a, z), r.awaitOwner(b, y), r.awaitRelease(x))
	}
	return errors.Join(r.awaitOwner(b, z), r.awaitOwner(a, x), r.awaitRelease(y))
}

// recreate deletes the owner while a successor, possibly with the same name, is created. Some rounds
// recreate the workload instead.
func (r *round) recreate() error {
	key, err := r.workload(r.kind, "")
	if err != nil {
		return err
	}
	a := r.candidate("a", 3, key)
	if result, err := r.create(a, key); err != nil || result != admitted {
		return errors.Join(err, fmt.Errorf("creating the owner: %s", result))
	}
	if err := r.awaitRandomPhase(a, key); err != nil {
		return err
	}
	switch r.random.IntN(3) {
	case 0:
		return r.replaceTarget(a, key)
	case 1:
		return r.replaceOwner(a, r.candidate("b", 5, key), key)
	default:
		return r.replaceOwner(a, r.candidate("a'", 5, key), key) // the same name
	}
}

// awaitRandomPhase waits until the owner has scaled, until it is about to, or for a random delay.
func (r *round) awaitRandomPhase(holder *candidate, key types.NamespacedName) error {
	switch r.random.IntN(4) {
	case 0:
		return r.awaitOwner(holder, key)
	case 1:
		sleep(r.ctx, time.Duration(r.random.IntN(100))*time.Millisecond)
		return nil
	default:
		return r.await(key, holder.label+" is about to scale", func(t *target) bool { return t.scaleReads > 0 })
	}
}

// replaceOwner deletes the owner while a successor retries until it is admitted.
func (r *round) replaceOwner(holder, successor *candidate, key types.NamespacedName) error {
	err := concurrently(
		func() error { return r.remove(holder) },
		func() error {
			for r.ctx.Err() == nil {
				if result, err := r.create(successor, key); err != nil || result == admitted {
					return err
				}
				sleep(r.ctx, 200*time.Millisecond)
			}
			return r.timedOut("the successor is admitted")
		},
		func() error { return r.readBinding(key) },
	)
	return errors.Join(err, r.awaitOwner(successor, key))
}

// replaceTarget deletes the workload and creates one of the same name.
func (r *round) replaceTarget(holder *candidate, key types.NamespacedName) error {
	if err := r.deleteWorkload(key); err != nil {
		return err
	}
	recreated := newWorkload(key)
	if err := r.deployer.Create(r.ctx, recreated); err != nil {
		return err
	}
	err := r.await(key, "the binding is confirmed for the new workload", func(t *target) bool { return t.binding().targetUID == recreated.GetUID() })
	return errors.Join(err, r.awaitOwner(holder, key))
}
