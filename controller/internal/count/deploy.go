package count

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// DeployWindow is how far apart the requests of one deploy may be. Its tool chooses their order, so a deploy
// that adds or removes an autoscaler may change the workload first or last.
const DeployWindow = 5 * time.Minute

// literalManagers send the count that they were given. Argo CD and Flux can be told to ignore the count,
// and then apply a copy of the stored one, as Terraform does.
var literalManagers = []string{"helm", "helm-controller", "kubectl-patch", "kubectl-edit"}

// AskedFor returns the count of a deploy that the guard has held back since a time. It reports false if there is
// none, or if somebody has stopped or scaled the workload afterwards.
func AskedFor(w *workload.Workload, since time.Time) (int32, bool) {
	replicas, at, found := w.SuppressedUpdate()
	// The deploy became a writer of the count. After a stop, the API server records none, even for later writes.
	untouched := w.SetByUpdate() || w.ScaledBy() == binding.FieldManager
	return replicas, found && !at.Before(since) && w.Replicas > 0 && untouched
}

// DeployedZero reports whether the workload's count is a 0 that belongs to its last deploy.
func DeployedZero(w *workload.Workload) bool {
	return w.HasReplicas && w.Replicas == 0 && w.SetByUpdate() && w.Suppressed() == 0
}

// MayHaveCopiedZero reports whether the update that stopped a workload may have had a copy of the operator's own 0.
func MayHaveCopiedZero(w *workload.Workload) bool {
	return DeployedZero(w) && !slices.ContainsFunc(w.FieldManagers(), func(name string) bool {
		return slices.Contains(literalManagers, name)
	})
}

// HelmAppliedZero reports whether an idle workload's manifest certainly has its 0. A client-side Helm also owns that 0
// after the guard has kept it from setting another count. The workload must not come from a cache.
func HelmAppliedZero(w *workload.Workload) bool {
	return DeployedZero(w) && slices.ContainsFunc(w.Writers(), func(entry metav1.ManagedFieldsEntry) bool {
		return slices.Contains(literalManagers, entry.Manager) && entry.Operation == metav1.ManagedFieldsOperationApply
	})
}

// RaisedByDeploy reports whether an update has raised a running workload's count since the last evaluation. A writer
// that puts its count back right after a scale-down is contending, not deploying.
func (s *State) RaisedByDeploy(f *Facts) bool {
	owned, _ := s.held.toRestore()
	_, known := s.held.lastSeen(f.Target.UID)
	undoesOurs := s.contention != nil && s.contention.To == f.Target.Replicas && f.Now.Sub(s.lastDown) < contentionResetAfter
	return known && !undoesOurs && owned > 0 && f.Target.Replicas > owned && f.Target.Object.SetByUpdate()
}
