//go:build integration && release

package upgrade

import (
	"context"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

const withStatefulSets = "--set=config.targetKinds[0].apiVersion=apps/v1,config.targetKinds[0].kind=StatefulSet"

const (
	// namesake is a StatefulSet with an AutoScaler, and a Deployment with 2 replicas and none.
	namesake = "namesake"
	// The others become idle. The AutoScaler of idlePaused is then paused.
	idleDeployment  = "idle"
	idleStatefulSet = "idle-set"
	idlePaused      = "idle-paused"
)

func (p *platform) storeKindsAndZero() {
	p.create(p.withStatefulSet(p.workload(namesake, 6).Obj()))
	p.create(withZero(p.workload(idleDeployment, 0).Obj()), withZero(p.workload(idlePaused, 0).Obj()))
	p.create(withZero(p.withStatefulSet(p.workload(idleStatefulSet, 0).Obj())))
	p.awaitStatefulSet(namesake, 6)
	p.awaitStatefulSet(idleStatefulSet, 0)
	p.awaitReplicas(idleDeployment, 0)
	p.awaitReplicas(idlePaused, 0)
	p.patchAutoScaler(idlePaused, `{"spec":{"paused":true}}`)
}

// withStatefulSet creates a StatefulSet with the name of the AutoScaler's Deployment, and makes it the target.
func (p *platform) withStatefulSet(a *v1alpha1.AutoScaler) *v1alpha1.AutoScaler {
	d := builders.Deployment(tenant, a.Spec.TargetRef.Name, 2)
	p.create(&appsv1.StatefulSet{
		ObjectMeta: d.ObjectMeta, Spec: appsv1.StatefulSetSpec{Replicas: d.Spec.Replicas, Selector: d.Spec.Selector, Template: d.Spec.Template},
	})
	a.Spec.TargetRef.Kind = "StatefulSet"
	return a
}

func withZero(a *v1alpha1.AutoScaler) *v1alpha1.AutoScaler {
	a.Spec.MinReplicas, a.Spec.Metrics[0].ActivationThreshold = 0, "0"
	a.Spec.ScaleToZero = &v1alpha1.ScaleToZero{CooldownSeconds: new(int32(0)), MinActiveReplicas: 2}
	return a
}

// requireWakingAndSleeping checks that the idle workloads of storeKindsAndZero are still idle, get
// replicas for new work, and become idle again.
func (p *platform) requireWakingAndSleeping() {
	p.Helper()
	p.awaitReplicas(idleDeployment, 0)
	p.awaitStatefulSet(idleStatefulSet, 0)
	for _, replicas := range []int32{2, 0} {
		for _, name := range []string{idleDeployment, idleStatefulSet, idlePaused} {
			p.demand(name, replicas)
		}
		p.awaitReplicas(idleDeployment, replicas)
		p.awaitStatefulSet(idleStatefulSet, replicas)
		p.awaitReplicas(idlePaused, 0)
	}
	p.awaitStatefulSet(namesake, 6)
	p.awaitReplicas(namesake, 2)
}

func (p *platform) awaitStatefulSet(name string, want int32) {
	p.Helper()
	p.eventually("the replica count of StatefulSet "+name, func(ctx context.Context, c *assert.CollectT) {
		var s appsv1.StatefulSet
		require.NoError(c, p.client.Get(ctx, client.ObjectKey{Namespace: tenant, Name: name}, &s))
		assert.Equal(c, want, *s.Spec.Replicas)
	})
}
