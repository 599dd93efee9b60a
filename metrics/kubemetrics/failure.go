package kubemetrics

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// maxDetail is the greatest length of a server's text in the operator's log.
const maxDetail = 4096

// failure is why a request has no result. Users can read the message, and the operator's log has the
// detail.
type failure struct {
	reason, message, detail string
	retryAfter              time.Duration
}

func (f *failure) sample() scaling.Sample {
	return scaling.Sample{Reason: f.reason, Message: f.message}
}

func (f *failure) withDetail(text string) *failure {
	f.detail = strings.ToValidUTF8(text[:min(len(text), maxDetail)], "")
	return f
}

func (f *failure) isNotFound() bool { return f != nil && f.reason == ReasonMetricsAPINotFound }

func (a *api) failuref(reason, format string, args ...any) *failure {
	return &failure{reason: reason, message: a.group + ": " + fmt.Sprintf(format, args...)}
}

func (a *api) notFound() *failure {
	return a.failuref(ReasonMetricsAPINotFound, "the cluster does not serve this API; install %s", a.example)
}

func (a *api) malformed(err error) *failure {
	return a.failuref(reasonBadResponse, "the response does not come from this API; check that its APIService points to %s", a.server).withDetail(err.Error())
}

// statusFailure explains a response by its HTTP status.
func (a *api) statusFailure(code int) *failure {
	switch code {
	case http.StatusNotFound:
		return a.notFound()
	case http.StatusForbidden:
		return a.failuref(ReasonMetricsAPIForbidden,
			"the operator is not allowed to read this API; grant its ServiceAccount %s in this API group, as the chart's ClusterRole does", a.permission)
	case http.StatusUnauthorized:
		return a.failuref(ReasonMetricsAPIForbidden,
			"the request was not authenticated (HTTP 401); check that %s trusts the API server's front proxy certificate", a.server)
	case http.StatusTooManyRequests:
		return a.failuref(reasonRateLimited, "the server asks for fewer requests (HTTP 429); check the load of the API server and of %s", a.server)
	case http.StatusRequestTimeout, http.StatusGatewayTimeout:
		return a.failuref(reasonTimeout, "the server gave up on the request; check that %s is running and not overloaded", a.server)
	case http.StatusBadRequest, http.StatusUnprocessableEntity:
		return a.failuref(reasonQueryRejected, "the server rejected the request; check the metric's name and selector (the operator's log has the server's text)")
	case http.StatusServiceUnavailable:
		return a.failuref(ReasonMetricsAPIUnavailable, "the API is registered but unavailable; check that %s is running, and see kubectl get apiservices", a.server)
	}
	return a.failuref(ReasonMetricsAPIUnavailable, "the request failed (HTTP %d); see the operator's log and that of %s", code, a.server)
}

// statusText returns the message of a Status object, or else the body itself.
func statusText(body []byte) string {
	var status metav1.Status
	if json.Unmarshal(body, &status) == nil && status.Message != "" {
		return status.Message
	}
	return strings.TrimSpace(string(body[:min(len(body), maxDetail)]))
}

// transportFailure explains a request without a complete response.
func (a *api) transportFailure(ctx context.Context, err error) *failure {
	if ctx.Err() != nil {
		return a.failuref(reasonTimeout, "there was no complete response within %s; check that %s is running and not overloaded", Timeout, a.server)
	}
	return a.failuref(reasonUnreachable, "the connection to the API server failed or broke (the operator's log has the full text)").withDetail(err.Error())
}

// noData explains a response without a value, which is never a load of 0.
func (r *request) noData() *failure {
	if r.source == v1alpha1.MetricTypeResource {
		return resourceAPI.failuref(reasonNoData,
			"no pod in the namespace has metrics; check that the pods run, and with kubectl top pods that metrics-server reaches the kubelets. A new pod has none for up to a minute")
	}
	return r.api().failuref(reasonNoData, "there is no value for %s; check the name and the labels, and that the metrics adapter exposes this metric", r.subject())
}
