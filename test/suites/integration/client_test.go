//go:build integration

package integration

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env"
)

// roundTripper forwards a request to the API server or fakes the response. The name is the verb and
// resource, such as "update deployments/scale".
type roundTripper func(name string, send func() (*http.Response, error)) (*http.Response, error)

// newClient returns a client of the operator's account whose requests go through a roundTripper.
func newClient(t *testing.T, through roundTripper) client.WithWatch {
	t.Helper()
	config := rest.CopyConfig(environment.Operator)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return namingTransport{next, through} })
	c, err := client.NewWithWatch(config, client.Options{Scheme: env.Scheme, Mapper: admin.RESTMapper()})
	require.NoError(t, err)
	return indexed(c)
}

type namingTransport struct {
	next    http.RoundTripper
	through roundTripper
}

var requests = request.RequestInfoFactory{APIPrefixes: sets.NewString("api", "apis"), GrouplessAPIPrefixes: sets.NewString("api")}

func (n namingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	info, err := requests.NewRequestInfo(r)
	if err != nil {
		return nil, err
	}
	name := strings.TrimSuffix(info.Verb+" "+info.Resource+"/"+info.Subresource, "/")
	return n.through(name, func() (*http.Response, error) { return n.next.RoundTrip(r) })
}

// errorResponse encodes err as the API server would.
func errorResponse(err *apierrors.StatusError) (*http.Response, error) {
	err.ErrStatus.Kind, err.ErrStatus.APIVersion = "Status", "v1"
	body, marshalErr := json.Marshal(err.ErrStatus)
	return &http.Response{
		StatusCode: int(err.ErrStatus.Code), Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(bytes.NewReader(body)),
	}, marshalErr
}

// roundTrip counts the reconciler's writes, and runs the test's hook before each request.
func (h *harness) roundTrip(name string, send func() (*http.Response, error)) (*http.Response, error) {
	if h.before != nil {
		err := h.before(name)
		var status *apierrors.StatusError
		if errors.As(err, &status) {
			return errorResponse(status)
		}
		if err != nil {
			return nil, err
		}
	}
	switch name {
	case "update deployments/scale":
		h.scaleWrites.Add(1)
	case "patch autoscalers/status":
		h.statusWrites.Add(1)
	}
	return send()
}

// failing returns a hook that fails the requests with this name.
func failing(name string, err error) func(string) error {
	return func(n string) error {
		if n == name {
			return err
		}
		return nil
	}
}

// syncSampler queries on every read, so tests see a new load immediately.
type syncSampler struct {
	h       *harness
	source  *prometheus.Client
	mu      sync.Mutex
	queries map[prometheus.Subscriber][]prometheus.MetricQuery
	// pendingProfile has no sample yet.
	pendingProfile string
}

func (s *syncSampler) Subscribe(id prometheus.Subscriber, _ time.Duration, queries []prometheus.MetricQuery) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queries[id] = queries
}

func (s *syncSampler) Unsubscribe(id prometheus.Subscriber) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.queries, id)
}

func (s *syncSampler) Samples(id prometheus.Subscriber, now time.Time) ([]scaling.Sample, time.Time, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var samples []scaling.Sample
	ready := true
	for _, q := range s.queries[id] {
		if q.Profile == s.pendingProfile {
			samples, ready = append(samples, scaling.Sample{}), false
			continue
		}
		sample := s.source.Sample(s.h.Context(), q)
		sample.At = now
		samples = append(samples, sample)
	}
	if run := s.h.afterSample; run != nil {
		s.h.afterSample = nil
		run()
	}
	return samples, now, ready
}

// indexed serves index lookups from a live list, so tests never wait for a cache.
func indexed(c client.WithWatch) client.WithWatch {
	return interceptor.NewClient(c, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			o := client.ListOptions{}
			o.ApplyOptions(opts)
			selector := o.FieldSelector
			o.FieldSelector = nil
			if err := c.List(ctx, list, &o); err != nil || selector == nil {
				return err
			}
			return filterByIndex(list, selector.Requirements())
		},
	})
}

func filterByIndex(list client.ObjectList, wants fields.Requirements) error {
	items, err := meta.ExtractList(list)
	if err != nil {
		return err
	}
	var kept []runtime.Object
	for _, item := range items {
		for _, want := range wants {
			if slices.Contains(indexes[want.Field](item.(client.Object)), want.Value) {
				kept = append(kept, item)
			}
		}
	}
	return meta.SetList(list, kept)
}

// indexes holds the field indexes that the operator registers.
var indexes = indexRecorder{}

type indexRecorder map[string]client.IndexerFunc

func (r indexRecorder) IndexField(_ context.Context, _ client.Object, name string, f client.IndexerFunc) error {
	r[name] = f
	return nil
}
