package count

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// DeployWindow is how far apart the requests of one deploy may be. Its tool chooses their order, so a deploy
// that adds or removes an autoscaler may change the workload first or last.
const DeployWindow = 5 * time.Minute

// helmManagers are the field managers that apply a manifest's count as it is. Argo CD and Flux can be told to
// ignore the count, and then apply a copy of the stored one.
var helmManagers = []string{"helm", "helm-controller"}

// AskedFor returns the count of a deploy that the guard has held back since a time. It reports false if there is
// none, or if somebody has stopped or scaled the workload afterwards.
func AskedFor(w *workload.Workload, since time.Time) (int32, bool) {
	replicas, at, found := w.SuppressedUpdate()
	// The deploy became a writer of the count. After a stop, the API server records none, even for later writes.
	untouched := w.SetByUpdate() || w.ScaledBy() == binding.FieldManager
	return replicas, found && !at.Before(since) && w.Replicas > 0 && untouched
}

// DeployedZero reports whether the last deploy applied the workload's count of 0, and whether that may have been
// a copy of the operator's own 0.
func DeployedZero(w *workload.Workload) (deployed, mayBeCopy bool) {
	if !w.HasReplicas || w.Replicas > 0 || !w.SetByUpdate() || w.Suppressed() > 0 {
		return false, false
	}
	return true, !slices.ContainsFunc(w.FieldManagers(), func(name string) bool { return slices.Contains(helmManagers, name) })
}
