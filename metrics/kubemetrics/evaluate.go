package kubemetrics

import (
	"math"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// evaluate returns the query's sample.
func (q *Query) evaluate(r *response) scaling.Sample {
	switch source := q.request.source; {
	case r.failure != nil:
		return r.failure.sample()
	case len(r.pods) == 0 && len(r.values) == 0:
		return q.request.noData().sample()
	case source == v1alpha1.MetricTypeResource, source == v1alpha1.MetricTypePods:
		return q.usage(r)
	case source == v1alpha1.MetricTypeObject && len(r.values) > 1:
		return customAPI.failuref(reasonMultipleSeries, "there are several values for %s; narrow the metric's selector", q.request.subject()).sample()
	}
	return q.sum(r)
}

// usage returns the sample of a metric with a value per pod. The age of each is judged with its pod.
func (q *Query) usage(r *response) scaling.Sample {
	usage, ok := r.usages[q.part]
	if !ok {
		usage = &scaling.Usage{Pods: map[string]scaling.PodSample{}}
		r.addResource(usage, q.part)
		r.addValues(usage)
		if r.usages == nil {
			r.usages = map[usageKey]*scaling.Usage{}
		}
		r.usages[q.part] = usage
	}
	switch {
	case len(usage.Pods) > 0:
		return scaling.Sample{Validity: scaling.Valid, Usage: usage}
	case q.request.source == v1alpha1.MetricTypePods:
		return q.invalidValue()
	case q.part.container != "":
		return resourceAPI.failuref(reasonNoData,
			"no pod in the namespace has %s metrics for a container named %q; check containerResource.container", q.part.resource, q.part.container).sample()
	}
	return q.request.noData().sample()
}

func (r *response) addResource(usage *scaling.Usage, key usageKey) {
	for i := range r.pods {
		pod := &r.pods[i]
		if value, measured := pod.usage(key); measured {
			usage.Pods[pod.Metadata.Name] = scaling.PodSample{Value: value, At: r.timeOf(pod.Timestamp), Window: min(max(pod.Window.Duration, 0), maxWindow)}
		}
	}
}

// usage returns the sum of the selected containers, in cores or bytes. A pod is measured only if all
// of them are, because a part of its usage would be too low.
func (p *podMetrics) usage(key usageKey) (sum float64, measured bool) {
	for _, c := range p.Containers {
		if key.container != "" && c.Name != key.container {
			continue
		}
		var used quantity
		switch key.resource {
		case v1alpha1.ResourceCPU:
			used = c.Usage.CPU
		case v1alpha1.ResourceMemory:
			used = c.Usage.Memory
		}
		if !used.isLoad() {
			return 0, false
		}
		sum, measured = sum+used.value, true
	}
	return sum, measured && !math.IsInf(sum, 0)
}

// addValues adds the values of a custom metric. Of several for one pod, the highest counts.
func (r *response) addValues(usage *scaling.Usage) {
	for i := range r.values {
		v := &r.values[i]
		name := v.DescribedObject.Name
		if known, ok := usage.Pods[name]; v.Value.isLoad() && (!ok || v.Value.value > known.Value) {
			usage.Pods[name] = scaling.PodSample{Value: v.Value.value, At: r.timeOf(v.Timestamp), Window: v.window()}
		}
	}
}

// sum returns the sample of an Object or an External metric. It is as old as its oldest item.
func (q *Query) sum(r *response) scaling.Sample {
	sum, stale := 0.0, false
	for i := range r.values {
		v := &r.values[i]
		if !v.Value.valid {
			return q.invalidValue()
		}
		sum += v.Value.value
		stale = stale || r.arrived.Sub(r.timeOf(v.Timestamp)) > q.maxAge
	}
	if sum < 0 || math.IsInf(sum, 0) {
		return q.invalidValue()
	}
	s := scaling.Sample{Validity: scaling.Valid}
	if stale {
		s = q.request.api().failuref(reasonStaleSample,
			"the value is older than the %s that the metric allows; raise its maxAgeSeconds if the adapter's source always lags", q.maxAge).sample()
		s.Validity = scaling.ScaleUpOnly
	}
	s.Value = sum
	return s
}

func (q *Query) invalidValue() scaling.Sample {
	return q.request.api().failuref(scaling.ReasonInvalidValue,
		"the value of %s is not a finite quantity of at least 0; check the adapter's query", q.request.subject()).sample()
}
