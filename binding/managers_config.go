package binding

import (
	"errors"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/expr"
)

// objectVariable is the variable of a targets expression.
const objectVariable = "object"

// ManagerConfig registers a kind whose objects scale workloads of their namespace.
type ManagerConfig struct {
	Group   string `yaml:"group"`
	Version string `yaml:"version"`
	// Resource is the plural name, as in URLs; Kind is for messages.
	Resource string `yaml:"resource"`
	Kind     string `yaml:"kind"`
	// Targets is a CEL expression over the variable "object", one object of the kind. Its result
	// is a list of maps, one for each target, with string values for the keys "kind", "name", and
	// "apiVersion" or "group".
	Targets string `yaml:"targets"`
}

// DefaultManagers are registered unless the configuration has a list.
//
// A paused ScaledObject counts, because KEDA keeps the paused replica count or resumes without
// notice. A WatermarkPodAutoscaler with dryRun does not, nor does a DatadogPodAutoscaler that only previews
// or only scales vertically. A Rollout counts for the Deployment in its workloadRef if it scales that down.
func DefaultManagers() []ManagerConfig {
	return []ManagerConfig{
		{
			Group: "keda.sh", Version: "v1alpha1", Resource: "scaledobjects", Kind: scaledObjectKind,
			// KEDA's default kind is Deployment.
			Targets: `[{"apiVersion": object.spec.scaleTargetRef.?apiVersion.orValue(""), ` +
				`"kind": object.spec.scaleTargetRef.?kind.orValue("") == "" ? "Deployment" : object.spec.scaleTargetRef.kind, ` +
				`"name": object.spec.scaleTargetRef.name}]`,
		},
		{
			Group: "datadoghq.com", Version: "v1alpha1", Resource: "watermarkpodautoscalers", Kind: "WatermarkPodAutoscaler",
			Targets: `object.spec.?dryRun.orValue(false) ? [] : ` +
				`[{"apiVersion": object.spec.scaleTargetRef.?apiVersion.orValue(""), ` +
				`"kind": object.spec.scaleTargetRef.kind, "name": object.spec.scaleTargetRef.name}]`,
		},
		{
			Group: "datadoghq.com", Version: "v1alpha2", Resource: "datadogpodautoscalers", Kind: "DatadogPodAutoscaler",
			Targets: `object.spec.?applyPolicy.?mode.orValue("") == "Preview" || ` +
				`object.spec.?applyPolicy.?scaleUp.?strategy.orValue("") == "Disabled" && ` +
				`object.spec.?applyPolicy.?scaleDown.?strategy.orValue("") == "Disabled" ? [] : ` +
				`[{"apiVersion": object.spec.targetRef.?apiVersion.orValue(""), ` +
				`"kind": object.spec.targetRef.kind, "name": object.spec.targetRef.name}]`,
		},
		{
			Group: "argoproj.io", Version: "v1alpha1", Resource: "rollouts", Kind: "Rollout",
			Targets: `object.spec.?workloadRef.?scaleDown.orValue("") in ["onsuccess", "progressively"] ? ` +
				`[{"apiVersion": object.spec.workloadRef.?apiVersion.orValue(""), ` +
				`"kind": object.spec.workloadRef.kind, "name": object.spec.workloadRef.name}] : []`,
		},
	}
}

// compileManagers validates the registered kinds and compiles their targets.
func compileManagers(configs []ManagerConfig) ([]*expr.Program, error) {
	var errs field.ErrorList
	programs := make([]*expr.Program, len(configs))
	seen := map[string]bool{}
	for i, c := range configs {
		path := field.NewPath("managers").Index(i)
		errs = append(errs, c.validate(path)...)
		if id := c.resource(); seen[id] {
			errs = append(errs, field.Duplicate(path.Child("resource"), id))
		} else {
			seen[id] = true
		}
		program, err := compileTargets(c.Targets)
		if err != nil {
			// field.Invalid would repeat the whole expression.
			errs = append(errs, &field.Error{Type: field.ErrorTypeInvalid, Field: path.Child("targets").String(), BadValue: field.OmitValueType{}, Detail: err.Error()})
		}
		programs[i] = program
	}
	return programs, errs.ToAggregate()
}

func compileTargets(source string) (*expr.Program, error) {
	program, err := expr.Compile(source, expr.List, objectVariable)
	switch {
	case err != nil:
		return nil, err
	case !program.Uses(objectVariable):
		return nil, errors.New(`must read the targets from the variable "object"`)
	}
	return program, nil
}

func (c *ManagerConfig) validate(path *field.Path) field.ErrorList {
	var errs field.ErrorList
	for _, f := range []struct {
		name, value, example string
		check                func(string) []string
	}{
		{"group", c.Group, "keda.sh", validation.IsDNS1123Subdomain},
		{"version", c.Version, "v1alpha1", validation.IsDNS1035Label},
		{"resource", c.Resource, "scaledobjects: the plural name, in lower case", validation.IsDNS1035Label},
		{"kind", c.Kind, "ScaledObject", func(kind string) []string { return validation.IsDNS1035Label(strings.ToLower(kind)) }},
	} {
		if f.value == "" {
			errs = append(errs, field.Required(path.Child(f.name), "for example "+f.example))
			continue
		}
		for _, problem := range f.check(f.value) {
			errs = append(errs, field.Invalid(path.Child(f.name), f.value, problem))
		}
	}
	switch {
	case c.Group == v1alpha1.GroupVersion.Group:
		errs = append(errs, field.Forbidden(path.Child("group"), "ScaleBindings prevent conflicts between AutoScalers; remove the entry"))
	case c.Group == "autoscaling" && c.Resource == "horizontalpodautoscalers":
		errs = append(errs, field.Forbidden(path.Child("resource"), "HorizontalPodAutoscalers are always included; remove the entry"))
	}
	return errs
}

// resource is the name that kubectl accepts.
func (c *ManagerConfig) resource() string { return c.Resource + "." + c.Group }

func (c *ManagerConfig) groupVersionKind() schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: c.Group, Version: c.Version, Kind: c.Kind}
}
