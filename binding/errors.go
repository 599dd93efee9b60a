package binding

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/binding/workload"
)

// ErrOwnershipLost means that the owner of the replica count changed after a decision.
var ErrOwnershipLost = errors.New("the owner of the replica count changed after the decision")

// Conflict is a *HeldError or a *ManagerError: somebody else scales the workload.
type Conflict interface {
	error
	// Reason is the error without a solution.
	Reason() string
}

// HeldError reports another AutoScaler that owns the replica count, or will.
type HeldError struct {
	Namespace string
	Target    workload.Key
	Holder    string
	// Pending: the holder has claimed the count, and may not be stored yet.
	Pending bool
	// Next: the count is free, but the holder was created earlier and will claim it.
	Next bool
	// Other is the holder's workload if that is not Target, but its ScaleBinding has the same name.
	Other workload.Key
}

// Reason implements Conflict.
func (e *HeldError) Reason() string {
	switch {
	case e.Other != "":
		return fmt.Sprintf("the ScaleBinding of %s would be named %q, like that of %s, which AutoScaler %q scales",
			e.Target.Describe(), e.Target.BindingName(), e.Other.Describe(), e.Holder)
	case e.Next:
		return fmt.Sprintf("AutoScaler %q was created earlier and will scale %s", e.Holder, e.Target.Describe())
	case e.Pending:
		return fmt.Sprintf("AutoScaler %q is being created for %s", e.Holder, e.Target.Describe())
	}
	return fmt.Sprintf("AutoScaler %q already scales %s", e.Holder, e.Target.Describe())
}

func (e *HeldError) Error() string {
	if e.Other != "" {
		return e.Reason() + "; rename one of the two workloads"
	}
	if e.Pending {
		return e.Reason() + "; if that fails, try again in a minute"
	}
	return e.Reason() + "; " + solution(e.Namespace, "autoscaler", e.Holder)
}

// ManagerError reports another replica manager of a workload, such as an HPA.
type ManagerError struct {
	Namespace  string
	Target     workload.Key
	Kind, Name string
	// Resource is the kind as kubectl accepts it.
	Resource string
	// CreatedBy is the kind and name of the object that would create the manager again, or empty.
	CreatedBy string
	// Paused is set for a paused ScaledObject that comes from the cache.
	Paused bool
}

// Reason implements Conflict.
func (e *ManagerError) Reason() string {
	return fmt.Sprintf("%s %q already scales %s", e.Kind, e.Name, e.Target.Describe())
}

const (
	scaledObjectKind     = "ScaledObject"
	scaledObjectResource = "scaledobjects.keda.sh"
	rolloutResource      = "rollouts.argoproj.io"
)

// podlessManagers are the resources that are known to own no pods.
var podlessManagers = []string{hpaResource, scaledObjectResource, "watermarkpodautoscalers.datadoghq.com", "datadogpodautoscalers.datadoghq.com"}

// IsDeletable reports whether the pods are known to outlive the manager, or the object that created it.
// Only then may a message advise a deletion.
func (e *ManagerError) IsDeletable() bool {
	return slices.Contains(podlessManagers, e.Resource) && (e.CreatedBy == "" || strings.HasPrefix(e.CreatedBy, scaledObjectKind+" "))
}

// IsRollout reports whether the manager is an Argo Rollout, which serves in place of the workload.
func (e *ManagerError) IsRollout() bool { return e.Resource == rolloutResource }

func (e *ManagerError) Error() string {
	switch {
	case e.IsRollout():
		return e.Reason() + "; point spec.targetRef at the Rollout, which replaces it, " +
			"and add that kind to the chart's config.targetKinds if it is not there (docs/tasks/workloads.md#argo-rollouts)"
	case !e.IsDeletable() && e.CreatedBy != "":
		return e.Reason() + "; turn off autoscaling in " + e.CreatedBy + ", which created it, or set dryRun to compare both"
	case !e.IsDeletable():
		return e.Reason() + "; change it so that it no longer scales this workload, or set dryRun to compare both"
	case e.CreatedBy != "":
		return e.Reason() + "; with restoreToOriginalReplicaCount off, delete " + e.CreatedBy + " first, which created it, or set dryRun to compare both"
	case e.Resource == scaledObjectResource:
		return e.Reason() + "; with restoreToOriginalReplicaCount off, " + solution(e.Namespace, e.Resource, e.Name)
	}
	return e.Reason() + "; " + solution(e.Namespace, e.Resource, e.Name)
}

func solution(namespace, resource, name string) string {
	return fmt.Sprintf("delete it first (kubectl -n %s delete %s %s), or set dryRun to compare both", namespace, resource, name)
}

// qualified names a workload in an error for the log.
func qualified(namespace string, target workload.Key) string {
	return fmt.Sprintf("%s %s/%s", target.Kind(), namespace, target.Name())
}

// InvalidBindingError reports a ScaleBinding that was changed by hand and cannot be used.
type InvalidBindingError struct{ Namespace, Name, Reason string }

func (e *InvalidBindingError) Error() string {
	return fmt.Sprintf("ScaleBinding %q is invalid: %s; delete it (kubectl -n %s delete scalebinding %s), and the operator creates a new one", e.Name, e.Reason, e.Namespace, e.Name)
}
