package history

import (
	"errors"
	"fmt"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// Capacity is one value of --capacity.
type Capacity struct {
	// Text is the value as it was given.
	Text string
	// Metric is empty if the value names none.
	Metric string
	Value  float64
	// IsPercent is true for a share of the CPU request, and false for a load in the unit of the target.
	IsPercent bool
}

// Capacities are the values of --capacity. A later one overrides an earlier one.
type Capacities []Capacity

// Set implements pflag.Value.
func (f *Capacities) Set(text string) (err error) {
	c, amount := Capacity{Text: text}, text
	if metric, load, isNamed := strings.Cut(text, "="); isNamed {
		c.Metric, amount = metric, load
	}
	amount, c.IsPercent = strings.CutSuffix(amount, "%")
	if c.Value, err = v1alpha1.ParsePositiveDecimal(amount); err != nil {
		return errors.New("write a share of the CPU request such as 80%, or a load above 0 such as 250 or requests=250")
	}
	*f = append(*f, c)
	return nil
}

// String implements pflag.Value.
func (f *Capacities) String() string { return strings.Join(f.GetSlice(), ",") }

// GetSlice returns the values as they were given.
func (f *Capacities) GetSlice() []string {
	var texts []string
	for _, c := range *f {
		texts = append(texts, c.Text)
	}
	return texts
}

// Type implements pflag.Value.
func (*Capacities) Type() string { return "stringArray" }

// FirstLoad returns the first value that is a load instead of a share of the request, or "".
func (f *Capacities) FirstLoad() string {
	for _, c := range *f {
		if !c.IsPercent {
			return c.Text
		}
	}
	return ""
}

// MetricCapacity is a metric that --capacity may apply to.
type MetricCapacity struct {
	Name  string
	Usage Usage
	// Request is that of CPU, in cores.
	Request float64
	// Apply sets Given to the value that applies, if any, and Load to that value in the unit of the metric's target.
	Given *Capacity
	Load  float64
}

// Apply sets the capacities of an autoscaler's metrics. It applies all values, and returns an error for the first one
// that fits no metric.
func (f *Capacities) Apply(metrics []MetricCapacity) (err error) {
	for _, c := range *f {
		isUsed := false
		for i := range metrics {
			if load := c.loadFor(&metrics[i], len(metrics) == 1); load > 0 {
				metrics[i].Given, metrics[i].Load, isUsed = &c, load, true
			}
		}
		if !isUsed && err == nil {
			err = c.unused(metrics)
		}
	}
	return err
}

// loadFor returns 0 if the capacity does not apply to the metric. isOnly says that the autoscaler has no other metric.
func (c *Capacity) loadFor(m *MetricCapacity, isOnly bool) float64 {
	isCPU, isMeant := m.Usage.Resource == v1alpha1.ResourceCPU, c.Metric == m.Name || c.Metric == "" && isOnly
	switch {
	case !isMeant && (c.Metric != "" || !c.IsPercent || !isCPU):
		return 0
	case !c.IsPercent || m.Usage.IsRelative:
		return c.Value
	case isCPU:
		return c.Value / 100 * m.Request
	}
	return 0
}

// unused returns the error for a capacity that applies to none of the metrics.
func (c *Capacity) unused(metrics []MetricCapacity) error {
	var names []string
	for _, m := range metrics {
		names = append(names, m.Name)
	}
	fix := "write METRIC=LOAD, with one of the metrics " + strings.Join(names, ", ")
	if c.IsPercent {
		return fmt.Errorf("--capacity %s is a share of the CPU request, but there is no such CPU metric, or the request is not known; %s", c.Text, fix)
	}
	return fmt.Errorf("--capacity %s: %s", c.Text, fix)
}
