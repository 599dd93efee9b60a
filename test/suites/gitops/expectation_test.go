//go:build release

package gitops

import "slices"

// cell is one combination of the matrix.
type cell struct {
	// preserves is true from Kubernetes 1.36.
	preserves bool
	tool      tool
	state     *state
	change    *change
}

// exists is false for the cells that are meaningless, or the same as another.
func (c cell) exists() bool {
	switch c.change {
	case fromHPA:
		return c.state == waiting
	case toHPA:
		return c.state != waiting
	case rollbackToCount:
		// A revert in Git sends the same requests as toHigherCount.
		return c.state != waiting && !c.tool.heals
	default:
		return true
	}
}

// inGit returns a release as the users of the cell's tool have it.
func (c cell) inGit(r release) release {
	if c.tool.ignoresReplicas && r.replicas == nil {
		return r.withReplicas(lower)
	}
	return r
}

// next is the release that is judged.
func (c cell) next() release {
	next := c.change.next(c.inGit(c.state.release))
	if next.rollback {
		return c.inGit(next)
	}
	return next
}

// setsCount reports whether the tool sends a count of its own to the cluster.
func (c cell) setsCount() bool {
	next := c.next()
	return next.replicas != nil && (!c.tool.ignoresReplicas || !next.hasScaler())
}

func (c cell) stateIs(states ...*state) bool { return slices.Contains(states, c.state) }

// expectation says how a cell must end. It is the same on all versions of Kubernetes; where one falls short,
// that is an exception.
type expectation struct {
	// counts are those that the release may end at. There are several only if the tool's timing decides.
	counts []int32
	// message, if set, is the pattern of a warning or event that must come with the release.
	message string
}

func endsAt(counts ...int32) expectation { return expectation{counts: counts} }

func (e expectation) with(message string) expectation {
	e.message = message
	return e
}

func (c cell) expectation() expectation {
	next := c.next()
	switch {
	case !next.hasScaler():
		return c.expectFixed(*next.replicas)
	case c.state == idle && next.autoScaler == "":
		// An HPA does not scale up from 0, so the operator must not leave the workload there.
		if c.tool.ignoresReplicas {
			return endsAt(minActive, lower).with(eventWoken)
		}
		return endsAt(minActive).with(eventWoken)
	case c.state == stopped && c.setsCount():
		// A deploy that asks for pods starts a stopped workload.
		return endsAt(demanded)
	default:
		return endsAt(c.state.count)
	}
}

// expectFixed is for a release that removes all autoscalers and sets a count.
func (c cell) expectFixed(count int32) expectation {
	before := c.state.count
	switch {
	case count > before, c.state == stopped:
		return endsAt(count)
	case c.state == idle && c.tool.heals:
		// The tool sees no difference, or its 0 may be a copy. In doubt the workload is woken, until the tool heals it.
		return endsAt(0, minActive)
	case c.state == idle:
		// With minReplicas: 0, a deploy's 0 is no stop, so the workload is woken when its AutoScaler goes.
		return endsAt(minActive).with(eventWoken)
	case c.state == waiting, c.tool.prunesFirst:
		// The count arrives either while an AutoScaler holds the workload, or while none does.
		return endsAt(count, before)
	case c.preserves && c.tool.dryRunsFirst && (count > 0 || c.state == waking):
		// The guard keeps the count in the dry run, so the tool sends nothing until its next interval.
		return endsAt(before)
	case count == 0 && c.state == waking:
		// With minReplicas: 0, a deploy's 0 is no stop.
		return endsAt(before).with(warningAtDeploy)
	case count == 0:
		return endsAt(0).with(warningAtDeploy)
	default:
		return endsAt(before).with(warningAtDeploy)
	}
}
