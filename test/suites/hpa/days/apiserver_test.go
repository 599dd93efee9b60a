package days

import (
	"bytes"
	"errors"
	"hash/crc32"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/rest"

	"example.com/platform/autoscale-operator/test/env/day"
)

var (
	codecs            = serializer.NewCodecFactory(scheme)
	errUnknownRequest = errors.New("the simulated API server does not know this request")
)

// pass lets virtual time pass.
func pass(d time.Duration) { time.Sleep(d) } //nolint:forbidigo // the clock is that of the bubble

// apiServer serves its clients without a socket. A request that it does not know fails the test.
type apiServer struct {
	t      *testing.T
	stores map[string]*store

	mu      sync.Mutex
	metrics http.Handler
	trouble day.Trouble
}

func newAPIServer(t *testing.T) *apiServer {
	t.Helper()
	s := &apiServer{t: t, stores: map[string]*store{}}
	for resource, kind := range kinds {
		s.stores[resource] = newStore(kind)
	}
	return s
}

func (s *apiServer) setTrouble(trouble day.Trouble) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trouble = trouble
}

// watchLag is how late a client sees changes.
type watchLag struct{ pods, others time.Duration }

// connection is the transport of one client.
type connection struct {
	*apiServer
	user string
	lag  watchLag
}

func (s *apiServer) config(user string, lag watchLag) *rest.Config {
	return &rest.Config{Host: "http://in-memory.invalid", Transport: &connection{s, user, lag}, QPS: -1}
}

// request is a parsed request for objects.
type request struct {
	*http.Request
	resource, name, subresource string
	store                       *store
	query                       url.Values
	filter                      filter
	body                        []byte
	format                      runtime.SerializerInfo
	latency                     time.Duration
}

func (r *request) groupResource() schema.GroupResource {
	return schema.GroupResource{Group: r.store.kind.Group, Resource: r.resource}
}

// RoundTrip takes a few milliseconds, or a retry loop would stop the clock. The exact time depends on the request, so
// the clock, and not Go's scheduler, decides which of two concurrent requests comes first. That makes a day repeatable.
func (c *connection) RoundTrip(raw *http.Request) (*http.Response, error) {
	latency := 4*time.Millisecond + time.Duration(crc32.ChecksumIEEE([]byte(c.user+raw.Method+raw.URL.Path)))%time.Millisecond
	pass(latency)
	if err := raw.Context().Err(); err != nil {
		return nil, err
	}
	if strings.Contains(raw.URL.Path, "metrics.k8s.io/") {
		return c.serveMetrics(raw), nil
	}
	response, err := c.respond(raw, latency)
	if err != nil {
		c.t.Errorf("%s %s from %s: %v", raw.Method, raw.URL, c.user, err)
	}
	return response, err
}

func (s *apiServer) serveMetrics(r *http.Request) *http.Response {
	s.mu.Lock()
	defer s.mu.Unlock()
	recorder := httptest.NewRecorder()
	if s.trouble.FailsMetrics {
		http.Error(recorder, "service unavailable", http.StatusServiceUnavailable)
	} else {
		s.metrics.ServeHTTP(recorder, r)
	}
	return recorder.Result()
}

func (c *connection) respond(raw *http.Request, latency time.Duration) (*http.Response, error) {
	r := &request{Request: raw, query: raw.URL.Query(), latency: latency}
	if err := c.parse(r); err != nil {
		return nil, err
	}
	response := &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {r.format.MediaType}}, Request: raw}
	if r.store != nil && r.query.Has("watch") && !r.query.Has("sendInitialEvents") {
		lag := c.lag.others
		if r.resource == "pods" {
			lag = c.lag.pods
		}
		response.Body = c.watch(r, lag)
		return response, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	result, err := c.serve(r)
	if rejection, ok := errors.AsType[*apierrors.StatusError](err); ok {
		rejection.ErrStatus.TypeMeta = success.TypeMeta
		response.StatusCode, result = int(rejection.ErrStatus.Code), &rejection.ErrStatus
	} else if err != nil {
		return nil, err
	}
	body := &bytes.Buffer{}
	response.Body = io.NopCloser(body)
	return response, r.format.Serializer.Encode(result, body)
}

func (s *apiServer) parse(r *request) (err error) {
	// The path is /api/v1/ or /apis/GROUP/VERSION/, and then [namespaces/NAMESPACE/]RESOURCE[/NAME[/SUBRESOURCE]].
	parts := strings.Split(strings.Replace(r.URL.Path, "/namespaces/"+namespace+"/", "/", 1)+"//////", "/")[3:]
	if strings.HasPrefix(r.URL.Path, "/apis/") {
		parts = parts[1:]
	}
	r.resource, r.name, r.subresource, r.store = parts[0], parts[1], parts[2], s.stores[parts[0]]
	media := runtime.ContentTypeJSON
	if strings.HasPrefix(r.Header.Get("Accept"), runtime.ContentTypeProtobuf) {
		media = runtime.ContentTypeProtobuf
	}
	r.format, _ = runtime.SerializerInfoForMediaType(codecs.SupportedMediaTypes(), media)
	if r.filter, err = parseFilter(r.query); err != nil || r.Body == nil {
		return err
	}
	defer r.Body.Close()
	r.body, err = io.ReadAll(r.Body)
	return err
}

var success = &metav1.Status{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}, Status: metav1.StatusSuccess}

func (s *apiServer) serve(r *request) (runtime.Object, error) {
	switch {
	case r.resource == "events":
		return success, nil
	case r.store == nil, r.query.Has("dryRun"):
		return nil, errUnknownRequest
	case r.query.Has("sendInitialEvents"):
		return nil, apierrors.NewBadRequest("lists are not streamed")
	case r.name == "" && r.Method == http.MethodGet:
		return r.store.list(r.filter)
	case r.name == "" && r.Method == http.MethodPost:
		return s.create(r)
	case r.name == "":
		return nil, errUnknownRequest
	}
	stored, found := r.store.objects[r.name]
	if !found {
		return nil, apierrors.NewNotFound(r.groupResource(), r.name)
	}
	switch r.Method + " " + r.subresource {
	case "GET ":
		return stored, nil
	case "PUT ", "PUT status":
		return r.update(stored)
	case "PATCH ", "PATCH status":
		return r.patch(stored)
	case "DELETE ":
		return r.delete(stored)
	case "GET scale":
		return scaleOf(stored), nil
	case "PUT scale":
		return r.scale(stored)
	case "POST binding":
		return r.bind(stored)
	}
	return nil, errUnknownRequest
}
