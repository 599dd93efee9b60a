package convert

import (
	"context"
	"errors"
	"fmt"
	"slices"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/spec"
)

// Draft holds the objects that replace one autoscaler, and the notes on them.
type Draft struct {
	Settings
	Source input.Object
	// Copies are the other sources that have the same draft, such as those of other overlays.
	Copies     []input.Object
	AutoScaler *v1alpha1.AutoScaler
	Profiles   []*v1alpha1.MetricProfile
	Notes      []Note
	// Kustomization is the file that rendered the source under another name. The draft is then written as one of its resources.
	Kustomization string
	// HPA is the source as autoscaling/v2, or nil for a ScaledObject. Its metrics are in the order of the draft's.
	HPA *autoscalingv2.HorizontalPodAutoscaler
	// Behavior is that of the HPA, or of the one that KEDA would create. It may be nil.
	Behavior *autoscalingv2.HorizontalPodAutoscalerBehavior
	// Untranslated has a sentence for each trigger or formula whose load the draft lacks.
	Untranslated []string
	// UnknownFields has the paths of the source's fields that its kind is not known to have.
	UnknownFields []string
	// Triggers has, for each metric, the index of the ScaledObject's trigger that it came from, or FromFormula.
	Triggers []int
	// TargetKeys has, for each metric, the key of that trigger's metadata that sets the target. It is empty for a
	// formula, and for a metric that only wakes the workload.
	TargetKeys []string

	// noteSources has the sources that each note is true of. It is nil unless All has made the draft.
	noteSources map[Note][]input.Object
	// servers identifies the Prometheus servers that the source queries, in order of appearance.
	servers []string
	// connections has an entry for each Prometheus trigger.
	connections []connection
	// sources counts the triggers that the metrics depend on, cpu and memory included.
	sources int
	// failsWhenEmpty means that a metric has no valid sample where KEDA reads an empty result as 0.
	failsWhenEmpty bool
	// awakeBecause is why a draft that could scale to zero must not.
	awakeBecause string
	// pauseNote says that the draft is paused because its source is.
	pauseNote Note
}

// FromFormula marks the metric that stands for a ScaledObject's scalingModifiers.
const FromFormula = -1

// NoteKind says how much attention a note needs.
type NoteKind int

const (
	// NeedsReview means that something in this source was dropped, changed or guessed.
	NeedsReview NoteKind = iota
	// Prerequisite means that something must be set up before the draft works.
	Prerequisite
	// Remark means that a setting needs no counterpart, or that a default differs.
	Remark
	// General is a difference that every draft of its kind has, so nothing in this source needs a decision.
	General
)

// Note is a sentence about a draft.
type Note struct {
	Kind NoteKind
	Text string
}

func (d *Draft) note(kind NoteKind, format string, args ...any) Note {
	n := Note{kind, cli.Escape(fmt.Sprintf(format, args...))}
	if !slices.Contains(d.Notes, n) {
		d.Notes = append(d.Notes, n)
	}
	return n
}

// Has reports whether the draft has a note of the kind.
func (d *Draft) Has(kind NoteKind) bool {
	return slices.ContainsFunc(d.Notes, func(n Note) bool { return n.Kind == kind })
}

// newDraft returns a dry run with claimPolicy Wait, so that it can be applied while the source exists.
func newDraft(s input.Object, with Settings) *Draft {
	return &Draft{Settings: with, Source: s, AutoScaler: &v1alpha1.AutoScaler{
		TypeMeta: metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "AutoScaler"},
		Spec:     v1alpha1.AutoScalerSpec{PollIntervalSeconds: v1alpha1.DefaultPollIntervalSeconds, DryRun: true, ClaimPolicy: v1alpha1.ClaimWait},
	}}
}

func (d *Draft) setTarget(ref autoscalingv2.CrossVersionObjectReference) error {
	if ref.Name == "" {
		return errors.New("spec.scaleTargetRef.name is missing; if this is a Kustomize patch, pipe the output of kubectl kustomize to -f -")
	}
	if ref.Kind == "" {
		return errors.New("spec.scaleTargetRef.kind is missing: set it to the kind of the workload, for example Deployment")
	}
	version, err := schema.ParseGroupVersion(ref.APIVersion)
	if err != nil {
		return fmt.Errorf("spec.scaleTargetRef.apiVersion is %q, but must be a group and a version, for example apps/v1", ref.APIVersion)
	}
	target := &d.AutoScaler.Spec.TargetRef
	target.Name = ref.Name
	key := workload.ManagedKey(version.WithKind(ref.Kind).GroupKind(), ref.Name)
	ref.Kind = key.Kind()
	// A Deployment's kind is left out, so that the draft also works with an operator that knows no other kinds.
	if key.IsDeployment() {
		return nil
	}
	if ref.APIVersion == "" {
		return fmt.Errorf("spec.scaleTargetRef.apiVersion is missing: set it to the group and version of %s", ref.Kind)
	}
	if _, err := workload.NewKinds([]workload.Kind{{APIVersion: ref.APIVersion, Kind: ref.Kind}}); err != nil {
		return fmt.Errorf("spec.scaleTargetRef has the kind %q and the apiVersion %q, which is not a workload with a replica count: correct them", ref.Kind, ref.APIVersion)
	}
	target.APIVersion, target.Kind = ref.APIVersion, ref.Kind
	d.note(Prerequisite, "The chart value config.targetKinds needs the entry {apiVersion: %s, kind: %s}. A custom resource may also need a resource and a replicasPath there (docs/tasks/workloads.md).", ref.APIVersion, ref.Kind)
	return nil
}

// setBounds sets a minimum of at least 1, which is lowered later if the draft scales to zero. It takes the
// names of the source's fields for its notes.
func (d *Draft) setBounds(minField string, low int32, maxField string, high int32) error {
	if high < max(low, 1) || low < 0 {
		return fmt.Errorf("spec.%s is %d and spec.%s is %d: set the maximum to at least 1, and the minimum between 0 and the maximum", minField, low, maxField, high)
	}
	s := &d.AutoScaler.Spec
	s.MinReplicas, s.MaxReplicas = max(low, 1), min(high, v1alpha1.MaxReplicasCeiling)
	if high > s.MaxReplicas {
		d.note(NeedsReview, "%s is lowered from %d to %d, the most that an AutoScaler allows.", maxField, high, s.MaxReplicas)
	}
	if limit := v1alpha1.DefaultLimits.MaxReplicas; s.MaxReplicas > limit {
		d.note(Prerequisite, "maxReplicas is above the platform's default limit of %d. Set the chart value config.limits.maxReplicas to at least %d.", limit, s.MaxReplicas)
	}
	return nil
}

// addMetric gives the metric a legal and unique name, which it returns.
func (d *Draft) addMetric(m v1alpha1.MetricSpec) string {
	s := &d.AutoScaler.Spec
	m.Type = m.SourceType()
	m.Name = unique(dnsLabel(m.Name), func(name string) bool {
		return slices.ContainsFunc(s.Metrics, func(other v1alpha1.MetricSpec) bool { return other.Name == name })
	})
	s.Metrics = append(s.Metrics, m)
	if key := (v1alpha1.MetricsAPIs{}).MissingFor(m.Type); key != "" {
		d.note(Prerequisite, "Metrics of type %s need the chart value config.%s: true, and the metrics adapter that the HPA uses. To query Prometheus instead, run handover with --metrics=profiles.", m.Type, key)
	}
	return m.Name
}

// Validate returns the errors that admission would find, assuming that the prerequisites are met.
func (d *Draft) Validate(ctx context.Context) error {
	a := d.AutoScaler.DeepCopy()
	if a.Namespace == "" {
		a.Namespace = metav1.NamespaceDefault // any namespace will do
	}
	limits := v1alpha1.Limits{MaxReplicas: v1alpha1.MaxReplicasCeiling}
	rejection := &RejectionError{ofAutoScaler: append(check.Schema(ctx, a), spec.ValidateAutoScaler(a, limits)...)}
	for _, p := range d.Profiles {
		metric := slices.IndexFunc(a.Spec.Metrics, func(m v1alpha1.MetricSpec) bool { return m.MetricProfileRef == p.Name })
		errs := append(check.Schema(ctx, p), spec.ValidateMetricProfile(p)...)
		prefix := "the MetricProfile of metric " + a.Spec.Metrics[metric].Name + " would be rejected: "
		rejection.ofProfiles = append(rejection.ofProfiles, describe(prefix, errs)...)
	}
	if len(rejection.ofAutoScaler)+len(rejection.ofProfiles) > 0 {
		return rejection
	}
	return nil
}

// The schema's limits on lists. They are checked early, because making names unique takes quadratic time.
const (
	maxMetrics   = 10
	maxSchedules = 20
)
