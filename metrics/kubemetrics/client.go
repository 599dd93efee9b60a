package kubemetrics

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/sampler"
)

// maxResponseBytes bounds a response. It is enough for the PodMetrics of about 30,000 pods.
const maxResponseBytes = 32 << 20

// client sends requests to the API server. It is safe for concurrent use.
type client struct {
	http    *http.Client
	base    *url.URL
	now     func() time.Time
	mapper  meta.RESTMapper
	mapping singleflight.Group

	mu sync.Mutex
	// served has the version of each API that discovery last showed.
	served map[*api]string
}

func newClient(config *rest.Config, mapper meta.RESTMapper, now func() time.Time) (*client, error) {
	config = rest.CopyConfig(config)
	config.UserAgent = cmp.Or(config.UserAgent, rest.DefaultKubernetesUserAgent())
	transport, err := rest.TransportFor(config)
	if err != nil {
		return nil, err
	}
	base, _, err := rest.DefaultServerUrlFor(config)
	if err != nil {
		return nil, err
	}
	// The transport adds the operator's token to every request, so an adapter must not redirect one.
	noRedirects := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &client{
		http: &http.Client{Transport: transport, CheckRedirect: noRedirects},
		base: base, now: now, mapper: mapper, served: map[*api]string{},
	}, nil
}

// fetch sends a request, and returns by Timeout at the latest.
func (c *client) fetch(ctx context.Context, r *request) *response {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	sent := c.now()
	resp := c.respond(ctx, r)
	// An HPA requests an external metric in lower case, so its entry may name one that is served only that way.
	lower := *r
	lower.metric = strings.ToLower(r.metric)
	isThrottled := resp.failure != nil && resp.failure.reason == reasonRateLimited
	if r.source == v1alpha1.MetricTypeExternal && lower != *r && len(resp.values) == 0 && !isThrottled {
		if second := c.respond(ctx, &lower); len(second.values) > 0 {
			resp = second
		}
	}
	resp.took = resp.arrived.Sub(sent)
	return resp
}

func (c *client) respond(ctx context.Context, r *request) *response {
	body, failed := c.read(ctx, r)
	resp := &response{failure: failed, arrived: c.now()}
	if failed == nil {
		resp.failure = resp.decode(r, body)
	}
	return resp
}

// read returns the body of the response to a request. Status 404 can mean that the API, its version or
// the metric does not exist, and discovery tells which.
func (c *client) read(ctx context.Context, r *request) ([]byte, *failure) {
	resource, params, failed := c.locate(ctx, r)
	if failed != nil {
		return nil, failed
	}
	a := r.api()
	get := func(version string) ([]byte, *failure) {
		return c.get(ctx, a, path.Join(version, "namespaces", r.namespace, resource), params)
	}
	tried := c.version(a)
	body, failed := get(tried)
	if failed.isNotFound() {
		served, undiscovered := c.discover(ctx, a)
		if undiscovered != nil {
			return nil, undiscovered
		}
		if served != tried {
			body, failed = get(served)
		}
	}
	if failed.isNotFound() {
		return nil, r.noData().withDetail(failed.detail)
	}
	return body, failed
}

// locate returns a request's path within its namespace, and its parameters.
func (c *client) locate(ctx context.Context, r *request) (string, url.Values, *failure) {
	params := url.Values{}
	set := func(name, value string) {
		if value != "" {
			params.Set(name, value)
		}
	}
	switch r.source {
	case v1alpha1.MetricTypeResource:
		return "pods", params, nil
	case v1alpha1.MetricTypeExternal:
		set("labelSelector", r.metricSelector)
		return r.metric, params, nil
	}
	set("labelSelector", r.podSelector)
	set("metricLabelSelector", r.metricSelector)
	switch {
	case r.source == v1alpha1.MetricTypePods:
		return path.Join("pods", anyObject, r.metric), params, nil
	case r.objectKind == namespaceKind:
		return path.Join("metrics", r.metric), params, nil
	}
	resource, failed := c.resourceOf(ctx, r.objectKind)
	return path.Join(resource, r.objectName, r.metric), params, failed
}

// resourceOf returns the resource of a kind, such as ingresses.networking.k8s.io. A mapper may ask the
// API server and takes no context, so a call that hangs is left behind, at most one per kind.
func (c *client) resourceOf(ctx context.Context, kind schema.GroupKind) (string, *failure) {
	select {
	case <-ctx.Done():
		return "", customAPI.transportFailure(ctx, ctx.Err())
	case result := <-c.mapping.DoChan(kind.String(), func() (any, error) { return c.mapper.RESTMapping(kind) }):
		if meta.IsNoMatchError(result.Err) {
			return "", customAPI.failuref(ReasonUnknownObjectKind, "the cluster has no kind %q; check the apiVersion and kind of describedObject", kind)
		}
		if result.Err != nil {
			return "", customAPI.transportFailure(ctx, result.Err)
		}
		mapping, _ := result.Val.(*meta.RESTMapping)
		return mapping.Resource.GroupResource().String(), nil
	}
}

func (c *client) version(a *api) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return cmp.Or(c.served[a], a.versions[0])
}

// discover returns the version of an API that the cluster serves, and remembers it.
func (c *client) discover(ctx context.Context, a *api) (string, *failure) {
	body, failed := c.get(ctx, a, "", nil)
	if failed != nil {
		return "", failed
	}
	var group metav1.APIGroup
	if err := json.Unmarshal(body, &group); err != nil {
		return "", a.malformed(err)
	}
	for _, version := range a.versions {
		if slices.ContainsFunc(group.Versions, func(v metav1.GroupVersionForDiscovery) bool { return v.Version == version }) {
			c.mu.Lock()
			c.served[a] = version
			c.mu.Unlock()
			return version, nil
		}
	}
	return "", a.notFound()
}

// get returns the body of a path within an API's group.
func (c *client) get(ctx context.Context, a *api, within string, params url.Values) ([]byte, *failure) {
	address := *c.base
	address.Path, address.RawPath, address.RawQuery = path.Join("/", c.base.Path, "apis", a.group, within), "", params.Encode()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), http.NoBody)
	if err != nil {
		return nil, a.transportFailure(ctx, err)
	}
	req.Header.Set("Accept", "application/json")
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, a.transportFailure(ctx, err)
	}
	defer func() { _ = resp.Body.Close() }() // it is only read from
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxResponseBytes+1))
	switch {
	case err != nil:
		return nil, a.transportFailure(ctx, err)
	case resp.StatusCode != http.StatusOK:
		failed := a.statusFailure(resp.StatusCode).withDetail(statusText(body))
		failed.retryAfter = sampler.RetryAfter(resp, c.now())
		return nil, failed
	case len(body) > maxResponseBytes:
		return nil, a.failuref(reasonResponseTooLarge, "the response is larger than %d MiB; narrow the metric's selector, or split the namespace", maxResponseBytes>>20)
	}
	return body, nil
}
