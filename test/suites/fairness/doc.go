// Package fairness tests the operator under the API server's priority and fairness. An administrator's requests are
// never queued, but a service account shares the priority level workload-low with the operator.
//
// CI installs one small burst. The large ones, the other tools, and API servers that are overloaded, slow or
// restarting have the tag release, and the comparisons of times the tag bench.
package fairness
