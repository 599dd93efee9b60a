package history

import (
	"context"
	"maps"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/replay/stats"
)

// LevelPeriod is the time that a Level covers.
const LevelPeriod = 5 * time.Minute

// Level is the CPU usage that the pods held for a LevelPeriod.
type Level struct {
	// At is the end of the period.
	At time.Time
	// Measured is the number of pods whose usage is recorded.
	Measured int
	// Pod and Containers cover only the pods that are past their warm-up. They are empty if there is none.
	Pod        Use
	Containers map[string]Use
}

// Use is in cores.
type Use struct{ Mean, Busiest float64 }

// warmRate returns a counter's rate over a LevelPeriod, for the containers that had run for five minutes when it
// began. A restarted container has new series.
func warmRate(counter string) string {
	return `(rate(` + counter + `[5m]) and ` + counter + ` offset 10m)`
}

// steadyRate is warmRate for the pods that the workload owns.
func steadyRate(counter string) string {
	return `(` + warmRate(counter) + ` and on (pod) ` + ownedPods + `)`
}

// levels returns those of a period whose table has been read.
func (r *podReader) levels(ctx context.Context, p period, t *podTable) (all []Level, err error) {
	if p.step = LevelPeriod; LevelPeriod%t.step != 0 {
		if t, err = r.table(ctx, p); err != nil {
			return nil, err
		}
	}
	measured := t.sum((*podState).measured)
	if len(measured) == 0 {
		return nil, nil
	}
	uses := map[int][]containerUse{}
	err = r.each(ctx, `max by (pod, container) `+warmRate(cpuCounter), p, func(labels series.Labels, point Point) {
		if row := t.row(point.At); t.at(labels["pod"], point.At) != nil {
			uses[row] = append(uses[row], containerUse{labels["pod"], labels["container"], point.Value})
		}
	})
	for _, count := range measured {
		if count.At.Truncate(LevelPeriod).Equal(count.At) {
			all = append(all, newLevel(count, uses[t.row(count.At)]))
		}
	}
	return all, err
}

type containerUse struct {
	pod, container string
	cores          float64
}

func newLevel(measured Point, uses []containerUse) Level {
	level := Level{At: measured.At, Measured: int(measured.Value)}
	if len(uses) == 0 {
		return level
	}
	byPod, byContainer := map[string]float64{}, map[string][]float64{}
	for _, u := range uses {
		byPod[u.pod] += u.cores
		byContainer[u.container] = append(byContainer[u.container], u.cores)
	}
	level.Pod, level.Containers = summarize(slices.Sorted(maps.Values(byPod))), make(map[string]Use, len(byContainer))
	for name, cores := range byContainer {
		level.Containers[name] = summarize(cores)
	}
	return level
}

func summarize(cores []float64) Use { return Use{Mean: stats.Mean(cores), Busiest: slices.Max(cores)} }
