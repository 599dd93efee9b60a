package check

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// item is an object being validated.
type item struct {
	*manifest.Document
	*kind
	// object is a copy of the document that pruning and defaulting modify.
	object *unstructured.Unstructured
	name   string // for findings
	// refused is true if any finding is an error.
	findings []Finding
	refused  bool
	// isUnchecked is true if the object is too malformed to be passed to the webhooks.
	isUnchecked bool
	// hasPlaceholder is true if a value is invalid only until a variable in it is replaced.
	hasPlaceholder bool
	// isUndecodedWorkload is true for a workload that admission cannot read.
	isUndecodedWorkload bool
	// unmatched is set for a workload that has a replica count, but no AutoScaler among the files.
	unmatched *workloadDocument
	// related is an AutoScaler's workload or a workload's AutoScaler, or nil. It may accept the findings too.
	related *manifest.Document
}

func (i *item) key() types.NamespacedName {
	return types.NamespacedName{Namespace: i.object.GetNamespace(), Name: i.object.GetName()}
}

// addFinding returns the new finding, which may be changed until the next one is added.
func (i *item) addFinding(level Level, rule Rule, path, message string) *Finding {
	pos := i.Position
	if len(i.findings) < maxPerObject { // further findings are only counted
		pos = i.Find(path)
	}
	i.findings = append(i.findings, Finding{
		Level: level, Rule: rule, Position: pos, Object: i.name, Field: path, Message: message, Rendering: i.Rendering(),
	})
	if i.Origin != nil && i.Rendering().Chart == "" {
		i.findings[len(i.findings)-1].Kustomization = i.Origin.Generator
	}
	i.refused = i.refused || level == LevelError
	return &i.findings[len(i.findings)-1]
}

// title returns "Kind namespace/name".
func title(u *unstructured.Unstructured) string {
	name := u.GetName()
	if name == "" {
		name = u.GetGenerateName() + "…"
	}
	if namespace := u.GetNamespace(); namespace != "" {
		name = namespace + "/" + name
	}
	return u.GetKind() + " " + name
}

// checkSchema runs the API server's steps before the validating webhooks.
func (c *checker) checkSchema(ctx context.Context, d *manifest.Document) *item {
	i := &item{Document: d, object: d.Object.DeepCopy(), name: title(d.Object), isUnchecked: true}
	gvk := d.Object.GroupVersionKind()
	if i.kind = c.kinds[gvk]; i.kind == nil {
		i.addFinding(LevelError, RuleFields, "kind", fmt.Sprintf("there is no %s in %s; this version has %s", gvk.Kind, gvk.GroupVersion(), c.kinds))
		return i
	}
	for _, r := range d.Duplicates {
		i.addFinding(LevelError, RuleFields, r.Field, fmt.Sprintf("key %q already set in map", r.Key))
		i.findings[len(i.findings)-1].Position = r.Position
	}
	unknown, err := i.decode(i.object)
	if err != nil {
		i.addFinding(LevelError, RuleFields, "metadata", err.Error())
	}
	for _, path := range unknown {
		i.addFinding(LevelError, RuleFields, path, fmt.Sprintf("unknown field %q", path))
		if ours, found := hpaFields[path]; found && i.Kind == autoScalerKind {
			i.addFinding(LevelNote, RuleFields, path, "this is a field of an HPA; in an AutoScaler, use "+ours)
		}
	}
	if err != nil {
		return i
	}
	if n := countValues(i.object.Object["spec"]); n > maxValues {
		i.addFinding(LevelError, RuleSchema, "spec", fmt.Sprintf("the spec has %d fields and items, and was not checked; a valid one has far fewer than %d", n, maxValues))
		return i
	}
	c.mutate(ctx, i)
	i.prepareForCreate(i.object)
	if prefix := i.object.GetGenerateName(); i.object.GetName() == "" && prefix != "" {
		i.object.SetName(c.generateName(i.object.GetNamespace(), prefix))
	}
	errs := i.validate(ctx, i.object)
	i.addErrors(RuleSchema, invalidError(i, errs))
	skipsRules := slices.ContainsFunc(errs, isOversized)
	if skipsRules {
		i.addFinding(LevelNote, RuleSchema, "", rulesSkipped)
	}
	i.isUnchecked = skipsRules || i.object.Object["spec"] == nil
	return i
}

// rulesSkipped is the API server's message, which it returns as an error of the object.
const rulesSkipped = "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation"

// hpaFields maps the fields that users copy from an HPA to their counterparts.
var hpaFields = map[string]string{
	"spec.scaleTargetRef":                                "spec.targetRef",
	"spec.targetCPUUtilizationPercentage":                "a Resource metric in spec.metrics",
	"spec.behavior.scaleUp.stabilizationWindowSeconds":   "spec.behavior.scaleUpStabilizationSeconds",
	"spec.behavior.scaleDown.stabilizationWindowSeconds": "spec.behavior.scaleDownStabilizationSeconds",
	"spec.behavior.scaleUp.tolerance":                    "spec.behavior.toleranceUp",
	"spec.behavior.scaleDown.tolerance":                  "spec.behavior.toleranceDown",
}

// maxValues limits schema validation, which is quadratic in the number of errors. The largest valid object has
// half as many values.
const maxValues = 3000

func countValues(v any) int {
	n := 1
	switch v := v.(type) {
	case map[string]any:
		for _, child := range v {
			n += countValues(child)
		}
	case []any:
		for _, child := range v {
			n += countValues(child)
		}
	}
	return n
}

// String lists kinds.
func (k kinds) String() string {
	names := map[string]bool{}
	for gvk := range k {
		names[gvk.Kind] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(names)), ", ") + " in " + v1alpha1.GroupVersion.String()
}

// mutate runs the mutating webhook. Its warnings explain the schema's errors.
func (c *checker) mutate(ctx context.Context, i *item) {
	if i.Kind != autoScalerKind {
		return
	}
	text, err := json.Marshal(i.object.Object)
	if err == nil {
		response := c.defaulter.Handle(ctx, request(text))
		i.addWarnings(RuleAdmission, response.Warnings)
		err = applyResponse(response, text, i.object)
	}
	i.addErrors(RuleAdmission, err)
	i.applyDefaults(i.object)
}

// invalidError wraps errs as the API server does.
func invalidError(i *item, errs field.ErrorList) error {
	if len(errs) == 0 {
		return nil
	}
	return apierrors.NewInvalid(i.GroupKind(), i.object.GetName(), errs)
}

// addErrors adds a finding for each cause of err, unless an earlier step has rejected the same field.
func (i *item) addErrors(rule Rule, err error) {
	rejected := map[string]bool{}
	for _, f := range i.findings {
		if f.Level == LevelError && f.Rule != RuleFields && rule != RuleServer && f.Field != "" {
			rejected[f.Field] = true
		}
	}
	for _, f := range causes(err) {
		if isRejected(f.Field, rejected) {
			continue
		}
		if rule == RuleServer && strings.Contains(f.Message, rulesSkipped) {
			i.addFinding(LevelNote, rule, "", rulesSkipped)
			continue
		}
		i.addFinding(LevelError, rule, f.Field, f.Message)
	}
}

// isRejected reports whether a field or its parent is in rejected. A rule on all of spec says nothing about its fields.
func isRejected(path string, rejected map[string]bool) bool {
	for end := len(path); end > len("spec"); end = strings.LastIndexAny(path[:end], ".[") {
		if rejected[path[:end]] {
			return true
		}
	}
	return false
}

// causes returns findings with only Field and Message set.
func causes(err error) []Finding {
	if err == nil {
		return nil
	}
	var status apierrors.APIStatus
	var all []Finding
	if errors.As(err, &status) && status.Status().Details != nil {
		for _, cause := range status.Status().Details.Causes {
			path := cause.Field
			if path == "<nil>" {
				path = ""
			}
			all = append(all, Finding{Field: path, Message: cause.Message})
		}
	}
	if len(all) == 0 {
		all = []Finding{{Message: err.Error()}}
	}
	var split []Finding
	for _, f := range all {
		split = append(split, splitStrictError(f)...)
	}
	return split
}

const strictDecoding = "strict decoding error: "

var strictFieldPattern = regexp.MustCompile(`(?:unknown|duplicate) field "([^"]*)"`)

// splitStrictError splits a strict decoding error into one finding per field. For a patch, it first strips the quoted
// object.
func splitStrictError(f Finding) []Finding {
	if rest, whole := strings.CutPrefix(f.Message, "Invalid value: "); whole && f.Field == "patch" {
		if value, err := strconv.QuotedPrefix(rest); err == nil {
			f = Finding{Message: strings.TrimPrefix(rest[len(value):], ": ")}
		}
	}
	var all []Finding
	if at := strings.LastIndex(f.Message, strictDecoding); at >= 0 {
		for _, m := range strictFieldPattern.FindAllStringSubmatch(f.Message[at:], -1) {
			all = append(all, Finding{Field: m[1], Message: m[0]})
		}
	}
	if len(all) == 0 {
		return []Finding{f}
	}
	return all
}
