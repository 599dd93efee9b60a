// Package result defines what the recommend command found. The types are its JSON output, and the input of its
// table and its HTML page. All strings are plain text, and may contain anything that a user or a server wrote.
package result

import (
	"cmp"
	"slices"
	"time"
)

// Fleet is the result for all autoscalers that were asked for.
type Fleet struct {
	// Run says what the result is about.
	Run Run `json:"run"`
	// Total adds up the workloads that were replayed.
	Total Total `json:"total"`
	// Workloads are sorted by their saving, the largest first. Those that were not replayed come last.
	Workloads []Workload `json:"workloads"`
	// Assumptions apply to all workloads.
	Assumptions []string `json:"assumptions"`
	// Errors say what could not be listed or read, so that workloads may be missing.
	Errors []string `json:"errors,omitempty"`
}

// Run describes one run of the command.
type Run struct {
	// Cluster is the kubeconfig's context. It is empty if the autoscalers came from files.
	Cluster string `json:"cluster,omitempty"`
	// Period covers the history of all workloads. It is zero if there is none.
	Period Period `json:"period,omitzero"`
	// Flags are those that select the autoscalers or affect the advice, as they were given.
	Flags []string `json:"flags,omitempty"`
}

// Total has the sums of a fleet on the test days.
type Total struct {
	// Replayed counts the workloads with a Replay, and Changed those with the outcome Change.
	Replayed int `json:"replayed"`
	Changed  int `json:"changed"`
	// Current is the fleet with today's settings, and Recommended the fleet with the recommended ones. That
	// includes the Unconfirmed, because leaving them out would be a choice made on the test days.
	Current     Sum `json:"current"`
	Recommended Sum `json:"recommended"`
	// WithAutoScalers is like Recommended, but with an AutoScaler wherever that is better.
	WithAutoScalers Sum `json:"withAutoScalers"`
	// Week has the same sums for the last seven days, which include training days in a history of under two weeks.
	Week WeekTotal `json:"week"`
	// LowerMinimums adds up the lower minimums of all workloads. No other sum includes them.
	LowerMinimums ProposalTotal `json:"lowerMinimums"`
	// Proposals adds up the settings that need a load test. No other sum includes them.
	Proposals ProposalTotal `json:"proposals"`
}

// WeekTotal has the sums of a fleet over a whole week.
type WeekTotal struct {
	Current         Sum `json:"current"`
	Recommended     Sum `json:"recommended"`
	WithAutoScalers Sum `json:"withAutoScalers"`
}

// ProposalTotal adds up several proposals.
type ProposalTotal struct {
	Count         int     `json:"count"`
	SavedReplicas float64 `json:"savedReplicas"`
	SavedCores    float64 `json:"savedCores"`
}

// Sum adds up the Figures of several workloads.
type Sum struct {
	Replicas     float64 `json:"replicas"`
	Cores        float64 `json:"cores"`
	ShortMinutes float64 `json:"shortMinutes"`
	// ShortMinutesPerDay does not follow from ShortMinutes, because the histories may differ in length.
	ShortMinutesPerDay float64 `json:"-"`
}

// Outcome is the verdict on one autoscaler.
type Outcome string

// The outcomes. The first four come with a Replay.
const (
	// Change means that other settings of the same autoscaler are better.
	Change Outcome = "Change"
	// Keep means that no other settings of the same autoscaler are better. An AutoScaler still may be.
	Keep Outcome = "Keep"
	// Unconfirmed means that other settings were better on the training days, but not on the test days.
	Unconfirmed Outcome = "Unconfirmed"
	// OverBudget means that no settings meet the requested limit of shortage.
	OverBudget Outcome = "OverBudget"
	// Mismatch means that the history or its replay does not describe what ran, so no advice can rest on it.
	Mismatch Outcome = "Mismatch"
	// TooLittleHistory means that there are too few days to choose settings and test them.
	TooLittleHistory Outcome = "TooLittleHistory"
	// Skipped means that the autoscaler cannot be replayed, for example because a metric has no history.
	Skipped Outcome = "Skipped"
	// Failed means that something could not be read.
	Failed Outcome = "Failed"
)

// Workload is the result for one autoscaler.
type Workload struct {
	// Namespace is empty for a manifest that has none.
	Namespace string `json:"namespace,omitempty"`
	// Kind is AutoScaler, HorizontalPodAutoscaler or ScaledObject.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// Target is the scaled object, for example Deployment/web. It is empty if the autoscaler is invalid.
	Target  string  `json:"target,omitempty"`
	Outcome Outcome `json:"outcome"`
	// Reason explains the outcome in a sentence.
	Reason string `json:"reason"`
	// Findings are facts about the workload. They do not depend on the outcome.
	Findings []Finding `json:"findings,omitempty"`
	// Pod is set if the CPU request of a pod is known.
	Pod *Pod `json:"pod,omitempty"`
	// Recorded is set if Prometheus has the replica count.
	Recorded *Recorded `json:"recorded,omitempty"`
	// LowerMinimum is a proposal for an autoscaler that sits at its minimum.
	LowerMinimum *LowerMinimum `json:"lowerMinimum,omitempty"`
	Replay       *Replay       `json:"replay,omitempty"`
	// Proposal has cheaper settings that need more capacity than the pods have shown.
	Proposal *Proposal `json:"proposal,omitempty"`
	// CPU is set if the pods' usage is known.
	CPU *CPU `json:"-"`
}

// Proposal has no manifest, because only a load test can confirm it. The savings are means of the test days, in
// addition to those of a Change.
type Proposal struct {
	// Changes lists the differences from today's settings.
	Changes       []string `json:"changes"`
	Bets          []Bet    `json:"bets"`
	SavedReplicas float64  `json:"savedReplicas"`
	SavedCores    float64  `json:"savedCores"`
	// Capacities are the values of --capacity that turn it into a Change, in a run for this autoscaler alone.
	Capacities []string `json:"capacities"`
}

// Bet compares the CPU that a pod must be able to use with the most that the pods have held for five minutes. Both are
// a share of the request such as "80%", or an amount such as "0.5 cores".
type Bet struct {
	Metric string `json:"metric"`
	Needed string `json:"needed"`
	Seen   string `json:"seen"`
}

// CPU is the usage of the mean pod over the whole history, in percent of its request or else in cores.
type CPU struct {
	Start time.Time
	Step  time.Duration
	// Highest has the busiest five minutes of each step, or NaN in a gap.
	Highest []float64
	// Target is 0 if the autoscaler has none for CPU.
	Target float64
	// IsRecorded is false if the load of a file was divided among replayed pods.
	IsPercent, IsRecorded bool
}

// Finding is a fact that deserves attention before any tuning.
type Finding struct {
	Kind    FindingKind `json:"kind"`
	Message string      `json:"message"`
	// Summary says what to do in a few words.
	Summary string `json:"summary"`
	// IdleCores are the requested cores minus the mean usage. They are set for AtMinimum, if they are known. Saturated
	// pods can have them too, so they are not a saving.
	IdleCores float64 `json:"idleCores,omitempty"`
}

// FindingKind identifies a finding.
type FindingKind string

// The kinds of findings, the most urgent first.
const (
	// Saturated means that the CPU of the pods stops rising at the same level day after day, or never leaves it. That
	// level may be their ceiling.
	Saturated FindingKind = "Saturated"
	// TargetOutOfReach means that pods at their CPU limit stay within the tolerance, so CPU never adds a replica.
	TargetOutOfReach FindingKind = "TargetOutOfReach"
	// Throttled means that the pods are held back by their CPU limit.
	Throttled FindingKind = "Throttled"
	// AtMaximum means that the count is at its maximum for a part of the time.
	AtMaximum FindingKind = "AtMaximum"
	// AboveRequest means that the pods usually use far more CPU than they request.
	AboveRequest FindingKind = "AboveRequest"
	// HeldByMemory means that memory keeps the count from falling.
	HeldByMemory FindingKind = "HeldByMemory"
	// AtMinimum means that the count is at its minimum nearly all the time.
	AtMinimum FindingKind = "AtMinimum"
)

var findingKinds = []FindingKind{Saturated, TargetOutOfReach, Throttled, AtMaximum, AboveRequest, HeldByMemory, AtMinimum}

// Pod has the CPU of one pod, in cores.
type Pod struct {
	Request float64 `json:"request"`
	// Limit is what a pod uses when it is throttled, or 0 if it has no limit.
	Limit float64 `json:"limit,omitempty"`
}

// Recorded has the mean replica count that really ran. For a workload with a Replay, it is that of the test days.
type Recorded struct {
	Replicas float64 `json:"replicas"`
	// Replayed is the mean of the same period in the replay of today's settings, if there was one.
	Replayed float64 `json:"replayed,omitempty"`
}

// LowerMinimum is a lower minimum that the whole history would have allowed. The savings are means of the last week,
// in addition to those of a Change.
type LowerMinimum struct {
	From          int32   `json:"from"`
	To            int32   `json:"to"`
	SavedReplicas float64 `json:"savedReplicas"`
	SavedCores    float64 `json:"savedCores"`
	// Changes lists the differences from today's settings, including those of a Change.
	Changes []string `json:"changes"`
	// Bets is empty unless the fewer pods need more CPU than they have shown.
	Bets []Bet `json:"bets,omitempty"`
	// IsAllowed is true if --lowest-minimum was given.
	IsAllowed bool `json:"-"`
	// Manifest applies the changes. It is empty without --lowest-minimum or if there are Bets, and so is Excerpt.
	Manifest string `json:"manifest,omitempty"`
	Excerpt  string `json:"-"`
}

// Replay compares today's settings with better ones.
type Replay struct {
	// Training is the period on which the settings were chosen, and Test the later one that all Figures are from.
	Training Period `json:"training"`
	Test     Period `json:"test"`
	// CoresPerReplica is the CPU request of a pod. It is 0 if it is unknown, and so are all cores then.
	CoresPerReplica float64 `json:"coresPerReplica"`
	// ReadyAfterSeconds is how long a new pod is assumed to take to become ready.
	ReadyAfterSeconds float64 `json:"readyAfterSeconds"`
	// Capacity is what a pod is assumed to handle, for example "cpu=100%".
	Capacity string `json:"-"`
	// Current has today's settings.
	Current Option `json:"current"`
	// Recommended has the chosen settings for the same autoscaler. It is set if the outcome is Change or Unconfirmed.
	Recommended *Option `json:"recommended,omitempty"`
	// AutoScaler is set for an HPA or a ScaledObject if an AutoScaler was better than its best settings on
	// the training days.
	AutoScaler *Option `json:"autoScaler,omitempty"`
	// Assumptions are what the replay took for granted, and Warnings are reasons to doubt its result.
	Assumptions []string `json:"assumptions"`
	Warnings    []string `json:"warnings,omitempty"`
	// Candidates are the settings that the search tried, with their figures on the training days.
	Candidates []Candidate `json:"candidates,omitempty"`
	// WorstDay is the test day with the most shortage under the best settings.
	WorstDay *Day `json:"worstDay,omitempty"`
}

// Period is a time range without its end.
type Period struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}

// Option is a choice of settings, and how it did.
type Option struct {
	// Outcome is Change or Unconfirmed. It is empty for today's settings.
	Outcome  Outcome  `json:"outcome,omitempty"`
	Settings Settings `json:"settings"`
	// Changes lists the differences from today's settings, for example "cpu target 60% -> 75%".
	Changes []string `json:"changes,omitempty"`
	// Test has the figures to report. Training has those that can be compared with the Candidates.
	Test     Figures `json:"test"`
	Training Figures `json:"training"`
	// Week has the last seven days, so it does not depend on the weekday. It may include training days.
	Week Figures `json:"week"`
	// Manifest is the YAML that applies the settings. It is empty for today's, and for Unconfirmed ones.
	Manifest string `json:"manifest,omitempty"`
	// Excerpt is the manifest of the existing autoscaler without whatever can hold credentials.
	Excerpt string `json:"-"`
}

// Settings are the values that the search varies.
type Settings struct {
	Targets                []Target `json:"targets"`
	MinReplicas            int32    `json:"minReplicas"`
	ScaleDownWindowSeconds int32    `json:"scaleDownWindowSeconds"`
	Forecast               bool     `json:"forecast"`
}

// Target is the target of one metric.
type Target struct {
	Metric string `json:"metric"`
	// Value is a percentage such as 75%, or a quantity such as 500m.
	Value string `json:"value"`
}

// Figures are the cost and the shortage in a period.
type Figures struct {
	ReplicaHours float64 `json:"replicaHours"`
	// Replicas is the mean count, and Cores the mean of the requested cores.
	Replicas float64 `json:"replicas"`
	Cores    float64 `json:"cores"`
	// ShortMinutes is the time in which fewer replicas were ready than the load needed.
	ShortMinutes       float64 `json:"shortMinutes"`
	ShortMinutesPerDay float64 `json:"shortMinutesPerDay"`
	// PeakUtilization is the highest load of a ready pod, in percent of its CPU request. With other metrics it is in
	// percent of what a pod can handle.
	PeakUtilization float64 `json:"peakUtilization"`
	// ChangesPerDay counts the changes of the replica count.
	ChangesPerDay float64 `json:"changesPerDay"`
}

// Candidate is a point in the chart of cost against shortage.
type Candidate struct {
	// AutoScaler is false for the settings of an HPA or a ScaledObject.
	AutoScaler   bool    `json:"autoScaler"`
	ReplicaHours float64 `json:"replicaHours"`
	ShortMinutes float64 `json:"shortMinutes"`
}

// Day has the replicas of one day in equal steps. All its series have the same length, or are empty.
type Day struct {
	Start       time.Time `json:"start"`
	StepSeconds int32     `json:"stepSeconds"`
	// Needed is the most replicas that the load needed in each step, or -1 if the load is unknown.
	Needed []float32 `json:"needed"`
	// Current, Recommended and AutoScaler are the fewest ready replicas in each step under each Option.
	Current     []int32 `json:"current"`
	Recommended []int32 `json:"recommended,omitempty"`
	AutoScaler  []int32 `json:"autoScaler,omitempty"`
}

// Best returns the recommended settings for the existing autoscaler, which may be today's.
func (r *Replay) Best() *Option {
	if r.Recommended != nil {
		return r.Recommended
	}
	return &r.Current
}

// BestOverall is like Best, but returns the AutoScaler if that is better.
func (r *Replay) BestOverall() *Option {
	if r.AutoScaler != nil {
		return r.AutoScaler
	}
	return r.Best()
}

// WorkloadFinding is a finding with its workload.
type WorkloadFinding struct {
	Finding
	Workload *Workload
}

// Findings returns those of all workloads, the most urgent kind first, and then by their idle cores.
func (f *Fleet) Findings() []WorkloadFinding {
	var all []WorkloadFinding
	for i := range f.Workloads {
		for _, finding := range f.Workloads[i].Findings {
			all = append(all, WorkloadFinding{finding, &f.Workloads[i]})
		}
	}
	slices.SortStableFunc(all, func(a, b WorkloadFinding) int {
		return cmp.Or(slices.Index(findingKinds, a.Kind)-slices.Index(findingKinds, b.Kind), cmp.Compare(b.IdleCores, a.IdleCores))
	})
	return all
}
