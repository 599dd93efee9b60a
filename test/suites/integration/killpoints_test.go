//go:build integration

package integration

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/spec"
)

// The load starts high, stays low long enough for a stepwise scale-down, then exceeds its initial
// level.
const (
	loadFalls = 30 * time.Second
	loadRises = 180 * time.Second
	loadEnds  = 330 * time.Second
)

func simulateKillPoints(t *testing.T) *simulation {
	t.Helper()
	return simulate(t, limits{
		window: 45 * time.Second, interval: 30 * time.Second, period: time.Minute, upStep: 2, downStep: 4, added: 6,
	}, 6, loadFrom{0, 1000}, loadFrom{loadFalls, 300}, loadFrom{loadRises, 1200})
}

// killPoint identifies a call within an evaluation and the fault to inject there.
type killPoint struct {
	evaluation, call int
	fault            fault
	name             string
}

// killPoints runs without faults and returns kill points for each call, and the end, of every
// distinct evaluation. Evaluations are equivalent if they make the same calls and either write
// nothing or see the same load.
func killPoints(t *testing.T) []killPoint {
	t.Helper()
	s := simulateKillPoints(t)
	var list []killPoint
	known := map[string]bool{}
	for evaluation := 0; s.elapsed() < loadEnds; evaluation++ {
		s.mustEvaluate()
		calls := s.faults.calls
		kind := fmt.Sprint(calls)
		if slices.ContainsFunc(calls, call.isWrite) {
			kind += fmt.Sprint(s.load())
		}
		if !known[kind] {
			known[kind] = true
			for n, c := range calls {
				for _, f := range []fault{killed, refused, conflicting, lost} {
					if c.supports(f) {
						list = append(list, killPoint{evaluation, n, f, fmt.Sprintf("%s, call %d, %s, %s", s.elapsed(), n, c, f)})
					}
				}
			}
			list = append(list, killPoint{evaluation, len(calls), killed, s.elapsed().String() + ", killed at the end"})
		}
		s.advance(pollInterval)
	}
	require.Equal(t, int32(12), s.replicas())
	s.verify()
	return list
}

func TestWhereverTheLeaderIsKilledOrACallFails_EveryLimitIsKept(t *testing.T) {
	list := killPoints(t)
	for _, must := range []string{"get deployments/scale", "update deployments/scale", "patch autoscalers/status", "samples", "event Scaled", "scalebindings"} {
		assert.True(t, slices.ContainsFunc(list, func(p killPoint) bool { return strings.Contains(p.name, must) }), "no call %q", must)
	}
	t.Logf("%d kill points", len(list))
	for _, p := range list {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			s := simulateKillPoints(t)
			s.runUntil(time.Duration(p.evaluation) * pollInterval)
			s.injectFault(p.call, p.fault)
			if s.elapsed() < loadRises {
				s.assertReaches(3, loadRises)
				s.runUntil(loadRises)
			}
			s.assertReaches(12, loadEnds)
			s.verify()
		})
	}
}

func TestHoweverOftenTheLeaderIsKilledAndCallsFail_EveryLimitIsKept(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0))
			s := simulateKillPoints(t)
			for s.elapsed() < loadEnds {
				injected := []fault{killed, killed, refused, conflicting, lost}[random.IntN(5)]
				if died, _ := s.evaluate(random.IntN(24), injected); died {
					s.crashes++
					s.start()
				}
				s.advance(time.Duration(1+random.IntN(15)) * time.Second)
			}
			require.Greater(t, s.crashes, 3)
			s.runUntil(loadEnds + 2*time.Minute)
			assert.Equal(t, int32(12), s.replicas(), "the count must converge: %v", s.writes)
			s.verify()
		})
	}
}

var longWindow = limits{window: 5 * time.Minute, interval: time.Minute, upStep: 20, downStep: 4}

func (s *simulation) firstDown() time.Duration {
	s.Helper()
	i := slices.IndexFunc(s.writes, func(w scaleWrite) bool { return w.to < w.from })
	require.GreaterOrEqual(s, i, 0, "nothing was scaled down")
	return s.writes[i].at.Sub(s.started)
}

func TestFC17_ALeaderIsKilledInTheWindow_NothingIsScaledDownEarlier(t *testing.T) {
	for name, tc := range map[string]struct{ falls, killed time.Duration }{
		"while the load was high":           {75 * time.Second, 60 * time.Second},
		"when the load has just fallen":     {60 * time.Second, 75 * time.Second},
		"in the middle of the window":       {60 * time.Second, 180 * time.Second},
		"a poll before the end of it":       {60 * time.Second, 330 * time.Second},
		"long after the status of the rise": {240 * time.Second, 225 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := simulate(t, longWindow, 4, loadFrom{0, 2000}, loadFrom{tc.falls, 500})
			s.runUntil(tc.killed + pollInterval) // include the evaluation at tc.killed
			s.start()
			s.runUntil(tc.falls + 2*s.window)
			s.verify()
			assert.LessOrEqual(t, s.firstDown(), max(tc.falls, tc.killed+pollInterval)+s.window+pollInterval, "the scale-down came too late")
		})
	}
}

func TestFC17_ARestartEveryMinute_ScalesDownAllTheSame(t *testing.T) {
	for _, window := range []time.Duration{5 * time.Minute, 20 * time.Minute} {
		t.Run(window.String(), func(t *testing.T) {
			t.Parallel()
			l, falls := longWindow, 90*time.Second
			l.window = window
			s := simulate(t, l, 4, loadFrom{0, 2000}, loadFrom{falls, 500})
			for s.elapsed() < falls+4*window {
				s.runUntil(s.elapsed() + time.Minute)
				s.start()
			}
			s.verify()
			assert.LessOrEqual(t, s.firstDown(), falls+window+spec.RefreshInterval+2*time.Minute, "at most the window plus one status refresh")
			assert.LessOrEqual(t, s.replicas(), int32(18), "one per window: %v", s.writes)
		})
	}
}

// Peaks and dips of a single poll are remembered too, in both windows.
func TestARestartBetweenTwoPollsForgetsNoDemand(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0))
			l := longWindow
			if seed%2 == 1 {
				l.upWindow = time.Minute
			}
			var loads []loadFrom
			for at := time.Duration(0); at < 25*time.Minute; at += time.Duration(1+random.IntN(40)) * pollInterval {
				loads = append(loads, loadFrom{at, float64(100 * (2 + random.IntN(18)))}, loadFrom{at + pollInterval, float64(100 * (2 + random.IntN(18)))})
			}
			s := simulate(t, l, 4, loads...)
			for s.elapsed() < 25*time.Minute {
				s.runUntil(s.elapsed() + time.Duration(1+random.IntN(12))*pollInterval)
				s.start()
			}
			require.NotEmpty(t, s.writes)
			s.verify()
		})
	}
}

// beforeEachCall runs an action before each call of an evaluation that scales from 12 to 16.
func beforeEachCall(t *testing.T, action func(s *simulation), check func(s *simulation, calls []call, n int)) {
	t.Helper()
	begin := func(t *testing.T) *simulation {
		t.Helper()
		l := longWindow
		l.upStep = 4
		s := simulate(t, l, 8, loadFrom{0, 1200}, loadFrom{2 * pollInterval, 2000})
		s.runUntil(2 * pollInterval)
		require.Equal(t, int32(12), s.replicas())
		return s
	}
	undisturbed := begin(t)
	undisturbed.mustEvaluate()
	calls := undisturbed.faults.calls
	for n, c := range calls {
		t.Run(fmt.Sprintf("before call %d, %s", n, c), func(t *testing.T) {
			t.Parallel()
			s := begin(t)
			s.faults.disturb = func() { action(s) }
			_, err := s.evaluate(n, disturbed)
			require.NoError(t, err, "losing a race is not an error")
			check(s, calls, n)
		})
	}
}

// nth returns the index of the nth call with this name.
func nth(t *testing.T, calls []call, name call, times int) int {
	t.Helper()
	for n, c := range calls {
		if c == name {
			times--
			if times == 0 {
				return n
			}
		}
	}
	require.Fail(t, "no such call", "%q in %v", name, calls)
	return 0
}

func TestAPauseAtAnyMomentOfAnEvaluation_HoldsFromTheLastLookOn(t *testing.T) {
	beforeEachCall(t, func(s *simulation) {
		s.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true })
	}, func(s *simulation, calls []call, n int) {
		want := int32(16)
		if n <= nth(s.T, calls, "get autoscalers", 2) {
			want = 12
		}
		assert.Equal(s, want, s.replicas())
		s.advance(time.Second)
		s.runUntil(s.elapsed() + time.Minute)
		assert.Equal(s, want, s.replicas(), "nothing is written later")
	})
}

func TestADeploymentThatIsReplacedAtAnyMomentOfAnEvaluation_GetsNoCountOfTheOldOne(t *testing.T) {
	beforeEachCall(t, func(s *simulation) {
		s.deleteDeployment()
		s.deployment(12)
	}, func(s *simulation, calls []call, n int) {
		if n > nth(s.T, calls, "get deployments", 1) {
			assert.Equal(s, int32(12), s.replicas())
		}
		s.advance(time.Second)
		s.runUntil(s.elapsed() + time.Minute)
		assert.Equal(s, int32(20), s.replicas(), "the new one is scaled")
	})
}

func TestInvariant_ADeploymentThatIsScaledByHandAtAnyMomentOfAnEvaluation_GetsNoCountThatWasDecidedBefore(t *testing.T) {
	beforeEachCall(t, func(s *simulation) { s.scaleByHand(14) }, func(s *simulation, calls []call, n int) {
		want := int32(14)
		if n <= nth(s.T, calls, "get deployments", 1) {
			want = 18 // one step up from 14
		}
		assert.Equal(s, want, s.replicas())
	})
}

// Each change happens between the samples and the write, and is not in the reconciler's cache.
func TestInvariant_ADecisionIsDroppedWhenWhatItRestedOnHasChanged(t *testing.T) {
	edit := func(change func(*v1alpha1.AutoScaler)) func(h *harness) { return func(h *harness) { h.edit(change) } }
	rebind := func(change func(*v1alpha1.ScaleBinding)) func(h *harness) {
		return func(h *harness) {
			b := h.binding()
			b.Spec.Epoch++
			change(b)
			h.update(b)
		}
	}
	for name, tc := range map[string]struct {
		change func(h *harness)
		want   int32
	}{
		"a lower cap":   {edit(func(a *v1alpha1.AutoScaler) { a.Spec.MaxReplicas = 5 }), 5},
		"another load":  {edit(func(a *v1alpha1.AutoScaler) { a.Spec.Metrics[0].TargetPerReplica = "300" }), 3},
		"a dry run":     {edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true }), 2},
		"a pause until": {func(h *harness) { h.pause(time.Hour) }, 2},
		"another AutoScaler of its name": {func(h *harness) {
			h.delete(h.get("web"))
			h.create(h.autoscaler().Obj())
		}, 9},
		"another owner":  {rebind(func(b *v1alpha1.ScaleBinding) { b.Spec.OwnerUID, b.Spec.OwnerRef.Name = "other", "other" }), 9},
		"another epoch":  {rebind(func(*v1alpha1.ScaleBinding) {}), 9},
		"another target": {rebind(func(b *v1alpha1.ScaleBinding) { b.Spec.TargetUID = "other" }), 9},
		"no binding":     {func(h *harness) { h.delete(h.binding()) }, 9},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			h.metrics.Value(900)
			h.advance(pollInterval)
			h.afterSample = func() { tc.change(h) }
			_, err := h.reconcile("web")
			require.NoError(t, err, "losing a race is not an error")
			assert.Zero(t, h.scaleWrites.Load())

			h.pollFor(time.Minute) // wait out the grace period of an unconfirmed claim
			assert.Equal(t, tc.want, h.replicas(), "the next decision uses the current state")
		})
	}
}

func TestAnAnswerToTheScaleWriteThatIsLost_IsNotWrittenAgainAndCountsOnce(t *testing.T) {
	for name, response := range map[string]error{
		"a time-out":       apierrors.NewTimeoutError("the answer was lost", 0),
		"an inner error":   errInternal,
		"no answer":        errors.New("connection reset by peer"),
		"a false conflict": apierrors.NewConflict(schema.GroupResource{}, "web", errors.New("its own write")),
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			h.manage(2, h.autoscaler().Steps(4, 1))
			h.metrics.Value(200)
			h.poll()
			h.metrics.Value(2000)
			h.advance(pollInterval)
			h.before = func(name string) error {
				if name != "update deployments/scale" {
					return nil
				}
				h.before = nil
				h.scaleAs(6, binding.FieldManager)
				return response
			}
			_, _ = h.reconcile("web")

			h.advance(50 * time.Millisecond)
			a := h.poll()
			assert.Equal(t, int32(6), h.replicas(), "the step of this interval is used up")
			assert.Equal(t, int32(6), *a.Status.AppliedReplicas)
			assert.Nil(t, a.Status.Contention)
			h.next()
			assert.Equal(t, int32(10), h.replicas())
		})
	}
}
