package convert_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/spec"
)

// reviewNotes returns the notes under the first heading of a report.
func reviewNotes(report string) []string {
	_, rest, found := strings.Cut(report, reviewHeading)
	if !found {
		return nil
	}
	section, _, _ := strings.Cut(rest, "\n\n")
	return strings.Split(section, "\n  - ")[1:]
}

// The notes that every draft of its kind has. They need no review.
const (
	staysStopped    = "KEDA restarts a workload that someone has scaled to 0"
	initialCooldown = "A new AutoScaler waits for its cooldown"
	negativeValue   = "If an adapter reports a negative value"
	lastValue       = "goes on with its last value for up to 60 s"
)

var generalNote = regexp.MustCompile(staysStopped + "|" + initialCooldown + "|" + negativeValue + "|" + lastValue + "|" + stillStops + "|" + wakesOnFailure)

func assertReview(t *testing.T, report string, patterns ...string) {
	t.Helper()
	notes := reviewNotes(report)
	require.Len(t, notes, len(patterns), report)
	for _, pattern := range patterns {
		assert.Regexp(t, pattern, strings.Join(notes, "\n"))
	}
}

func minimumAt(t *testing.T, a *v1alpha1.AutoScaler, at string) int32 {
	t.Helper()
	now, err := time.Parse(time.RFC3339, at)
	require.NoError(t, err)
	bounds, err := spec.ScheduleAt(a, now)
	require.NoError(t, err)
	return bounds.MinReplicas
}

const (
	wakesOnFailure  = "wakes it when a metric fails"
	emptyFormula    = "KEDA counts an empty result as 0. The formula does so while one of its triggers has data"
	negativeFormula = "If the formula is negative"
	redisOutage     = "While Redis is unreachable"
	stillStops      = "kubectl scale --replicas=0 stops it"
)

// Each of these files once had a draft that behaved differently without saying so. What their queries return is in
// TestDraftedQueries, and test/suites/operator runs them.
func TestMeaning(t *testing.T) {
	type specOf = *v1alpha1.AutoScalerSpec
	cases := map[string]struct {
		// review has a pattern for each note to review, and failure is the reason if there is no draft.
		review  []string
		failure string
		// field returns a part of the draft, and want is that part as YAML.
		field func(specOf) any
		want  string
	}{
		"downscaler": {
			review: []string{"kube-downscaler does not act on AutoScalers"},
			field:  func(s specOf) any { return []any{s.MinReplicas, s.Schedules} },
			want:   "[1, [{name: uptime-1, start: '0 7 * * 1,2,3,4,5', timeZone: UTC, durationSeconds: 43200, minReplicas: 6}]]",
		},
		"external-metric-lags":          {field: func(s specOf) any { return s.Metrics[0].MaxAgeSeconds }, want: "300"},
		"external-metric-needs-the-hpa": {review: []string{`DatadogMetric shop/queue-depth once no HPA names it.*external-metrics.datadoghq.com/always-active: "true"`}},
		"external-metric-upper-case":    {field: func(s specOf) any { return s.Metrics[0].External.Metric.Name }, want: "queuedepth"},
		"flagger-canary": {
			review: []string{`Flagger keeps the workload of Canary "web" at 0`},
			field:  func(s specOf) any { return []any{s.TargetRef.Name, s.MinReplicas, s.MaxReplicas} }, want: "[web-primary, 3, 30]",
		},
		"job-pods-share-the-labels":  {},
		"keda-formula-empty":         {review: []string{emptyFormula}, field: func(s specOf) any { return len(s.Metrics) }, want: "1"},
		"keda-formula-with-replicas": {review: []string{emptyFormula}, field: func(s specOf) any { return len(s.Metrics) }, want: "1"},
		"keda-redis-cluster":         {review: []string{"does not report an empty list"}},
		"keda-sqs": {
			review: []string{"CloudWatch, which can be minutes behind", "always-on keeps it awake.* 20 minutes"},
			field:  func(s specOf) any { return []any{s.MinReplicas, s.Schedules[0].MinReplicas} }, want: "[0, 1]",
		},
		"latency-is-nan-without-traffic": {},
		"long-job-on-amqp": {
			review: []string{"while a message is unacknowledged"},
			field:  func(s specOf) any { return []string{s.Metrics[1].Name, s.Metrics[1].ActivationThreshold} }, want: "[rabbitmq-0-in-progress, '0']",
		},
		"memory-keeps-it-awake":       {review: []string{"while cpu asks for more", "for up to 300 s after its end"}},
		"name-is-a-variable":          {failure: `it contains the variable \$\{APP\}.*pipe the substituted manifest to -f -\n$`},
		"probe-gate-wakes-on-failure": {review: []string{wakesOnFailure}},
		"replicas-zero-in-manifest": {
			field: func(s specOf) any { return s.MinReplicas }, want: "0",
		},
	}
	files, err := filepath.Glob("testdata/*.yaml")
	require.NoError(t, err)
	require.Len(t, files, len(cases))
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			manifest, err := os.ReadFile(filepath.Join("testdata", name+".yaml"))
			require.NoError(t, err)
			out, report, code := run(t, string(manifest))
			if tc.failure != "" {
				assert.Equal(t, cli.ExitError, code)
				assert.Regexp(t, tc.failure, report)
				assert.NotContains(t, report, "RFC 1123")
				return
			}
			a, _, _ := drafted(t, string(manifest))

			assertReview(t, report, tc.review...)
			assert.Empty(t, a.Annotations)
			if tc.field != nil {
				assertYAML(t, tc.want, tc.field(&a.Spec))
			}
			comments := regexp.MustCompile(`\n# +`).ReplaceAllString(out, " ")
			for _, note := range reviewNotes(report) {
				assert.Contains(t, comments, note, "the note reaches a pull request")
			}
		})
	}
}

func TestGeneralNotes(t *testing.T) {
	const pods = "  metrics: [{type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue, averageValue: 5}}}]\n"
	for name, tc := range map[string]struct {
		manifest string
		want     []string
	}{
		"an HPA on CPU has none":               {hpaHead, nil},
		"an HPA with a Pods metric":            {hpaHead + pods, []string{negativeValue}},
		"an HPA with an External metric":       {metric("{type: Value, value: 1}"), []string{negativeValue, lastValue}},
		"a ScaledObject with a minimum":        {keda(cpuOnly), []string{staysStopped}},
		"a ScaledObject that scales to zero":   {kedaToZero("", redisTrigger), []string{stillStops, initialCooldown, wakesOnFailure}},
		"an initial cooldown that is the same": {kedaToZero("initialCooldownPeriod: 300", redisTrigger), []string{stillStops, wakesOnFailure}},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, report := drafted(t, tc.manifest)
			_, general, _ := strings.Cut(report, "General differences")
			assert.Equal(t, tc.want, generalNote.FindAllString(general, -1))
			assertReview(t, report)
		})
	}
	t.Run("an initial cooldown that is set and differs needs review", func(t *testing.T) {
		_, _, report := drafted(t, kedaToZero("initialCooldownPeriod: 301", redisTrigger))
		assertReview(t, report, initialCooldown)
	})
	t.Run("are printed once for all drafts", func(t *testing.T) {
		out, report, _ := run(t, keda(cpuOnly)+"---"+strings.ReplaceAll(keda(cpuOnly), "web", "api"))
		assert.Equal(t, 1, strings.Count(out+report, staysStopped))
		assert.Contains(t, report, "Ready to apply: 2")
	})
}

func TestDownscaler(t *testing.T) {
	annotated := func(manifest, annotations string) string {
		return withMetadata(manifest, "{name: web, annotations: {downscaler/"+strings.ReplaceAll(annotations, "; ", ", downscaler/")+"}}")
	}
	hpa := strings.Replace(hpaHead, "minReplicas: 2", "minReplicas: 6", 1)

	t.Run("keeps the minimum during uptime that is not downtime", func(t *testing.T) {
		a, _, _ := drafted(t, annotated(hpa, "downtime-replicas: '2'; downtime: 'Fri-Sun 20:00-24:00 Asia/Tokyo, Sat-Mon 00:00-06:30 Asia/Tokyo'"))
		for at, want := range map[string]int32{
			"2027-01-08T19:59:00+09:00": 6, "2027-01-08T20:00:00+09:00": 2, "2027-01-09T06:29:00+09:00": 2, "2027-01-09T06:30:00+09:00": 6,
			"2027-01-10T23:00:00+09:00": 2, "2027-01-11T06:30:00+09:00": 6, "2027-01-13T03:00:00+09:00": 6,
		} {
			assert.Equal(t, want, minimumAt(t, a, at), at)
		}
	})
	t.Run("restores a minimum that is lowered right now", func(t *testing.T) {
		a, _, _ := drafted(t, annotated(hpaHead, "original-replicas: '9'"))
		assert.EqualValues(t, 9, a.Spec.MinReplicas)
	})
	t.Run("does not copy its pause of a ScaledObject", func(t *testing.T) {
		a, _, report := drafted(t, annotated(keda(cpuOnly), "original-replicas: '3', autoscaling.keda.sh/paused-replicas: '0'"))
		assert.False(t, a.Spec.Paused)
		assert.Contains(t, report, "Take over during uptime")
		assert.NotContains(t, report, "paused: true")
	})
	t.Run("needs no review if it excludes the object", func(t *testing.T) {
		_, _, report := drafted(t, annotated(hpa, "exclude: 'true'"))
		assertReview(t, report)
	})
	const uptime = "uptime: Mon-Fri 07:00-19:00 UTC"
	for name, manifest := range map[string]string{
		"a downtime of 0 replicas": annotated(hpa, uptime),
		"a forced uptime":          annotated(hpa, uptime+"; downtime-replicas: '1'; force-uptime: 'true'"),
		"a span with dates":        annotated(hpa, "downtime-replicas: '1'; downtime: '2027-01-01T00:00:00+00:00-2027-01-02T00:00:00+00:00'"),
		"two time zones":           annotated(hpa, uptime+"; downtime-replicas: '1'; downtime: Mon-Mon 12:00-13:00 CET"),
		"an unknown time zone":     annotated(hpa, "uptime: Mon-Fri 07:00-19:00 Mars; downtime-replicas: '1'"),
		"a ScaledObject":           annotated(strings.Replace(keda(cpuOnly), "Count: 2", "Count: 6", 1), uptime+"; downtime-replicas: '1'"),
	} {
		t.Run("keeps the minimum for "+name, func(t *testing.T) {
			a, _, report := drafted(t, manifest)
			assert.EqualValues(t, 6, a.Spec.MinReplicas)
			assertReview(t, report, "are not translated, so the draft also runs during downtime")
		})
	}
}

func TestNeighbors(t *testing.T) {
	canary := func(namespace, autoscalerRef string) string {
		return "---\n{apiVersion: flagger.app/v1beta1, kind: Canary, metadata: {name: web, namespace: " + namespace + "},\n" +
			" spec: {targetRef: {kind: Deployment, name: web}, autoscalerRef: {" + autoscalerRef + "}}}\n"
	}
	scaledObject := keda(prometheusTrigger("rps", `sum(rate(requests{pod=~"web-.*", service="web-canary"}[1m]))`, ""))

	t.Run("renames the workload in a query as Flagger does", func(t *testing.T) {
		_, profiles, _ := drafted(t, scaledObject+canary("production", ""))
		assert.Equal(t, `sum(rate(requests{pod=~"web-primary-.*", service="web-primary"}[1m]))`, profiles[0].Spec.Query)
	})
	t.Run("takes the Canary's own query", func(t *testing.T) {
		_, profiles, _ := drafted(t, scaledObject+canary("production", "primaryScalerQueries: {rps: 'rate(other[1m])'}"))
		assert.Equal(t, "rate(other[1m])", profiles[0].Spec.Query)
	})
	t.Run("ignores a Canary of another namespace", func(t *testing.T) {
		a, _, _ := drafted(t, scaledObject+canary("staging", ""))
		assert.Equal(t, "web", a.Spec.TargetRef.Name)
	})
	t.Run("warns of replicas: 0 where the draft would leave it stopped", func(t *testing.T) {
		_, _, report := drafted(t, keda(cpuOnly)+"---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0}}")
		assertReview(t, report, "every deploy would stop the workload")
	})
}

func TestAdapters(t *testing.T) {
	for id, want := range map[string][]string{
		"name: nginx.net.request_per_s":                                           {"named like one of Datadog's"},
		"name: s0-redis, selector: {matchLabels: {scaledobject.keda.sh/name: a}}": {"only while its ScaledObject exists"},
		"name: queue_length":                                                      nil,
	} {
		_, _, report := drafted(t, strings.Replace(metric("{type: Value, value: 1}"), "name: q", id, 1))
		assertReview(t, report, want...)
	}
}

func TestVariables(t *testing.T) {
	t.Run("explain a failure in any field", func(t *testing.T) {
		_, report, _ := run(t, strings.Replace(hpaHead, "maxReplicas: 20", "maxReplicas: ${MAX:=3}", 1))
		assert.Regexp(t, `variable \$\{MAX:=3\}.*spec.maxReplicas must be a whole number`, report)
	})
	t.Run("need review if the draft is valid", func(t *testing.T) {
		_, _, report := drafted(t, keda("type: redis, metadata: {listName: '${QUEUE}', address: '${HOST}'}"))
		assertReview(t, report, `variable \$\{QUEUE\}`)
	})
}
