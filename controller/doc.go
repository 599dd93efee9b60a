// Package controller keeps workloads at the replica count that their AutoScaler's policy decides.
//
// A reconcile gathers facts in phases, decides, writes the scale, and derives the status from the
// result. One file each:
//
//	validate    reconciler.go   the spec, by the validation of admission
//	findTarget  target.go       the workload
//	ensureClaim claim.go        the ScaleBinding that allows the write
//	            heldcount.go    is the count our own, or another writer's?
//	            zero.go         is a count of 0 our own? idle.go records the answer
//	            release.go      the end of a claim, which wakes an idle workload
//	sample      samples.go      the newest samples of the metrics, from their sources (sources.go, sourceof.go)
//	            pods.go         which pods is a sample about?
//	            busy.go         which pods may a scale-down remove, and which did it?
//	decide      reconciler.go   calls scaling.Decide
//	scale       scale.go        the only write to /scale
//	            marks.go        the marks that tell a ReplicaSet which pods to remove
//	            conditions.go   why is an AutoScaler not Ready?
//	            status.go       when is the status written?
//
// The sampler queries the metrics and queues an AutoScaler when a sample arrives, so no reconcile
// waits for the network. Those that write take turns (queue.go), so that the others do not wait for them.
//
// What the process remembers of an AutoScaler is its state (state.go). After a restart it begins with
// what the status has: the last write, the time of the last scale-down, since when a scale-down has
// been pending and since when no metric has been usable, the last change by another writer, the
// count of a dry run, the wait for busy pods, and the look-ahead and error of a forecast. Windows start again.
package controller
