package kubemetrics

import (
	"cmp"
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

const (
	// defaultWindow is what a HorizontalPodAutoscaler assumes for a custom metric without a window.
	defaultWindow = time.Minute
	maxWindow     = 24 * time.Hour
)

// response is the result of a request: pods, values or a failure.
type response struct {
	arrived time.Time
	took    time.Duration
	failure *failure
	pods    []podMetrics
	values  []metricValue
	// usages are built on first use and then shared. The sampler's lock guards them.
	usages map[usageKey]*scaling.Usage
}

// podMetrics has the fields of a PodMetrics that are read.
type podMetrics struct {
	Metadata   named              `json:"metadata"`
	Timestamp  time.Time          `json:"timestamp"`
	Window     metav1.Duration    `json:"window"`
	Containers []containerMetrics `json:"containers"`
}

type containerMetrics struct {
	Name  string `json:"name"`
	Usage struct {
		CPU    quantity `json:"cpu"`
		Memory quantity `json:"memory"`
	} `json:"usage"`
}

type named struct {
	Name string `json:"name"`
}

// metricValue has the fields that are read of a custom metric, in either version, and of an external one.
type metricValue struct {
	DescribedObject named     `json:"describedObject"`
	Timestamp       time.Time `json:"timestamp"`
	Value           quantity  `json:"value"`
	WindowSeconds   *int64    `json:"windowSeconds"`
	// Window is the name of WindowSeconds in v1beta1.
	Window *int64 `json:"window"`
}

func (v *metricValue) window() time.Duration {
	seconds := cmp.Or(v.WindowSeconds, v.Window)
	if seconds == nil {
		return defaultWindow
	}
	return time.Duration(min(max(*seconds, 0), int64(maxWindow/time.Second))) * time.Second
}

// decode reads the body of the response to a request.
func (r *response) decode(req *request, body []byte) *failure {
	var err error
	if req.source == v1alpha1.MetricTypeResource {
		r.pods, err = decodeItems[podMetrics](body)
	} else {
		r.values, err = decodeItems[metricValue](body)
	}
	if err != nil {
		return req.api().malformed(err)
	}
	return nil
}

func decodeItems[Item any](body []byte) ([]Item, error) {
	var list struct {
		Items []Item `json:"items"`
	}
	if err := json.Unmarshal(body, &list); err != nil {
		return nil, err
	}
	return list.Items, nil
}

// newestPod returns the latest time in a response of the resource metrics API, and otherwise the zero time.
func (r *response) newestPod() (newest time.Time) {
	for i := range r.pods {
		if at := r.pods[i].Timestamp; at.After(newest) {
			newest = at
		}
	}
	return newest
}

// timeOf returns the time of a sample. Some adapters leave it out, and the sample then counts as new.
func (r *response) timeOf(timestamp time.Time) time.Time {
	if timestamp.IsZero() {
		return r.arrived
	}
	return timestamp
}
