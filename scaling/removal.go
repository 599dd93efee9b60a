package scaling

import (
	"cmp"
	"slices"
)

// RemovalOrder is how a workload picks the pods that a scale-down removes.
type RemovalOrder uint8

const (
	// OrderUnknown means that any pod may go.
	OrderUnknown RemovalOrder = iota
	// OrderByReadiness is a ReplicaSet's: Pending pods, then unready ones, then any other.
	OrderByReadiness
	// OrderByMarks is like OrderByReadiness, but of equally ready pods the marked ones go first.
	OrderByMarks
	// OrderByOrdinal is a StatefulSet's: the highest ordinal first.
	OrderByOrdinal
	// OrderWithinRevisions is that of a rollout: marks choose within each ReplicaSet, but it is unknown how
	// many pods each of them loses.
	OrderWithinRevisions
	// OrderUnmarkedRevisions is that of a rollout whose pods cannot be marked.
	OrderUnmarkedRevisions
)

// IsSplit reports whether a scale-down is split among several ReplicaSets.
func (o RemovalOrder) IsSplit() bool { return o == OrderWithinRevisions || o == OrderUnmarkedRevisions }

// Mark says whether a pod is marked to go first.
type Mark uint8

const (
	// Unmarked pods have no trace of a mark.
	Unmarked Mark = iota
	// Marked pods have the lowest deletion cost.
	Marked
	// MarkOverwritten pods were marked, but another tool has set their cost since.
	MarkOverwritten
)

// PodSet is the pods of a workload, and the order in which it removes them.
type PodSet struct {
	// Unknown is set if the pods cannot be listed, so that any of them may be busy.
	Unknown bool
	Pods    []Pod
	Order   RemovalOrder
	// Ordinals has the name of the pod at each ordinal, for OrderByOrdinal.
	Ordinals []string
	// OneAtATime is set if a pod is told to end only when all higher ordinals are gone and all lower ones are
	// Ready. Terminating is set while a pod that is not in Pods is still ending.
	OneAtATime, Terminating bool
}

// readinessRank is the part of a ReplicaSet's order that no mark overrides.
func (p *Pod) readinessRank() int {
	switch {
	case p.Phase == PodPending:
		return 0
	case !p.Ready:
		return 1
	}
	return 2
}

// markRank puts marked pods first, so that a new sample moves no mark without need.
func (p *Pod) markRank() int {
	if p.Mark == Marked {
		return 0
	}
	return 1
}

// sort puts the pods of a ReplicaSet in the order of their removal. Where marks cannot choose, it assumes
// the worst.
func (s *PodSet) sort(workers []worker) {
	slices.SortFunc(workers, func(a, b worker) int {
		byWork := cmp.Compare(a.state, b.state)
		if s.Order != OrderByMarks {
			byWork = -byWork
		}
		return cmp.Or(
			cmp.Compare(a.readinessRank(), b.readinessRank()),
			byWork,
			cmp.Compare(a.markRank(), b.markRank()),
			cmp.Compare(a.DeletionCost, b.DeletionCost),
			cmp.Compare(a.level, b.level),
			b.Started.Compare(a.Started),
			cmp.Compare(a.Name, b.Name),
		)
	})
}

// kept returns the lowest count that is certain to keep every busy pod of the sorted workers.
func (s *PodSet) kept(workers []worker, current int32, orderBroken bool) int32 {
	firstBusy := slices.IndexFunc(workers, worker.isBusy)
	switch {
	case s.Unknown:
		return current
	case firstBusy < 0:
		return 0
	case s.Order == OrderUnknown, s.Order.IsSplit(), orderBroken:
		return current
	case s.Order == OrderByOrdinal:
		return s.keptOrdinals(workers)
	}
	return int32(len(workers) - firstBusy) //nolint:gosec // a number of pods
}

// lacksMarks reports whether, for lack of marks, a scale-down to a count may remove one of the sorted workers
// instead of a less busy one.
func (s *PodSet) lacksMarks(workers []worker, replicas int32) bool {
	var atRisk []worker
	switch s.Order {
	case OrderByReadiness:
		atRisk = workers[:max(0, len(workers)-int(replicas))]
	case OrderUnmarkedRevisions:
		atRisk = workers
	default:
		return false
	}
	// Marks choose only among the equally ready pods of one ReplicaSet.
	type peers struct {
		controller string
		readiness  int
	}
	leastBusy := map[peers]workState{}
	for _, w := range workers {
		group := peers{w.Controller, w.readinessRank()}
		if state, found := leastBusy[group]; !found || w.state < state {
			leastBusy[group] = w.state
		}
	}
	return slices.ContainsFunc(atRisk, func(w worker) bool { return w.state > leastBusy[peers{w.Controller, w.readinessRank()}] })
}

// keptOrdinals ignores a pod beyond the last ordinal, which goes whatever the count is.
func (s *PodSet) keptOrdinals(workers []worker) int32 {
	busy := map[string]bool{}
	for _, w := range workers {
		busy[w.Name] = w.isBusy()
	}
	var count, kept int32
	for _, name := range s.Ordinals {
		count++
		if busy[name] {
			kept = count
		}
	}
	return kept
}

// keptInTurn returns the lowest count at which no working pod has to wait for its turn to end. Even an idle one
// would take jobs meanwhile, and lose them.
func (s *PodSet) keptInTurn() int32 {
	if !s.OneAtATime {
		return 0
	}
	byName := make(map[string]*Pod, len(s.Pods))
	for i := range s.Pods {
		byName[s.Pods[i].Name] = &s.Pods[i]
	}
	var count, kept int32
	lowerAreReady := true
	for _, name := range s.Ordinals {
		count++
		pod := byName[name]
		switch {
		case pod == nil || pod.isDown():
		case lowerAreReady && int(count) == len(s.Pods) && !s.Terminating:
			kept = count - 1
		default:
			kept = count
		}
		lowerAreReady = lowerAreReady && pod != nil && pod.Ready
	}
	return kept
}

// toMark returns the sorted workers that go at a count, if a busy one stays. That includes unready ones,
// which would go first anyway, because they may become Ready before the ReplicaSet chooses. During a rollout
// it returns all idle ones.
func (s *PodSet) toMark(workers []worker, replicas int32) []string {
	var leaving []worker
	switch surplus := max(0, len(workers)-int(replicas)); {
	case s.Order == OrderByMarks && slices.ContainsFunc(workers[surplus:], worker.isBusy):
		leaving = workers[:surplus]
	case s.Order == OrderWithinRevisions && replicas > 0 && slices.ContainsFunc(workers, worker.isBusy):
		leaving = slices.DeleteFunc(slices.Clone(workers), worker.isBusy)
	}
	var names []string
	for _, w := range leaving {
		names = append(names, w.Name)
	}
	slices.Sort(names)
	return names
}
