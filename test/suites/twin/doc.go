// Package twin compares the operator with Kubernetes' HPA controller on a real API server, with a real Prometheus.
//
// It plays the few days of test/env/day that need either; all others run only in virtual time, in
// test/suites/hpa/days. Each autoscaler gets a workload of its own and has its default settings, so a day has to
// outlast the scale-down window of five minutes. The days run in parallel.
package twin
