package v1alpha1

import (
	"cmp"
	"iter"
	"strings"
)

// GuardTag follows the key of a workload in an entry of a ScaleGuard. The chart's admission policies search for these.
type GuardTag string

const (
	// TagHeld is followed by the name of the workload's AutoScaler, unless that is the same as the key.
	TagHeld GuardTag = "="
	// TagPredecessor is followed by the resource and the name of the replica manager that the AutoScaler replaced.
	TagPredecessor GuardTag = "<"
	// TagHPA is followed by the name of the workload's HPA. The policies check the labels that opt in.
	TagHPA GuardTag = "@hpa:"
	// TagIdle keeps an update from changing the count of 0.
	TagIdle GuardTag = "@idle"
	// TagIgnoreZero keeps the count when an update sets it to 0.
	TagIgnoreZero GuardTag = "@ignoreZero"
	// TagWoken does the same after a wake. So does TagIdle, because the entries change only after that.
	TagWoken GuardTag = "@woken"
	// TagOpen causes a warning for an update that changes the count.
	TagOpen GuardTag = "@open"
	// TagKeep does the same, and also keeps an update from lowering the count, except to 0.
	TagKeep GuardTag = "@keep"
)

// GuardEntry is one entry of a ScaleGuard's spec.held.
//
// +kubebuilder:object:generate=false
type GuardEntry struct {
	// Workload is the name of a Deployment, or for another kind a key such as "StatefulSet.apps:db".
	Workload string
	Tag      GuardTag
	// Name is what follows the tag, if anything.
	Name string
}

// String returns the entry as spec.held has it, without the first "/".
func (e GuardEntry) String() string { return e.Workload + string(e.Tag) + e.Name + "/" }

// Entries returns the entries of spec.held in order.
func (s *ScaleGuardSpec) Entries() iter.Seq[GuardEntry] {
	return func(yield func(GuardEntry) bool) {
		for text := range strings.SplitSeq(s.Held, "/") {
			if text != "" && !yield(parseEntry(text)) {
				return
			}
		}
	}
}

// parseEntry takes an unknown tag for one without a name.
func parseEntry(text string) GuardEntry {
	i := strings.IndexAny(text, "=<@")
	if i < 0 {
		return GuardEntry{Workload: text}
	}
	for _, tag := range []GuardTag{TagHeld, TagPredecessor, TagHPA} {
		if name, found := strings.CutPrefix(text[i:], string(tag)); found {
			return GuardEntry{Workload: text[:i], Tag: tag, Name: name}
		}
	}
	return GuardEntry{Workload: text[:i], Tag: GuardTag(text[i:])}
}

// HeldEntry returns a Deployment's entry in spec.held, without the first "/".
func HeldEntry(deployment, autoscaler string) string {
	if autoscaler == deployment {
		autoscaler = ""
	}
	return GuardEntry{Workload: deployment, Tag: TagHeld, Name: autoscaler}.String()
}

// HolderOf returns the AutoScaler that holds a Deployment.
func (g *ScaleGuard) HolderOf(deployment string) (string, bool) {
	for e := range g.Spec.Entries() {
		if e.Workload == deployment && e.Tag == TagHeld {
			return cmp.Or(e.Name, deployment), true
		}
	}
	return "", false
}
