package audit

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// keptCounts has what decides, along with the policies, whether the guard keeps an HPA's count.
type keptCounts struct {
	// labels has the value of each namespace's label, and noLabels says why those could not be read.
	labels   map[string]string
	noLabels string
	// whyUnknown explains the effects that are unknown.
	whyUnknown string
	// unlabeled are the namespaces that lack only the label.
	unlabeled []string
}

func (c *collector) readKeptCounts(ctx context.Context) {
	k := &c.kept
	if k.labels != nil {
		return
	}
	k.labels = map[string]string{}
	c.readPolicies(ctx)
	c.readGuards(ctx)
	// A tenant may usually get its own Namespace, but not list them.
	namespaces := []*corev1.Namespace{{}}
	if c.namespace == "" || c.client.Get(ctx, client.ObjectKey{Name: c.namespace}, namespaces[0]) != nil {
		var err error
		namespaces, err = kube.List(ctx, c.client, func() client.ObjectList { return &corev1.NamespaceList{} }, (*corev1.Namespace).DeepCopy)
		k.noLabels = whyUnread("Namespaces", err)
	}
	for _, namespace := range namespaces {
		k.labels[namespace.Name] = namespace.Labels[guard.KeepCountLabel]
	}
}

func (f *facts) isScaledByHPA() bool {
	isHeld := f.binding != nil && f.binding.Closed()
	return !isHeld && slices.ContainsFunc(f.managers, func(m *manager) bool { return m.Kind == binding.HPAKind || m.Kind == input.KindScaledObject })
}

// hpaCount returns the effect on a deploy that lowers an HPA's count. Keeping it takes a policy, an entry in a ScaleGuard
// and the label, so one that is known to be missing settles it.
func (c *collector) hpaCount(ctx context.Context, f *facts) guard.Effect {
	switch {
	case !f.isScaledByHPA():
		return ""
	case c.crdsMissing:
		return guard.Allowed
	}
	c.readKeptCounts(ctx)
	t, k := f.target, &c.kept
	if !c.guards.mayKeep(t) {
		return guard.Allowed
	}
	if c.policiesErr != nil {
		return k.byLabel(t, c.policiesErr.Error())
	}
	if !c.policies.KeepsHPACounts(t.namespace, t.resource) {
		return guard.Allowed
	}
	return k.byLabel(t, c.guards.whyUnread)
}

// byLabel decides for a workload that has all else, unless a doubt says why that is unknown.
func (k *keptCounts) byLabel(t *target, doubt string) guard.Effect {
	value, hasOwn := t.labels[guard.KeepCountLabel]
	if !hasOwn {
		value = k.labels[t.namespace]
	}
	switch {
	case !hasOwn && k.noLabels != "", value == "true" && doubt != "":
		k.whyUnknown = cmp.Or(doubt, k.noLabels)
		return guard.Unknown
	case value == "true":
		return guard.Preserved
	case value == "" && !hasOwn && doubt == "":
		k.unlabeled = append(k.unlabeled, t.namespace)
	}
	return guard.Allowed
}

// writeKeptCounts sums up the counts that are not kept. WHY marks those that are.
func (c *collector) writeKeptCounts(w io.Writer, entries []Entry) {
	counts := map[guard.Effect]int{}
	for i := range entries {
		counts[entries[i].HPACount]++
	}
	total := human.Count(len(entries)-counts[""], "workload")
	if n := counts[guard.Unknown]; n > 0 {
		fmt.Fprintf(w, "note: for %d of %s with an HPA, it is unknown whether the count is kept during deploys, because %s\n", n, total, cli.Escape(c.kept.whyUnknown))
	}
	fix := "see " + lint.Manual("docs/concepts/guard.md#keep-an-hpas-count")
	if len(c.kept.unlabeled) > 0 {
		fix = fmt.Sprintf("add the label to the Namespace's manifest, or run: kubectl label namespace %s %s=true --field-manager=%s", slices.Min(c.kept.unlabeled), guard.KeepCountLabel, kube.FieldManager)
	}
	if n := counts[guard.Allowed]; n > 0 {
		fmt.Fprintf(w, "note: for %d of %s with an HPA, the count is not kept if a deploy sets it; %s\n", n, total, fix)
	}
}
