package scaling

import (
	"cmp"
	"slices"
	"time"
)

// initialReadinessDelay is the time after a pod's start in which a change to not Ready means that it
// has never been Ready. It is the HPA controller's.
const initialReadinessDelay = 30 * time.Second

// Usage is what a source has measured of each pod. It is shared, and must not be changed.
type Usage struct {
	// Pods holds the samples by pod name. It may include pods of other workloads.
	Pods map[string]PodSample
}

// PodSample is the usage of one pod, averaged over the Window that ends at At.
type PodSample struct {
	Value  float64
	At     time.Time
	Window time.Duration
}

// PodPhase is where a pod is in its life.
type PodPhase uint8

const (
	// PodRunning pods have started their containers.
	PodRunning PodPhase = iota
	// PodPending pods wait for a node, an image or an init container.
	PodPending
	// PodTerminating pods are being deleted, or have ended.
	PodTerminating
)

// Pod is what the Pod object says about a pod.
type Pod struct {
	Name  string
	Phase PodPhase
	Ready bool
	// Started is when a node took the pod on, or its creation before that, and
	// ReadyChanged when Ready last changed.
	Started, ReadyChanged time.Time
	// Request is what the measured containers request, in the unit of the usage. It is 0 if that is
	// not known.
	Request float64
	// PodLevel is set if Request is the pod's own, and not that of its containers.
	PodLevel bool
	// NoContainer is set if the pod lacks the container that is measured.
	NoContainer bool
}

// PodRequest says which request [Pod.Request] is.
type PodRequest struct {
	// Resource is "cpu" or "memory". It is empty for a metric that measures no resource.
	Resource string
	// Container limits the request to one container. Empty means the whole pod.
	Container string
	// Partial accepts a pod in which only some containers have a request.
	Partial bool
}

// PodMetric describes a metric that has a value for each pod.
type PodMetric struct {
	// RelativeToRequest makes the target a percentage of the pods' requests.
	RelativeToRequest bool
	// Memory is set for usage that does not divide among the pods. The busiest pods then prove
	// nothing about the others.
	Memory bool
	// Warmup is the time after its start in which a pod's usage may be that of starting up.
	Warmup time.Duration
	// MaxAge is how long a sample stays fresh after the next one was due, which is one Window later.
	// Some clusters sample only once a minute.
	MaxAge time.Duration
}

// SkipReason is why a pod's usage does not count.
type SkipReason string

// Pods that are left out: they carry no load, and will not soon.
const (
	SkipTerminating SkipReason = "Terminating"
	SkipPending     SkipReason = "Pending"
	SkipNeverReady  SkipReason = "NeverReady"
)

// Pods that are unmeasured: they may carry any load.
const (
	SkipNoContainer SkipReason = "NoContainer"
	SkipNoRequest   SkipReason = "NoRequest"
	SkipNoSample    SkipReason = "NoSample"
	SkipStaleSample SkipReason = "StaleSample"
	SkipWarmingUp   SkipReason = "WarmingUp"
)

// SkippedPod is a pod whose usage does not count.
type SkippedPod struct {
	Name   string
	Reason SkipReason
}

// PodGroup is a number of measured pods that are alike.
type PodGroup struct {
	Count int32
	// Load is the usage of each, in the unit of the metric's target.
	Load float64
	// Weight is each pod's share in an average: its request, or 1 for an absolute target.
	Weight float64
	Ready  bool
}

// PodLoad is the load of a workload's pods.
type PodLoad struct {
	// Replicas is the count that the workload asked for when the pods were seen.
	Replicas int32
	// Measured are the pods whose usage counts, the busiest first.
	Measured []PodGroup
	// Unmeasured is the number of running pods whose usage is unknown.
	Unmeasured int32
	// Since is the start of the oldest sample that counts.
	Since time.Time
	// Skipped explains every pod that is not measured. It takes no part in the decision.
	Skipped []SkippedPod
}

// Measure joins the pods of a workload with their usage. The first match counts:
//
//	terminating or Pending                                  left out
//	never Ready                                             left out
//	without a fresh sample, or a request that is needed     unmeasured
//	younger than Warmup, and not Ready or its sample
//	not wholly after it became Ready                        unmeasured
//	any other, even one that is no longer Ready             measured
func (m *PodMetric) Measure(pods []Pod, usage *Usage, replicas int32, now time.Time) *PodLoad {
	load := &PodLoad{Replicas: replicas, Measured: make([]PodGroup, 0, len(pods))}
	for i := range pods {
		pod := &pods[i]
		sample, sampled := usage.Pods[pod.Name]
		reason := pod.leftOut()
		if reason == "" {
			if reason = m.unmeasured(pod, sample, sampled, now); reason != "" {
				load.Unmeasured++
			}
		}
		if reason != "" {
			load.Skipped = append(load.Skipped, SkippedPod{Name: pod.Name, Reason: reason})
			continue
		}
		group := PodGroup{Count: 1, Load: sample.Value, Weight: 1, Ready: pod.Ready}
		if m.RelativeToRequest {
			group.Load, group.Weight = 100*sample.Value/pod.Request, pod.Request
		}
		load.Measured = append(load.Measured, group)
		load.Since = earliest(load.Since, sample.At.Add(-sample.Window))
	}
	slices.SortStableFunc(load.Measured, func(a, b PodGroup) int { return cmp.Compare(b.Load, a.Load) })
	return load
}

func (p *Pod) leftOut() SkipReason {
	switch {
	case p.Phase == PodTerminating:
		return SkipTerminating
	case p.Phase == PodPending:
		return SkipPending
	case !p.Ready && p.ReadyChanged.Before(p.Started.Add(initialReadinessDelay)):
		return SkipNeverReady
	}
	return ""
}

func (m *PodMetric) unmeasured(pod *Pod, sample PodSample, sampled bool, now time.Time) SkipReason {
	young := now.Before(pod.Started.Add(m.Warmup))
	switch {
	case pod.NoContainer:
		return SkipNoContainer
	case m.RelativeToRequest && (pod.Request == 0 || !isLoad(pod.Request)):
		return SkipNoRequest
	case !sampled || !isLoad(sample.Value):
		return SkipNoSample
	case now.Sub(sample.At) > m.MaxAge+sample.Window:
		return SkipStaleSample
	case young && (!pod.Ready || sample.At.Add(-sample.Window).Before(pod.ReadyChanged)):
		return SkipWarmingUp
	}
	return ""
}
