// Package guard finds out what the guard's installed admission policies enforce. ScaleBindings and ScaleGuards do not
// tell, because they outlast an uninstall and are the same in every mode.
package guard

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/targets"
)

// KeepCountLabel on a workload, or else on its namespace, opts in to the policies that keep an HPA's count.
const KeepCountLabel = "autoscale.example.com/keep-count"

// Effect is what the API server does with another writer's change of a held count.
type Effect string

// The effects.
const (
	// Unknown means that the policies cannot be read.
	Unknown Effect = "Unknown"
	// Allowed means that the change takes effect, possibly with a warning.
	Allowed Effect = "Allowed"
	// Denied means that the request is rejected.
	Denied Effect = "Denied"
	// Preserved means that the count stays, and the rest of the update is applied.
	Preserved Effect = "Preserved"
)

// Protection is what a closed guard does for a workload.
type Protection struct {
	// Scale is the effect on writes to the scale subresource, and Deploy that on updates of the workload.
	Scale  Effect `json:"scale"`
	Deploy Effect `json:"deploy"`
}

// Absent returns the protection of a workload for which every change takes effect.
func Absent() Protection { return Protection{Scale: Allowed, Deploy: Allowed} }

// IsAbsent reports whether every change is known to take effect.
func (p Protection) IsAbsent() bool { return p == Absent() }

// Describe returns the protection as a clause.
func (p Protection) Describe() string {
	switch {
	case p.Scale == Unknown:
		return "whether the API server enforces it is unknown"
	case p.IsAbsent():
		return "no admission policy enforces it, so others can change the count"
	}
	verbs := map[Effect]string{Allowed: "can change the count", Denied: "is rejected", Preserved: "keeps the count"}
	return fmt.Sprintf("kubectl scale %s, and a deploy with other replicas %s", verbs[p.Scale], verbs[p.Deploy])
}

// Of returns the protection of one held workload. With an error, the protection is unknown.
func Of(ctx context.Context, c client.Client, namespace string, target workload.Key) (Protection, error) {
	kind, err := targets.Discover(ctx, c, target.GroupKind())
	if err != nil {
		return Protection{Scale: Unknown, Deploy: Unknown}, err
	}
	policies, err := Read(ctx, c)
	return policies.For(namespace, kind.GroupResource()), err
}

// Policies are the guard's policies that deny or undo a change. Nil stands for policies that cannot be read.
type Policies struct {
	denying, preserving []*admissionv1.MatchResources
	// keeping are those of guard.keepHPACounts, which do nothing for an AutoScaler.
	keeping []*admissionv1.MatchResources
}

// Read recognizes the policies by their parameter kind, because their names and expressions differ between versions.
func Read(ctx context.Context, reader client.Reader) (*Policies, error) {
	var (
		validating         admissionv1.ValidatingAdmissionPolicyList
		validatingBindings admissionv1.ValidatingAdmissionPolicyBindingList
		mutating           admissionv1.MutatingAdmissionPolicyList
		mutatingBindings   admissionv1.MutatingAdmissionPolicyBindingList
	)
	if err := listServed(ctx, reader, &validating, &validatingBindings, &mutating, &mutatingBindings); err != nil {
		return nil, err
	}
	found := &Policies{}
	for _, policy := range validating.Items {
		denies := slices.ContainsFunc(validatingBindings.Items, func(b admissionv1.ValidatingAdmissionPolicyBinding) bool {
			return b.Spec.PolicyName == policy.Name && slices.Contains(b.Spec.ValidationActions, admissionv1.Deny)
		})
		if denies && isScaleGuard(policy.Spec.ParamKind) {
			found.denying = append(found.denying, policy.Spec.MatchConstraints)
		}
	}
	for _, policy := range mutating.Items {
		isBound := slices.ContainsFunc(mutatingBindings.Items, func(b admissionv1.MutatingAdmissionPolicyBinding) bool {
			return b.Spec.PolicyName == policy.Name
		})
		switch {
		case !isBound || !isScaleGuard(policy.Spec.ParamKind):
		case slices.ContainsFunc(policy.Spec.Variables, func(v admissionv1.Variable) bool { return strings.Contains(v.Expression, KeepCountLabel) }):
			found.keeping = append(found.keeping, policy.Spec.MatchConstraints)
		default:
			found.preserving = append(found.preserving, policy.Spec.MatchConstraints)
		}
	}
	return found, nil
}

// listServed leaves a list empty if the cluster is too old for its kind.
func listServed(ctx context.Context, reader client.Reader, lists ...client.ObjectList) error {
	for _, list := range lists {
		switch err := reader.List(ctx, list); {
		case apierrors.IsForbidden(err):
			return errors.New("you are not allowed to list admission policies and their bindings")
		case err != nil && !meta.IsNoMatchError(err):
			return fmt.Errorf("the admission policies cannot be listed: %w", err)
		}
	}
	return nil
}

func isScaleGuard(kind *admissionv1.ParamKind) bool {
	return kind != nil && kind.APIVersion == v1alpha1.GroupVersion.String() && kind.Kind == "ScaleGuard"
}

// For returns the protection of a namespace's held workloads of one kind.
func (p *Policies) For(namespace string, resource schema.GroupResource) Protection {
	if p == nil {
		return Protection{Scale: Unknown, Deploy: Unknown}
	}
	protection := Absent()
	if anyMatches(p.denying, namespace, resource.Group, resource.Resource+"/scale") {
		protection.Scale = Denied
	}
	switch {
	case anyMatches(p.preserving, namespace, resource.Group, resource.Resource):
		protection.Deploy = Preserved
	case anyMatches(p.denying, namespace, resource.Group, resource.Resource):
		protection.Deploy = Denied
	}
	return protection
}

// KeepsHPACounts reports whether a policy keeps the count of a namespace's workloads of one kind, if they opt in.
func (p *Policies) KeepsHPACounts(namespace string, resource schema.GroupResource) bool {
	return anyMatches(p.keeping, namespace, resource.Group, resource.Resource)
}

func anyMatches(policies []*admissionv1.MatchResources, namespace, group, resource string) bool {
	return slices.ContainsFunc(policies, func(match *admissionv1.MatchResources) bool {
		return slices.ContainsFunc(match.ResourceRules, func(rule admissionv1.NamedRuleWithOperations) bool {
			// A policy that also matches creates is for a replica manager. An Argo Rollout can be that and a workload.
			isForWorkloads := !slices.Contains(rule.Operations, admissionv1.Create)
			return isForWorkloads && slices.Contains(rule.APIGroups, group) && slices.Contains(rule.Resources, resource)
		}) && selects(match.NamespaceSelector, namespace)
	})
}

// selects needs no Namespace object, because the chart selects namespaces only by name.
func selects(selector *metav1.LabelSelector, namespace string) bool {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return selector == nil || err == nil && parsed.Matches(labels.Set{corev1.LabelMetadataName: namespace})
}
