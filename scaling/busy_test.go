package scaling_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

const busyWait = 10 * time.Minute

// withJobs adds a metric by which a pod is busy above 0, and which asks for no replicas.
func withJobs(p *scaling.Policy) *scaling.Policy {
	p.MinReplicas, p.MaxBusyWait = min(p.MinReplicas, 1), busyWait
	p.Metrics = append(p.Metrics, scaling.Metric{
		Name: "jobs", Key: 99, Semantics: scaling.NoLoad, TargetPerReplica: 1, PerPod: &scaling.PodMetric{Work: true}, Busy: &scaling.Busy{Only: true},
	})
	return p
}

// pool returns pods that are named a, b, c and so on, and the sample of their jobs. Each word describes one
// pod: a digit is its number of jobs and ? the lack of a sample. It may be followed by u for no longer Ready,
// n for never Ready, c for crashed, p for Pending, t for terminating or m for marked.
func pool(order scaling.RemovalOrder, words string) (*scaling.PodSet, scaling.Sample) {
	set, levels := &scaling.PodSet{Order: order}, map[string]float64{}
	for i, word := range strings.Fields(words) {
		pod := scaling.Pod{Name: fmt.Sprintf("%c", 'a'+i), Started: start.Add(-time.Hour), ReadyChanged: start}
		pod.Ready, pod.Crashed = !strings.ContainsAny(word, "uncp"), strings.Contains(word, "c")
		switch word[1:] {
		case "n":
			pod.ReadyChanged = pod.Started
		case "p":
			pod.Phase = scaling.PodPending
		case "t":
			pod.Phase = scaling.PodTerminating
		case "m":
			pod.Mark = scaling.Marked
		}
		if word[0] != '?' {
			levels[pod.Name] = float64(word[0] - '0')
		}
		set.Pods, set.Ordinals = append(set.Pods, pod), append(set.Ordinals, pod.Name)
	}
	return set, scaling.Sample{Validity: scaling.Valid, Pods: &scaling.PodLoad{Levels: levels}}
}

// work evaluates with a load that needs a number of replicas, and with these pods of a Deployment.
func (l *loop) work(at time.Duration, needed int32, words string) scaling.Decision {
	var jobs scaling.Sample
	l.pods, jobs = pool(scaling.OrderByMarks, words)
	return l.at(at, valid(100*float64(needed)), jobs)
}

// workUntil evaluates at every poll before a time, and returns the last decision.
func (l *loop) workUntil(end time.Duration, needed int32, words string) (d scaling.Decision) {
	for at := l.now.Sub(start); at < end; at += poll {
		d = l.work(at, needed, words)
	}
	return d
}

func TestSpareBusyPods(t *testing.T) {
	const marks, readiness, ordinals, unknown = scaling.OrderByMarks, scaling.OrderByReadiness, scaling.OrderByOrdinal, scaling.OrderUnknown
	for name, tc := range map[string]struct {
		order                 scaling.RemovalOrder
		pods                  string
		current, needed, want int32
		toMark                string
	}{
		"removes the idle pods":                          {marks, "1 0 1 0 0", 5, 2, 2, "bde"},
		"stops at the first busy pod":                    {marks, "1 0 1 0 1", 5, 1, 3, "bd"},
		"marks nothing if no pod is busy":                {marks, "0 0 0 0", 4, 1, 1, ""},
		"keeps a mark that is good enough":               {marks, "1 0 0 0m", 4, 3, 3, "d"},
		"does not use a mark on a pod that became busy":  {marks, "1m 0 0", 3, 2, 2, "b"},
		"counts a pod without a sample as busy":          {marks, "? ? 0", 3, 1, 2, "c"},
		"waits for a pod that is unready while busy":     {marks, "0 0 1u 0u", 4, 1, 3, "d"},
		"lets pods go that have never worked":            {marks, "1 ?n ?c ?p", 4, 1, 1, "bcd"},
		"spares a pod that works before it is Ready":     {marks, "0 0 1n", 3, 1, 3, ""},
		"gives up the pods that were not created":        {marks, "1 1", 9, 1, 2, ""},
		"ignores terminating pods":                       {marks, "1t 1t 1 0", 2, 1, 1, "d"},
		"counts pods that an earlier scale-down removes": {marks, "1 1 0 0 0", 4, 1, 2, "cde"},
		"adds no replica for surplus busy pods":          {marks, "1 1 1 1", 2, 1, 2, ""},
		"does not delay a scale-up":                      {marks, "1 ?", 2, 9, 9, ""},
		"waits without marks":                            {readiness, "0 0 1", 3, 1, 3, ""},
		"removes unready pods without marks":             {readiness, "0 1 0u ?p", 4, 1, 2, ""},
		"shrinks an idle pool without marks":             {readiness, "0 0 0", 3, 1, 1, ""},
		"stops at the highest busy ordinal":              {ordinals, "0 0 1 0 0", 5, 1, 3, ""},
		"ignores a busy ordinal that stays":              {ordinals, "1 0 0", 3, 1, 1, ""},
		"waits if any pod may go":                        {unknown, "0 1 ?p", 4, 1, 4, ""},
		"shrinks an idle pool in any order":              {unknown, "0 0 0", 3, 1, 1, ""},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLoop(withJobs(perReplica100(scaling.Behavior{})), tc.current)
			var jobs scaling.Sample
			l.pods, jobs = pool(tc.order, tc.pods)
			d := l.at(0, valid(100*float64(tc.needed)), jobs)
			assert.Equal(t, tc.want, d.Replicas)
			assert.Equal(t, tc.toMark, strings.Join(d.Busy.ToMark, ""))
			assert.Equal(t, tc.want > tc.needed, d.Rule == scaling.RuleWaitingForBusyPods, d.Rule)
			assert.Empty(t, d.Busy.Cause)
		})
	}
	t.Run("takes no pod for idle by a doubtful sample", func(t *testing.T) {
		set, stale := pool(marks, "0 0 0")
		stale.Validity = scaling.ScaleUpOnly
		for _, jobs := range []scaling.Sample{stale, failed} {
			l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 3)
			l.pods = set
			d := l.at(0, valid(100), jobs)
			assert.EqualValues(t, 3, d.Replicas)
			assert.EqualValues(t, 3, d.Busy.Unmeasured)
			l.run(poll, busyWait, valid(100), jobs)
			assert.EqualValues(t, 1, l.current, "the wait ends")
		}
	})
	t.Run("takes no pod for idle by an outdated sample", func(t *testing.T) {
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 3)
		var jobs scaling.Sample
		l.pods, jobs = pool(marks, "1 0 0")
		jobs.Outdated = true
		d := l.at(0, valid(100), jobs)
		assert.EqualValues(t, 3, d.Replicas)
		assert.EqualValues(t, 2, d.Busy.Unmeasured, "it still shows the busy pod")
		assert.Equal(t, []string{"a", "c"}, l.work(poll, 1, "0 1 0").Busy.ToMark, "the next sample ends the wait")
	})
	t.Run("keeps the last pod from 0 by an outdated sample", func(t *testing.T) {
		l := zeroLoop(withJobs(queueWorker(scaling.Behavior{})), 1)
		require.EqualValues(t, 1, l.workUntil(cooldown, 0, "0").Replicas)
		_, jobs := pool(marks, "0")
		jobs.Outdated = true
		assert.Equal(t, scaling.RuleWaitingForBusyPods, l.at(cooldown+poll, valid(0), jobs).Rule)
		assert.Zero(t, l.work(cooldown+2*poll, 0, "0").Replicas)
	})
	t.Run("waits while the pods are unknown", func(t *testing.T) {
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 3)
		l.pods = &scaling.PodSet{Unknown: true}
		assert.EqualValues(t, 3, l.at(0, valid(100), failed).Replicas)
	})
	t.Run("remembers that a pod worked before it was ever Ready", func(t *testing.T) {
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 2)
		l.work(0, 2, "0 1n")
		assert.EqualValues(t, 2, l.workUntil(time.Minute, 1, "0 ?n").Replicas)
	})
	t.Run("prefers the pods with a low cost of their own", func(t *testing.T) {
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 3)
		var jobs scaling.Sample
		l.pods, jobs = pool(marks, "1 0 0")
		l.pods.Pods[1].DeletionCost = 10
		assert.Equal(t, []string{"c"}, l.at(0, valid(200), jobs).Busy.ToMark)
	})
	t.Run("keeps a busy last pod from 0", func(t *testing.T) {
		l := zeroLoop(withJobs(queueWorker(scaling.Behavior{})), 1)
		assert.Equal(t, scaling.RuleWaitingForBusyPods, l.workUntil(cooldown+time.Minute, 0, "1").Rule)
		assert.Zero(t, l.work(cooldown+time.Minute, 0, "0").Replicas)
		assert.EqualValues(t, 4, l.work(cooldown+2*time.Minute, 4, "").Replicas, "it wakes")
	})
	t.Run("keeps minActiveReplicas while a pod is busy", func(t *testing.T) {
		l := zeroLoop(withJobs(queueWorker(scaling.Behavior{})), 3)
		l.policy.ScaleToZero.MinActiveReplicas = 3
		assert.EqualValues(t, 3, l.workUntil(cooldown+time.Minute, 0, "1 0 0").Replicas)
	})
}

func TestBusyWait(t *testing.T) {
	threeBusy := func(b scaling.Behavior) *loop { return newLoop(withJobs(perReplica100(b)), 3) }
	t.Run("ends, and removes the least busy pods", func(t *testing.T) {
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 4)
		d := l.workUntil(busyWait, 2, "3 1 2 ?")
		assert.Equal(t, start.Add(busyWait), d.Busy.Deadline)
		assert.Equal(t, d.Busy.Deadline, d.Recheck)
		d = l.work(busyWait, 2, "3 1 2 ?")
		assert.EqualValues(t, 2, d.Replicas)
		assert.Equal(t, []string{"b", "d"}, d.Busy.ToMark)
		assert.Equal(t, scaling.CauseWaitExpired, d.Busy.Cause)
	})
	t.Run("only orders the pods if it is 0", func(t *testing.T) {
		l := threeBusy(scaling.Behavior{})
		l.policy.MaxBusyWait = 0
		assert.Equal(t, []string{"b", "c"}, l.work(0, 1, "2 1 0").Busy.ToMark)
		assert.EqualValues(t, 1, l.current)
	})
	t.Run("starts again after a removal", func(t *testing.T) {
		l := threeBusy(scaling.Behavior{})
		l.workUntil(5*time.Minute, 1, "1 1 1")
		require.EqualValues(t, 2, l.work(5*time.Minute, 1, "1 1 0").Replicas)
		assert.Equal(t, start.Add(5*time.Minute+busyWait), l.workUntil(12*time.Minute, 1, "1 1").Busy.Deadline)
	})
	t.Run("starts again after the pods were needed", func(t *testing.T) {
		l := threeBusy(scaling.Behavior{})
		l.workUntil(5*time.Minute, 1, "1 1 1")
		l.work(5*time.Minute, 3, "1 1 1")
		assert.EqualValues(t, 3, l.workUntil(12*time.Minute, 1, "1 1 1").Replicas)
	})
	t.Run("does not run during a freeze", func(t *testing.T) {
		l := threeBusy(scaling.Behavior{})
		l.work(0, 1, "1 1 1")
		l.policy.Freeze = scaling.FreezeScaleDown
		l.workUntil(time.Hour, 1, "1 1 1")
		l.policy.Freeze = scaling.FreezeNone
		assert.EqualValues(t, 3, l.work(time.Hour, 1, "1 1 1").Replicas)
	})
	t.Run("has one deadline for a lowered maximum", func(t *testing.T) {
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 5)
		l.policy.MaxReplicas = 2
		l.workUntil(5*time.Minute, 1, "1 1 1 1 1")
		require.EqualValues(t, 4, l.work(5*time.Minute, 1, "1 1 1 1 0").Replicas)
		assert.Equal(t, start.Add(busyWait), l.workUntil(busyWait, 1, "1 1 1 1").Busy.Deadline)
		d := l.work(busyWait, 1, "1 1 1 1")
		assert.EqualValues(t, 2, d.Replicas, "below the maximum the usual wait applies")
		assert.Equal(t, scaling.CauseMaxReplicasLowered, d.Busy.Cause)
	})
	for name, l := range map[string]*loop{
		"window":   threeBusy(scaling.Behavior{DownStabilization: cooldown}),
		"cooldown": zeroLoop(withJobs(queueWorker(scaling.Behavior{})), 1),
	} {
		t.Run("outlasts the "+name+" after a restart", func(t *testing.T) {
			pods := strings.Repeat("1 ", int(l.current))
			deadline := l.workUntil(5*time.Minute, 0, pods).Busy.Deadline
			require.Equal(t, start.Add(cooldown+busyWait), deadline)
			l.memory = scaling.Memory{Target: l.memory.Target, BusyWait: l.memory.BusyWait}
			assert.Equal(t, deadline, l.workUntil(9*time.Minute, 0, pods).Busy.Deadline)
		})
	}
}

func TestBusyOnlyMetric(t *testing.T) {
	t.Run("changes no decision while the pods are idle", func(t *testing.T) {
		random := rand.New(rand.NewPCG(8, 39))
		for range 200 {
			policy := func() *scaling.Policy {
				p := queueWorker(scaling.Behavior{Up: []scaling.Step{{Replicas: 2, Period: poll}}, DownStabilization: time.Minute})
				p.Fallback = scaling.Fallback{FloorReplicas: 9, After: poll}
				return p
			}
			with, without := zeroLoop(withJobs(policy()), 1), zeroLoop(policy(), 1)
			with.policy.MinReplicas = 6 * random.Int32N(2)
			without.policy.MinReplicas = with.policy.MinReplicas
			for at := time.Duration(0); at < 10*time.Minute; at += poll {
				load := []scaling.Sample{failed, valid(0), valid(0), valid(1200 * random.Float64())}[random.IntN(4)]
				var jobs scaling.Sample
				with.pods, jobs = pool(scaling.OrderByMarks, strings.Repeat("0 ", int(with.current)))
				got, want := with.at(at, load, jobs), without.at(at, load)
				require.Equal(t, fmt.Sprint(want.Replicas, want.Rule), fmt.Sprint(got.Replicas, got.Rule))
			}
		}
	})
}

// removedBy returns the names of the pods that a workload removes at a count. It breaks every tie against the
// busy ones, as a real ReplicaSet may.
func removedBy(set *scaling.PodSet, words, marked []string, replicas int32) []string {
	rank := func(p scaling.Pod) int {
		if set.Order == scaling.OrderByOrdinal {
			return -int(p.Name[0])
		}
		points := func(condition bool, n int) int { return map[bool]int{true: n}[condition] }
		spared := points(words[p.Name[0]-'a'][0] == '0', 1)
		if set.Order == scaling.OrderUnknown {
			return spared
		}
		return points(p.Phase == scaling.PodRunning, 8) + points(p.Ready, 4) + points(!slices.Contains(marked, p.Name), 2) + spared
	}
	pods := slices.SortedFunc(slices.Values(set.Pods), func(a, b scaling.Pod) int { return cmp.Compare(rank(a), rank(b)) })
	var names []string
	for _, p := range pods[:max(0, len(pods)-int(replicas))] {
		names = append(names, p.Name)
	}
	return names
}

// requireMarksSpareNoJob checks that a scale-down without a wait loses as many jobs with marks as without them.
func requireMarksSpareNoJob(t *testing.T, words []string, replicas int32) {
	t.Helper()
	l := newLoop(withJobs(perReplica100(scaling.Behavior{})), int32(len(words))) //nolint:gosec // a few pods
	l.policy.MaxBusyWait = 0
	d := l.work(0, replicas, strings.Join(words, " "))
	lost := func(marked []string) int {
		removed := removedBy(l.pods, words, marked, replicas)
		return len(slices.DeleteFunc(removed, func(name string) bool { return !slices.Contains(d.Busy.Pods, name) }))
	}
	require.Equal(t, lost(d.Busy.ToMark), lost(nil), "%v toward %d", words, replicas)
}

func TestSpareBusyPodsProperties(t *testing.T) {
	idle, busy := []string{"0", "0", "0", "0m", "0u", "?p", "?n", "?c"}, []string{"1", "2", "1m", "1u", "1n", "?"}
	random := rand.New(rand.NewPCG(39, 8))
	shrunk := 0
	for range 5000 {
		words := make([]string, 1+random.IntN(12))
		for i := range words {
			if words[i] = idle[random.IntN(len(idle))]; random.IntN(5) == 0 {
				words[i] = busy[random.IntN(len(busy))]
			}
		}
		current := int32(len(words)) + random.Int32N(2)                            //nolint:gosec // a few pods
		needed, order := 1+random.Int32N(14), scaling.RemovalOrder(random.IntN(4)) //nolint:gosec // below 4
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), current)
		set, jobs := pool(order, strings.Join(words, " "))
		l.pods = set
		d := l.at(0, valid(100*float64(needed)), jobs)
		about := fmt.Sprintf("order %d, %v, from %d toward %d", order, words, current, needed)

		require.GreaterOrEqual(t, d.Replicas, needed, about)
		require.LessOrEqual(t, d.Replicas, max(current, needed), about)
		removed := removedBy(set, words, d.Busy.ToMark, d.Replicas)
		for _, name := range removed {
			require.NotContains(t, busy, words[name[0]-'a'], about)
		}
		require.Subset(t, removed, d.Busy.ToMark, "only pods that go are marked: %s", about)
		if len(removed) > 0 {
			shrunk++
		}
		if d.Busy.LacksMarks {
			require.Equal(t, scaling.OrderByReadiness, order, about)
			l.run(poll, poll+busyWait, valid(100*float64(needed)), jobs)
			require.Equal(t, d.Replicas, l.current, "the wait goes on: %s", about)
		} else if d.Replicas > needed {
			if order == scaling.OrderByReadiness {
				requireMarksSpareNoJob(t, words, needed)
			}
			l.run(poll, poll+busyWait, valid(100*float64(needed)), jobs)
			require.Equal(t, needed, l.current, "the wait ends: %s", about)
		}
	}
	assert.Greater(t, shrunk, 1000)
}
