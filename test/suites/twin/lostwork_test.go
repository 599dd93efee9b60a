//go:build bench

package twin

import (
	"cmp"
	"fmt"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/kubernetes"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
	"example.com/platform/autoscale-operator/test/env/podmodel"
	"example.com/platform/autoscale-operator/test/env/promserver"
	"example.com/platform/autoscale-operator/test/env/twinbed"
)

const workerStartup = 10 * time.Second

// jobSeries is a kind of work.
type jobSeries struct {
	name string
	draw func(seed uint64, length time.Duration) []job
	// workerPerJob asks for a worker for each job that waits or runs. Without it, the manual's targets would keep a
	// backlog of a steady stream, and never scale down.
	workerPerJob bool
	// aim is the share of the HPA's lost work that the AutoScaler may lose.
	aim float64
}

type workerScaler string

const (
	sparing  workerScaler = "AutoScaler"
	control  workerScaler = "AutoScaler without busyThreshold"
	plainHPA workerScaler = "HPA"
	// gracefulHPA scales workers whose grace period covers the longest job. All others have the manual's.
	gracefulHPA workerScaler = "HPA with a grace period of 900 s"
)

func (s workerScaler) isHPA() bool { return s == plainHPA || s == gracefulHPA }

// contender is an autoscaler with its scale-down window in seconds.
type contender struct {
	scaler workerScaler
	window int32
}

var (
	allSeries = []*jobSeries{
		{name: "batches with long jobs", draw: drawBatches, aim: 0.2},
		{name: "a stream of short jobs", draw: drawStream, workerPerJob: true, aim: 1},
	}
	jobSeeds   = []uint64{2026, 2027, 2028}
	contenders = []contender{
		{sparing, 0}, {sparing, 60}, {sparing, 300}, {control, 60}, {control, 300},
		{plainHPA, 0}, {plainHPA, 60}, {plainHPA, 150}, {plainHPA, 300}, {plainHPA, 600},
		{gracefulHPA, 0}, {gracefulHPA, 60}, {gracefulHPA, 300},
	}
)

// score is a contender's result over all seeds: its replica-hours, and the minutes of work that it lost.
type score struct{ cost, lost float64 }

// TestLostWork runs the same jobs under HPAs and under the manual's AutoScaler, in real time. The same AutoScaler
// without its busyThreshold is the control, which has to miss the aim for long jobs. The aims hold only against an HPA
// with the same grace period: with a long one it loses nothing, and only the cost is left to compare.
func TestLostWork(t *testing.T) {
	const length = 30 * time.Minute
	bed := twinbed.Start(t, env.ControllerFlags("--drop-events"))
	c := &contest{byNamespace: map[string]*pool{}}
	for _, series := range allSeries {
		for _, one := range contenders {
			for _, seed := range jobSeeds {
				c.byNamespace[bed.Namespace(t)] = &pool{one, series, jobPool{end: length, future: series.draw(seed, length), running: map[string]job{}}}
			}
		}
	}
	server, err := metricsapi.Start(t.Context(), bed.Config, c)
	require.NoError(t, err)
	t.Cleanup(server.Close)
	nodes, err := cluster.StartNodes(t.Context(), kubernetes.NewForConfigOrDie(bed.Config), 1, podmodel.Kubelet{ReadyAfter: workerStartup}.Run)
	require.NoError(t, err)
	t.Cleanup(nodes.Stop)
	exporter := httptest.NewServer(c)
	t.Cleanup(exporter.Close)
	bed.StartPrometheus(t, promserver.Job{Name: "workers", Address: exporter.Listener.Addr().String(), Path: "/metrics", Interval: 2 * time.Second})
	bed.InstallOperator(t, "config.markPods=true")
	c.install(t, bed.Client)

	c.run(nodes, length)

	for _, series := range allSeries {
		t.Run(series.name, func(t *testing.T) { series.check(t, c.scores(t, series)) })
	}
}

func (c *contest) scores(t *testing.T, series *jobSeries) map[contender]score {
	t.Helper()
	scores := map[contender]score{}
	table := "| autoscaler | window | replica-hours | jobs finished | minutes finished | interrupted | minutes lost | for each seed | mean wait |\n"
	for _, one := range contenders {
		var sum jobPool
		var each []float64
		for _, p := range c.byNamespace {
			if p.series != series || p.contender != one {
				continue
			}
			require.Positive(t, p.finished)
			sum.replicaTime += p.replicaTime
			sum.finishedWork += p.finishedWork
			sum.lostWork += p.lostWork
			sum.waited += p.waited
			sum.finished += p.finished
			sum.interrupted += p.interrupted
			each = append(each, p.lostWork.Minutes())
		}
		scores[one] = score{sum.replicaTime.Hours(), sum.lostWork.Minutes()}
		table += fmt.Sprintf("| %s | %d s | %.1f | %d | %.0f | %d | %.1f | %.1f to %.1f | %.0f s |\n", one.scaler, one.window, scores[one].cost, sum.finished,
			sum.finishedWork.Minutes(), sum.interrupted, scores[one].lost, slices.Min(each), slices.Max(each), sum.waited.Seconds()/float64(sum.finished))
	}
	t.Logf("\n%s", table)
	return scores
}

func (s *jobSeries) check(t *testing.T, scores map[contender]score) {
	t.Helper()
	var hpas []score
	for one, result := range scores {
		if one.scaler == plainHPA {
			hpas = append(hpas, result)
		}
	}
	for _, one := range contenders {
		if one.scaler == gracefulHPA {
			assert.Zero(t, scores[one].lost, "the minutes that %v loses", one)
		}
		if one.scaler.isHPA() {
			continue
		}
		ours := scores[one]
		sameWindow, sameCost := scores[contender{plainHPA, one.window}].lost, lostAtCost(hpas, ours.cost)
		t.Logf("%v loses %.1f minutes; the HPA loses %.1f with the same window, and %.1f at the same cost", one, ours.lost, sameWindow, sameCost)
		switch {
		case one.scaler == sparing:
			assert.LessOrEqual(t, ours.lost, s.aim*sameWindow, "%v against the HPA with the same window", one)
			assert.LessOrEqual(t, ours.lost, s.aim*sameCost, "%v against the HPA at the same cost", one)
		case s.aim < 1:
			assert.Greater(t, ours.lost, s.aim*min(sameWindow, sameCost), "%v meets the aim too, so the benchmark proves nothing", one)
		}
	}
}

// lostAtCost is the least that an HPA loses within a budget, interpolating between any two windows. If every HPA
// costs more, it is what the cheapest one loses.
func lostAtCost(hpas []score, budget float64) float64 {
	least := slices.MinFunc(hpas, func(a, b score) int { return cmp.Compare(a.cost, b.cost) }).lost
	for _, within := range hpas {
		if within.cost > budget {
			continue
		}
		least = min(least, within.lost)
		for _, beyond := range hpas {
			if beyond.cost > budget {
				least = min(least, within.lost+(beyond.lost-within.lost)*(budget-within.cost)/(beyond.cost-within.cost))
			}
		}
	}
	return least
}

func TestLostAtCost(t *testing.T) {
	hpas := []score{{cost: 4, lost: 30}, {cost: 6, lost: 10}, {cost: 8, lost: 12}}
	t.Run("takes the cheapest HPA if all cost more", func(t *testing.T) { assert.Equal(t, 30.0, lostAtCost(hpas, 3)) })
	t.Run("interpolates between two windows", func(t *testing.T) { assert.Equal(t, 20.0, lostAtCost(hpas, 5)) })
	t.Run("takes a cheaper HPA that loses less", func(t *testing.T) { assert.Equal(t, 10.0, lostAtCost(hpas, 9)) })
}

func TestLostWorkOfARemovedWorker(t *testing.T) {
	for _, c := range []struct {
		name                   string
		grace, end, lost, cost time.Duration
		finished               int
	}{
		{name: "loses a job that outlasts the grace period", grace: time.Minute, end: time.Hour, lost: 3 * time.Minute, cost: time.Minute},
		{name: "finishes a job within the grace period, and costs until then", grace: longestJob, end: time.Hour, cost: 8 * time.Minute, finished: 1},
		{name: "neither costs nor finishes anything after the end of the benchmark", grace: longestJob, end: 5 * time.Minute, cost: 3 * time.Minute},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := jobPool{grace: c.grace, end: c.end, running: map[string]job{"removed": {takes: 10 * time.Minute}}}
			p.step(2*time.Minute, 0, nil)
			assert.Equal(t, c.lost, p.lostWork)
			assert.Equal(t, c.cost, p.replicaTime)
			assert.Equal(t, c.finished, p.finished)
		})
	}
}
