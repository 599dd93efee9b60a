// Package day describes what happens to one service, and plays that under an autoscaler. The same day runs in virtual
// time in test/suites/hpa/days, and on a real API server in test/suites/twin. Its pods are those of test/env/podmodel.
package day

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// Day is a workload, what happens to it, and what its autoscaler should do. Its times count from the autoscaler's
// creation, when the initial pods have long been running.
type Day struct {
	Name string
	// Kind defaults to Deployment.
	Kind     Kind
	Replicas int32
	Strategy Strategy
	Pod      Pod
	App      podmodel.Application
	// Load is the number of cores that all pods need together at the start.
	Load float64
	// Noise is the largest share by which the load deviates. The deviation changes every 20 seconds.
	Noise float64

	// Bounds default to 2 and 60. To scale to zero, an AutoScaler needs an Edit.
	Bounds Bounds
	// Metrics default to 60% of the requested CPU.
	Metrics []Metric
	ScaleUp *autoscalingv2.HPAScalingRules
	// Edit sets fields that only an AutoScaler has.
	Edit func(*v1alpha1.AutoScaler)
	// Phase is the time from a sample of metrics-server to the autoscaler's creation.
	Phase time.Duration
	Lag   Lag

	// Steps run one after another, once the autoscaler has read its metrics.
	Steps []Step
	// Length is when the day ends, unless its steps take longer. Without it, the day ends when the count has settled.
	Length time.Duration

	// A day is judged by Want, by Check, or by both.
	Want  Expectation
	Check func(t *testing.T, ours, hpa *Result)
}

// Bounds are minReplicas and maxReplicas.
type Bounds struct{ Min, Max int32 }

// Lag delays watches. It applies only in virtual time.
type Lag struct {
	// Status is how late the workload's controller sees its pods, and so how far the workload's status is behind.
	Status time.Duration
	// Spec is how late that controller sees the workload, and so how far observedGeneration is behind.
	Spec time.Duration
	// Watch is how late the autoscaler sees any object.
	Watch time.Duration
}

// String lists the fields that are set.
func (d Day) String() string { return describe(reflect.ValueOf(d)) }

func describe(v reflect.Value) string {
	if v.Kind() != reflect.Struct {
		return fmt.Sprint(v)
	}
	var parts []string
	for field, value := range v.Fields() {
		if field.IsExported() && !value.IsZero() && value.Kind() != reflect.Func && field.Type != reflect.TypeFor[Expectation]() {
			parts = append(parts, field.Name+": "+describe(value))
		}
	}
	return "{" + strings.Join(parts, ", ") + "}"
}

// Judge compares what the operator and the HPA did with what the day expects.
func (d Day) Judge(t *testing.T, ours, hpa *Result) {
	t.Helper()
	if d.Want.final == 0 && d.Check == nil {
		t.Fatal("the day expects nothing; set Want or Check")
	}
	if d.Want.final > 0 {
		d.Want.check(t, ours, hpa)
	}
	if d.Check != nil {
		d.Check(t, ours, hpa)
	}
}
