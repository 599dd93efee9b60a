package kubemetrics

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// Query is what one metric of one AutoScaler reads from a metrics API. QueryFor returns it.
type Query struct {
	request request
	// part selects from the PodMetrics of a namespace.
	part   usageKey
	maxAge time.Duration
}

// request is what is sent for a query. Equal requests are sent once for all subscribers.
type request struct {
	// source is Resource for ContainerResource as well, so that both share the request.
	source                 v1alpha1.MetricType
	namespace              string
	metric, metricSelector string
	podSelector            string
	objectKind             schema.GroupKind
	objectName             string
}

// usageKey is a resource of one container, or of all if the container is empty.
type usageKey struct {
	resource  v1alpha1.ResourceName
	container string
}

// anyObject takes the place of a name in a request for the metrics of many objects.
const anyObject = "*"

var namespaceKind = schema.GroupKind{Kind: "Namespace"}

// QueryFor returns the query for a metric of any type but Prometheus. podSelector is the label
// selector of the workload's pods. An error names the field of the metric that is wrong.
func QueryFor(namespace, podSelector string, metric *v1alpha1.MetricSpec) (Query, error) {
	q := Query{
		request: request{source: metric.SourceType(), namespace: namespace},
		maxAge:  time.Duration(cmp.Or(metric.MaxAgeSeconds, v1alpha1.DefaultMaxAgeSeconds)) * time.Second,
	}
	var err error
	switch q.request.source {
	case v1alpha1.MetricTypeResource:
		q.part = usageKey{resource: metric.Resource.Name}
	case v1alpha1.MetricTypeContainerResource:
		q.request.source = v1alpha1.MetricTypeResource
		q.part = usageKey{metric.ContainerResource.Name, metric.ContainerResource.Container}
	case v1alpha1.MetricTypePods:
		if podSelector == "" {
			return Query{}, errors.New("pods: the workload's selector is empty, so its pods cannot be told from others; give it a selector")
		}
		q.request.podSelector = podSelector
		err = q.request.setMetric("pods", &metric.Pods.Metric)
	case v1alpha1.MetricTypeObject:
		err = cmp.Or(q.request.setObject(&metric.Object.DescribedObject), q.request.setMetric("object", &metric.Object.Metric))
	case v1alpha1.MetricTypeExternal:
		err = q.request.setMetric("external", &metric.External.Metric)
	default:
		err = errors.New("type: a metric of a MetricProfile is not read from a metrics API")
	}
	if err = cmp.Or(err, checkName("namespace", namespace)); err != nil {
		return Query{}, err
	}
	return q, nil
}

func (r *request) setMetric(field string, id *v1alpha1.MetricIdentifier) error {
	selector, err := metav1.LabelSelectorAsSelector(id.Selector)
	if err != nil {
		return fmt.Errorf("%s.metric.selector: %w", field, err)
	}
	r.metric, r.metricSelector = id.Name, selector.String()
	return checkName(field+".metric.name", id.Name)
}

func (r *request) setObject(object *v1alpha1.ObjectReference) error {
	version, err := schema.ParseGroupVersion(object.APIVersion)
	if err != nil {
		return fmt.Errorf("object.describedObject.apiVersion: %w; use a form such as networking.k8s.io/v1", err)
	}
	r.objectKind = version.WithKind(object.Kind).GroupKind()
	if r.objectKind == namespaceKind {
		return nil // the name is ignored, so that no tenant reads another's metrics
	}
	r.objectName = object.Name
	return checkName("object.describedObject.name", object.Name)
}

// checkName rejects a name that would change the meaning of the path that it becomes a part of.
func checkName(field, name string) error {
	problems := rest.IsValidPathSegmentName(name)
	if name == "" || name == anyObject {
		problems = append(problems, "must be the name of one thing")
	}
	if len(problems) > 0 {
		return fmt.Errorf("%s: %q %s", field, name, strings.Join(problems, " and "))
	}
	return nil
}

func (r *request) api() *api {
	switch r.source {
	case v1alpha1.MetricTypeResource:
		return resourceAPI
	case v1alpha1.MetricTypeExternal:
		return externalAPI
	}
	return customAPI
}

// String describes the request that is sent for the query.
func (q *Query) String() string {
	r := &q.request
	return fmt.Sprintf("%s: %s in namespace %s", r.api().group, r.subject(), r.namespace)
}

// subject is what the request asks for, in words.
func (r *request) subject() string {
	metric := fmt.Sprintf("metric %q", r.metric)
	if r.metricSelector != "" {
		metric += fmt.Sprintf(" with labels %q", r.metricSelector)
	}
	switch {
	case r.source == v1alpha1.MetricTypeResource:
		return "the metrics of pods"
	case r.source == v1alpha1.MetricTypePods:
		return fmt.Sprintf("%s of the pods with labels %q", metric, r.podSelector)
	case r.objectKind == namespaceKind:
		return metric + " of the namespace"
	case r.source == v1alpha1.MetricTypeObject:
		return fmt.Sprintf("%s of %s %q", metric, r.objectKind, r.objectName)
	}
	return metric
}
