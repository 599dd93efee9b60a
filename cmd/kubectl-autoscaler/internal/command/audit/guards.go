package audit

import (
	"context"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
)

// guardEntries are the workloads that the ScaleGuards list. The guard's policies do nothing for any other.
type guardEntries struct {
	// held are listed as an AutoScaler's, and kept as an HPA's.
	held, kept sets.Set[targetID]
	// whyUnread is empty if the ScaleGuards could be listed.
	whyUnread string
}

func (c *collector) readGuards(ctx context.Context) {
	if c.guards.held != nil {
		return
	}
	guards, err := kube.List(ctx, c.client, func() client.ObjectList { return &v1alpha1.ScaleGuardList{} }, (*v1alpha1.ScaleGuard).DeepCopy, client.InNamespace(c.namespace))
	c.guards = guardEntries{held: sets.New[targetID](), kept: sets.New[targetID](), whyUnread: whyUnread("ScaleGuards", err)}
	for _, g := range guards {
		for entry := range g.Spec.Entries() {
			switch id := (targetID{g.Namespace, workload.Key(entry.Workload)}); entry.Tag {
			case v1alpha1.TagHeld:
				c.guards.held.Insert(id)
			case v1alpha1.TagHPA:
				c.guards.kept.Insert(id)
			}
		}
	}
}

// mayHold is false if no ScaleGuard lists the workload as an AutoScaler's.
func (g *guardEntries) mayHold(t *target) bool { return g.whyUnread != "" || g.held.Has(t.targetID) }

// mayKeep is false if no ScaleGuard lists the workload as an HPA's.
func (g *guardEntries) mayKeep(t *target) bool { return g.whyUnread != "" || g.kept.Has(t.targetID) }
