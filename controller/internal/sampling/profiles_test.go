package sampling

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestWhatIsWrongWithAProfileIsLookedAtOncePerGeneration(t *testing.T) {
	var v Validations
	p := builders.MakeMetricProfile("total").Obj()
	p.UID, p.Generation = "one", 1
	assert.Empty(t, v.validate(p))

	p.Spec.Query = "sum("
	assert.Empty(t, v.validate(p), "the same generation is the same query")
	p.Generation = 2
	assert.Contains(t, v.validate(p), "spec.query")

	p.Spec.Query = builders.MakeMetricProfile("total").Obj().Spec.Query
	assert.NotEmpty(t, v.validate(p))
	p.UID = "two"
	assert.Empty(t, v.validate(p), "another profile of the name")
	v.delete("total")
	assert.Empty(t, v.byName)
}

func TestAParameterErrorIsNotTheProfiles(t *testing.T) {
	p := builders.MakeMetricProfile("total").Obj()
	parameters := &spec.ParameterError{Errs: field.ErrorList{field.Required(field.NewPath("spec"), "queue")}}
	assert.Equal(t, v1alpha1.ReasonParametersInvalid, queryError(p, parameters).Reason)
	assert.Equal(t, v1alpha1.ReasonProfileInvalid, queryError(p, errors.New("spec.query: bad")).Reason)
}
