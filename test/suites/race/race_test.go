//go:build integration

package race

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/test/env"
)

const (
	// roundsEnv sets the number of rounds per scenario, and seedEnv the random seed.
	roundsEnv, seedEnv = "RACE_ROUNDS", "RACE_SEED"
	defaultRounds      = 40
	// roundTimeout covers the grace period of an orphaned claim (45 s), a killed leader's lease (25 s),
	// the wait for its writes (30 s), and the next leader's first evaluations with backoff, doubled for
	// slow machines.
	roundTimeout = 4 * time.Minute
	// maxFailures is the number of failed rounds that aborts the run.
	maxFailures = 5
	// Up to maxCrowds rounds of the scenario crowd run on fewSeats, until minGaveWay requests have given way.
	maxCrowds, fewSeats, minGaveWay = 10, 8, 10
)

type stats struct {
	mu     sync.Mutex
	counts map[string]int
	times  map[string][]time.Duration
	late   []string
	writes int
	failed int
}

func (c *stats) add(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

type run struct {
	*testEnv
	stats stats
}

// TestFC30_OneOwnerWhateverGoesWrong runs the scenarios concurrently, with one namespace per worker.
func TestFC30_OneOwnerWhateverGoesWrong(t *testing.T) {
	rounds, seed := fromEnv(t, roundsEnv, defaultRounds), uint64(fromEnv(t, seedEnv, 1)) //nolint:gosec // any number will do
	t.Logf("%s=%d %s=%d: %d scenarios", roundsEnv, rounds, seedEnv, seed, len(scenarios))
	w := startTestEnv(t, seed)
	r := &run{testEnv: w, stats: stats{counts: map[string]int{}, times: map[string][]time.Duration{}}}
	w.count = func(o outcome) { r.stats.add(func() { r.stats.counts[string(o)]++ }) }
	began := time.Now()
	r.runRounds(rounds)
	r.report(time.Since(began))
	if r.stats.failed == 0 {
		r.assertAllWritesRecorded()
		r.assertFaultsInjected(rounds)
	}
}

func fromEnv(t *testing.T, name string, fallback int) int {
	t.Helper()
	text := os.Getenv(name)
	if text == "" {
		return fallback
	}
	n, err := strconv.Atoi(text)
	require.NoError(t, err, "%s must be a number", name)
	require.Positive(t, n, name)
	return n
}

func (r *run) runRounds(rounds int) {
	ctx, cancel := context.WithCancelCause(r.Context())
	defer cancel(nil)
	type job struct{ scenario, number int }
	jobs := make(chan job)
	var workers sync.WaitGroup
	unpin := r.controlPlane.PinSeats(r, fewSeats)
	workers.Go(func() {
		defer unpin()
		for number := 0; number < maxCrowds && r.rejections.GaveWay() < minGaveWay && ctx.Err() == nil; number++ {
			if !r.round(ctx, crowd, number, "") {
				r.stats.add(func() { r.stats.failed++ })
				return
			}
		}
	})
	// Unlike NumCPU, GOMAXPROCS follows the CPU limit of a container.
	for n := range 12 * runtime.GOMAXPROCS(0) {
		namespace := fmt.Sprintf("race-%d", n)
		require.NoError(r, r.client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}))
		workers.Go(func() {
			for j := range jobs {
				if !r.round(ctx, scenarios[j.scenario], j.number, namespace) {
					r.stats.add(func() {
						r.stats.failed++
						if r.stats.failed >= maxFailures {
							cancel(errors.New("too many rounds failed"))
						}
					})
				}
			}
		})
	}
	progress := time.NewTicker(time.Minute)
	defer progress.Stop()
	for i := 0; i < rounds*len(scenarios) && ctx.Err() == nil; {
		select {
		case jobs <- job{i % len(scenarios), i / len(scenarios)}:
			i++
		case <-progress.C:
			r.Logf("round %d of %d", i, rounds*len(scenarios))
		case <-ctx.Done():
		}
	}
	close(jobs)
	workers.Wait()
}

// round runs one round and reports whether it passed.
func (r *run) round(parent context.Context, s scenario, number int, namespace string) bool {
	ctx, cancel := context.WithTimeoutCause(parent, roundTimeout, fmt.Errorf("timed out after %s", roundTimeout))
	defer cancel()
	o := &round{
		testEnv: r.testEnv, ctx: ctx, scenario: s.name, number: number, namespace: namespace,
		kind:   workloadKinds[number%len(workloadKinds)],
		random: r.random(s.name, number), stored: map[*candidate]types.NamespacedName{},
	}
	r.countRound()
	began := time.Now()
	err := s.run(o)
	if err == nil {
		err = o.cleanup()
	}
	if parent.Err() != nil {
		return true // canceled because other rounds failed
	}
	r.stats.add(func() { r.stats.times[s.name] = append(r.stats.times[s.name], time.Since(began)) })
	ok := err == nil
	for _, key := range o.targets {
		ok = r.checkTarget(o, key, err) && ok
	}
	return ok
}

func (r *run) checkTarget(o *round, key types.NamespacedName, failure error) bool {
	record := r.recorder.untrack(key)
	v := checkRecord(record, record.lastHPAList)
	result, m, info := linearizable(v.history)
	if failure == nil {
		v.checkReleased(record)
	}
	r.stats.add(func() {
		r.stats.late = append(r.stats.late, prefixed(key.Name, v.late)...)
		r.stats.writes += v.writes
	})
	if result == porcupine.Ok && len(v.problems) == 0 && failure == nil {
		return true
	}
	path := filepath.Join(outputDir(r.T), fmt.Sprintf("seed-%d-%s.html", r.seed, key.Name))
	if err := porcupine.VisualizePath(m, info, path); err != nil {
		r.Errorf("drawing the history: %v", err)
	}
	r.Errorf("seed %d, scenario %s, round %d, workload %s:\nthe round: %v\nlinearizable: %s\nproblems:\n  %s\nlate writes:\n  %s\nhistory (drawn in %s):\n%sbinding:\n%s",
		r.seed, o.scenario, o.number, key, failure, result, strings.Join(v.problems, "\n  "), strings.Join(v.late, "\n  "), path, timeline(v.history), formatEvents(record))
	return false
}

func prefixed(name string, lines []string) []string {
	var out []string
	for _, line := range lines {
		out = append(out, name+": "+line)
	}
	return out
}

// formatEvents lists the watch events of a workload and its binding.
func formatEvents(t *target) string {
	var b strings.Builder
	for _, s := range t.bindings {
		fmt.Fprintf(&b, "  %d: epoch %d owner %q [%.8s] target [%.8s] confirmed %v pending %v deleted %v\n",
			s.revision, s.epoch, s.name, s.owner, s.targetUID, s.confirmed, s.pending, s.deleted)
	}
	for _, d := range t.workloads {
		fmt.Fprintf(&b, "  %d: workload [%.8s] %d replicas, created %v deleted %v\n", d.revision, d.uid, d.replicas, d.created, d.deleted)
	}
	return b.String()
}

func (r *run) report(took time.Duration) {
	r.stats.mu.Lock()
	defer r.stats.mu.Unlock()
	total := 0
	for _, s := range append(slices.Clone(scenarios), crowd) {
		times := r.stats.times[s.name]
		if len(times) == 0 {
			continue
		}
		slices.Sort(times)
		total += len(times)
		r.Logf("%-6s %5d rounds: median %s, 99th %s, longest %s", s.name, len(times),
			times[len(times)/2].Round(time.Millisecond), times[len(times)*99/100].Round(time.Millisecond), times[len(times)-1].Round(time.Millisecond))
	}
	r.Logf("%d rounds in %s: %s a round; %d scale writes; answers: %v", total, took.Round(time.Second),
		(took / time.Duration(max(total, 1))).Round(time.Millisecond), r.stats.writes, r.stats.counts)
	r.Logf("faults: %s; admissions answered by each operator: %d, %d", r.faults,
		r.webhooks.Served(r.operators[0].Endpoint), r.webhooks.Served(r.operators[1].Endpoint))
	r.Logf("%d requests gave way", r.rejections.GaveWay())
	for i, pod := range r.operators {
		history := pod.History()
		r.Logf("operator %d: started %d times, killed %d times, exited on its own %d times", i, len(history.Logs), history.Kills, history.Exits)
	}
	r.Logf("%d writes were in flight during an owner change and stored before the next owner was confirmed", len(r.stats.late))
	for _, line := range r.stats.late {
		r.Log("  " + line)
	}
}

// assertAllWritesRecorded checks against the audit log that the recorder saw every scale write and
// that only the operators wrote.
func (r *run) assertAllWritesRecorded() {
	r.Helper()
	requests, err := r.controlPlane.Writes(r.Context(), "")
	require.NoError(r, err)
	audited, statusWrites := map[types.NamespacedName]int{}, 0
	for _, q := range requests {
		if q.Resource == statefulSets.resource && q.Subresource == "status" {
			statusWrites++
		}
		key, isScale := scaledKey(q.Resource, q.Subresource, q.Namespace, q.Name)
		if !isScale || q.Code != http.StatusOK {
			continue
		}
		assert.Equal(r, env.OperatorUser, q.User, "user that wrote the scale of %s/%s", q.Namespace, q.Name)
		audited[key]++
	}
	assert.Positive(r, statusWrites, "status writes of the StatefulSet controller")
	_, _ = r.recorder.check(func() bool {
		assert.Equal(r, audited, r.recorder.stored, "scale writes in the audit log must match the watch")
		return true
	})
}

// assertFaultsInjected guards against a run that passes only because it hit no faults or races.
func (r *run) assertFaultsInjected(rounds int) {
	r.Helper()
	for _, kind := range []faultKind{refusal, stall, drop, loss, conflict} {
		assert.Positive(r, r.faults.injected(kind), "faults of the kind %q", kind)
	}
	for i := range r.operators {
		assert.Positive(r, r.webhooks.Served(r.operators[i].Endpoint), "admissions that operator %d answered", i)
	}
	assert.Positive(r, r.faults.injected(killBefore)+r.faults.injected(killAfter), "operators killed in the middle of a claim")
	assert.GreaterOrEqual(r, r.rejections.GaveWay(), minGaveWay, "requests that gave way")
	assert.GreaterOrEqual(r, r.stats.counts[string(refusedHeld)], rounds, "refusals that name a holder")
	assert.Positive(r, r.stats.counts["both stored"]+r.stats.counts["HPA refused"]+r.stats.counts[string(refusedForHPA)], "races with an HPA")
}
