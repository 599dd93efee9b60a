package check

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/webhook"
)

const (
	autoScalerKind    = "AutoScaler"
	metricProfileKind = "MetricProfile"
	namespaceKind     = "Namespace"
)

// checker runs admission on one group of objects.
type checker struct {
	*repository
	*manifest.Group
	defaulter   *webhook.AutoScalerDefaulter
	autoscalers webhook.AutoScalerValidator
	profiles    webhook.MetricProfileValidator
	managers    *managers
	store       *store
	startTime   time.Time
	items       []*item

	// own has the documents of the operator's kinds, and named their names. generated counts the generated names.
	own       []*manifest.Document
	named     map[types.NamespacedName]bool
	generated int
	// guessed has the documents whose namespace is the default one only for lack of knowledge.
	guessed map[*manifest.Document]bool

	// These are for cross-references in findings.
	admitted         map[types.NamespacedName]*manifest.Document
	manifests        map[targetID]*manifest.Document
	managerPositions map[string]manifest.Position
	workloads        []workloadDocument
}

func (r *repository) newChecker(g *manifest.Group) *checker {
	w, managers, c := newStore(), newManagers(r.registered), r.config
	arbiter := binding.NewArbiter(binding.ArbiterOptions{Live: w, Clock: r.clock, Managers: managers, IsValid: cachedIsValid(c.Limits)})
	w.isCandidate = arbiter.IsCandidate
	return &checker{
		repository: r, Group: g, defaulter: &webhook.AutoScalerDefaulter{Defaults: c.Defaults.Defaults},
		autoscalers: webhook.AutoScalerValidator{
			Cached: w, Live: w, Arbiter: arbiter, Managers: managers,
			Limits: c.Limits, Defaults: c.Defaults.Defaults, MetricsAPIs: c.MetricsAPIs, MarkPods: c.MarkPods, Rules: r.rules,
		},
		profiles: webhook.MetricProfileValidator{Endpoints: c.EndpointNames(), Cached: w},
		managers: managers, store: w, startTime: r.clock.Now(),
		named: map[types.NamespacedName]bool{}, guessed: map[*manifest.Document]bool{},
		admitted: map[types.NamespacedName]*manifest.Document{}, manifests: map[targetID]*manifest.Document{},
		managerPositions: map[string]manifest.Position{},
	}
}

// cachedIsValid caches its results, because the first waiter is checked again for every later one.
func cachedIsValid(limits v1alpha1.Limits) func(*v1alpha1.AutoScaler) bool {
	known := map[types.UID]bool{}
	return func(a *v1alpha1.AutoScaler) bool {
		result, found := known[a.UID]
		if !found {
			result = len(spec.ValidateAutoScaler(a, limits)) == 0
			known[a.UID] = result
		}
		return result
	}
}

// keep reports whether a kind is relevant to admission.
func (r *repository) keep(apiVersion, kind string) bool {
	gk := schema.FromAPIVersionAndKind(apiVersion, kind).GroupKind()
	_, isWorkload := r.targetKinds.Find(gk)
	return gk.Group == v1alpha1.GroupVersion.Group || isWorkload || gk == schema.GroupKind{Kind: namespaceKind} || r.registered.Order(gk) >= 0
}

// isOurs goes by the kind alone only if a broken document has no apiVersion.
func isOurs(apiVersion, kind string) bool {
	if apiVersion == "" {
		return kind == autoScalerKind || kind == metricProfileKind
	}
	group, _, _ := strings.Cut(apiVersion, "/")
	return group == v1alpha1.GroupVersion.Group
}

// checkDependencies stores what AutoScalers refer to. It validates the profiles, which are applied before them.
func (c *checker) checkDependencies(ctx context.Context) error {
	for _, d := range c.Documents {
		gk := d.Object.GroupVersionKind().GroupKind()
		if err := c.setDefaultNamespace(d, gk); err != nil {
			return err
		}
		if gk.Group != v1alpha1.GroupVersion.Group {
			c.items = append(c.items, c.addRelated(ctx, d, gk))
			continue
		}
		c.own = append(c.own, d)
		c.named[types.NamespacedName{Namespace: d.Object.GetNamespace(), Name: d.Object.GetName()}] = true
	}
	return c.checkEach(ctx, func(kind string) bool { return kind == metricProfileKind })
}

// checkAutoScalers validates the remaining objects.
func (c *checker) checkAutoScalers(ctx context.Context) error {
	if err := c.checkEach(ctx, func(kind string) bool { return kind != metricProfileKind }); err != nil {
		return err
	}
	for _, i := range c.items {
		c.checkNamespace(i)
	}
	for _, d := range c.workloads {
		c.items = append(c.items, c.checkReplicas(d))
	}
	return nil
}

func (c *checker) checkEach(ctx context.Context, wanted func(kind string) bool) error {
	for _, d := range c.own {
		if err := ctx.Err(); err != nil {
			return err
		}
		if wanted(d.Object.GetKind()) {
			c.items = append(c.items, c.checkOwn(ctx, d))
		}
	}
	return nil
}

// generateName returns an unused name.
func (c *checker) generateName(namespace, prefix string) string {
	for {
		c.generated++
		name := fmt.Sprintf("%s%05d", prefix, c.generated)
		if !c.named[types.NamespacedName{Namespace: namespace, Name: name}] {
			return name
		}
	}
}

func (c *checker) setDefaultNamespace(d *manifest.Document, gk schema.GroupKind) error {
	u := d.Object
	cluster := gk.Kind == namespaceKind || gk.Kind == metricProfileKind
	meta, ok := u.Object["metadata"].(map[string]any)
	if cluster || !ok || u.GetNamespace() != "" || meta["namespace"] != nil && meta["namespace"] != "" {
		return nil
	}
	namespace, err := c.defaultNamespace()
	if err != nil {
		return err
	}
	u.SetNamespace(namespace)
	// A tool such as Flux or Argo CD may give the objects of a folder or a kustomization their namespace.
	c.guessed[d] = c.Path != "" && c.explicitNamespace == ""
	return nil
}

// checkNamespace rejects an object whose namespace differs from --namespace, as kubectl does.
func (c *checker) checkNamespace(i *item) {
	if namespace := i.Object.GetNamespace(); c.explicitNamespace != "" && namespace != "" && namespace != c.explicitNamespace && i.Object.GetKind() != metricProfileKind {
		i.addFinding(LevelError, RuleSet, "metadata.namespace", fmt.Sprintf("the object is in namespace %q, but --namespace is %q; remove one of the two", namespace, c.explicitNamespace))
	}
}

// checkOwn reports all errors of an object. The API server would stop after the first step that fails.
func (c *checker) checkOwn(ctx context.Context, d *manifest.Document) *item {
	i := c.checkSchema(ctx, d)
	isInvalid, before := i.refused, len(i.findings)
	switch {
	case i.excusePlaceholders() || i.isUnchecked:
	case i.Kind == metricProfileKind:
		c.admitProfile(ctx, i)
	case i.Kind == autoScalerKind:
		c.admitAutoScaler(ctx, i)
	case !isInvalid:
		i.addFinding(LevelWarning, RuleSet, "kind", fmt.Sprintf("a %s is managed by the operator; the guard rejects other writers", i.Kind))
	}
	if isInvalid && len(i.findings) > before {
		// Advice on an invalid object would distract from its errors.
		errs := slices.DeleteFunc(i.findings[before:], func(f Finding) bool { return f.Level != LevelError })
		i.findings = i.findings[:before+len(errs)]
	}
	i.excusePlaceholders()
	if d.Object.GetKind() == metricProfileKind && i.refused {
		c.badProfiles[d.Object.GetName()] = i.Position
	}
	return i
}

// addRelated stores a workload, replica manager or Namespace, and warns if it cannot be decoded. A Rollout can be both
// a workload and a replica manager.
func (c *checker) addRelated(ctx context.Context, d *manifest.Document, gk schema.GroupKind) *item {
	i := &item{Document: d, object: d.Object, name: title(d.Object)}
	kind, isWorkload := c.targetKinds.Find(gk)
	unreadable := func(err error) {
		i.isUndecodedWorkload = isWorkload
		i.addFinding(LevelWarning, RuleSet, "", "the object cannot be decoded and was ignored: "+err.Error())
	}
	if isWorkload {
		document := workloadDocument{d, kind}
		obj, err := workloadOf(document)
		if err != nil {
			if !c.excuseCount(i, document) {
				unreadable(err)
			}
			return i
		}
		c.store.workloads[document.id()], c.manifests[document.id()] = obj, d
		c.workloads = append(c.workloads, document)
	}
	switch {
	case c.managers.Order(gk) >= 0:
		if path := manifest.ExtremeQuantity(d.Object.Object); path != "" {
			message := "the number is too large to parse as a quantity"
			if gk.Group != autoscalingv2.GroupName { // the configured expression may read any field
				i.addFinding(LevelWarning, RuleSet, path, message+", so the object was ignored")
				break
			}
			i.addFinding(LevelWarning, RuleSet, path, message)
		}
		if err := c.managers.add(ctx, d.Object); err != nil {
			unreadable(err)
		}
		c.managerPositions[managerKey(gk.Kind, d.Object.GetNamespace(), d.Object.GetName())] = d.Position
	case gk == schema.GroupKind{Kind: namespaceKind}:
		var namespace corev1.Namespace
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(d.Object.Object, &namespace); err != nil {
			unreadable(err)
			break
		}
		c.store.namespaces[namespace.Name] = &namespace
	}
	return i
}

func managerKey(kind, namespace, name string) string { return kind + "/" + namespace + "/" + name }
