package lint

import (
	"fmt"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// Check is the name of a check. Users write it in annotations and scripts, so it never changes.
type Check string

// Each check has the sentence that is true of its findings.
const (
	// SetsReplicas: the manifest of an autoscaled workload sets the replica count.
	SetsReplicas Check = "sets-replicas"
	// TwoOwners: two autoscalers scale one workload, or two HPAs select the same pods.
	TwoOwners Check = "two-owners"
	// WrongTarget: the reference to the workload has the wrong kind or group, was not renamed with it, or names a
	// Deployment that a Rollout replaces.
	WrongTarget Check = "wrong-target"
	// MissingTarget: the workload is not among the documents.
	MissingTarget Check = "missing-target"
	// MissingRequest: a target is a percentage of a request that the pods lack.
	MissingRequest Check = "missing-request"
	// VPAConflict: a VerticalPodAutoscaler changes the request that a target is a percentage of.
	VPAConflict Check = "vpa-conflict"
	// BlocksDrains: a PodDisruptionBudget allows no eviction at the autoscaler's minimum.
	BlocksDrains Check = "blocks-drains"
	// UnscopedQuery: a MetricProfile selects by the workload's name in all namespaces. Admission makes this check.
	UnscopedQuery Check = "unscoped-query"
	// InvalidValue: the cluster rejects a bound or a target of an HPA or a ScaledObject.
	InvalidValue Check = "invalid-value"
)

// Checks lists all checks.
var Checks = []Check{SetsReplicas, TwoOwners, WrongTarget, MissingTarget, MissingRequest, VPAConflict, BlocksDrains, UnscopedQuery, InvalidValue}

// Annotation returns the key of the annotation that accepts the check's findings.
func (c Check) Annotation() string { return v1alpha1.AcceptAnnotationPrefix + string(c) }

// Finding is one fault of one autoscaler.
type Finding struct {
	// Check is empty for a note that fails nothing, such as a fault that is in doubt.
	Check      Check
	Autoscaler *manifest.Document
	// Document has the field that the message is about.
	Document       *manifest.Document
	Field, Message string
	// Related is the other object that is involved, or nil.
	Related *manifest.Document
	// Resources are those whose request Related lacks, for MissingRequest.
	Resources []string
	// IsError is true for a finding without a check if no cluster accepts its document.
	IsError bool
}

// Sentence returns the finding for a reader who does not see its position.
func (f *Finding) Sentence() string { return f.Clause() + "." }

// Clause is Sentence without the period.
func (f *Finding) Clause() string {
	return fmt.Sprintf("%s, %s: %s", describe(f.Document), f.Field, f.Message)
}

// inDoubt turns a finding into a note, because its objects may be alternatives. An accepted one stays accepted.
func (f *Finding) inDoubt() {
	if f.Acceptance() == "" {
		f.Check, f.Message = "", "if both are deployed, "+f.Message
	}
}

// Manual refers to one of our pages, so that it is not taken for a file of the user's repository.
func Manual(page string) string { return page + " in the autoscale-operator manual" }

func describe(d *manifest.Document) string {
	return fmt.Sprintf("%s %q", d.Object.GetKind(), d.Object.GetName())
}
