package history

import (
	"context"
	"maps"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
)

// podTable has the state of a workload's pods at each step of at most a day. It joins their series as [cpuTotal] does.
// Prometheus would repeat those joins for every figure, which costs several times as much as sending the series once.
type podTable struct {
	// The period starts at its first step.
	period
	rows int
	pods map[string][]podState
}

// podState is one pod at one step.
type podState struct {
	isOwned, hasEnded bool
	// isMeasured is set from the step before hasRate, because a rate needs a second sample.
	isMeasured, hasRate bool
	cores               float64
	// starting is the share of the rate's range in which a new pod was not Ready yet.
	starting float64
}

// at returns nil if the pod is not the workload's at that time.
func (t *podTable) at(pod string, at time.Time) *podState { return ownedState(t.pods[pod], t.row(at)) }

func ownedState(states []podState, row int) *podState {
	if row < 0 || row >= len(states) || !states[row].isOwned {
		return nil
	}
	return &states[row]
}

func (t *podTable) row(at time.Time) int {
	return int((at.UnixMilli() - t.from.UnixMilli()) / t.step.Milliseconds())
}

// sum adds up a figure of the pods. It leaves out the steps in which no pod has the figure.
func (t *podTable) sum(figure func(*podState) (value float64, exists bool)) []Point {
	sums, isKnown := make([]float64, t.rows), make([]bool, t.rows)
	for _, name := range slices.Sorted(maps.Keys(t.pods)) { // a fixed order keeps the rounding the same
		states := t.pods[name]
		for row := range states {
			if value, exists := figure(&states[row]); exists {
				sums[row], isKnown[row] = sums[row]+value, true
			}
		}
	}
	points := make([]Point, 0, t.rows)
	for row, sum := range sums {
		if isKnown[row] {
			points = append(points, Point{t.from.Add(time.Duration(row) * t.step), sum})
		}
	}
	return points
}

func (s *podState) load() (float64, bool)     { return s.cores * (1 - s.starting), s.hasRate }
func (s *podState) serving() (float64, bool)  { return 1 - s.starting, s.isMeasured }
func (s *podState) measured() (float64, bool) { return 1, s.isMeasured }
func (s *podState) running() (float64, bool)  { return 1, s.isOwned && !s.hasEnded }

// owner is an object that owns pods.
type owner struct{ kind, name string }

// podReader reads podTables.
type podReader struct {
	*reader
	// owners are the workload and its ReplicaSets.
	owners map[owner]bool
	// window is the range of the CPU's rate.
	window time.Duration
}

func (r *reader) newPodReader(ctx context.Context) (*podReader, error) {
	window, err := r.rateWindow(ctx)
	if err != nil {
		return nil, err
	}
	owners := map[owner]bool{{r.workload.kind, r.workload.name}: true}
	hours := period{from: r.period.from, to: r.period.to.Add(time.Hour), step: time.Hour}
	err = r.eachWithin(ctx, `count_over_time(`+over(ownedReplicaSets, hours.step)+`)`, hours, fewSeriesSpan, func(labels series.Labels, _ Point) {
		owners[owner{"ReplicaSet", labels["replicaset"]}] = true
	})
	return &podReader{reader: r, owners: owners, window: window}, err
}

func (r *podReader) table(ctx context.Context, p period) (*podTable, error) {
	p.step = p.step.Truncate(time.Millisecond)
	p.from = (&series.Query{From: p.from, Step: p.step}).Start().UTC()
	t := &podTable{period: p, rows: int((p.to.Sub(p.from) + p.step - 1) / p.step), pods: map[string][]podState{}}
	if err := r.readOwned(ctx, t); err != nil || len(t.pods) == 0 {
		return t, err
	}
	if err := r.readRates(ctx, t); err != nil {
		return nil, err
	}
	return t, r.readStarts(ctx, t)
}

// readOwned makes the table's rows only for a complete response, because they take far more memory than it does.
func (r *podReader) readOwned(ctx context.Context, t *podTable) error {
	owned := map[string][]bool{}
	err := r.eachSeries(ctx, podOwnerSeries+`{`+ofPods+`}`, t.period, day, func(labels series.Labels) func(Point) {
		if !r.owners[owner{labels["owner_kind"], labels["owner_name"]}] {
			return func(Point) {}
		}
		rows := owned[labels["pod"]]
		if rows == nil {
			rows = make([]bool, t.rows)
			owned[labels["pod"]] = rows
		}
		return func(point Point) {
			if row := t.row(point.At); row >= 0 && row < t.rows {
				rows[row] = true
			}
		}
	})
	if err != nil {
		return err
	}
	for pod, rows := range owned {
		states := make([]podState, t.rows)
		for row, isOwned := range rows {
			states[row].isOwned = isOwned
		}
		t.pods[pod] = states
	}
	return nil
}

func (r *podReader) readRates(ctx context.Context, t *podTable) error {
	return r.eachSeries(ctx, cpuByPod(r.window), t.period, day, func(labels series.Labels) func(Point) {
		states := t.pods[labels["pod"]]
		return func(point Point) {
			row := t.row(point.At)
			if state := ownedState(states, row); state != nil {
				state.isMeasured, state.hasRate, state.cores = true, true, point.Value
			}
			if before := ownedState(states, row-1); before != nil {
				before.isMeasured = true
			}
		}
	})
}

// readStarts applies the rule of [servingShare]. The start times matter only if a pod was not Ready.
func (r *podReader) readStarts(ctx context.Context, t *podTable) error {
	const warmUp = 5 * time.Minute
	readyShares := map[string][]Point{}
	err := r.each(ctx, `avg_over_time(`+over(readiness, r.window)+`) < 1`, t.period, func(labels series.Labels, point Point) {
		if pod := labels["pod"]; t.at(pod, point.At) != nil {
			readyShares[pod] = append(readyShares[pod], point)
		}
	})
	if err != nil || len(readyShares) == 0 {
		return err
	}
	starts, err := r.startTimes(ctx, t.period)
	if err != nil {
		return err
	}
	for pod, points := range readyShares {
		for _, point := range points {
			var latest int64
			for _, start := range starts[pod] {
				if start <= point.At.Unix() {
					latest = max(latest, start)
				}
			}
			isWarm := latest > 0 && latest < point.At.Add(-warmUp).Unix()
			if state := t.at(pod, point.At); state != nil && !isWarm {
				state.starting = max(state.starting, 1-point.Value)
			}
		}
	}
	return nil
}

// startTimes returns Unix seconds by pod. A StatefulSet reuses the names of its pods, so a name can have several starts.
func (r *podReader) startTimes(ctx context.Context, p period) (map[string][]int64, error) {
	const coarseStep = 30 * time.Minute
	starts := map[string][]int64{}
	around := period{from: p.from.Add(-coarseStep), to: p.to.Add(coarseStep), step: coarseStep}
	err := r.eachWithin(ctx, `max_over_time(`+over(`kube_pod_start_time{`+ofPods+`}`, coarseStep)+`)`, around, day+2*coarseStep, func(labels series.Labels, point Point) {
		if pod, start := labels["pod"], int64(point.Value); !slices.Contains(starts[pod], start) {
			starts[pod] = append(starts[pod], start)
		}
	})
	return starts, err
}

// countPods includes the pods that a rollout adds and those that are ending.
func (r *podReader) countPods(ctx context.Context, t *podTable) ([]Point, error) {
	const ended = `kube_pod_status_phase{` + ofPods + `, phase=~"Failed|Succeeded"} == 1`
	err := r.each(ctx, ended, t.period, func(labels series.Labels, point Point) {
		if state := t.at(labels["pod"], point.At); state != nil {
			state.hasEnded = true
		}
	})
	return t.sum((*podState).running), err
}
