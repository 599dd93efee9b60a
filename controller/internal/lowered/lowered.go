// Package lowered remembers the replica counts that deploys have lowered.
//
// The deploy that replaces an HPA often resets the count before there is an AutoScaler, so nothing that is stored
// has the earlier count. The log is lost in a restart, and a takeover then starts from the workload's count.
package lowered

import (
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/count"
)

const (
	maxWorkloads = 10_000
	// hpaManager is the field manager of Kubernetes' HPA controller, which may still react to the lowered count.
	hpaManager = "kube-controller-manager"
)

// Log has the count that each workload had before a deploy lowered it, for [count.DeployWindow].
type Log struct{ counts *cache.LRUExpireCache }

// NewLog returns an empty Log.
func NewLog(c clock.PassiveClock) *Log {
	return &Log{counts: cache.NewLRUExpireCacheWithClock(maxWorkloads, c)}
}

// Observe takes note of an update of a workload. Any later choice of a count, except an HPA's, supersedes the
// one that was lowered.
func (l *Log) Observe(kind workload.Kind, before, after client.Object) {
	was, err := kind.View(before)
	if err != nil {
		return
	}
	is, err := kind.View(after)
	if err != nil || is.Replicas == was.Replicas || is.GetUID() != was.GetUID() {
		return
	}
	// The API server's default for a count that left the manifest has no writer.
	isDefault := is.Replicas == 1 && len(is.Writers()) == 0 && len(was.Writers()) > 0
	switch uid := is.GetUID(); {
	case is.Replicas < was.Replicas && (is.SetByUpdate() || isDefault):
		l.counts.Add(uid, max(was.Replicas, l.Before(uid)), count.DeployWindow)
	case is.ScaledBy() != hpaManager:
		l.counts.Remove(uid)
	}
}

// Before returns a workload's count before a recent deploy lowered it, or 0 if none has.
func (l *Log) Before(uid types.UID) int32 {
	value, _ := l.counts.Get(uid)
	replicas, _ := value.(int32)
	return replicas
}
