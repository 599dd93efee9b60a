//go:build integration

package chart

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/script"
)

// queryTime is the second at which the queries run.
const queryTime = scrapes * scrapeTime

// scrapeTarget is a pod of the service web, or of its gateway. Its times are in seconds.
type scrapeTarget struct {
	interval, phase int
	// delay is how long a sample takes to arrive, so the newest ones are missing at queryTime.
	delay int
	// endedAt is the time of the staleness marker, or 0.
	endedAt int
}

// counters returns the counters that the examples read, in steps of one second.
func (s scrapeTarget) counters(requestsAt func(second int) int) []series {
	var values []string
	count := 0
	for second := range queryTime - s.delay + 1 {
		if s.endedAt > 0 && second == s.endedAt {
			values = append(values, "stale")
			break
		}
		count += requestsAt(second)
		value := "_"
		if second%s.interval == s.phase {
			value = strconv.Itoa(count)
		}
		values = append(values, value)
	}
	labels := fmt.Sprintf(`{namespace="production", deployment="web", app="web", service="web", pod="web-%d"}`, s.phase)
	text := strings.Join(values, " ")
	return []series{{"http_requests_total" + labels, text}, {"gateway_requests_total" + labels, text}}
}

// exampleProfiles returns the MetricProfiles of the manual and the samples, by file and name.
func exampleProfiles(t *testing.T) map[string]v1alpha1.MetricProfileSpec {
	t.Helper()
	separator := regexp.MustCompile("(?m)^(---|```.*)$")
	profiles := map[string]v1alpha1.MetricProfileSpec{}
	for _, pattern := range []string{"README.md", "docs/*.md", "docs/*/*.md", "config/samples/*.yaml"} {
		files, err := filepath.Glob("../../../" + pattern)
		require.NoError(t, err)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			for _, manifest := range separator.Split(string(text), -1) {
				if !strings.Contains(manifest, "\nkind: MetricProfile\n") {
					continue
				}
				var profile v1alpha1.MetricProfile
				require.NoError(t, yaml.UnmarshalStrict([]byte(manifest), &profile), file)
				profiles[filepath.Base(file)+" "+profile.Name] = profile.Spec
			}
		}
	}
	return profiles
}

// exampleRates returns the request rates that users copy. Each begins with a comment that names its source in a failure.
func exampleRates(t *testing.T) []string {
	t.Helper()
	var rates []string
	add := func(source, query string) {
		if strings.Contains(query, "rate(") || strings.Contains(query, "increase(") {
			rates = append(rates, "# "+source+"\n"+renderFor(t, "Deployment", query))
		}
	}
	for source, profile := range exampleProfiles(t) {
		add(source, profile.Query)
		if profile.PerPod != nil {
			add(source+" perPod", profile.PerPod.Query)
		}
	}
	require.GreaterOrEqual(t, len(rates), 5, "the manual has three profiles with a rate, and the samples have two")
	add("the chart", metricProfiles(t, chart.Set(withProfiles))["http-requests"].Spec.PerPod.Query)
	return rates
}

// expectLoad returns a test that fails, with the relative error, if a query is more than 5 % off the load.
func expectLoad(query string, load int) exprTest {
	return expect(fmt.Sprintf("abs((sum(%s) or vector(0)) / %d - 1) > 0.05", query, load), "", none)
}

func TestExampleRates(t *testing.T) {
	const podLoad = 100
	steady := func(int) int { return podLoad }
	rates := exampleRates(t)

	for _, interval := range []int{15, 30, 60} {
		for _, delay := range []int{0, 20} {
			t.Run(fmt.Sprintf("read a steady load that is scraped every %d s and arrives %d s late", interval, delay), func(t *testing.T) {
				// With a pod for each second of the interval, one query time stands for all others.
				var all []series
				for phase := range interval {
					all = append(all, scrapeTarget{interval: interval, phase: phase, delay: delay}.counters(steady)...)
				}
				var tests []exprTest
				for _, query := range rates {
					tests = append(tests, expectLoad(query, interval*podLoad))
				}
				promtoolWithStep(t, 1, all, tests)
			})
		}
	}

	t.Run("leave a deleted pod out of an irate at once", func(t *testing.T) {
		running := scrapeTarget{interval: 5}
		deleted := scrapeTarget{interval: 5, phase: 1, endedAt: queryTime - 1}
		var tests []exprTest
		for _, query := range rates {
			if strings.Contains(query, "irate(") {
				tests = append(tests, expectLoad(query, podLoad))
			}
		}
		require.NotEmpty(t, tests)
		promtoolWithStep(t, 1, append(running.counters(steady), deleted.counters(steady)...), tests)
	})
}

// TestSampleProfiles has two pods, of which one has failed its scrapes for minutes. A plain sum takes that for half the load.
func TestSampleProfiles(t *testing.T) {
	const podLoad = 100
	steady := func(int) int { return podLoad }
	all := slices.Concat(
		scrapeTarget{interval: 15}.counters(steady),
		scrapeTarget{interval: 15, phase: 1, endedAt: queryTime - 180}.counters(steady),
		[]series{
			{`up{namespace="production", deployment="web", pod="web-0"}`, fmt.Sprint("1x", queryTime)},
			{`up{namespace="production", deployment="web", pod="web-1"}`, fmt.Sprint("0x", queryTime)},
		},
	)
	profiles := exampleProfiles(t)

	t.Run("leave a pod that fails its scrapes unmeasured", func(t *testing.T) {
		perPod := profiles["metricprofile.yaml order-service-total-qps"].PerPod
		require.NotNil(t, perPod)
		promtoolWithStep(t, 1, all, []exprTest{expect(renderFor(t, "Deployment", perPod.Query), `{pod="web-0"}`, podLoad)})
	})
	t.Run("distrust a total that lacks such a pod", func(t *testing.T) {
		freshness := profiles["per-target.yaml requests"].Freshness
		require.NotNil(t, freshness)
		isStale := fmt.Sprintf("%s < %s", freshness.Query, freshness.MinHealthyShare)
		promtoolWithStep(t, 1, all, []exprTest{expect(isStale, `{namespace="production", deployment="web"}`, 0.5)})
	})
}

// contenderQuery returns the query in a manifest of the surge benchmark, with prometheus-adapter's placeholders filled in.
func contenderQuery(t *testing.T, manifest string) string {
	t.Helper()
	text, err := os.ReadFile("../e2e/manifests/surge/" + manifest)
	require.NoError(t, err)
	match := regexp.MustCompile(`(?:query|metricsQuery): (.+)`).FindStringSubmatch(string(text))
	require.NotNil(t, match, manifest)
	return strings.NewReplacer("<<.Series>>", "gateway_requests_total", "<<.LabelMatchers>>", `service="web"`, "<<.GroupBy>>", "service").Replace(match[1])
}

func TestSurgeQueries(t *testing.T) {
	t.Run("of the tuned contenders equal the recipe's at every second", func(t *testing.T) {
		const (
			interval        = 5
			comparedSeconds = queryTime - 2*interval
		)
		// The load alternates between a calm minute and one that jumps and then keeps rising.
		surges := func(second int) int { return 11 + (second/60%2)*(33+second%60) }
		var all []series
		for phase := range interval {
			all = append(all, scrapeTarget{interval: interval, phase: phase}.counters(surges)...)
		}
		recipe := renderFor(t, "Deployment", script.Object[v1alpha1.MetricProfile](t, "surges", "MetricProfile").Spec.Query)
		var tests []exprTest
		for _, query := range []string{contenderQuery(t, "keda-tuned.yaml"), contenderQuery(t, "adapter.yaml")} {
			equalSeconds := fmt.Sprintf("count_over_time((abs(sum(%s) - %s) < 1e-9)[%ds:1s])", query, recipe, comparedSeconds)
			tests = append(tests, expect(equalSeconds, "{}", comparedSeconds))
		}
		promtoolWithStep(t, 1, all, tests)
	})
}
