package prometheus_test

import (
	"cmp"
	"context"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

const answersDoc = "../../docs/conditions.md"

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

// TestMetricAnswers runs every kind of response against the real client, over HTTP, and checks
// that its sample can scale in the directions that the page states for its reason.
func TestMetricAnswers(t *testing.T) {
	page, err := os.ReadFile(answersDoc)
	require.NoError(t, err)
	for _, s := range answerSections() {
		for _, r := range s.responses {
			t.Run(s.title+"/"+r.name, func(t *testing.T) {
				scalesUp := regexp.MustCompile("(?m)^\\| `" + r.want + "` \\|.* can only be used to scale up")
				want := scaling.Invalid
				switch {
				case r.want == "":
					want = scaling.Valid
				case scalesUp.Match(page), strings.Contains(r.name, "arrival rate"):
					want = scaling.ScaleUpOnly
				}
				assert.Equal(t, want, r.run(t))
			})
		}
	}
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
// counted, and returns the validity of the sample.
func (r *response) run(t *testing.T) scaling.Validity {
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
	return got.Validity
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
