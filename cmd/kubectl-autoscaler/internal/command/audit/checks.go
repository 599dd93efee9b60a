package audit

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// neighborKinds are each read for one check, which is skipped if the user may not list them.
var neighborKinds = []struct {
	schema.GroupVersionKind
	check lint.Check
}{
	{schema.GroupVersionKind{Version: "v1", Kind: "LimitRange"}, lint.MissingRequest},
	{schema.GroupVersionKind{Group: "autoscaling.k8s.io", Version: "v1", Kind: "VerticalPodAutoscaler"}, lint.VPAConflict},
	{schema.GroupVersionKind{Group: "policy", Version: "v1", Kind: "PodDisruptionBudget"}, lint.BlocksDrains},
}

func (c *collector) addManager(obj client.Object, kind schema.GroupVersionKind, target workload.Key) {
	c.live.Managers = append(c.live.Managers, lint.Manager{Document: newDocument[objectFields](obj, kind), Target: target})
}

// runChecks adds the linter's findings to the facts of their workloads. It returns those that have no workload.
func (c *collector) runChecks(ctx context.Context, known map[targetID]facts) []Orphan {
	selected := c.selectedManagers(known)
	if len(selected) == 0 {
		return nil
	}
	skipped := c.listNeighbors(ctx)
	c.listProfiles(ctx, known)
	linter := lint.ForCluster(&c.live)
	var orphans []Orphan
	for _, fault := range linter.Run() {
		id, isSelected := selected[fault.Autoscaler]
		if !isSelected {
			continue
		}
		f := known[id]
		f.missingRequests = append(f.missingRequests, fault.Resources...)
		switch {
		case slices.Contains(skipped, fault.Check):
		case fault.Check == "":
			c.coverage.addGap(fmt.Sprintf("in namespace %s, %s", id.namespace, fault.Clause()))
		case f.target != nil:
			f.faults = append(f.faults, fault)
		case fault.Check == lint.MissingTarget || fault.Check == lint.WrongTarget:
			orphans = append(orphans, newOrphan(id, fault))
		}
		known[id] = f
	}
	slices.SortFunc(orphans, compareOrphans)
	for _, id := range selected {
		if f := known[id]; f.target != nil && f.target.applied.count != "" {
			f.isCountHarmless, f.isCountAccepted = linter.JudgeCount(f.target.document, f.target.applied.count)
			known[id] = f
		}
	}
	c.countAutoscalers(slices.Concat(linter.Coverage()), selected, known)
	return orphans
}

// selectedManagers returns the targets of the managers to report on. Without a workload, a manager's own labels count.
func (c *collector) selectedManagers(known map[targetID]facts) map[*manifest.Document]targetID {
	selected := map[*manifest.Document]targetID{}
	for _, m := range c.live.Managers {
		id, set := targetID{m.Document.Object.GetNamespace(), m.Target}, labels.Set(m.Document.Object.GetLabels())
		if t := known[id].target; t != nil {
			set = t.labels
		}
		if c.selector.Matches(set) {
			selected[m.Document] = id
		}
	}
	return selected
}

// listNeighbors returns the checks that lack their objects.
func (c *collector) listNeighbors(ctx context.Context) (skipped []lint.Check) {
	for _, kind := range neighborKinds {
		found, err := kube.List(ctx, c.client, unstructuredList(kind.GroupVersionKind), func(obj client.Object) *manifest.Document {
			return newDocument[objectFields](obj, kind.GroupVersionKind)
		}, client.InNamespace(c.namespace))
		c.live.Others = append(c.live.Others, found...)
		c.noteOtherVersion(kind.GroupVersionKind, err)
		c.noteFailure(listError(kind.Kind+"s", err), string(kind.check))
		if reason := whyUnread(kind.Kind+"s", err); reason != "" {
			skipped = append(skipped, kind.check)
			c.coverage.addGap(fmt.Sprintf("%s, because %s", kind.check, reason))
		}
	}
	return skipped
}

// listProfiles reads the MetricProfiles, which say whether a metric is relative to a request, and which series it reads.
func (c *collector) listProfiles(ctx context.Context, known map[targetID]facts) {
	usesProfile := func(a *v1alpha1.AutoScaler) bool {
		return slices.ContainsFunc(a.Spec.Metrics, func(m v1alpha1.MetricSpec) bool { return m.MetricProfileRef != "" })
	}
	isNeeded := false
	for _, f := range known {
		isNeeded = isNeeded || slices.ContainsFunc(f.autoscalers, usesProfile)
	}
	if !isNeeded {
		return
	}
	var profiles v1alpha1.MetricProfileList
	err := c.client.List(ctx, &profiles)
	c.noteFailure(listError("MetricProfiles", err), string(lint.MissingRequest), string(lint.VPAConflict), string(lint.UnscopedQuery))
	if reason := whyUnread("MetricProfiles", err); reason != "" {
		c.coverage.addGap(fmt.Sprintf("%s, %s and %s for metrics with a profile, because %s", lint.UnscopedQuery, lint.MissingRequest, lint.VPAConflict, reason))
	}
	c.unscoped = unscopedProfiles(profiles.Items)
	c.live.Profiles = map[string]*v1alpha1.MetricProfile{}
	for i := range profiles.Items {
		c.live.Profiles[profiles.Items[i].Name] = &profiles.Items[i]
	}
}
