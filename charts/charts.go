// Package charts gives Go programs the Helm chart's default values and MetricProfiles.
package charts

import (
	_ "embed" // for go:embed
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

//go:embed autoscale-operator/files/metricprofiles.yaml
var profileSpecs []byte

//go:embed autoscale-operator/values.yaml
var defaultValues string

// DefaultValues returns the chart's values.yaml.
func DefaultValues() []byte { return []byte(defaultValues) }

// defaultEndpoint is the name of the first endpoint in the chart's default values.
const defaultEndpoint = "main"

// MetricProfiles returns the profiles that metricProfiles.enabled creates with default values, sorted
// by name. The defaults of the CRD's schema are not applied.
func MetricProfiles() ([]*v1alpha1.MetricProfile, error) {
	var specs map[string]v1alpha1.MetricProfileSpec
	if err := yaml.UnmarshalStrict(profileSpecs, &specs); err != nil {
		return nil, fmt.Errorf("reading the chart's MetricProfiles: %w", err)
	}
	var profiles []*v1alpha1.MetricProfile
	for _, name := range slices.Sorted(maps.Keys(specs)) {
		profile := &v1alpha1.MetricProfile{
			TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "MetricProfile"},
			ObjectMeta: metav1.ObjectMeta{Name: name},
			Spec:       specs[name],
		}
		profile.Spec.Endpoint = defaultEndpoint
		profiles = append(profiles, profile)
	}
	return profiles, nil
}
