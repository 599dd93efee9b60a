//go:build integration && release

package upgrade

import (
	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// newFields are AutoScalers with a policy, a quantity and a resource metric.
var newFields = map[string]func(*v1alpha1.AutoScalerSpec){
	"new-policy": func(s *v1alpha1.AutoScalerSpec) {
		s.Behavior.ScaleDown = &v1alpha1.ScalingRules{SelectPolicy: "Disabled"}
	},
	"new-quantity": func(s *v1alpha1.AutoScalerSpec) { s.Metrics[0].TargetPerReplica = "0.1k" },
	"new-metric": func(s *v1alpha1.AutoScalerSpec) {
		s.Metrics = append(s.Metrics, v1alpha1.MetricSpec{Name: "cpu", Resource: &v1alpha1.ResourceMetricSource{
			Name: "cpu", Target: v1alpha1.MetricTarget{Type: "Utilization", AverageUtilization: cpuTarget},
		}})
	},
}

func (p *platform) storeNewFields() {
	for name, change := range newFields {
		autoScaler := p.workload(name, 4).Obj()
		change(&autoScaler.Spec)
		p.create(autoScaler)
		p.awaitReplicas(name, 4)
	}
	// Without its policy, this one would scale down.
	p.demand("new-policy", 2)
}

// The workloads whose AutoScalers have a single event, ignore a 0, or spare busy pods.
const (
	singleEvent  = "single-event"
	manifestZero = "manifest-zero"
	busyPods     = "busy-pods"
)

func (p *platform) storeEventsAndBusyPods() {
	p.storeSingleEvent()
	p.storeManifestZero()
	p.storeBusyPods()
}

func (p *platform) storeSingleEvent() {
	autoScaler := p.workload(singleEvent, 4).Obj()
	autoScaler.Spec.Schedules = []v1alpha1.Schedule{{Name: "sale", Start: "2099-11-26T08:00", DurationSeconds: 3600, MinReplicas: new(int32(10))}}
	p.create(autoScaler)
	p.awaitReplicas(singleEvent, 4)
}

func (p *platform) storeManifestZero() {
	autoScaler := withZero(p.workload(manifestZero, 0).Obj())
	autoScaler.Spec.ScaleToZero.IgnoreManifestZero = true
	p.create(autoScaler)
	p.awaitReplicas(manifestZero, 0)
}

// storeBusyPods adds a metric without a target.
func (p *platform) storeBusyPods() {
	p.create(p.workload(busyPods, 4).BusyByCPU("200m").MaxBusyWait(60).Obj())
	p.awaitReplicas(busyPods, 4)
}

// requireScaling checks that a workload follows a rising load.
func (p *platform) requireScaling(name string) {
	p.Helper()
	p.demand(name, 5)
	p.awaitReplicas(name, 5)
}
