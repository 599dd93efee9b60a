package advice

import (
	"cmp"
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/stats"
	"example.com/platform/autoscale-operator/replay/tune"
)

// maxRecentDays reaches back over a weekend.
const maxRecentDays = 3

// cpuUse is the CPU of the mean pod over the whole history.
type cpuUse struct {
	// metric is the CPU metric whose container and unit the levels have. If it is nil, they are the cores of a pod.
	metric *metric
	// request is the level of a pod that uses its request, and core that of one core. If only one is known, both have it.
	request, core float64
	periods       cpuPeriods
}

// wholePod is the level of the request, or of one core if that is less.
func (u *cpuUse) wholePod() float64 { return min(u.request, u.core) }

// cpuPeriod covers a [history.LevelPeriod]. Its level is NaN if it is not known.
type cpuPeriod struct {
	level, pods float64
	// isAtBound is set if the count was at its minimum or its maximum.
	isAtBound bool
}

type cpuPeriods []cpuPeriod

// readCPUUse prefers the recorded levels, which leave out pods that are warming up.
func (an *analysis) readCPUUse(ran tune.Counts) *cpuUse {
	u := &cpuUse{request: cmp.Or(an.pods.cores(), 1), core: 1}
	isRecorded := len(an.recorded.Levels) > 0
	if i := slices.IndexFunc(an.metrics, func(m metric) bool { return m.isCPU() && (!isRecorded || m.inTargetUnit(1) > 0) }); i >= 0 {
		u.metric = &an.metrics[i]
		u.core = cmp.Or(u.metric.inTargetUnit(1), wholeRequest)
		u.request = u.core * cmp.Or(u.metric.request, 1)
	}
	var levels []float64
	if u.metric != nil && !isRecorded {
		levels = u.metric.levels(ran)
	}
	s, step := &an.autoscaler.effective.Spec, an.workload.Step
	u.periods = make(cpuPeriods, time.Duration(len(ran.Replicas))*step/history.LevelPeriod)
	for i := range u.periods {
		since := time.Duration(i) * history.LevelPeriod
		from := int(since / step)
		to := max(from+1, int((since+history.LevelPeriod)/step))
		isAtBound := isCount(ran.Replicas[from], s.MinReplicas) || isCount(ran.Replicas[from], s.MaxReplicas)
		u.periods[i] = cpuPeriod{level: math.NaN(), pods: stats.Mean(ran.Serving[from:to]), isAtBound: isAtBound}
		if len(levels) > 0 {
			u.periods[i].level = stats.Mean(levels[from:to])
		}
	}
	u.setRecorded(an.recorded.Levels, an.workload.Start)
	return u
}

func (u *cpuUse) setRecorded(levels []history.Level, start time.Time) {
	for _, l := range levels {
		i := int(l.At.Sub(start).Round(history.LevelPeriod)/history.LevelPeriod) - 1
		switch {
		case i < 0 || i >= len(u.periods) || len(l.Containers) == 0:
		case u.metric == nil:
			u.periods[i].level = l.Pod.Mean
		case u.metric.usage.Container == "":
			u.periods[i].level = u.metric.inTargetUnit(l.Pod.Mean)
		default:
			u.periods[i].level = u.metric.inTargetUnit(l.Containers[u.metric.usage.Container].Mean)
		}
	}
}

func (u *cpuUse) format(level float64) string {
	if u.metric == nil {
		return human.Cores(level)
	}
	return u.metric.formatCPU(level)
}

// daysBackward returns the whole days, the latest first, or else all of a shorter history.
func (u *cpuUse) daysBackward() (days []cpuPeriods) {
	for end := len(u.periods); end >= levelsPerDay || days == nil; end -= levelsPerDay {
		days = append(days, u.periods[max(0, end-levelsPerDay):end])
	}
	return days
}

// recent returns the time in which a finding must still hold. That is the last day, or if that was unusually quiet, as
// on a weekend, the time since the last ordinary day began.
func (u *cpuUse) recent() time.Duration {
	const ordinary = 0.85
	var means []float64
	for _, d := range u.daysBackward() {
		means = append(means, stats.Mean(d.totals()))
	}
	usual := stats.Quantile(means, 0.5)
	age := slices.IndexFunc(means[:min(len(means), maxRecentDays)], func(mean float64) bool { return mean >= ordinary*usual })
	return time.Duration(max(0, age)+1) * day
}

func (d cpuPeriods) levels() []float64 {
	levels := make([]float64, len(d))
	for i, p := range d {
		levels[i] = p.level
	}
	return levels
}

func (d cpuPeriods) totals() []float64 {
	totals := make([]float64, len(d))
	for i, p := range d {
		totals[i] = p.level * p.pods
	}
	return totals
}

// describeCPU returns the input of the page's chart, or nil if no level is known.
func (an *analysis) describeCPU() *result.CPU {
	const maxColumns = 336 // an hour each in two weeks
	levels := an.cpu.periods.levels()
	if len(stats.Known(levels)) == 0 {
		return nil
	}
	perColumn := (len(levels) + maxColumns - 1) / maxColumns
	c := &result.CPU{Start: an.workload.Start, Step: time.Duration(perColumn) * history.LevelPeriod, IsRecorded: an.Source.Prometheus != ""}
	for column := range slices.Chunk(levels, perColumn) {
		c.Highest = append(c.Highest, stats.Quantile(column, 1))
	}
	if m := an.cpu.metric; m != nil {
		c.Target, c.IsPercent = m.target(), m.usage.IsRelative
	}
	return c
}
