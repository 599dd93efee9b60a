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
	// TooLittleHistory means: the load is known for less than MinHistory.
	TooLittleHistory Verdict = "TooLittleHistory"
)

// Result is the outcome of a search. With too little history, only Known, Assumptions, Today.Settings and the
// verdicts are set, and the choices have today's settings.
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
	// AutoScaler is the best AutoScaler.
	AutoScaler Choice
	// HPA is the best HPA. It is nil unless Workload.HPA is set.
	HPA *Choice
	// Clipping tells whether the history may understate the load.
	Clipping Clipping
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
}

// Basis is the origin of a capacity.
type Basis string

// Origins of a capacity.
const (
	// BasisGiven means: the capacity is Metric.Capacity.
	BasisGiven Basis = "Given"
	// BasisRequest means: a pod is assumed to handle its CPU request.
	BasisRequest Basis = "Request"
	// BasisTarget means: a pod is assumed to handle today's target plus the tolerance, so the target is not raised.
	BasisTarget Basis = "Target"
)

// Settings are what the search varies.
type Settings struct {
	// Targets[i] is the target of metric i. A utilization is a whole number.
	Targets []float64
	// MinReplicas is never lower than today's.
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

// Clipping is the time for which the recorded load may have been capped, so that the true load was higher.
type Clipping struct {
	// AtMaxReplicas is the time for which today's settings ask for more than maxReplicas.
	AtMaxReplicas time.Duration
	// AtLimit is the time for which the ready pods of today's settings use nearly all of Metric.Limit.
	AtLimit time.Duration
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
