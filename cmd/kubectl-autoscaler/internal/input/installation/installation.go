// Package installation reads the file of --config, which is either the chart's values or the operator's
// configuration, and knows the MetricProfiles that the chart installs.
package installation

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/charts"
	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
)

// subchartKey is where the values of a parent chart have ours.
const subchartKey = "autoscale-operator"

// Installation describes how the operator is installed. The zero value stands for an unknown installation.
type Installation struct {
	Path string
	// Config is the text of the operator's configuration file.
	Config []byte
	// IsValues is true if the file has Helm values. Only then is Profiles known.
	IsValues bool
	Profiles ProfileValues
}

// ProfileValues are the chart's values under metricProfiles.
type ProfileValues struct {
	Enabled       bool              `yaml:"enabled"`
	LabelMatchers map[string]string `yaml:"labelMatchers"`
}

// values is a map of Helm values. They have no Go type, because Helm merges them key by key.
type values = map[any]any

// defaultValues are parsed once, and must not be changed.
var defaultValues = sync.OnceValues(func() (defaults values, err error) {
	err = yaml.Unmarshal(charts.DefaultValues(), &defaults)
	return defaults, err
})

// Read returns an unknown installation if path is empty.
func Read(path string) (*Installation, error) {
	if path == "" {
		return &Installation{}, nil
	}
	text, err := yamlinput.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if err := yamlinput.CheckSingle(text); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	in := &Installation{Path: path, Config: text}
	defaults, err := defaultValues()
	if err != nil {
		return nil, fmt.Errorf("the chart's default values: %w", err)
	}
	var given values
	_ = yaml.Unmarshal(text, &given) // the parser of the configuration reports a document that is not a map
	own, isSubchart := given[subchartKey].(values)
	if isSubchart {
		given = own
	}
	// The two formats have no top-level key in common.
	in.IsValues = isSubchart || slices.ContainsFunc(slices.Collect(maps.Keys(given)), func(key any) bool { return defaults[key] != nil })
	if !in.IsValues {
		return in, nil
	}
	if err := in.setValues(merge(defaults, given)); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return in, nil
}

func (in *Installation) setValues(all values) (err error) {
	// The operator has default managers, which a null in the values turns off too.
	if config, ok := all["config"].(values); ok && config["managers"] == nil {
		config["managers"] = []string{}
	}
	if in.Config, err = yaml.Marshal(all["config"]); err != nil {
		return err
	}
	profiles, err := yaml.Marshal(all["metricProfiles"])
	if err != nil || yaml.Unmarshal(profiles, &in.Profiles) != nil {
		return fmt.Errorf("metricProfiles: enabled must be true or false, and labelMatchers a map of labels, but it is %q", profiles)
	}
	return nil
}

// merge overrides a copy of defaults as Helm does: maps are merged, null removes a key, and all else is replaced.
func merge(defaults, given values) values {
	defaults = maps.Clone(defaults)
	for key, value := range given {
		below, isMap := value.(values)
		defaultsBelow, hasDefaults := defaults[key].(values)
		switch {
		case value == nil:
			delete(defaults, key)
		case isMap && hasDefaults:
			defaults[key] = merge(defaultsBelow, below)
		default:
			defaults[key] = value
		}
	}
	return defaults
}

// LacksChartProfiles reports whether the chart's MetricProfiles are known not to be installed.
func (in *Installation) LacksChartProfiles() bool { return in.IsValues && !in.Profiles.Enabled }

// chartProfiles are parsed once, which takes longer than checking a few objects.
var chartProfiles = sync.OnceValues(charts.MetricProfiles)

// ChartProfiles returns the chart's MetricProfiles by name, installed or not. Their totals have the label matchers.
func (in *Installation) ChartProfiles() (map[string]*v1alpha1.MetricProfile, error) {
	profiles, err := chartProfiles()
	if err != nil {
		return nil, err
	}
	const namespaceMatcher = "namespace=$namespace"
	matchers := []string{namespaceMatcher}
	for _, label := range slices.Sorted(maps.Keys(in.Profiles.LabelMatchers)) {
		matchers = append(matchers, fmt.Sprintf("%s=%+q", label, in.Profiles.LabelMatchers[label]))
	}
	byName := map[string]*v1alpha1.MetricProfile{}
	for _, p := range profiles {
		p = p.DeepCopy()
		p.Spec.Query = strings.ReplaceAll(p.Spec.Query, namespaceMatcher, strings.Join(matchers, ", "))
		byName[p.Name] = p
	}
	return byName, nil
}
