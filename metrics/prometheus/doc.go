// Package prometheus queries Prometheus-compatible servers for the load of workloads.
//
// A [MetricQuery] is what one metric of one AutoScaler needs: the load, for a backlog also its
// arrival rate, and whether the source of both is fresh. A [Sampler] sends all of them together, once
// per interval, and keeps the samples. Evaluations read them and never wait for the network.
//
//	sampler.go   this source for package sampler, which decides when queries are sent
//	request.go   the request to Prometheus; decode.go its response, failure.go its errors
//	evaluate.go  from a response to a sample: Valid, ScaleUpOnly or Invalid; pods.go for one per pod
//	earlier.go   what late samples and gaps do to a rate; raterange.go finds the rates in a query
//	range.go     range queries, for the kubectl plugin; narrow.go makes those for one workload cheap
//	promql.go    validation of a MetricProfile's queries; template.go their placeholders
//
// Missing data is never a load of 0. A load that may be higher is ScaleUpOnly: it never removes
// replicas. Failures change nothing while the last valid sample is younger than the metric's maximum
// age. docs/conditions.md lists the reasons why a sample is not valid.
package prometheus
