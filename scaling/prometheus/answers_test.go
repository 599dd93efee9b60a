package prometheus_test

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/prometheus"
	"example.com/platform/autoscale-operator/test/fixture"
)

var update = flag.Bool("update", false, "write docs/metric-answers.md")

const answersDoc = "../../docs/metric-answers.md"

// response is an answer to a query.
type response struct {
	name string
	set  func(*fixture.MetricServer)
	want string // the reason; "" is a valid sample
	// query is how the query is counted, where that is not by want.
	query  string
	change func(*prometheus.MetricQuery)
	client func(*prometheus.Endpoint)
}

type section struct {
	title     string
	responses []response
}

// TestMetricAnswers runs every kind of response against the real client, over HTTP. The page has
// a row for each outcome, with the responses that lead to it.
func TestMetricAnswers(t *testing.T) {
	var outcomes []string
	examples := map[string][]string{}
	for _, s := range answerSections() {
		names := map[string][]string{}
		for _, r := range s.responses {
			t.Run(s.title+"/"+r.name, func(t *testing.T) {
				outcome := r.run(t)
				if !slices.Contains(outcomes, outcome) {
					outcomes = append(outcomes, outcome)
				}
				names[outcome] = append(names[outcome], r.name)
			})
		}
		for outcome, n := range names {
			examples[outcome] = append(examples[outcome], "*"+s.title+"*: "+strings.Join(n, "; "))
		}
	}
	if t.Failed() {
		return
	}
	written, err := os.ReadFile(answersDoc)
	require.NoError(t, err)
	const head = "| sample | query | up | down | responses |\n|---|---|---|---|---|\n"
	text, _, found := strings.Cut(string(written), head)
	require.True(t, found)
	text += head
	for _, outcome := range outcomes {
		text += fmt.Sprintf("| %s | %s |\n", outcome, strings.Join(examples[outcome], "<br>"))
	}
	if *update {
		require.NoError(t, os.WriteFile(answersDoc, []byte(text), 0o644))
		return
	}
	assert.Equal(t, string(written), text, "run make generate")
}

func TestEachReasonIsInTheTable(t *testing.T) {
	source, err := os.ReadFile("reasons.go")
	require.NoError(t, err)
	doc, err := os.ReadFile(answersDoc)
	require.NoError(t, err)
	reasons := regexp.MustCompile(`(?m)^\tReason\w+ = "(\w+)"$`).FindAllSubmatch(source, -1)
	assert.Greater(t, len(reasons), 20)
	for _, reason := range reasons {
		assert.Contains(t, string(doc), "`"+string(reason[1])+"`")
	}
}

// run asks once for the sample, and once through a sampler for how the query is
// counted, and returns the first columns of the row.
func (r *response) run(t *testing.T) string {
	t.Helper()
	server := newServer(t)
	r.set(server)
	var changes []func(*prometheus.Endpoint)
	if r.client != nil {
		changes = append(changes, r.client)
	}
	client := newClient(t, server.URL(), changes...)
	q := query("load")
	if r.change != nil {
		r.change(&q)
	}
	got := client.Sample(t.Context(), q)
	assert.Equal(t, r.want, got.Reason, "%s", got.Message)
	counted := countedAs(t, client, q)
	if r.query == "" {
		r.query = "Answered"
	}
	assert.Equal(t, r.query, counted)

	verdict := map[scaling.Validity]string{
		scaling.Valid: "yes | yes", scaling.ScaleUpOnly: "yes | no", scaling.Invalid: "no | no",
	}[got.Validity]
	reason := "`Valid`"
	if got.Reason != "" {
		reason = "`" + got.Reason + "`"
	}
	return fmt.Sprintf("%s | %#q | %s", reason, counted, verdict)
}

// countedAs is the reason that a sampler reports for the query of the load.
func countedAs(t *testing.T, client *prometheus.Client, q prometheus.MetricQuery) string {
	t.Helper()
	reasons := make(chan string, 3)
	sampler := prometheus.NewSampler(client, prometheus.SamplerOptions{
		Clock: realClock{}, Jitter: func() float64 { return 0 },
		Observe: func(_, _, reason string, _ time.Duration) { reasons <- reason },
	})
	running := make(chan error)
	ctx, stop := context.WithCancel(t.Context())
	go func() { running <- sampler.Run(ctx) }()
	sampler.Subscribe("a", time.Hour, []prometheus.MetricQuery{q})
	defer func() {
		stop()
		assert.NoError(t, <-running)
	}()
	select {
	case reason := <-reasons:
		return cmp.Or(reason, "Answered")
	case <-time.After(patience):
		require.FailNow(t, "the query was not counted")
		return ""
	}
}

type realClock struct{}

func (realClock) Now() time.Time                         { return time.Now() }
func (realClock) After(d time.Duration) <-chan time.Time { return time.After(d) }
