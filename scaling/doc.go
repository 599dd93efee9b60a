// Package scaling answers one question: how many replicas should a workload
// have now? It is pure. The clock, the samples and the history come in as
// values, the decision and the next history go out as values; there is no
// network, no logger, no randomness and no Kubernetes. The controller, the
// command line and a replay of old traffic call the same [Decide].
//
// # Algorithm
//
// For each metric i, with current = the replicas asked for now:
//
//	needed_i     = value / target                             Total              demand.go
//	             = replicas * value / target                  PerReplicaAverage
//	               plus the missing replicas, up to all of them, where that is fewer;
//	               without pods, only ready replicas count above the target; if
//	               they are unknown, those older than AssumedStartup             assume.go
//	             = (arrivals + value / clearance) / target    Backlog
//	             = what the busiest pods prove on the way     a sample of pods   pods.go, podneed.go
//	               up, and what all pods may need at most
//	               on the way down; new pods prove no more                       settle.go
//	               than settled ones; silent pods and old                        recall.go
//	               samples count on the way up
//	raw_i        = ceil(needed_i)
//	tolerated_i  = current where needed_i is within           tolerance.go
//	               (1-ToleranceDown)*current and (1+ToleranceUp)*current,
//	               raw_i elsewhere, and where floor_i > current
//	               on the way up
//	bounded_i    = clamp(tolerated_i, min, max)               demand.go
//	floor_i      = max(tolerated_i over DownStabilization)    stabilize.go, history.go
//	ceiling_i    = min(raw_i over UpStabilization)
//	               both current while that window is not covered;
//	               a short failure of the source pauses it    gap.go
//	stabilized_i = max(bounded_i, min(current, clamp(floor_i)))     on the way down
//	             = min(bounded_i, max(current, clamp(ceiling_i)))   on the way up
//	limited_i    = stabilized_i, moved away from current by   limits.go
//	               no more than the steps, and the interval
//	               between scale-downs, allow, but at least
//	               ImmediateMin
//
// and then, over the metrics that can be used,
//
//	replicas = max(limited_i), and at least current if any    combine.go
//	           metric is not fully valid; if none can be used, current,
//	           or the minimum by the same steps where that is higher
//	replicas = max(current, floor) if none could be used      fallback.go
//	           for Fallback.After
//	replicas = at least the smallest count whose ordinals     ordinals.go
//	           hold the desired Ready pods, up to current and
//	           the maximum, where the highest ordinals go first
//	replicas = current where the freeze forbids the move      freeze.go
//
// A forecast is a floor under that count, which goes on as if there were none:
//
//	growth_i   = second highest growth of the last 7 days     forecast.go
//	             from this time of day until new pods are ready
//	forecast_i = ceil((needed_i + growth_i/target) / (1+ToleranceUp)),
//	             at most what the busiest of those days needed
//	replicas   = at least max(forecast_i over 5 minutes), within
//	             the maximum, the steps and the freeze
//
// With a minimum of 0, the stages above use minActive (at least 1) as their minimum, and a last
// stage moves the count to and from 0:
//
//	active_i     = value > threshold, for a metric from       activate.go
//	               outside the pods; or its forecast is
//	work_i       = what the pods report, before any bound,    podneed.go
//	               plus those that may work unseen; none for memory
//	replicas     = 0, within the steps, once every such metric has been
//	               valid and inactive for the cooldown, unless a work_i
//	               exceeded minActive within its DownStabilization; after
//	               activity, the cooldown waits up to 15 minutes for a ready pod
//	replicas     = at least minActive from an idle 0, if a metric is active
//	               or has been invalid for its MaxAge, or a minimum applies
//
// A rate that may read too low, as after a gap in its series, removes no replicas:
//
//	replicas     = at least min(current, max) while a sample  incomplete.go
//	               is incomplete
//
// One stage protects the pods that serve while others do not. diagnose.go says why, and rollout.go has the table:
//
//	replicas     = at least min(current, max) while a         rollout.go
//	               rollout's new pods fail; enough for the needed pods
//	               to serve while they start, and for one if they have no room
//	replicas     = up to twice the need, so that the old      compensate.go
//	               pods meet it, once the new ones have failed for a start;
//	               less again after two minutes without room
//	replicas     = at least min(current, max) while a pod     unready.go
//	               has turned unready, and a total overloads the others
//
// Last, a policy with a busy threshold limits every scale-down, including one to 0:
//
//	busy(pod)    = a value is above its threshold; or the     busy.go
//	               pod runs, was once Ready or busy, and has
//	               no fresh sample
//	order        = the order in which the workload removes    removal.go
//	               pods, idle ones first where marks choose
//	kept         = the pods from the first busy one in that order on, and at least minActive
//	replicas     = max(replicas, min(kept, current)) until the scale-down has waited for
//	               MaxBusyWait. Each removal before that      busywait.go
//	               starts the wait again, but kept is at most
//	               the maximum once it has held the count above that for MaxBusyWait.
//	               The wait also starts again for as long as only the lack of marks
//	               keeps a less busy pod from going first
//
// A count of 0 that is not [Observation.Idle] is a person's, and is never changed.
//
// The bounds apply to the demand, before the steps. Apart from 0 and a stalled rollout, the result
// therefore lies between current and the bounded demand, and is outside the bounds only where
// current already was: a lowered maximum is approached by the same steps, but
// without waiting for the window. The base of every step is the replica count
// that is asked for, never the one that runs, so the surge of a rolling update
// is not mistaken for demand.
//
// Decide may be called at any time and as often as one likes. Steps and intervals count
// from the records of successful writes, so being called again grants nothing.
//
// # Memory
//
// [Memory] is all that one decision leaves for the next. Losing it is safe: a scale-down
// then waits for a whole window, and an idle workload stays idle. Four times are worth keeping:
// LastDown and PendingSince, with which a workload loses one replica per window even if the memory
// is lost all the time, InvalidSince for the fallback, and ActivityKnown for the wake in an outage.
// So is BusyWait, because a wait that starts again with every restart might never end, and
// CompensatedFrom, without which a raise could not be taken back.
package scaling
