// Package status derives what users read from the [Outcome] of an evaluation. It is pure.
//
//	status.go      the fields of the status
//	conditions.go  its conditions
//	limited.go     the message of each rule of the policy
//	news.go        whether the status is worth a write
//	outage.go      the reasons that stand for one outage
//	events.go      the events that follow that write
package status

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/decide"
	"example.com/platform/autoscale-operator/controller/internal/forecast"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
)

// Outcome is what the steps of an evaluation returned. The fields of steps that did not run are empty.
type Outcome struct {
	Limits v1alpha1.Limits
	// SpecError says why the spec is invalid. Err is any other error, except that of the write.
	SpecError, Err error

	count.Facts
	decide.Input
	decide.Result
	Forecast forecast.Result
	// Effect is the condition ScalingEffective, or empty if there is none.
	Effect metav1.Condition
	Write  count.Attempt

	// History and Memory are those at the end of the evaluation.
	History count.History
	Memory  scaling.Memory
}

// failedAtZero reports whether the evaluation failed before it could tell whose a count of 0 is. The status
// must then keep what it says about that, because it may be the only record.
func (o *Outcome) failedAtZero() bool {
	sameTarget := o.Target.UID != "" && o.Target.UID == o.AutoScaler.Status.TargetUID
	return o.Err != nil && !o.Claim.Checked && sameTarget && o.Target.Replicas == 0
}

// targetDue returns until when a missing workload or count may still come by itself, or the zero time.
func (o *Outcome) targetDue() time.Time {
	if o.Target.Missing != v1alpha1.ReasonTargetNotFound && o.Target.Missing != v1alpha1.ReasonReplicasNotSet {
		return time.Time{}
	}
	return o.AutoScaler.CreationTimestamp.Add(target.SetupTime)
}

// NextChange returns the time until the outcome changes for a reason that neither a sample nor a watch reports:
// the end of a pause, a schedule, a step that is allowed again. It is 0 if nothing is due.
func (o *Outcome) NextChange() time.Duration {
	next := retry.Earliest(o.Schedule.Change.Sub(o.Now), o.Decision.Recheck.Sub(o.Now), o.readyAt().Sub(o.Now), o.targetDue().Sub(o.Now))
	if until := o.AutoScaler.Spec.PausedUntil; until != nil && o.Paused() {
		next = retry.Earliest(next, until.Sub(o.Now))
	}
	if c := o.History.Contention; c != nil {
		next = retry.Earliest(next, c.RetryTime.Sub(o.Now), count.ContentionEnd(c).Sub(o.Now))
	}
	return next
}
