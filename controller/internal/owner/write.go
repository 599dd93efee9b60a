package owner

import (
	"context"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// checkDeadline bounds the live reads that precede a write of the count.
const checkDeadline = 15 * time.Second

// Scale writes a decided count if the facts of the decision are still true. Otherwise the decision is dropped, and
// never applied to other facts. It also returns the claim, whose binding records a write of 0 beforehand.
func (o *Owner) Scale(ctx context.Context, s *State, f count.Facts, contention *v1alpha1.Contention, replicas int32) (count.Attempt, count.Claim) {
	defer o.Locks.Lock(f.Target.BindingName())()
	becomesIdle := replicas == 0 && !f.Claim.Binding.Spec.Idle
	if becomesIdle && s.zeroFailed {
		// Setting the flag and taking it back queues the next evaluation at once, so a lasting obstacle has to show first.
		if err := o.rehearse(ctx, &f); err != nil {
			s.attempted(replicas, err)
			return count.Attempt{Err: err}, f.Claim
		}
	}
	if replicas == 0 {
		if err := o.setZeroFlags(ctx, &f.Claim, f.ZeroFlags(true, contention)); err != nil {
			return count.Attempt{Err: err}, f.Claim
		}
	}
	scale, err := o.unchangedScale(ctx, &f)
	write := count.Attempt{Err: err}
	if err == nil {
		write = o.write(ctx, *f.Claim.Ownership, f.Target.Kind, scale, replicas)
	}
	if replicas == 0 && write.Sent {
		o.Lowered.ForgetAwake(f.Target.Object)
	}
	if becomesIdle && !write.Sent {
		// A count of 0 would be somebody else's now. If this fails, clearIdle corrects it later.
		if err := o.setZeroFlags(ctx, &f.Claim, f.ZeroFlags(false, contention)); err != nil {
			log.FromContext(ctx).Info("the ScaleBinding stays flagged as idle for now", "why", err.Error())
		}
	}
	s.attempted(replicas, write.Err)
	return write, f.Claim
}

// attempted remembers how an attempt to scale has ended.
func (s *State) attempted(replicas int32, err error) {
	s.zeroFailed = replicas == 0 && err != nil
	if apierrors.IsNotFound(err) {
		s.scalable = ""
	}
}

// rehearse makes the live reads that precede a write. It does not replace them, because they have to follow the idle flag.
func (o *Owner) rehearse(ctx context.Context, f *count.Facts) error {
	ctx, cancel := context.WithTimeout(ctx, checkDeadline)
	defer cancel()
	if _, err := o.unchangedScale(ctx, f); err != nil {
		return err
	}
	return o.Arbiter.Verify(ctx, *f.Claim.Ownership)
}

// write is the only write to /scale. The caller holds the workload's lock and has just read the scale live, whose
// UID and resourceVersion the API server checks. The ownership is verified after that read, because the next owner
// may have written the count that was read.
func (o *Owner) write(ctx context.Context, as binding.Ownership, kind workload.Kind, scale *autoscalingv1.Scale, replicas int32) count.Attempt {
	verifying, cancelVerify := context.WithTimeout(ctx, checkDeadline)
	defer cancelVerify()
	if err := o.Arbiter.Verify(verifying, as); err != nil {
		return count.Attempt{Err: err}
	}
	// The lock must outlast the write, so this waits as long as the API server may take.
	writing, cancelWrite := context.WithTimeout(ctx, binding.WriteTimeout)
	defer cancelWrite()
	scale.Spec.Replicas = replicas
	err := kind.UpdateScale(writing, o.Client, scale, binding.FieldManager)
	return count.Attempt{Replicas: replicas, Sent: true, Err: err, Version: scale.ResourceVersion}
}

// unchangedScale returns the workload's live scale if the AutoScaler's spec, the workload and its count
// are those of the decision. The spec is read live too: the cache can show a person's count before their pause.
func (o *Owner) unchangedScale(ctx context.Context, f *count.Facts) (*autoscalingv1.Scale, error) {
	ctx, cancel := context.WithTimeout(ctx, checkDeadline)
	defer cancel()
	var latest v1alpha1.AutoScaler
	if err := o.Arbiter.Live.Get(ctx, client.ObjectKeyFromObject(f.AutoScaler), &latest); err != nil {
		return nil, err
	}
	if latest.UID != f.AutoScaler.UID || latest.Generation != f.AutoScaler.Generation {
		return nil, apierror.StaleError("the AutoScaler's spec changed")
	}
	scale, err := o.liveScale(ctx, &f.Target)
	switch {
	case err != nil:
		return nil, err
	case scale.UID != f.Target.UID:
		return nil, apierror.StaleError("the " + f.Target.Key.Kind() + " was replaced")
	case scale.Spec.Replicas != f.Target.Replicas:
		return nil, apierror.StaleError("the replica count was changed")
	}
	return scale, nil
}

// liveScale reads the scale from the API server, which cannot serve it while the count is unset.
func (o *Owner) liveScale(ctx context.Context, t *target.Target) (*autoscalingv1.Scale, error) {
	if !t.Unset {
		return t.Kind.GetScale(ctx, o.Client, t.Name)
	}
	w, err := workload.Get(ctx, o.Arbiter.Live, t.Kind, t.Name)
	if err != nil {
		return nil, err
	}
	if !w.HasReplicas {
		w.Replicas = t.Replicas
	}
	return w.Scale(), nil
}
