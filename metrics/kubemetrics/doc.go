// Package kubemetrics reads the metrics APIs of Kubernetes, as a HorizontalPodAutoscaler does:
// metrics.k8s.io for CPU and memory, custom.metrics.k8s.io and external.metrics.k8s.io.
//
//	query.go     from an AutoScaler's metric to a request
//	sampler.go   this source for package sampler, which decides when requests are sent
//	client.go    the request to the API server; api.go the three APIs; failure.go their errors
//	decode.go    the response; quantity.go its numbers
//	evaluate.go  from a response to a sample
//
// One list of a namespace's PodMetrics serves all its AutoScalers, resources and containers.
//
// The clients in k8s.io/metrics are not used. Two of them take no context, none bounds a response,
// and their quantity parser does not return from a value such as 1e1000000000.
package kubemetrics
