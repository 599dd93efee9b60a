package history

import (
	"context"
	"maps"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/internal/stats"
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

// steadyRate returns a counter's rate over a LevelPeriod, for the containers of the workload that had run for
// five minutes when it began. A restarted container has new series.
func steadyRate(counter string) string {
	return `(rate(` + counter + `[5m]) and ` + counter + ` offset 10m and on (pod) ` + ownedPods + `)`
}

// levels reads a day at a time, so that the memory does not grow with the pods of the whole history.
func (r *reader) levels(ctx context.Context) ([]Level, error) {
	var all []Level
	for from := r.period.from; from.Before(r.period.to); from = from.Add(day) {
		p := period{from: from, to: slices.MinFunc([]time.Time{from.Add(day), r.period.to}, time.Time.Compare), step: LevelPeriod}
		measured, err := r.points(ctx, `count(group by (pod) (`+cpuCounter+`) and on (pod) `+ownedPods+`)`, p)
		if err != nil {
			return nil, err
		}
		if len(measured) == 0 {
			continue
		}
		uses := map[time.Time][]containerUse{}
		err = r.each(ctx, `max by (pod, container) `+steadyRate(cpuCounter), p, func(labels series.Labels, point Point) {
			uses[point.At] = append(uses[point.At], containerUse{labels["pod"], labels["container"], point.Value})
		})
		if err != nil {
			return nil, err
		}
		for _, count := range measured {
			all = append(all, newLevel(count, uses[count.At]))
		}
	}
	return all, nil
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
