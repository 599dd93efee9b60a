package recommend

import (
	"errors"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/human"
)

// optionalDuration is a flag for which 0 differs from not being set.
type optionalDuration struct{ value *time.Duration }

// Set implements pflag.Value.
func (d *optionalDuration) Set(text string) error {
	value, err := time.ParseDuration(text)
	if err != nil || value < 0 {
		return errors.New("write a duration such as 90s or 5m")
	}
	d.value = &value
	return nil
}

// String implements pflag.Value.
func (d *optionalDuration) String() string {
	if d.value == nil {
		return ""
	}
	return human.Duration(*d.value)
}

// Type implements pflag.Value.
func (*optionalDuration) Type() string { return "duration" }

func (d *optionalDuration) exceeds(limit time.Duration) bool {
	return d.value != nil && *d.value > limit
}

// capacity is one value of --capacity.
type capacity struct {
	text string
	// metric is empty if the value names none.
	metric string
	value  float64
	// isPercent is true for a share of the CPU request, and false for a load in the unit of the target.
	isPercent bool
}

// capacityFlags are the values of --capacity. A later one overrides an earlier one.
type capacityFlags []capacity

// Set implements pflag.Value.
func (f *capacityFlags) Set(text string) (err error) {
	c, amount := capacity{text: text}, text
	if metric, load, isNamed := strings.Cut(text, "="); isNamed {
		c.metric, amount = metric, load
	}
	amount, c.isPercent = strings.CutSuffix(amount, "%")
	if c.value, err = v1alpha1.ParsePositiveDecimal(amount); err != nil {
		return errors.New("write a share of the CPU request such as 80%, or a load above 0 such as 250 or requests=250")
	}
	*f = append(*f, c)
	return nil
}

// String implements pflag.Value.
func (f *capacityFlags) String() string {
	var texts []string
	for _, c := range *f {
		texts = append(texts, c.text)
	}
	return strings.Join(texts, ",")
}

// Type implements pflag.Value.
func (*capacityFlags) Type() string { return "stringArray" }
