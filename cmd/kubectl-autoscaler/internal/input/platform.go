package input

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/installation"
)

// Admission has the operator's checks. They are passed in because package check imports this one.
type Admission struct {
	// Defaults parses the operator's configuration.
	Defaults func(*installation.Installation) (v1alpha1.Defaults, v1alpha1.Limits, error)
	// Validate checks an object against its CRD's schema.
	Validate func(ctx context.Context, obj any) field.ErrorList
}

// PlatformFlags say how the operator is installed.
type PlatformFlags struct {
	config        string
	labelMatchers []string
}

// AddFlags registers --config and --prometheus-label.
func (f *PlatformFlags) AddFlags(flags *pflag.FlagSet) {
	cli.OneFileVar(flags, &f.config, "config", "Helm values of the operator's chart, or its configuration file, for the defaults, limits and label matchers.")
	flags.StringArrayVar(&f.labelMatchers, "prometheus-label", nil, "Label to add to the queries for CPU and memory, such as cluster=eu, if Prometheus has several clusters. Can be repeated.")
}

var labelMatcher = regexp.MustCompile(`^([a-zA-Z_][a-zA-Z0-9_]*)=(.+)$`)

// Read returns the operator's defaults and the chart's profiles, with the changes of the flags.
func (f *PlatformFlags) Read(ctx context.Context, admission *Admission) (*decode.Platform, error) {
	in, err := installation.Read(f.config)
	if err != nil {
		return nil, err
	}
	if in.Profiles.LabelMatchers == nil {
		in.Profiles.LabelMatchers = map[string]string{}
	}
	for _, text := range f.labelMatchers {
		parts := labelMatcher.FindStringSubmatch(text)
		if parts == nil {
			return nil, fmt.Errorf("--prometheus-label %q: write a label and its value, as in cluster=eu", text)
		}
		in.Profiles.LabelMatchers[parts[1]] = strings.Trim(parts[2], `"`)
	}
	p := &decode.Platform{Validate: func(obj any) field.ErrorList { return admission.Validate(ctx, obj) }}
	if p.ChartProfiles, err = in.ChartProfiles(); err != nil {
		return nil, err
	}
	p.Defaults, p.Limits, err = admission.Defaults(in)
	return p, err
}
