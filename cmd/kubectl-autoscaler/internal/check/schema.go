package check

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	apiservervalidation "k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/api/operation"
	metavalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"

	"example.com/platform/autoscale-operator/config/crd"
)

// kinds has the served versions of the embedded CRDs.
type kinds map[schema.GroupVersionKind]*kind

// kind defaults, prunes and validates objects with the API server's packages, in the same order.
type kind struct {
	schema.GroupVersionKind
	namespaced, hasStatus bool
	structural            *structuralschema.Structural
	values                apiservervalidation.SchemaValidator
	rules                 *cel.Validator
}

// loadKinds compiles the CRDs once.
var loadKinds = sync.OnceValues(func() (kinds, error) {
	definitions, err := crd.Definitions()
	if err != nil {
		return nil, err
	}
	all := kinds{}
	for _, d := range definitions {
		for i := range d.Spec.Versions {
			if !d.Spec.Versions[i].Served {
				continue
			}
			k, err := newKind(d, &d.Spec.Versions[i])
			if err != nil {
				return nil, fmt.Errorf("CRD %s: %w", d.Name, err)
			}
			all[k.GroupVersionKind] = k
		}
	}
	return all, nil
})

func newKind(d *apiextensionsv1.CustomResourceDefinition, v *apiextensionsv1.CustomResourceDefinitionVersion) (*kind, error) {
	var internal apiextensions.CustomResourceValidation
	if err := apiextensionsv1.Convert_v1_CustomResourceValidation_To_apiextensions_CustomResourceValidation(v.Schema, &internal, nil); err != nil {
		return nil, err
	}
	structural, err := structuralschema.NewStructural(internal.OpenAPIV3Schema)
	if err != nil {
		return nil, err
	}
	if err := defaulting.PruneDefaults(structural); err != nil {
		return nil, err
	}
	values, _, err := apiservervalidation.NewSchemaValidator(internal.OpenAPIV3Schema)
	if err != nil {
		return nil, err
	}
	return &kind{
		GroupVersionKind: schema.GroupVersionKind{Group: d.Spec.Group, Version: v.Name, Kind: d.Spec.Names.Kind},
		namespaced:       d.Spec.Scope == apiextensionsv1.NamespaceScoped,
		hasStatus:        v.Subresources != nil && v.Subresources.Status != nil,
		structural:       structural, values: values,
		rules: cel.NewValidator(structural, true, celconfig.PerCallLimit),
	}, nil
}

func (k *kind) applyDefaults(u *unstructured.Unstructured) {
	defaulting.Default(u.Object, k.structural)
}

// decode prunes unknown fields and returns their paths. It fails on malformed metadata.
func (k *kind) decode(u *unstructured.Unstructured) (unknown []string, err error) {
	k.applyDefaults(u)
	meta, found, unknown, err := objectmeta.GetObjectMetaWithOptions(u.Object, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	if err != nil {
		return nil, err
	}
	unknown = append(unknown, pruning.PruneWithOptions(u.Object, k.structural, true, structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})...)
	defaulting.PruneNonNullableNullsWithoutDefaults(u.Object, k.structural)
	invalid, more := objectmeta.CoerceWithOptions(nil, u.Object, k.structural, false, objectmeta.CoerceOptions{ReturnUnknownFieldPaths: true})
	if invalid != nil {
		return nil, invalid
	}
	u.SetGroupVersionKind(k.GroupVersionKind)
	if found {
		err = objectmeta.SetObjectMeta(u.Object, meta)
	}
	return append(unknown, more...), err
}

// prepareForCreate resets the fields that a client cannot set on create.
func (k *kind) prepareForCreate(u *unstructured.Unstructured) {
	if k.hasStatus {
		delete(u.Object, "status")
	}
	if !k.namespaced {
		u.SetNamespace("")
	}
	u.SetGeneration(1)
}

// validate checks the schema and its CEL rules. It removes the fields that have the wrong type, so that the remaining
// ones can be checked further.
func (k *kind) validate(ctx context.Context, u *unstructured.Unstructured) field.ErrorList {
	var meta metav1.ObjectMeta
	if written, ok := u.Object["metadata"].(map[string]any); ok {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(written, &meta); err != nil {
			return field.ErrorList{field.Invalid(field.NewPath("metadata"), field.OmitValueType{}, err.Error())}
		}
	}
	errs := metavalidation.ValidateObjectMetaDeclaratively(ctx, operation.Create, &meta, nil, k.namespaced, metavalidation.NameIsDNSSubdomain, field.NewPath("metadata"), true)
	errs = append(errs, apiservervalidation.ValidateCustomResource(nil, u.Object, k.values)...)
	errs = append(errs, objectmeta.Validate(ctx, nil, u.Object, k.structural, false)...)
	errs = append(errs, listtype.ValidateListSetsAndMaps(nil, k.structural, u.Object)...)
	sortErrors(errs)
	if slices.ContainsFunc(errs, isOversized) {
		return errs
	}
	// The rules come first, because they would report a removed field as missing.
	ruleErrs := k.validateRules(ctx, u, errs)
	sortErrors(ruleErrs)
	for _, err := range errs {
		if err.Type == field.ErrorTypeTypeInvalid {
			removeField(u.Object, err.Field)
		}
	}
	return append(errs, ruleErrs...)
}

// sortErrors gives the same order in each run. The validators walk maps.
func sortErrors(errs field.ErrorList) {
	slices.SortFunc(errs, func(a, b *field.Error) int { return strings.Compare(a.Error(), b.Error()) })
}

// isOversized reports an error after which the cost of the CEL rules has no bound.
func isOversized(err *field.Error) bool {
	return err.Type == field.ErrorTypeTooLong || err.Type == field.ErrorTypeTooMany
}

// validateRules evaluates the CEL rules. Unlike the API server it also does so if a field is missing or has the wrong
// type, and then leaves out the errors that merely follow from that.
func (k *kind) validateRules(ctx context.Context, u *unstructured.Unstructured, known field.ErrorList) field.ErrorList {
	errs, _ := k.rules.Validate(ctx, nil, k.structural, u.Object, nil, celconfig.RuntimeCELCostBudget)
	blocking := slices.DeleteFunc(slices.Clone(known), func(err *field.Error) bool {
		return err.Type != field.ErrorTypeNotSupported && err.Type != field.ErrorTypeRequired && err.Type != field.ErrorTypeTypeInvalid
	})
	if len(blocking) == 0 {
		return errs
	}
	return slices.DeleteFunc(errs, func(err *field.Error) bool {
		isNear := func(cause *field.Error) bool { return isWithin(cause.Field, err.Field) }
		return strings.Contains(err.Detail, "evaluating rule") || strings.Contains(err.Detail, "for rule:") || slices.ContainsFunc(blocking, isNear)
	})
}

// Schema validates one of the operator's objects against its CRD's schema.
func Schema(ctx context.Context, obj any) field.ErrorList {
	all, err := loadKinds()
	if err != nil {
		return field.ErrorList{field.InternalError(nil, err)}
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	if err != nil {
		return field.ErrorList{field.InternalError(nil, err)}
	}
	u := &unstructured.Unstructured{Object: fields}
	return all[u.GroupVersionKind()].validate(ctx, u)
}
