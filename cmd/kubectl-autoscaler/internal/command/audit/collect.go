package audit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/targets"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

type collector struct {
	client   client.Client
	managers *binding.Managers
	// registered are the kinds of replica managers besides HPAs.
	registered []binding.ManagerConfig
	// kinds are listed in full. Of any other kind, only the objects that something targets are audited.
	kinds workload.Kinds
	// now is serverTime, unless that is zero because the API server does not send it.
	now, serverTime time.Time

	// namespace is empty for all. The selector only chooses what is reported, because the checks need the other workloads too.
	namespace string
	selector  labels.Selector
	// live has the objects for the checks.
	live     lint.Cluster
	unscoped map[string]unscopedProfile
	kept     keptCounts
	guards   guardEntries
	coverage Coverage
	// forbidden are the resources of the registered kinds that the user may not list.
	forbidden []string
	failed    []failedList
	// crdsMissing is true if the operator's CRDs are not installed.
	crdsMissing bool
	// skipped has an error for each unreadable kind that only other replica managers target. Those are outside the
	// operator's scope, so the audit is complete without them, unless they are also in failed.
	skipped []error
	// policies are read when they are first needed. Tenants may not list them, so the audit is complete despite policiesErr.
	policies    *guard.Policies
	policiesErr error
}

// targetID identifies a workload in a cluster.
type targetID struct {
	namespace string
	key       workload.Key
}

// collect returns an entry for each workload in namespace ("" for all). If some kinds could not be listed,
// partial is set and the entries are incomplete.
func (c *collector) collect(ctx context.Context, namespace string, selector labels.Selector) (r report, partial, err error) {
	c.namespace, c.selector, c.live.Unlisted = namespace, selector, sets.New[schema.GroupKind]()
	// The autoscalers come first, so that the workload of one that is just being deployed is not missed.
	known, bindingsUnknown, ownersErr := c.gatherFacts(ctx, namespace)
	found, err := c.listKind(ctx, workload.Deployment, nil)
	if err != nil {
		return report{}, nil, fmt.Errorf("list Deployments: %w", err)
	}
	if len(found) == 0 && namespace != "" {
		if err := c.checkNamespace(ctx, namespace); err != nil {
			return report{}, nil, err
		}
	}
	others, othersErr := c.listOtherKinds(ctx, known)
	for _, t := range append(found, others...) {
		f := known[t.targetID]
		f.target, f.bindingsUnknown, f.now = t, bindingsUnknown, c.now
		known[t.targetID] = f
		c.live.Workloads = append(c.live.Workloads, t.document)
	}
	r.orphans = c.runChecks(ctx, known)
	r.operators = c.checkOperators(ctx, known)
	r.entries = c.entries(ctx, known, r.operators, ownersErr != nil || len(c.forbidden) > 0)
	if ownersErr != nil {
		c.coverage.addGap("the autoscalers of the kinds that cannot be listed")
	}
	r.coverage = c.coverage
	return r, errors.Join(ownersErr, othersErr), nil
}

// entries returns an entry for each selected workload, the most urgent first.
func (c *collector) entries(ctx context.Context, known map[targetID]facts, operators operatorStatuses, mayLackOwners bool) []Entry {
	var entries []Entry
	for _, f := range known {
		if !c.isReported(&f) {
			continue
		}
		f.outage = operators[f.target.namespace].Outage
		f.hpaCount = c.hpaCount(ctx, &f)
		f.mayBeGuarded = f.binding != nil || f.bindingsUnknown || (f.hpaCount != "" && c.guards.mayKeep(f.target))
		e := newEntry(&f)
		if e.State == Unowned && mayLackOwners {
			e.State = Unknown
		}
		e.addUnscopedQueries(f.autoscalers, c.unscoped)
		c.addProtection(ctx, &e, f.target)
		entries = append(entries, e)
	}
	slices.SortFunc(entries, func(a, b Entry) int {
		return cmp.Or(
			cmp.Compare(slices.Index(states, a.State), slices.Index(states, b.State)),
			cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.APIVersion, b.APIVersion),
		)
	})
	return entries
}

func (c *collector) isReported(f *facts) bool {
	return f.target != nil && c.selector.Matches(f.target.labels)
}

// listOtherKinds returns the workloads that are not Deployments.
func (c *collector) listOtherKinds(ctx context.Context, known map[targetID]facts) ([]*target, error) {
	var all []*target
	var errs []error
	for _, kind := range c.kinds.Others() {
		found, err := c.listKind(ctx, kind, nil)
		c.noteUnlisted(kind.GroupKind(), err)
		c.noteOtherVersion(kind.GroupVersionKind(), err)
		all, errs = append(all, found...), append(errs, listError(kind.GroupResource().String(), err))
	}
	hasAutoScaler := map[schema.GroupKind]bool{}
	for id, f := range known {
		groupKind := id.key.GroupKind()
		if _, isListed := c.kinds.Find(groupKind); !isListed {
			hasAutoScaler[groupKind] = hasAutoScaler[groupKind] || len(f.autoscalers) > 0
		}
	}
	byName := func(a, b schema.GroupKind) int { return cmp.Compare(a.String(), b.String()) }
	for _, groupKind := range slices.SortedFunc(maps.Keys(hasAutoScaler), byName) {
		found, err := c.listTargeted(ctx, groupKind, known)
		c.noteUnlisted(groupKind, err)
		all = append(all, found...)
		if err = listError("the kind "+groupKind.String(), err); hasAutoScaler[groupKind] {
			errs = append(errs, err)
		} else if err != nil {
			c.skipped = append(c.skipped, err)
			c.noteFailure(err, outcomesOfManaged()...)
		}
	}
	return all, errors.Join(errs...)
}

func (c *collector) noteUnlisted(kind schema.GroupKind, err error) {
	if listError(kind.Kind, err) != nil {
		c.live.Unlisted.Insert(kind)
	}
}

func (c *collector) listTargeted(ctx context.Context, groupKind schema.GroupKind, known map[targetID]facts) ([]*target, error) {
	kind, err := targets.Discover(ctx, c.client, groupKind)
	if err != nil {
		return nil, err
	}
	return c.listKind(ctx, kind, known)
}

// listKind returns the workloads of a kind. If only is not nil, it leaves out those that are not in it.
func (c *collector) listKind(ctx context.Context, kind workload.Kind, only map[targetID]facts) ([]*target, error) {
	found, err := kube.List(ctx, c.client, kind.NewList, func(obj client.Object) *target {
		if _, isTargeted := only[targetID{obj.GetNamespace(), kind.Key(obj.GetName())}]; only != nil && !isTargeted {
			return nil
		}
		w, _ := kind.View(obj) // the list is of this kind
		if !c.selector.Matches(labels.Set(w.GetLabels())) {
			return newTarget(w, nil)
		}
		return newTarget(w, targets.FillCount(ctx, c.client, w))
	}, client.InNamespace(c.namespace))
	return slices.DeleteFunc(found, func(t *target) bool { return t == nil }), err
}

// checkNamespace fails if the namespace does not exist, because a list in it succeeds anyway. The check is skipped if
// the user may not get namespaces.
func (c *collector) checkNamespace(ctx context.Context, namespace string) error {
	err := c.client.Get(ctx, client.ObjectKey{Name: namespace}, &corev1.Namespace{})
	switch {
	case apierrors.IsNotFound(err):
		return fmt.Errorf("there is no namespace %s", namespace)
	case apierrors.IsForbidden(err):
		return nil
	}
	return err
}

// gatherFacts groups ScaleBindings, AutoScalers and replica managers by their target.
func (c *collector) gatherFacts(ctx context.Context, namespace string) (known map[targetID]facts, bindingsUnknown bool, partial error) {
	known = map[targetID]facts{}
	add := func(namespace string, key workload.Key, change func(*facts)) {
		id := targetID{namespace, key}
		f := known[id]
		change(&f)
		known[id] = f
	}
	bindings, err := kube.List(ctx, c.client, func() client.ObjectList { return &v1alpha1.ScaleBindingList{} }, trimBinding, client.InNamespace(namespace))
	bindingsErr := listError("ScaleBindings", err)
	for _, b := range bindings {
		add(b.Namespace, workload.KeyOf(b.Spec.TargetRef), func(f *facts) { f.binding = b })
	}
	autoscalers, err := kube.List(ctx, c.client, func() client.ObjectList { return &v1alpha1.AutoScalerList{} }, trimAutoScaler, client.InNamespace(namespace))
	autoscalersErr := listError("AutoScalers", err)
	c.crdsMissing = err != nil && autoscalersErr == nil
	for _, a := range autoscalers {
		c.addManager(a, v1alpha1.GroupVersion.WithKind(input.KindAutoScaler), workload.KeyOf(a.Spec.TargetRef))
		add(a.Namespace, workload.KeyOf(a.Spec.TargetRef), func(f *facts) { f.autoscalers = append(f.autoscalers, a) })
	}
	managersErr := c.listManagers(ctx, known)
	return known, bindingsErr != nil, errors.Join(bindingsErr, autoscalersErr, managersErr)
}

// listError ignores the error for a kind that is not installed.
func listError(kind string, err error) error {
	if err == nil || meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		return nil
	}
	return fmt.Errorf("list %s: %w", kind, err)
}

func trimBinding(b *v1alpha1.ScaleBinding) *v1alpha1.ScaleBinding {
	kept := *b
	kept.ManagedFields = nil
	return &kept
}

// trimAutoScaler keeps only the fields that an entry and the checks need.
func trimAutoScaler(a *v1alpha1.AutoScaler) *v1alpha1.AutoScaler {
	kept := &v1alpha1.AutoScaler{ObjectMeta: metav1.ObjectMeta{Namespace: a.Namespace, Name: a.Name, UID: a.UID, Labels: a.Labels, Annotations: a.Annotations}, Spec: a.Spec}
	kept.Status.Contention = a.Status.Contention
	if d := a.Status.LastDecision; d != nil {
		kept.Status.LastDecision = &v1alpha1.DecisionTrace{Time: d.Time}
	}
	kept.Status.Conditions = slices.DeleteFunc(slices.Clone(a.Status.Conditions), func(c metav1.Condition) bool { return !explainsInaction(c) && !isUnhealthy(c) })
	return kept
}
