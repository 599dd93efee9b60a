//go:build release

package gitops

import "slices"

// promise is something that must hold in every cell.
type promise string

const (
	endsAtCount promise = "the release ends at the expected count"
	staysSteady promise = "the count stays between its old and its new value"
	keepsPause  promise = "the pause lasts"
	converges   promise = "the tool converges"
)

// exception describes cells that cannot keep some promises. If such a cell breaks one, the user must have been warned.
type exception struct {
	cells   string
	matches func(c cell) bool
	breaks  []promise
	// endsAt returns the counts that such a release may end at instead, which must be those that the manual names.
	endsAt  func(c cell) []int32
	warning string
}

// warningOfLostPause matches a message that says that a release ends a pause.
const warningOfLostPause = `^(autoscalers|event Warning \w+): .*(is paused|paused AutoScaler|[Tt]he pause|its pause)|^plugin: .*(delet|renam|remov)`

func only(count int32) func(cell) []int32 { return func(cell) []int32 { return []int32{count} } }

func (c cell) manifestCount() []int32 { return []int32{*c.next().replicas} }

// countsWithoutPreserve are the old count and the manifest's. A 0 right after a wake may also end in another wake.
func (c cell) countsWithoutPreserve() []int32 {
	counts := append(c.manifestCount(), c.state.count)
	if c.state == waking && c.change == toZero {
		counts = append(counts, minActive)
	}
	return counts
}

var exceptions = []exception{
	{
		cells:   "Argo CD stays OutOfSync while replicas is in Git and not ignored",
		matches: func(c cell) bool { return c.tool.name == argoCD.name && c.change == newImageWithReplicas },
		breaks:  []promise{converges}, warning: warningAtDeploy,
	},
	{
		cells:   "before 1.36, a manifest's count takes effect until the operator restores its own, and Flux repeats that",
		matches: func(c cell) bool { return !c.preserves && c.change == newImageWithReplicas && c.setsCount() },
		breaks:  []promise{staysSteady, converges}, warning: warningAtDeploy,
	},
	{
		cells: "before 1.36, a manifest's count lowers the count of a pause",
		matches: func(c cell) bool {
			return !c.preserves && c.state == paused && c.setsCount() && *c.next().replicas < pausedAt
		},
		breaks: []promise{endsAtCount, staysSteady}, endsAt: cell.manifestCount, warning: warningAtDeploy,
	},
	{
		cells:   "before 1.36, a release that removes the AutoScaler may end at the old count, the manifest's, or that of a wake",
		matches: func(c cell) bool { return !c.preserves && c.stateIs(scaling, waking) && !c.next().hasScaler() },
		breaks:  []promise{endsAtCount, staysSteady}, endsAt: cell.countsWithoutPreserve, warning: warningAtDeploy,
	},
	{
		cells:   "while the AutoScaler waits, a manifest's count takes effect until the HPA restores its own",
		matches: func(c cell) bool { return c.state == waiting && c.change == newImageWithReplicas && c.setsCount() },
		breaks:  []promise{staysSteady, converges}, warning: warningAtDeploy,
	},
	{
		cells:   "Argo CD prunes the old AutoScaler before it creates a renamed one, so an idle workload wakes briefly",
		matches: func(c cell) bool { return c.tool.prunesFirst && c.state == idle && c.change == rename },
		breaks:  []promise{staysSteady}, warning: eventWoken,
	},
	{
		cells:   "a release that removes a paused AutoScaler ends the pause",
		matches: func(c cell) bool { return c.state == paused && c.next().autoScaler == "" },
		breaks:  []promise{keepsPause}, warning: warningOfLostPause,
	},
	{
		cells:   "a release that renames a paused AutoScaler ends the pause, and the new one scales",
		matches: func(c cell) bool { return c.state == paused && c.change == rename },
		breaks:  []promise{keepsPause, endsAtCount, staysSteady}, endsAt: only(demanded), warning: warningOfLostPause,
	},
}

// exception returns the first one that lets the cell break a promise, or nil.
func (c cell) exception(p promise) *exception {
	for i, e := range exceptions {
		if e.matches(c) && slices.Contains(e.breaks, p) {
			return &exceptions[i]
		}
	}
	return nil
}
