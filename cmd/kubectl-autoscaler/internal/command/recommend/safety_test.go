package recommend

import (
	"math"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// daily needs two pods at night and nine in the afternoon.
func daily(at time.Time) float64 {
	return 200 + 700*(1-math.Cos(2*math.Pi*(at.Sub(begin).Hours()-3)/24))/2
}

// workingWeek returns ten days of a load that jumps when a weekend ends. With a firstDay of 0, the history starts just
// after such a jump, so its earlier days have none.
func workingWeek(t *testing.T, firstDay int) string {
	t.Helper()
	return loadFile(t, 10, func(at time.Time) float64 {
		if (at.Day()+firstDay)%7 < 2 {
			return 40
		}
		return daily(at)
	})
}

// edited returns a file of testdata with one text replaced.
func edited(t *testing.T, name, from, to string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	require.Contains(t, string(text), from)
	return file(t, name, strings.Replace(string(text), from, to, 1))
}

func TestTargets(t *testing.T) {
	t.Parallel()
	week := loadFile(t, 7, daily)
	unseen := func(target string) string {
		return file(t, "hpa.yaml", hpaWith("web", strings.Replace(cpuMetric, "50", target, 1)))
	}
	oneThread := edited(t, "guaranteed.yaml", "{cpu: 1}, limits: {cpu: 1}", "{cpu: 1500m}")
	at60 := edited(t, "guaranteed.yaml", "averageUtilization: 50", "averageUtilization: 60")
	for name, tc := range map[string]struct {
		args            []string
		lowest, highest float64
	}{
		"leaves the reserve":                    {[]string{"-f", at60, tested}, 62, 68},
		"takes no capacity above the limit":     {[]string{"-f", at60, "--capacity", "150%"}, 62, 68},
		"takes another reserve":                 {[]string{"-f", "testdata/guaranteed.yaml", "--reserve", "40%", tested}, 50, 54},
		"leaves the pods that a rollout takes":  {[]string{"-f", edited(t, "guaranteed.yaml", "  selector:", "  strategy: {rollingUpdate: {maxUnavailable: 50%}}\n  selector:"), tested}, 45, 50},
		"counts a sidecar's request as unused":  {[]string{"-f", "testdata/sidecar.yaml", tested}, 50, 60},
		"presumes a single thread":              {[]string{"-f", oneThread}, 45, 50},
		"believes a load test over that":        {[]string{"-f", oneThread, "--capacity", "90%"}, 55, 61},
		"counts on no more than the request":    {[]string{"-f", oneThread, "--capacity", "400%"}, 62, 68},
		"presumes a limit that it cannot see":   {[]string{"-f", unseen("80"), "--capacity", "150%"}, 68, 80},
		"raises nothing for pods it cannot see": {[]string{"-f", unseen("50")}, 45, 50},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := runJSON(t, cli.ExitOK, append(tc.args, "--load", week)...).Workloads[0].Replay
			for _, o := range []*result.Option{r.Best(), r.BestOverall()} {
				target, err := strconv.ParseFloat(strings.TrimSuffix(o.Settings.Targets[0].Value, "%"), 64)
				require.NoError(t, err)
				assert.GreaterOrEqual(t, target, tc.lowest)
				assert.LessOrEqual(t, target, tc.highest)
			}
		})
	}
	t.Run("reports a target out of reach, and advises nothing", func(t *testing.T) {
		o := run(t, "-f", edited(t, "sidecar.yaml", "averageUtilization: 60", "averageUtilization: 83"), "--load", week, "-o", "yaml")
		assert.Empty(t, o.out)
		assert.Contains(t, o.err, "CPU never adds a replica. Lower the target to 56%")
	})
}

func TestChange(t *testing.T) {
	t.Parallel()
	t.Run("never goes from no shortage to some", func(t *testing.T) {
		t.Parallel()
		jump := loadFile(t, 10, func(at time.Time) float64 {
			if at.Sub(begin) == 8*day+15*time.Hour {
				return 1.7 * daily(at)
			}
			return daily(at)
		})
		w := runJSON(t, cli.ExitOK, "-f", "testdata/guaranteed.yaml", "--load", jump, tested).Workloads[0]
		assert.Zero(t, w.Replay.Current.Test.ShortMinutes)
		assert.Equal(t, result.Unconfirmed, w.Outcome)

		fleet := &result.Fleet{Workloads: []result.Workload{w, w}, Total: result.Total{Replayed: 2}}
		var table strings.Builder
		require.NoError(t, writeTable(&table, fleet, true))
		assert.Regexp(t, `(?s)Suggested: +[\d.]+ replicas \(\+0%\).*Not included: unconfirmed settings for 2 autoscalers`, table.String())
	})
	t.Run("leaves a window alone that someone has set", func(t *testing.T) {
		t.Parallel()
		hpa := edited(t, "guaranteed.yaml", "  minReplicas", "  behavior: {scaleDown: {stabilizationWindowSeconds: 3600}}\n  minReplicas")
		r := runJSON(t, cli.ExitOK, "-f", hpa, "--load", loadFile(t, 7, daily), tested).Workloads[0].Replay
		assert.Equal(t, int32(3600), r.Recommended.Settings.ScaleDownWindowSeconds)
		assert.Positive(t, r.Recommended.Test.ChangesPerDay)
	})
	t.Run("says if a raised minimum all but ends autoscaling", func(t *testing.T) {
		t.Parallel()
		o := run(t, "-f", rarelyPolled(t, "testdata/guaranteed.yaml"), "--load", loadFile(t, 7, func(at time.Time) float64 {
			if at.Hour() == at.Day() {
				return 1500
			}
			return 200
		}), "--max-shortage", "0s")
		assert.Regexp(t, `A minimum of \d+ all but ends autoscaling`, o.out)
	})
	t.Run("has a saving over a whole week that does not depend on the weekday", func(t *testing.T) {
		t.Parallel()
		saved := func(firstDay int) (later, week float64) {
			total := runJSON(t, cli.ExitOK, "-f", "testdata/guaranteed.yaml", "--load", workingWeek(t, firstDay), tested, "--autoscalers=false").Total
			return total.Current.Cores - total.Recommended.Cores, total.Week.Current.Cores - total.Week.Recommended.Cores
		}
		weekdays, week := saved(1)
		weekend, sameWeek := saved(4)
		assert.Greater(t, weekdays, 2*weekend)
		assert.InEpsilon(t, week, sameWeek, 0.1)
	})
	t.Run("is not given if only the later days have the jump after a weekend", func(t *testing.T) {
		t.Parallel()
		w := runJSON(t, cli.ExitOK, "-f", "testdata/guaranteed.yaml", "--load", workingWeek(t, 0), tested, "--autoscalers=false").Workloads[0]
		assert.Equal(t, result.Unconfirmed, w.Outcome)
		assert.Empty(t, w.Replay.Recommended.Manifest)
	})
	t.Run("is not given for the length of a queue", func(t *testing.T) {
		w := runJSON(t, cli.ExitOK, "-f", "testdata/queue-length.yaml", "--load", loadFile(t, 7, daily)).Workloads[0]
		assert.Equal(t, result.Skipped, w.Outcome)
		assert.Contains(t, w.Reason, "length of a queue")
	})
}

func TestLowestMinimum(t *testing.T) {
	t.Parallel()
	low := func(at time.Time) float64 { return daily(at) / 15 }
	idle := "--load=" + loadFile(t, 7, low)
	const hpa = "-f=testdata/pinned.yaml"
	pinned := "-f=" + rarelyPolled(t, "testdata/pinned.yaml")
	t.Run("needs a whole week", func(t *testing.T) {
		o := run(t, hpa, "--load", loadFile(t, 6, low), "-o=yaml", "--lowest-minimum=6")
		assert.Empty(t, o.out)
		assert.Regexp(t, "at its minimum of 12 .* only with a whole week of history", o.err)
	})
	t.Run("leads the report, and is totaled apart", func(t *testing.T) {
		assert.Regexp(t, `^shop/hpa/web: Keep - AtMinimum: It is at its minimum of 12 .* request 24 cores .*A minimum of 6 .* work at 14% .* shown is 5%.* --lowest-minimum 6`, run(t, hpa, idle).prose())
		total := runJSON(t, cli.ExitOK, pinned, idle).Total
		assert.Equal(t, result.ProposalTotal{Count: 1, SavedReplicas: 6, SavedCores: 12}, total.LowerMinimums)
		assert.Equal(t, total.Current, total.Recommended)
	})
	t.Run("is written only with the flag, and not below it or half of today's", func(t *testing.T) {
		assert.Empty(t, run(t, pinned, idle, tested, "-o=yaml").out)
		assert.Contains(t, run(t, pinned, idle, tested, "-o=yaml", "--lowest-minimum=2").out, "minReplicas: 6\n")
		assert.Contains(t, run(t, pinned, idle, tested, "-o=yaml", "--lowest-minimum=8").out, "minReplicas: 8\n")
		assert.Empty(t, run(t, pinned, idle, tested, "-o=yaml", "--lowest-minimum=12").out)
	})
	t.Run("is not written for pods that are saturated for an hour a day", func(t *testing.T) {
		rush := "--load=" + loadFile(t, 7, func(at time.Time) float64 {
			if at.Hour() == 12 {
				return 12 * 20
			}
			return low(at)
		})
		o := run(t, pinned, rush, "-o=yaml", "--lowest-minimum=2")
		assert.Empty(t, o.out)
		assert.Contains(t, o.err, "written only if you pass the result of a load test as --capacity")
		assert.NotRegexp(t, "unused|waste", o.err)
		assert.NotContains(t, o.err, "needs --lowest-minimum")
		assert.Empty(t, run(t, pinned, rush, "-o=yaml", "--lowest-minimum=2", "--capacity=20%").out)
	})
	t.Run("is confirmed by the very capacity that it asks for", func(t *testing.T) {
		for _, peak := range []float64{236, 238, 240} {
			load := "--load=" + loadFile(t, 7, func(at time.Time) float64 {
				if at.Hour() == 12 {
					return peak
				}
				return low(at)
			})
			asked := regexp.MustCompile(`A minimum of (\d+) instead.*? work at (\d+%)`).FindStringSubmatch(run(t, pinned, load).prose())
			require.NotNil(t, asked)
			assert.Contains(t, run(t, pinned, load, "-o=yaml", "--lowest-minimum=2", "--capacity="+asked[2]).out, "minReplicas: "+asked[1]+"\n")
		}
	})
	t.Run("is not proposed under a PodDisruptionBudget that allows no eviction at all", func(t *testing.T) {
		for _, limit := range []string{"minAvailable: 100%", "maxUnavailable: 0"} {
			budget := file(t, "pdb.yaml", "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {"+limit+", selector: {matchLabels: {app: web}}}}")
			assert.Empty(t, run(t, pinned, "-f", budget, idle, tested, "-o=yaml", "--lowest-minimum=2").out, limit)
		}
	})
	t.Run("leaves room for a PodDisruptionBudget", func(t *testing.T) {
		budget := file(t, "pdb.yaml", "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {minAvailable: 8, selector: {matchLabels: {app: web}}}}")
		assert.Contains(t, run(t, pinned, "-f", budget, idle, tested, "-o=yaml", "--lowest-minimum=2").out, "minReplicas: 9\n")
	})
	t.Run("is on the page with its flags, but without those that can hold credentials", func(t *testing.T) {
		page := run(t, hpa, idle, tested, "-o=html", "--lowest-minimum=2", "--prometheus-header=Authorization: hunter2").out
		assert.Contains(t, page, "--lowest-minimum=2")
		assert.Contains(t, page, "--filename=testdata/pinned.yaml")
		assert.Contains(t, page, "minReplicas: 6")
		assert.Contains(t, page, "apart from 1 lower minimum")
		assert.NotContains(t, page, "hunter2")
	})
}

func TestExplanations(t *testing.T) {
	t.Parallel()
	week := "--load=" + loadFile(t, 7, daily)
	t.Run("say why a capacity above the request does not count", func(t *testing.T) {
		o := run(t, "-f", rarelyPolled(t, file(t, "hpa.yaml", hpaWith("web", cpuMetric))), week, "--capacity=150%")
		assert.Regexp(t, "A full node guarantees only the CPU request.* raise the request", o.prose())
	})
	t.Run("say that a target in cores is not raised for unknown pods", func(t *testing.T) {
		const inCores = `{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: "50"}}}`
		o := run(t, "-f", rarelyPolled(t, file(t, "hpa.yaml", hpaWith("web", inCores))), week, "--capacity=150")
		assert.Contains(t, o.out, "are not all known, so the CPU target is not raised")
	})
	t.Run("name the lowest reserve", func(t *testing.T) {
		assert.Contains(t, run(t, "-f", rarelyPolled(t, "testdata/guaranteed.yaml"), week, "--reserve=0%").out, "The reserve is never less than 5%")
	})
	t.Run("have no pod use more than its limit", func(t *testing.T) {
		o := run(t, "-f", edited(t, "sidecar.yaml", "averageUtilization: 60", "averageUtilization: 83"), week)
		assert.Contains(t, o.prose(), "The pods are at their CPU limit")
		assert.NotContains(t, o.out, "AtMinimum")
		assert.NotContains(t, o.out, "usually uses")
	})
}

func TestProposal(t *testing.T) {
	t.Parallel()
	week := "--load=" + loadFile(t, 7, daily)
	t.Run("is written only with the capacity that it names", func(t *testing.T) {
		const hpa = "-f=testdata/guaranteed.yaml"
		w := runJSON(t, cli.ExitOK, hpa, week).Workloads[0]
		assert.Equal(t, result.Keep, w.Outcome)
		assert.Nil(t, w.Replay.AutoScaler)
		require.NotNil(t, w.Proposal)
		assert.Equal(t, []result.Bet{{Metric: "cpu", Needed: "100%", Seen: "55%"}}, w.Proposal.Bets)
		o := run(t, hpa, week, "-o=yaml")
		assert.Empty(t, o.out)
		assert.Contains(t, o.err, "--capacity 100%")

		r := runJSON(t, cli.ExitOK, hpa, week, "--autoscalers=false", "--capacity", w.Proposal.Capacities[0]).Workloads[0].Replay
		assert.NotEmpty(t, r.Recommended.Manifest)
		assert.Equal(t, w.Proposal.Changes, r.Recommended.Changes)
		assert.InDelta(t, w.Proposal.SavedCores, r.Current.Test.Cores-r.Recommended.Test.Cores, 1e-9)
	})
	t.Run("asks for no more than a single thread", func(t *testing.T) {
		larger := rarelyPolled(t, edited(t, "guaranteed.yaml", "{cpu: 1}, limits: {cpu: 1}", "{cpu: 1100m}"))
		assert.Equal(t, []string{"90%"}, runJSON(t, cli.ExitOK, "-f", larger, week).Workloads[0].Proposal.Capacities)
	})
	t.Run("gives way to a plateau, whatever the flags say", func(t *testing.T) {
		flat := loadFile(t, 7, func(at time.Time) float64 { return min(600, daily(at)) })
		o := run(t, "-f=testdata/pinned.yaml", "--load", flat, tested, "--lowest-minimum=2", "-o=yaml")
		assert.Empty(t, o.out)
		assert.Contains(t, o.err, "may be saturated: their CPU rises to 50%")
		assert.NotRegexp(t, "at its minimum|lower the target", o.err)
	})
}
