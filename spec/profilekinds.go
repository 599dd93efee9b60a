package spec

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

const (
	// kindPlaceholder stands for the workload's kind, but only in a profile with targetKinds. Any other
	// profile may have a parameter of this name.
	kindPlaceholder = "target_kind"

	defaultKind v1alpha1.KindName = "Deployment"
)

func targetKind(a *v1alpha1.AutoScaler) v1alpha1.KindName {
	return cmp.Or(v1alpha1.KindName(a.Spec.TargetRef.Kind), defaultKind)
}

// setsKind reports whether the operator supplies the value of $target_kind.
func setsKind(s *v1alpha1.MetricProfileSpec) bool { return len(s.TargetKinds) > 0 }

// kindProblem explains why a kind of workload may not use a profile. It is empty if it may.
func kindProblem(p *v1alpha1.MetricProfile, kind v1alpha1.KindName) string {
	s := &p.Spec
	switch {
	case slices.Contains(s.TargetKinds, kind), slices.Contains(s.TargetKinds, v1alpha1.AllKinds):
		return ""
	case setsKind(s):
		return fmt.Sprintf("MetricProfile %q is for the kinds %v; use another profile, or ask its administrator to add %s to its targetKinds", p.Name, s.TargetKinds, kind)
	case kind != defaultKind && selectsByName(s):
		return fmt.Sprintf("MetricProfile %q selects series by the workload's name, so it could return those of a Deployment; "+
			"if its queries suit a %s, ask its administrator to set its targetKinds to [Deployment, %[2]s]", p.Name, kind)
	}
	return ""
}

func selectsByName(s *v1alpha1.MetricProfileSpec) bool {
	return s.Series == v1alpha1.SeriesPerTarget || slices.Contains(placeholdersOf(s), "$target")
}

// ownParameters are the parameters whose values an AutoScaler supplies. They exclude the declaration
// of target_kind, which the chart's stored profiles can have.
func ownParameters(s *v1alpha1.MetricProfileSpec) []v1alpha1.ProfileParameter {
	if !setsKind(s) {
		return s.Parameters
	}
	return slices.DeleteFunc(slices.Clone(s.Parameters), isKindParameter)
}

func isKindParameter(p v1alpha1.ProfileParameter) bool { return p.Name == kindPlaceholder }

// kindParameterErrors keeps targetKinds from taking over a parameter that means something else.
func kindParameterErrors(path *field.Path, s *v1alpha1.MetricProfileSpec) field.ErrorList {
	i := slices.IndexFunc(s.Parameters, isKindParameter)
	if !setsKind(s) || i < 0 {
		return nil
	}
	const deployment = v1alpha1.ParameterValue(defaultKind)
	if p := s.Parameters[i]; p.Default == deployment && slices.Equal(p.Values, []v1alpha1.ParameterValue{deployment}) {
		return nil
	}
	return field.ErrorList{field.Invalid(path.Index(i).Child("name"), kindPlaceholder,
		"the operator sets $target_kind in a profile with targetKinds; rename or remove the parameter")}
}
