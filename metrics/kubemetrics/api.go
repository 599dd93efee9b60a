package kubemetrics

import (
	customv1beta1 "k8s.io/metrics/pkg/apis/custom_metrics/v1beta1"
	customv1beta2 "k8s.io/metrics/pkg/apis/custom_metrics/v1beta2"
	externalv1beta1 "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	metricsv1 "k8s.io/metrics/pkg/apis/metrics/v1"
	metricsv1beta1 "k8s.io/metrics/pkg/apis/metrics/v1beta1"
)

// api is one of the metrics APIs.
type api struct {
	group string
	// versions are those that this package can read, the preferred one first.
	versions []string
	// server is what serves the API, and example names a common one.
	server, example string
	// permission is the RBAC rule that the operator needs in the group.
	permission string
}

var (
	resourceAPI = &api{
		group:      metricsv1beta1.GroupName,
		versions:   []string{metricsv1beta1.SchemeGroupVersion.Version, metricsv1.SchemeGroupVersion.Version},
		server:     "metrics-server",
		example:    "metrics-server",
		permission: `"list" on "pods"`,
	}
	customAPI = &api{
		group:      customv1beta2.GroupName,
		versions:   []string{customv1beta2.SchemeGroupVersion.Version, customv1beta1.SchemeGroupVersion.Version},
		server:     "the metrics adapter",
		example:    "a metrics adapter, for example prometheus-adapter",
		permission: `"get" on "*"`,
	}
	externalAPI = &api{
		group:      externalv1beta1.GroupName,
		versions:   []string{externalv1beta1.SchemeGroupVersion.Version},
		server:     "the metrics adapter",
		example:    "a metrics adapter, for example prometheus-adapter",
		permission: `"list" on "*"`,
	}
)
