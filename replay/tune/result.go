package tune

import "time"

// Verdict says what to do with a choice of settings.
type Verdict string

// Verdicts, each with the sentence that is true when it is given.
const (
	// Change means: other settings were better on the earlier days, and the later days confirm it. They cost
	// more than today's only if Options.MaxShortage asks for less shortage than today's settings have.
	Change Verdict = "Change"
	// Keep means: no other settings were clearly better on the earlier days.
	Keep Verdict = "Keep"
	// Unconfirmed means: other settings were better on the earlier days, but on the later days they saved
	// nothing or were clearly over the budget of shortage. No second choice is made, because it would have
	// seen the later days.
	Unconfirmed Verdict = "Unconfirmed"
	// OverBudget means: no settings met Options.MaxShortage on the earlier days, usually because maxReplicas is
	// too low. The choice has today's settings.
	OverBudget Verdict = "OverBudget"
	// Mismatch means: the replay of today's settings differs from what was recorded, so nothing was searched.
	Mismatch Verdict = "Mismatch"
	// TooLittleHistory means: the load is known for less than MinHistory.
	TooLittleHistory Verdict = "TooLittleHistory"
)

// Result is the outcome of a search. If nothing was searched, the choices have today's settings, and there is no
// WorstDay.
type Result struct {
	// Known is the time for which the load of all metrics is known.
	Known time.Duration
	// Earlier are the days that the settings were chosen on, and Later the days that they were then tested on.
	Earlier, Later Period
	// Assumptions[i] belongs to metric i.
	Assumptions []Assumption
	// PeakLoads[i] is the highest load of metric i on any day, in the unit of its target.
	PeakLoads []float64
	// Today is the outcome of today's settings. If there is an HPA, it is that of the HPA.
	Today Outcome
	// AutoScaler is the best AutoScaler. It has no verdict if Options.OwnKindOnly leaves it out.
	AutoScaler Choice
	// HPA is the best HPA. It is nil unless Workload.HPA is set.
	HPA *Choice
	// Reserve is the share of the pods that may be missing.
	Reserve float64
	// Hidden is the time for which saturated pods hid how high the load was.
	Hidden time.Duration
	// WorstDay is the later day on which the best AutoScaler was short of capacity for longest. Among equals it
	// is the worst for today's settings, and then the one with the highest load.
	WorstDay Day
}

// Period is the time from From until just before To.
type Period struct{ From, To time.Time }

// Assumption is what the search assumed about a metric.
type Assumption struct {
	// Capacity is the load that one pod can handle, in the unit of the target.
	Capacity float64
	// Basis is where the capacity comes from.
	Basis Basis
	// Fixed is set if the target was left alone, as for memory.
	Fixed bool
	// Highest is the highest CPU target that was safe to try, and Bound the reason. Today's may be higher.
	Highest float64
	Bound   Bound
	// Seen is the highest CPU level that the pods held for five minutes, on the days under today's settings.
	Seen float64
	// Untested is the CPU capacity that the pods presumably have, if proof of it would allow a higher target, or else 0.
	Untested float64
	// ShortAbove is the load of the mean pod above which a replay counts a shortage.
	ShortAbove float64
	// Idle is the most CPU that a pod may use without any load.
	Idle float64
}

// Bound is what keeps a CPU target from rising further. It is empty for other metrics.
type Bound string

// Bounds of a target.
const (
	// BoundReserve means: a higher target would not leave the reserve.
	BoundReserve Bound = "Reserve"
	// BoundCore means: a higher target would not leave the reserve if a pod has a single thread.
	BoundCore Bound = "Core"
	// BoundPlateau means: a higher target would not leave the reserve below Metric.Plateau.
	BoundPlateau Bound = "Plateau"
	// BoundSeen means: a higher target would ask more of the pods than they have shown.
	BoundSeen Bound = "Seen"
	// BoundIdle means: much of the CPU may not be load, so the effect of a higher target is not known.
	BoundIdle Bound = "Idle"
	// BoundThrottled means: the pods are throttled at today's target.
	BoundThrottled Bound = "Throttled"
	// BoundUnknownPods means: the requests and limits of the pods are not known, so any higher target may be out of reach.
	BoundUnknownPods Bound = "UnknownPods"
)

// Basis is the origin of a capacity.
type Basis string

// Origins of a capacity.
const (
	// BasisGiven means: the capacity is Metric.Capacity.
	BasisGiven Basis = "Given"
	// BasisRequest means: a pod is assumed to handle its CPU request.
	BasisRequest Basis = "Request"
	// BasisCeiling means: a pod can handle no more than Metric.Ceiling.
	BasisCeiling Basis = "Ceiling"
	// BasisTarget means: a pod is assumed to handle today's target plus the tolerance, so the target is not raised.
	BasisTarget Basis = "Target"
)

// Settings are what the search varies.
type Settings struct {
	// Targets[i] is the target of metric i. A utilization is a whole number.
	Targets []float64
	// MinReplicas is lower than today's only in the result of LowerMinimum.
	MinReplicas int32
	// ScaleDownWindow is the scale-down stabilization window, in whole seconds. If today's metrics have different
	// windows, it is the longest of them, and any other value replaces them all.
	ScaleDownWindow time.Duration
	// Forecast is set if the forecast adds replicas.
	Forecast bool
}

// Figures are the cost and the shortage of settings in a period.
type Figures struct {
	// Duration is the length of the period, without the time in which the load is not known.
	Duration time.Duration
	// ReplicaHours is the cost.
	ReplicaHours float64
	// Shortage is the time in which the ready pods could not handle the load.
	Shortage time.Duration
	// MissingReplicaHours is the capacity that was missing in that time.
	MissingReplicaHours float64
	// Changes is the number of changes of the replica count.
	Changes int
	// Peak is the highest load of a ready pod, as a share of what it can handle.
	Peak float64
	// AtMinimum is the time for which the count was the minimum.
	AtMinimum time.Duration
}

// MeanReplicas is the average replica count.
func (f Figures) MeanReplicas() float64 {
	if f.Duration == 0 {
		return 0
	}
	return f.ReplicaHours / f.Duration.Hours()
}

// ShortagePerDay is the average shortage of a day.
func (f Figures) ShortagePerDay() time.Duration {
	if f.Duration == 0 {
		return 0
	}
	return time.Duration(float64(f.Shortage) / float64(f.Duration) * float64(day)).Round(time.Second)
}

// ChangesPerDay is the average number of changes of the count in a day.
func (f Figures) ChangesPerDay() float64 {
	if f.Duration == 0 {
		return 0
	}
	return float64(f.Changes) * float64(day) / float64(f.Duration)
}

// Saving is the share of another's replica-hours that these figures save. It is negative if they cost more.
func (f Figures) Saving(other Figures) float64 {
	if other.ReplicaHours == 0 {
		return 0
	}
	return 1 - f.ReplicaHours/other.ReplicaHours
}

// Outcome is how settings did. Only Later is a fair estimate for chosen settings.
type Outcome struct {
	Settings       Settings
	Earlier, Later Figures
	// Week has the last seven days, or the whole of a shorter history. It may include earlier days.
	Week Figures
}

// Choice is the best settings for one kind of autoscaler. Unless the verdict is Change or Unconfirmed, they are today's.
type Choice struct {
	Verdict Verdict
	Outcome
	// Candidates are all settings that were tried, for a chart of cost against shortage.
	Candidates []Candidate
}

// Candidate is how settings did on the earlier days. Candidates are not replayed on the later days.
type Candidate struct {
	Settings Settings
	Earlier  Figures
}

// Day is up to 24 hours of a replay. All series have one value per step.
type Day struct {
	Start time.Time
	Step  time.Duration
	// Needed is the number of pods that can just handle the highest load of a step, or NaN if it is not known.
	Needed []float64
	// Today, AutoScaler and HPA are the fewest ready pods of a step under the settings of the same name in
	// Result. HPA is nil without an HPA.
	Today, AutoScaler, HPA []int32
}
