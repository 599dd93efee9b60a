package spec

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

func TestTheTimesOfSchedulesArePartOfTheValidation(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*v1alpha1.AutoScaler)
		want   []string
	}{
		"usual ones":  {func(*v1alpha1.AutoScaler) {}, nil},
		"a zone":      {func(a *v1alpha1.AutoScaler) { a.Spec.Schedules[0].TimeZone = "Europe/Berlin" }, nil},
		"a bad start": {func(a *v1alpha1.AutoScaler) { a.Spec.Schedules[1].Start = "@daily" }, []string{`spec.schedules[1].start: Invalid value: "@daily": parser does not accept descriptors`}},
		"a day of no year": {func(a *v1alpha1.AutoScaler) { a.Spec.Schedules[1].Start = "0 0 30 2 *" }, []string{
			`spec.schedules[1].start: Invalid value: "0 0 30 2 *": names a date that does not exist, so the schedule would never start`}},
		"a bad zone": {func(a *v1alpha1.AutoScaler) { a.Spec.Schedules[0].TimeZone = "Berlin" }, []string{
			`spec.schedules[0].timeZone: Invalid value: "Berlin": is not a time zone of the IANA database, such as "Europe/Berlin" or "UTC"`}},
		"all of them, after what else is wrong": {func(a *v1alpha1.AutoScaler) {
			a.Spec.MaxReplicas = 1001
			a.Spec.Schedules[0].Start, a.Spec.Schedules[0].TimeZone, a.Spec.Schedules[1].Start = "x", "y", "z"
		}, []string{"spec.maxReplicas", "spec.schedules[0].start", "spec.schedules[0].timeZone", "spec.schedules[1].start"}},
		"an undecodable object": {func(a *v1alpha1.AutoScaler) { a.DecodeError = "maxReplicas is no number" }, []string{"spec: Invalid value"}},
	} {
		t.Run(name, func(t *testing.T) {
			a := scheduled(daily("a", floorOf(3)), daily("b", capOf(30)))
			tc.change(a)

			errs := ValidateAutoScaler(a, v1alpha1.DefaultLimits)

			require.Len(t, errs, len(tc.want), "%v", errs)
			for i, err := range errs {
				assert.Contains(t, err.Error(), tc.want[i])
				assert.Less(t, len(err.Error()), 500)
			}
		})
	}
}

func TestFC14_AStoredSpecPastTheSchemaIsInvalid(t *testing.T) {
	for name, change := range map[string]func(*v1alpha1.AutoScalerSpec){
		"a negative minimum":      func(s *v1alpha1.AutoScalerSpec) { s.MinReplicas = -1 },
		"no metrics":              func(s *v1alpha1.AutoScalerSpec) { s.Metrics, s.Schedules = nil, nil },
		"an exponent in a target": func(s *v1alpha1.AutoScalerSpec) { s.Metrics[0].TargetPerReplica = "1e3" },
		"a negative window": func(s *v1alpha1.AutoScalerSpec) {
			s.Behavior = &v1alpha1.Behavior{ScaleDownStabilizationSeconds: number(-1)}
		},
		"an invalid schedule": func(s *v1alpha1.AutoScalerSpec) { s.Schedules[0].Start = "@daily" },
	} {
		a := scheduled(daily("a", floorOf(3)))
		require.NoError(t, ValidateStored(a))
		change(&a.Spec)
		assert.Error(t, ValidateStored(a), name)
	}
	a := scheduled()
	a.Spec.MaxReplicas = 50000
	assert.True(t, IsValid(a), "the platform's limit was lowered")
}
