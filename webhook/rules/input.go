package rules

import (
	"fmt"
	"maps"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/webhook/internal/pause"
)

// Variables of a rule.
const (
	// VariableObject is the new AutoScaler, without status and managedFields.
	VariableObject = "object"
	// VariableOldObject is the stored AutoScaler; null on create.
	VariableOldObject = "oldObject"
	// VariableNamespace has the name, labels and annotations of the AutoScaler's Namespace.
	VariableNamespace = "namespaceObject"
	// VariableRequest describes the admission request.
	VariableRequest = "request"
	// VariableOthers are the other AutoScalers of the namespace that are not dry runs.
	VariableOthers = "others"
)

// Input has the values of the variables. Namespace and Others are needed only if [Set.Uses] them.
type Input struct {
	// Object is the new AutoScaler, and OldObject the stored one, nil on create.
	Object, OldObject *v1alpha1.AutoScaler
	Namespace         *Namespace
	Request           Request
	// Others are the AutoScalers of the namespace. The object itself, dry runs and deleted ones are
	// ignored.
	Others []v1alpha1.AutoScaler
}

// Namespace of the AutoScaler.
type Namespace struct {
	Name                string
	Labels, Annotations map[string]string
}

// Request is an admission request.
type Request struct {
	// Operation is CREATE or UPDATE.
	Operation string
	Username  string
	Groups    []string
	DryRun    bool
}

// evaluation is an input with the platform's defaults.
type evaluation struct {
	object, old *v1alpha1.AutoScalerSpec // old is nil on create
	vars        map[string]any
}

// onlyStops reports whether an update only pauses the AutoScaler, extends its pause or makes it a dry run.
func (e *evaluation) onlyStops() bool {
	if e.old == nil {
		return false
	}
	resumes := (e.old.Paused && !e.object.Paused) || (e.old.DryRun && !e.object.DryRun)
	stops := e.old.Paused != e.object.Paused || e.old.DryRun != e.object.DryRun || e.extendsPause()
	return stops && !resumes && pause.IsOnlyChange(e.specWithoutDryRun(VariableOldObject), e.specWithoutDryRun(VariableObject))
}

func (e *evaluation) specWithoutDryRun(variable string) map[string]any {
	spec := maps.Clone(e.vars[variable].(map[string]any)["spec"].(map[string]any))
	delete(spec, "dryRun")
	return spec
}

// extendsPause reports whether an update makes a pause last longer, or keep the count.
func (e *evaluation) extendsPause() bool {
	end := e.old.PausedUntil
	isLonger := end != nil && (e.object.PausedUntil == nil || end.Before(e.object.PausedUntil))
	return e.old.Paused && e.object.Paused && (isLonger || e.object.PauseKeepsCount && !e.old.PauseKeepsCount)
}

// hasNewTarget reports whether an update asks for a workload that the stored AutoScaler does not.
func (e *evaluation) hasNewTarget() bool {
	return e.old != nil && !e.object.DryRun && (e.old.DryRun || workload.KeyOf(e.old.TargetRef) != workload.KeyOf(e.object.TargetRef))
}

func (s *Set) newEvaluation(in *Input) (*evaluation, error) {
	object := s.withDefaults(in.Object)
	vars := map[string]any{VariableOldObject: nil, VariableNamespace: nil, VariableRequest: in.request(), VariableOthers: []any{}}
	e := &evaluation{object: &object.Spec, vars: vars}
	var err error
	if vars[VariableObject], err = toMap(object); err != nil {
		return nil, err
	}
	if in.OldObject != nil {
		old := s.withDefaults(in.OldObject)
		e.old = &old.Spec
		if vars[VariableOldObject], err = toMap(old); err != nil {
			return nil, err
		}
	}
	if in.Namespace != nil {
		vars[VariableNamespace] = in.Namespace.toMap()
	}
	if s.Uses(VariableOthers) {
		vars[VariableOthers], err = s.others(in)
	}
	return e, err
}

// withDefaults returns a copy without status. Its maxReplicas is the highest that a schedule allows, so
// that no schedule bypasses a rule, and its steps are the largest that its policies allow.
func (s *Set) withDefaults(a *v1alpha1.AutoScaler) *v1alpha1.AutoScaler {
	c := &v1alpha1.AutoScaler{ObjectMeta: a.ObjectMeta, Spec: *a.Spec.DeepCopy(), DecodeError: a.DecodeError}
	v1alpha1.Default(c, s.defaults)
	for i := range c.Spec.Schedules {
		schedule := &c.Spec.Schedules[i]
		c.Spec.MaxReplicas = max(c.Spec.MaxReplicas, ptr.Deref(schedule.MinReplicas, 0), ptr.Deref(schedule.MaxReplicas, 0))
	}
	exposePolicies(c.Spec.Behavior, &c.Spec)
	for i := range c.Spec.Metrics {
		exposePolicies(c.Spec.Metrics[i].Behavior, &c.Spec)
	}
	return c
}

func (s *Set) others(in *Input) ([]any, error) {
	all := make([]any, 0, len(in.Others))
	for i := range in.Others {
		other := &in.Others[i]
		if other.Namespace != in.Object.Namespace || other.Name == in.Object.Name ||
			other.Spec.DryRun || other.DeletionTimestamp != nil || other.DecodeError != "" {
			continue
		}
		converted, err := s.cachedMap(other)
		if err != nil {
			return nil, err
		}
		all = append(all, converted)
	}
	return all, nil
}

// cachedMap caches the maps of stored AutoScalers, because converting them is most of the cost.
func (s *Set) cachedMap(a *v1alpha1.AutoScaler) (any, error) {
	key := string(a.UID) + "/" + a.ResourceVersion
	if known, ok := s.maps.Get(key); ok && a.UID != "" && a.ResourceVersion != "" {
		return known, nil
	}
	converted, err := toMap(s.withDefaults(a))
	if err == nil {
		s.maps.Add(key, converted)
	}
	return converted, err
}

func (in *Input) request() map[string]any {
	return map[string]any{
		"operation": in.Request.Operation,
		"name":      in.Object.Name,
		"namespace": in.Object.Namespace,
		"dryRun":    in.Request.DryRun,
		"userInfo":  map[string]any{"username": in.Request.Username, "groups": toAny(in.Request.Groups)},
	}
}

func toAny(values []string) []any {
	all := make([]any, len(values))
	for i, v := range values {
		all[i] = v
	}
	return all
}

func (n *Namespace) toMap() map[string]any {
	metadata := map[string]any{"name": n.Name}
	for field, values := range map[string]map[string]string{"labels": n.Labels, "annotations": n.Annotations} {
		if len(values) == 0 {
			continue // as in JSON
		}
		converted := make(map[string]any, len(values))
		for key, value := range values {
			converted[key] = value
		}
		metadata[field] = converted
	}
	return map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}
}

func toMap(a *v1alpha1.AutoScaler) (map[string]any, error) {
	part := v1alpha1.AutoScaler{ObjectMeta: a.ObjectMeta, Spec: a.Spec}
	part.ManagedFields = nil
	part.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("AutoScaler"))
	converted, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&part)
	if err != nil {
		return nil, fmt.Errorf("AutoScaler %s/%s: %w", a.Namespace, a.Name, err)
	}
	delete(converted, "status")
	return converted, nil
}
