package webhook

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/webhook/internal/pause"
)

const behaviorField = "behavior"

// overriddenSteps lists the step fields of a behavior that each set of policies overrides.
var overriddenSteps = map[string][]string{
	"scaleUp":   {"scaleUpMaxStep", "scaleUpRate"},
	"scaleDown": {"scaleDownMaxStep"},
}

// rawFields is a JSON object that the schema has not checked yet.
type rawFields map[string]any

// behavior returns nil if the spec has no behavior, or one of the wrong type.
func (f rawFields) behavior() rawFields {
	behavior, _ := f[behaviorField].(map[string]any)
	return behavior
}

// setDefaults sets the fields of a spec and of its behavior that are missing or null.
func (f rawFields) setDefaults(defaults rawFields) {
	if behavior := f.behavior(); behavior != nil {
		missing := maps.Clone(defaults.behavior())
		for policies, steps := range overriddenSteps {
			if slices.ContainsFunc(steps, func(step string) bool { return behavior[step] != nil }) {
				delete(missing, policies)
			}
		}
		behavior.setMissing(missing)
	}
	f.setMissing(defaults)
}

// setMissing keeps 0 and "", which the schema rejects.
func (f rawFields) setMissing(defaults rawFields) {
	for name, value := range defaults {
		if f[name] == nil {
			f[name] = value
		}
	}
}

// rawAutoScaler is an AutoScaler in a request to the mutating webhook.
type rawAutoScaler struct {
	spec          rawFields
	specJSON      json.RawMessage
	managedFields []metav1.ManagedFieldsEntry
	deleted       bool
}

// decodeRaw returns nil unless the data is an object with a spec. Numbers keep their spelling, so that
// the patch touches no other field than the defaults.
func decodeRaw(data []byte) *rawAutoScaler {
	var object struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
		Spec     json.RawMessage   `json:"spec"`
	}
	if json.Unmarshal(data, &object) != nil {
		return nil
	}
	o := &rawAutoScaler{specJSON: object.Spec, managedFields: object.Metadata.ManagedFields, deleted: object.Metadata.DeletionTimestamp != nil}
	decoder := json.NewDecoder(bytes.NewReader(object.Spec))
	decoder.UseNumber()
	if decoder.Decode(&o.spec) != nil || o.spec == nil {
		return nil
	}
	return o
}

// defaultsForUpdate returns the defaults for the next spec of a stored AutoScaler. The defaults that it
// has stay. The platform's apply only to a field that its author removes, and to an AutoScaler that was
// stored without the webhook.
func (o *rawAutoScaler) defaultsForUpdate(next, platform rawFields) rawFields {
	defaults := rawFields{}
	behavior := map[string]any{}
	if !o.hasDefaults() && !pause.IsOnlyChange(o.spec, next) {
		defaults, behavior = maps.Clone(platform), maps.Clone(platform.behavior())
	}
	keep := func(into, stored, platform rawFields, path ...string) {
		name := path[len(path)-1]
		switch {
		case stored[name] == nil:
		case !o.isAuthored(path...):
			into[name] = stored[name]
		case platform[name] != nil:
			into[name] = platform[name]
		}
	}
	for name := range platform {
		if name != behaviorField {
			keep(defaults, o.spec, platform, name)
		}
	}
	for name := range o.spec.behavior() {
		keep(behavior, o.spec.behavior(), platform.behavior(), behaviorField, name)
	}
	if len(behavior) > 0 {
		defaults[behaviorField] = behavior
	}
	return defaults
}

// dropOverridingPolicies removes stored default policies from the next spec if it sets a step field
// that they would override.
func (o *rawAutoScaler) dropOverridingPolicies(next rawFields) {
	before, after := o.spec.behavior(), next.behavior()
	isSet := func(step string) bool { return after[step] != nil && !reflect.DeepEqual(before[step], after[step]) }
	for policies, steps := range overriddenSteps {
		isDefault := reflect.DeepEqual(before[policies], after[policies]) && !o.isAuthored(behaviorField, policies)
		if isDefault && slices.ContainsFunc(steps, isSet) {
			delete(after, policies)
		}
	}
}

// hasDefaults reports whether the spec has the fields for which there always is a default.
func (o *rawAutoScaler) hasDefaults() bool {
	return o.spec["pollIntervalSeconds"] != nil && o.spec["claimPolicy"] != nil && o.spec.behavior()["scaleDownStabilizationSeconds"] != nil
}

// fieldSet is the format of an entry of managedFields.
type fieldSet map[string]fieldSet

// isAuthored reports whether a client has set a field of the spec. What a webhook sets has no manager.
func (o *rawAutoScaler) isAuthored(path ...string) bool {
	return slices.ContainsFunc(o.managedFields, func(entry metav1.ManagedFieldsEntry) bool {
		var owned fieldSet
		if entry.FieldsV1 == nil || json.NewDecoder(entry.FieldsV1.GetRawReader()).Decode(&owned) != nil {
			return false
		}
		owned = owned["f:spec"]
		for _, name := range path {
			owned = owned["f:"+name]
		}
		return owned != nil
	})
}
