//go:build integration

package integration

import (
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller"
)

// limits configures the simulated AutoScaler.
type limits struct {
	window, interval, period time.Duration
	upWindow                 time.Duration // 0 disables the window
	upStep, downStep         int32
	added                    int32 // replicas per period; 0 disables the rate
}

// loadFrom sets the load starting at an offset into the simulation.
type loadFrom struct {
	from time.Duration
	load float64
}

// loadPerReplica is the target of the simulation's metric.
const loadPerReplica = 100

func demand(load float64) int32 { return int32(math.Ceil(load / loadPerReplica)) }

// observation is a demand that a process has read.
type observation struct {
	at     time.Time
	demand int32
}

// scaleWrite records a replica change and the process that made it.
type scaleWrite struct {
	at       time.Time
	from, to int32
	process  int
}

func (w scaleWrite) String() string {
	return fmt.Sprintf("%s %d→%d", w.at.Format("04:05"), w.from, w.to)
}

// simulation reconciles one AutoScaler across operator restarts and records all reads and writes.
type simulation struct {
	*harness
	limits
	loads   []loadFrom
	started time.Time
	faults  *faults
	seen    []observation
	writes  []scaleWrite
	count   int32
	process int
	crashes int
}

func simulate(t *testing.T, l limits, replicas int32, loads ...loadFrom) *simulation {
	t.Helper()
	s := &simulation{harness: newHarness(t), limits: l, loads: loads, count: replicas}
	s.started = s.clock.Now()
	a := s.autoscaler().Bounds(2, 20).Obj()
	seconds := func(d time.Duration) int32 { return int32(d.Seconds()) }
	a.Spec.Behavior = &v1alpha1.Behavior{
		ScaleUpMaxStep: new(intstr.FromInt32(l.upStep)), ScaleDownMaxStep: new(intstr.FromInt32(l.downStep)),
		ScaleDownStabilizationSeconds: new(seconds(l.window)), ScaleDownMinIntervalSeconds: new(seconds(l.interval)),
		ScaleUpStabilizationSeconds: new(seconds(l.upWindow)),
	}
	if l.added > 0 {
		a.Spec.Behavior.ScaleUpRate = &v1alpha1.ScaleRate{MaxReplicas: intstr.FromInt32(l.added), PeriodSeconds: seconds(l.period)}
	}
	s.deployment(replicas)
	s.create(a)
	s.start()
	return s
}

func (s *simulation) elapsed() time.Duration { return s.clock.Now().Sub(s.started) }

func (s *simulation) load() float64 {
	load := 0.0
	for _, l := range s.loads {
		if s.elapsed() >= l.from {
			load = l.load
		}
	}
	return load
}

// start simulates a new process without in-memory state.
func (s *simulation) start() {
	s.Helper()
	s.process++
	s.faults = &faults{at: -1, scaled: func() {
		to := s.replicas()
		s.writes = append(s.writes, scaleWrite{s.clock.Now(), s.count, to, s.process})
		s.count = to
	}}
	s.options = s.optionsFor(newClient(s.T, s.faults.roundTrip))
	s.restartWith(func(o *controller.Options) { o.Sampler, o.Events = &loadSampler{s, s.faults}, s.faults })
}

// evaluate reconciles once with a fault in the nth call, or no fault if n is negative.
func (s *simulation) evaluate(n int, injected fault) (died bool, err error) {
	s.faults.begin(n, injected)
	_, err = s.reconcile("web")
	return s.faults.dead, err
}

func (s *simulation) mustEvaluate() {
	s.Helper()
	_, err := s.evaluate(-1, "")
	require.NoError(s, err)
}

// runUntil evaluates at every poll until the given offset.
func (s *simulation) runUntil(end time.Duration) {
	s.Helper()
	for s.elapsed() < end {
		s.mustEvaluate()
		s.advance(pollInterval)
	}
}

// assertReaches evaluates until the count is reached, and fails if that takes until after end.
func (s *simulation) assertReaches(count int32, end time.Duration) {
	s.Helper()
	for s.elapsed() < end && s.count != count {
		s.runUntil(s.elapsed() + 1)
	}
	assert.Equal(s, count, s.replicas(), "%v", s.writes)
}

// injectFault evaluates with a fault and retries a second later. If the process dies, a new one
// evaluates at the next poll and again a second later.
func (s *simulation) injectFault(n int, injected fault) {
	s.Helper()
	if died, _ := s.evaluate(n, injected); died || n >= len(s.faults.calls) {
		s.crashes++
		s.start()
		s.advance(pollInterval)
		s.mustEvaluate()
	}
	s.advance(time.Second)
	s.mustEvaluate()
	s.advance(pollInterval - time.Second)
}

// verify checks that every write respected the limits, given the observed demand.
func (s *simulation) verify() {
	s.Helper()
	for i, write := range s.writes {
		assert.NotEqual(s, write.from, write.to)
		var changed, changedInPeriod int32 // by the same process: steps are not stored
		for _, earlier := range s.writes[:i+1] {
			step := earlier.to - earlier.from
			if earlier.process == write.process && write.at.Sub(earlier.at) < s.period {
				changedInPeriod += step
			}
			if earlier.process == write.process && write.at.Sub(earlier.at) < pollInterval {
				changed += step
			}
			if write.to < write.from && step < 0 && earlier != write {
				assert.GreaterOrEqual(s, write.at.Sub(earlier.at), s.interval, "%s: the interval; %v", write, s.writes)
			}
		}
		if changedInPeriod > s.added {
			assert.LessOrEqual(s, changed, s.upStep, "%s: the step up and the rate; %v", write, s.writes)
		}
		assert.GreaterOrEqual(s, changed, -s.downStep, "%s: the step down; %v", write, s.writes)
		if write.to < write.from {
			assert.GreaterOrEqual(s, write.at.Sub(s.seen[0].at), s.window, "%s: the first window is not over", write)
		}
		for _, earlier := range s.seen {
			switch since := write.at.Sub(earlier.at); {
			case since <= 0:
			case write.to < write.from && since < s.window:
				assert.LessOrEqual(s, earlier.demand, write.to, "%s: a demand of %d was seen %s before; %v", write, earlier.demand, since, s.writes)
			case write.to > write.from && since < s.upWindow:
				assert.GreaterOrEqual(s, earlier.demand, write.to, "%s: a demand of %d was seen %s before; %v", write, earlier.demand, since, s.writes)
			}
		}
	}
}
