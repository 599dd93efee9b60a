package lint

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// role is what the checks take an object for.
type role int

const (
	roleNone role = iota
	roleAutoscaler
	roleWorkload
	roleBudget
	roleVertical
	roleLimitRange
	// roleDeployer is an object of Argo CD or Flux that applies other objects.
	roleDeployer
	// roleMisspelled is a kind that its well-known group does not have.
	roleMisspelled
)

const (
	appsGroup     = "apps"
	argoGroup     = "argoproj.io"
	fluxGroup     = "kustomize.toolkit.fluxcd.io"
	keda1Group    = "keda.k8s.io"
	daemonSetKind = "DaemonSet"
)

var roles = map[schema.GroupKind]role{
	input.KindNamed(input.KindAutoScaler).GroupKind():   roleAutoscaler,
	input.KindNamed(input.KindHPA).GroupKind():          roleAutoscaler,
	input.KindNamed(input.KindScaledObject).GroupKind(): roleAutoscaler,
	{Group: keda1Group, Kind: input.KindScaledObject}:   roleAutoscaler,

	{Group: "policy", Kind: "PodDisruptionBudget"}:               roleBudget,
	{Group: "autoscaling.k8s.io", Kind: "VerticalPodAutoscaler"}: roleVertical,
	{Kind: "LimitRange"}:                       roleLimitRange,
	{Group: argoGroup, Kind: "Application"}:    roleDeployer,
	{Group: argoGroup, Kind: "ApplicationSet"}: roleDeployer,
	{Group: fluxGroup, Kind: "Kustomization"}:  roleDeployer,
}

var (
	appsKinds = []string{"Deployment", "StatefulSet", "ReplicaSet"}
	// workloadKinds are read in any API group, because some projects have a StatefulSet of their own.
	workloadKinds = append([]string{daemonSetKind, "ReplicationController", "Rollout", "DeploymentConfig", "CloneSet"}, appsKinds...)
)

func (o Options) roleOf(apiVersion, kind string) role {
	gk := schema.FromAPIVersionAndKind(apiVersion, kind).GroupKind()
	if _, isEnabled := o.Kinds.Find(gk); isEnabled || apiVersion != "" && slices.Contains(workloadKinds, kind) {
		return roleWorkload
	}
	if isMisspelled(gk) {
		return roleMisspelled
	}
	return roles[gk]
}

// groupKinds has all the kinds of the groups of workloads, HPAs and ScaledObjects.
var groupKinds = map[string][]string{
	appsGroup:     append([]string{daemonSetKind, "ControllerRevision"}, appsKinds...),
	"autoscaling": {input.KindHPA, "Scale"},
	"keda.sh":     {input.KindScaledObject, "ScaledJob", "TriggerAuthentication", "ClusterTriggerAuthentication"},
}

func isMisspelled(gk schema.GroupKind) bool {
	kinds := groupKinds[gk.Group]
	return kinds != nil && gk.Kind != "" && !slices.Contains(kinds, strings.TrimSuffix(gk.Kind, "List"))
}

// MisspelledKinds has a message for each object that a search for autoscalers and their workloads misses because of its kind.
func MisspelledKinds(documents []*manifest.Document) []string {
	var messages []string
	for _, d := range documents {
		kind := d.Object.GroupVersionKind()
		if !isMisspelled(kind.GroupKind()) {
			continue
		}
		message := fmt.Sprintf("%s: %s has no kind %q, so the object was skipped; its kinds are %s", d.Position, kind.GroupVersion(), kind.Kind, human.List(groupKinds[kind.Group], " and "))
		if !slices.Contains(messages, message) { // overlays repeat their base
			messages = append(messages, message)
		}
	}
	return messages
}

// kindPattern tells a kind from a variable.
var kindPattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9 ]*$`)

// CheckKind returns a finding without a check if a misspelled kind hides an object from the checks.
func CheckKind(d *manifest.Document) []Finding {
	kind := d.Object.GroupVersionKind()
	if (Options{}).roleOf(d.Object.GetAPIVersion(), kind.Kind) != roleMisspelled {
		return nil
	}
	message := fmt.Sprintf("%s has no kind %q, so the object was not checked; its kinds are %s", kind.GroupVersion(), kind.Kind, human.List(groupKinds[kind.Group], " and "))
	return []Finding{{Document: d, Field: "kind", Message: message, IsError: kindPattern.MatchString(kind.Kind)}}
}

// Reads reports whether the checks use objects of a kind.
func (o Options) Reads(apiVersion, kind string) bool { return o.roleOf(apiVersion, kind) != roleNone }

// IsAutoscaler reports whether a kind is an AutoScaler, an HPA or a ScaledObject. The apiVersion may be empty, as it
// is for a template that computes it.
func IsAutoscaler(apiVersion, kind string) bool {
	return slices.Contains(input.AllKinds, kind) && (apiVersion == "" || Options{}.roleOf(apiVersion, kind) == roleAutoscaler)
}

// Related returns the documents that the checks need as Kustomize renders them, besides those that are rendered with
// an autoscaler: the LimitRanges, and the workloads that an autoscaler in another folder names. To tell that such a
// workload is missing they need all workloads, because any may get a new name.
func (o Options) Related(documents []*manifest.Document) []*manifest.Document {
	type place struct{ folder, name string }
	byRole, workloads := map[role][]*manifest.Document{}, map[place]bool{}
	for _, d := range documents {
		r := o.roleOf(d.Object.GetAPIVersion(), d.Object.GetKind())
		if byRole[r] = append(byRole[r], d); r == roleWorkload {
			workloads[place{filepath.Dir(d.File), d.Object.GetName()}] = true
		}
	}
	if len(byRole[roleAutoscaler]) == 0 {
		return nil
	}
	elsewhere := map[string]bool{}
	for _, d := range byRole[roleAutoscaler] {
		if name := (input.Object{Unstructured: d.Object}).WorkloadName(); name != "" && !workloads[place{filepath.Dir(d.File), name}] {
			elsewhere[name] = true
		}
	}
	related := byRole[roleLimitRange]
	for _, d := range byRole[roleWorkload] {
		if elsewhere[d.Object.GetName()] || o.Complete && len(elsewhere) > 0 {
			related = append(related, d)
		}
	}
	return related
}
