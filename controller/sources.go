package controller

import (
	"context"

	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/metrics/kubemetrics"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

type (
	// Sampler sends the queries of AutoScalers and keeps their samples, so that no worker waits for the network.
	Sampler = sampling.Sampler[prometheus.MetricQuery]
	// Source samples metrics that have no MetricProfile. [SourceOf] implements it.
	Source = sampling.Source
	// SourceOf is all that the controller needs to know about some types of metrics.
	SourceOf[Query any] = sampling.SourceOf[Query]
)

// PodSource knows the pods of workloads. [kubepods.Cache] documents the methods.
type PodSource interface {
	Pods(ctx context.Context, user types.NamespacedName, q kubepods.Query) ([]scaling.Pod, error)
	Release(user types.NamespacedName)
}

// PodMarker tells a ReplicaSet which pods to remove. [kubepods.Cache] documents the methods.
type PodMarker interface {
	SetMarks(ctx context.Context, namespace string, mark, restore []string) error
	RestoreAll(ctx context.Context, namespace string, q kubepods.Query) error
}

// MetricsAPISource returns the source of the types that Kubernetes' metrics APIs serve.
func MetricsAPISource(sampler sampling.Sampler[kubemetrics.Query]) Source {
	return &SourceOf[kubemetrics.Query]{
		Types: []v1alpha1.MetricType{
			v1alpha1.MetricTypeResource, v1alpha1.MetricTypeContainerResource,
			v1alpha1.MetricTypePods, v1alpha1.MetricTypeObject, v1alpha1.MetricTypeExternal,
		},
		Sampler: sampler, QueryFor: kubemetrics.QueryFor, Timeout: kubemetrics.Timeout,
	}
}
