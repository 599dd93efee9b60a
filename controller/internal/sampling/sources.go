package sampling

import (
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// Sampler sends queries in the background and keeps their samples.
type Sampler[Query any] interface {
	Subscribe(id prometheus.Subscriber, interval time.Duration, queries []Query)
	Unsubscribe(id prometheus.Subscriber)
	Samples(id prometheus.Subscriber, now time.Time) (samples []scaling.Sample, newest time.Time, ready bool)
}

// subscription is what one evaluation asks of one source.
type subscription[Query any] struct {
	queries []Query
	uses    []use
	// timeout is the longest of the queries'.
	timeout time.Duration
}

// use is what the sample of a query is for: the present or the past load of a metric.
type use struct {
	metric int
	past   bool
}

func (s *subscription[Query]) add(q Query, u use, timeout time.Duration) {
	s.queries, s.uses, s.timeout = append(s.queries, q), append(s.uses, u), max(s.timeout, timeout)
}

// read subscribes to the queries and hands their newest samples to the evaluation. It returns when the
// newest one arrived.
func (s *subscription[Query]) read(sampler Sampler[Query], e *reading) time.Time {
	id := subscriber(client.ObjectKeyFromObject(e.AutoScaler))
	if len(s.queries) == 0 {
		if sampler != nil {
			sampler.Unsubscribe(id)
		}
		return time.Time{}
	}
	sampler.Subscribe(id, e.Policy.PollInterval, s.queries)
	samples, newest, ready := sampler.Samples(id, e.Now)
	for i, sample := range samples {
		e.setSample(s.uses[i].metric, s.uses[i].past, sample)
	}
	e.Awaiting = e.Awaiting || !ready
	return newest
}

// Unsubscribe ends everything that is fetched or watched for an AutoScaler.
func (r *Reader) Unsubscribe(key types.NamespacedName) {
	r.Prometheus.Unsubscribe(subscriber(key))
	for _, source := range r.Sources {
		source.unsubscribe(subscriber(key))
	}
	r.releasePods(key)
}

func (r *Reader) releasePods(key types.NamespacedName) {
	if r.Pods != nil {
		r.Pods.Release(key)
	}
}

func subscriber(key types.NamespacedName) prometheus.Subscriber {
	return prometheus.Subscriber(key.String())
}

// NameOf returns the AutoScaler of a subscriber.
func NameOf(id prometheus.Subscriber) types.NamespacedName {
	namespace, name, _ := strings.Cut(string(id), string(types.Separator))
	return types.NamespacedName{Namespace: namespace, Name: name}
}
