package main

import (
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/simulate/hpa"
)

// autoscaler has default settings and a target of 1.
type autoscaler struct {
	name string
	new  func(readyAfter time.Duration) (simulate.Autoscaler, error)
}

var autoscalers = []autoscaler{
	{"HPA", func(time.Duration) (simulate.Autoscaler, error) { return kubernetes() }},
	{"AutoScaler", func(time.Duration) (simulate.Autoscaler, error) { return policy(), nil }},
	{"AutoScaler with forecast", func(readyAfter time.Duration) (simulate.Autoscaler, error) { return policy().Forecast(readyAfter), nil }},
}

const (
	minReplicas, maxReplicas = 1, 1000
	metric                   = "load"
)

// policy is an AutoScaler without a behavior, as the operator runs it. Its target is 1.
func policy() *simulate.Policy {
	a := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{
		MinReplicas: minReplicas, MaxReplicas: maxReplicas, Metrics: []v1alpha1.MetricSpec{{Name: metric, TargetPerReplica: "1"}},
	}}
	v1alpha1.Default(a, v1alpha1.Defaults{})
	return simulate.NewPolicy(a, make([]*v1alpha1.MetricProfile, 1), []int{0})
}

// kubernetes is an HPA without a behavior, as its controller runs it.
func kubernetes() (simulate.Autoscaler, error) {
	algorithm, err := hpa.New(hpa.Spec(minReplicas, maxReplicas, []hpa.Metric{{Name: metric, Target: resource.MustParse("1")}}))
	if err != nil {
		return nil, err
	}
	return simulate.NewKubernetes(algorithm, minReplicas, maxReplicas, []int{0}), nil
}
