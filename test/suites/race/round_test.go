//go:build integration

package race

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// round is one run of a scenario. Its object names are unique.
type round struct {
	*testEnv
	ctx       context.Context
	scenario  string
	number    int
	namespace string
	kind      workloadKind
	random    *rand.Rand
	targets   []types.NamespacedName

	mu sync.Mutex
	// stored maps each stored candidate to its target workload.
	stored map[*candidate]types.NamespacedName
	hpa    *autoscalingv2.HorizontalPodAutoscaler
}

// outcome is how the API server answered a client.
type outcome string

const (
	admitted      outcome = "admitted"
	refusedHeld   outcome = "refused: held"
	refusedLine   outcome = "refused: in line"
	refusedWaiter outcome = "refused: another waits"
	refusedForHPA outcome = "refused: HPA"
	nameTaken     outcome = "name taken"
	// unavailable means that the webhook call failed and nothing was stored.
	unavailable outcome = "no answer"
)

// workload creates a workload of one replica and begins its record.
func (r *round) workload(k workloadKind, suffix string) (types.NamespacedName, error) {
	key := k.key(r.namespace, fmt.Sprintf("%s-%05d%s", r.scenario, r.number, suffix))
	r.recorder.track(key)
	r.targets = append(r.targets, key)
	return key, r.deployer.Create(r.ctx, newWorkload(key))
}

// deleteWorkload also deletes the pods of a StatefulSet, because no garbage collector runs.
func (r *round) deleteWorkload(key types.NamespacedName) error {
	ref, err := targetRef(key), r.deployer.Delete(r.ctx, newWorkload(key))
	if err != nil || ref.Kind == deployments.name {
		return err
	}
	return r.deployer.DeleteAllOf(r.ctx, &corev1.Pod{}, client.InNamespace(key.Namespace), client.MatchingLabels{"app": ref.Name})
}

// candidate registers an AutoScaler that requests count replicas.
func (r *round) candidate(label string, count int32, keys ...types.NamespacedName) *candidate {
	c := &candidate{label: label, name: fmt.Sprintf("%s-%05d-%s", r.scenario, r.number, strings.TrimRight(label, "'")), counts: []int32{count}}
	r.recorder.register(c, keys...)
	return c
}

// perReplica returns the targetPerReplica that yields count replicas.
func perReplica(count int32) string {
	return strconv.FormatFloat(demand/(float64(count)-0.5), 'f', 3, 64)
}

func (r *round) autoscaler(c *candidate, key types.NamespacedName) *v1alpha1.AutoScaler {
	a := builders.MakeAutoScaler(key.Namespace, c.name).Bounds(1, 100).UpAtOnce().Poll(5).
		Metric("load", profileName, perReplica(c.counts[0])).Obj()
	a.Spec.TargetRef = targetRef(key)
	return a
}

// create creates an AutoScaler, retrying while admission is unavailable.
func (r *round) create(c *candidate, key types.NamespacedName) (outcome, error) {
	return r.createAs(r.deployer, c, key, r.autoscaler(c, key))
}

func (r *round) createAs(user client.Writer, c *candidate, key types.NamespacedName, made *v1alpha1.AutoScaler) (outcome, error) {
	return r.retry(func() (outcome, error) {
		a, call := made.DeepCopy(), r.recorder.now()
		result, err := r.classify(key, call, user.Create(r.ctx, a))
		if result == admitted {
			r.recorder.setUID(c, a.UID)
			r.recorder.recordOp(key, call, c.label, op{verb: stored, waits: waits(a)})
			r.markStored(c, key)
		}
		return result, err
	})
}

// move points an AutoScaler at another workload.
func (r *round) move(c *candidate, from, to types.NamespacedName) (outcome, error) {
	patch := fmt.Appendf(nil, `{"spec":{"targetRef":{"kind":%q,"name":%q}}}`, targetRef(to).Kind, targetRef(to).Name)
	return r.retry(func() (outcome, error) {
		a, call := r.autoscaler(c, from), r.recorder.now()
		result, err := r.classify(to, call, r.deployer.Patch(r.ctx, a, client.RawPatch(types.MergePatchType, patch)))
		if result == admitted {
			r.recorder.recordOp(to, call, c.label, op{verb: stored, waits: waits(a)})
			r.recorder.recordOp(from, call, c.label, op{verb: gone})
			r.markStored(c, to)
		}
		return result, err
	})
}

func (r *round) remove(c *candidate) error {
	r.mu.Lock()
	key := r.stored[c]
	delete(r.stored, c)
	r.mu.Unlock()
	call := r.recorder.now()
	if err := r.deployer.Delete(r.ctx, r.autoscaler(c, key), client.Preconditions{UID: &c.uid}); err != nil {
		return fmt.Errorf("deleting %s: %w", c.label, err)
	}
	r.recorder.recordOp(key, call, c.label, op{verb: gone})
	return nil
}

func (r *round) markStored(c *candidate, key types.NamespacedName) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stored[c] = key
}

// retry repeats try while admission is unavailable.
func (r *round) retry(try func() (outcome, error)) (outcome, error) {
	for {
		result, err := try()
		r.count(result)
		if err != nil || result != unavailable {
			return result, err
		}
		sleep(r.ctx, 100*time.Millisecond)
		if r.ctx.Err() != nil {
			return "", r.timedOut("admission is unavailable")
		}
	}
}

var (
	ownerPattern   = regexp.MustCompile(`AutoScaler "([^"]+)" already scales`)
	pendingPattern = regexp.MustCompile(`AutoScaler "([^"]+)" is being created`)
	earlierPattern = regexp.MustCompile(`AutoScaler "([^"]+)" was created earlier`)
	waiterPattern  = regexp.MustCompile(`AutoScaler "([^"]+)" already waits`)
	hpaPattern     = regexp.MustCompile(`HorizontalPodAutoscaler "([^"]+)" already scales`)
)

// classify maps an API error to an outcome and records refusals.
func (r *round) classify(key types.NamespacedName, call int64, err error) (outcome, error) {
	switch {
	case err == nil:
		return admitted, nil
	case apierrors.IsAlreadyExists(err):
		return nameTaken, nil
	case apierrors.IsInternalError(err), apierrors.IsTimeout(err), apierrors.IsServerTimeout(err), apierrors.IsTooManyRequests(err):
		return unavailable, nil
	}
	for _, refusal := range []struct {
		pattern *regexp.Regexp
		outcome outcome
		verb    verb
	}{
		{ownerPattern, refusedHeld, refused}, {pendingPattern, refusedHeld, refusedPending}, {earlierPattern, refusedLine, refusedInLine}, {hpaPattern, refusedForHPA, refusedByHPA},
		{waiterPattern, refusedWaiter, refusedInLine},
	} {
		if m := refusal.pattern.FindStringSubmatch(err.Error()); m != nil && (apierrors.IsInvalid(err) || apierrors.IsForbidden(err)) {
			r.recorder.recordOp(key, call, "", op{verb: refusal.verb, name: m[1]})
			return refusal.outcome, nil
		}
	}
	return "", fmt.Errorf("unexpected response: %w", err)
}

// readBinding reads a binding as an independent client.
func (r *round) readBinding(key types.NamespacedName) error {
	var b v1alpha1.ScaleBinding
	call := r.recorder.now()
	if err := client.IgnoreNotFound(r.deployer.Get(r.ctx, key, &b)); err != nil {
		return err
	}
	o := op{verb: read, owner: string(b.Spec.OwnerUID), epoch: b.Spec.Epoch}
	if b.Spec.OwnerRef != nil {
		o.name = b.Spec.OwnerRef.Name
	}
	r.recorder.recordOp(key, call, "", o)
	return nil
}

// await blocks until cond is true for a workload's record.
func (r *round) await(key types.NamespacedName, what string, cond func(*target) bool) error {
	for {
		ok, changed := r.recorder.check(func() bool { return cond(r.recorder.targets[key]) })
		if ok {
			return nil
		}
		select {
		case <-changed:
		case <-r.ctx.Done():
			return r.timedOut(fmt.Sprintf("%s: %s", key.Name, what))
		}
	}
}

func (r *round) timedOut(what string) error {
	return fmt.Errorf("the round's deadline passed: %s: %w", what, context.Cause(r.ctx))
}

// awaitOwner waits until c is the confirmed owner and has scaled the workload.
func (r *round) awaitOwner(c *candidate, key types.NamespacedName) error {
	err := r.await(key, c.label+" owns and scales the workload", func(t *target) bool {
		b := t.binding()
		return b.owner == c.uid && b.confirmed && t.workload().replicas == last(c.counts)
	})
	return errors.Join(err, r.readBinding(key))
}

func (r *round) awaitRelease(key types.NamespacedName) error {
	return r.await(key, "the binding is released", func(t *target) bool { return t.binding().owner == "" })
}

// exactlyOne returns the only admitted candidate, or an error.
func exactlyOne(candidates []*candidate, outcomes []outcome) (*candidate, error) {
	var winner *candidate
	for i, c := range candidates {
		switch {
		case outcomes[i] == admitted && winner != nil:
			return nil, fmt.Errorf("both %s and %s were admitted", winner.label, c.label)
		case outcomes[i] == admitted:
			winner = c
		}
	}
	if winner == nil {
		return nil, fmt.Errorf("none was admitted: %v", outcomes)
	}
	return winner, nil
}

func concurrently(all ...func() error) error {
	errs := make([]error, len(all))
	start := make(chan struct{})
	var group sync.WaitGroup
	for i, f := range all {
		group.Go(func() { <-start; errs[i] = f() })
	}
	close(start)
	group.Wait()
	return errors.Join(errs...)
}

// cleanup deletes the round's objects and waits until the bindings are released. workloads are
// deleted last, so observing a deletion means that all earlier writes were observed.
func (r *round) cleanup() error {
	var errs []error
	for c := range r.stored {
		errs = append(errs, r.remove(c))
	}
	if r.hpa != nil {
		errs = append(errs, client.IgnoreNotFound(r.deployer.Delete(r.ctx, r.hpa)))
	}
	for _, key := range r.targets {
		errs = append(errs, r.awaitRelease(key), r.readBinding(key),
			r.deleteWorkload(key),
			r.await(key, "the deletion is observed", func(t *target) bool { return t.workload().deleted }))
	}
	return errors.Join(append(errs, r.awaitRecorded())...)
}

// awaitRecorded waits for the proxies to catch up, because a watch may see a write first.
func (r *round) awaitRecorded() error {
	for _, key := range r.targets {
		if err := r.await(key, "the proxies record every observed write", (*target).complete); err != nil {
			return err
		}
	}
	return nil
}
