package race

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

// verb is the type of an operation.
type verb string

const (
	// bind is a write of a ScaleBinding's spec: a claim, a take-over, a release, or
	// a change that leaves owner and epoch alone.
	bind verb = "bind"
	// read is a read of the ScaleBinding by an independent client.
	read verb = "read"
	// stored means that an AutoScaler was created for, or retargeted to, the workload.
	stored verb = "stored"
	// gone means that the AutoScaler was deleted or retargeted to another workload.
	gone verb = "gone"
	// refused means that a request was denied because the named AutoScaler owns the workload.
	refused verb = "refused"
	// refusedPending means that the named AutoScaler has an unconfirmed claim. This applies until the
	// grace period ends, even if that AutoScaler no longer exists.
	refusedPending verb = "refused, pending"
	// refusedInLine means that the named AutoScaler was created earlier, or already waits.
	refusedInLine verb = "refused, in line"
	// refusedByHPA means that an HPA targets the workload.
	refusedByHPA verb = "refused, HPA"
	// write is a scale write. It spans from the preceding live binding read to the response.
	write verb = "write"
	// hpaStored and hpaGone are the creation and deletion of the HPA.
	hpaStored verb = "HPA stored"
	hpaGone   verb = "HPA gone"
	// firstWrite is an epoch's first write. It spans from the preceding live HPA list to the response.
	firstWrite verb = "first write"
)

// op is one operation on one workload.
type op struct {
	verb verb
	// owner and name are the AutoScaler's UID and name. They are empty for a free binding.
	owner, name string
	epoch       int64
	// waits is true if the AutoScaler may be stored without owning the workload.
	waits bool
}

func (o op) String() string {
	var b strings.Builder
	b.WriteString(string(o.verb))
	switch o.verb {
	case bind, read, write, firstWrite:
		if o.owner == "" {
			fmt.Fprintf(&b, " free@%d", o.epoch)
		} else {
			fmt.Fprintf(&b, " %s@%d", o.name, o.epoch)
		}
	case stored, gone, refused, refusedPending, refusedInLine:
		b.WriteString(" " + o.name)
	case hpaStored, hpaGone, refusedByHPA:
	}
	if o.waits {
		b.WriteString(" (waits)")
	}
	if o.owner != "" {
		fmt.Fprintf(&b, " [%.8s]", o.owner)
	}
	return b.String()
}

// lock is the model state of one workload: its owner, epoch and candidates.
type lock struct {
	owner, name string
	epoch       int64
	// stored holds the UIDs of all AutoScalers that ever targeted the workload, and gone those that no
	// longer do. Both are sorted, space-terminated lists so that states are comparable.
	stored, gone string
	hpa          bool
}

func (l *lock) isStored(uid string) bool { return strings.Contains(l.stored, uid+" ") }
func (l *lock) isGone(uid string) bool   { return uid != "" && strings.Contains(l.gone, uid+" ") }
func (l *lock) alive(uid string) bool {
	return uid != "" && l.isStored(uid) && !l.isGone(uid)
}

// aliveByName reports whether the named AutoScaler targets the workload. names is keyed by UID.
func (l *lock) aliveByName(name string, names map[string]string) bool {
	for _, uid := range strings.Fields(l.stored) {
		if names[uid] == name && !l.isGone(uid) {
			return true
		}
	}
	return false
}

// addUID keeps the set sorted so that equal sets are equal strings.
func addUID(set, uid string) string {
	uids := append(strings.Fields(set), uid)
	slices.Sort(uids)
	return strings.Join(uids, " ") + " "
}

// step is the sequential specification. It reports whether o is legal and returns the next state.
func (l lock) step(o op, names map[string]string) (bool, lock) {
	switch o.verb {
	case bind:
		return l.stepBind(o)
	case read:
		return l.owner == o.owner && l.epoch == o.epoch, l
	case stored:
		// An AutoScaler that does not wait is stored only as the owner.
		ok := !l.isStored(o.owner) && (o.waits || l.owner == o.owner)
		l.stored = addUID(l.stored, o.owner)
		return ok, l
	case gone:
		ok := l.alive(o.owner)
		l.gone = addUID(l.gone, o.owner)
		return ok, l
	case refused:
		return l.owner != "" && l.name == o.name && !l.isGone(l.owner), l
	case refusedPending:
		return l.owner != "" && l.name == o.name, l
	case refusedInLine:
		ok := l.aliveByName(o.name, names)
		return ok, l
	case refusedByHPA:
		return l.hpa, l
	case write:
		return l.owner == o.owner && l.epoch == o.epoch, l
	case firstWrite:
		return !l.hpa, l
	case hpaStored, hpaGone:
		ok := l.hpa == (o.verb == hpaGone)
		l.hpa = o.verb == hpaStored
		return ok, l
	}
	panic("unknown verb " + o.verb)
}

// stepBind allows a new claim or a release only in the next epoch, and only if the current owner is
// absent or claims again. A deleted AutoScaler cannot claim.
func (l lock) stepBind(o op) (bool, lock) {
	if o.owner == l.owner && o.epoch == l.epoch {
		return true, l
	}
	ok := o.epoch == l.epoch+1 && !l.isGone(o.owner) && (o.owner == l.owner && o.owner != "" || !l.alive(l.owner))
	l.owner, l.name, l.epoch = o.owner, o.name, o.epoch
	return ok, l
}

func model(names map[string]string) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return lock{} },
		Step: func(state, input, _ any) (bool, any) {
			ok, next := state.(lock).step(input.(op), names)
			return ok, next
		},
		DescribeOperation: func(input, _ any) string { return input.(op).String() },
		DescribeState: func(state any) string {
			l := state.(lock)
			return fmt.Sprintf("owner %s [%.8s] epoch %d, HPA %v", l.name, l.owner, l.epoch, l.hpa)
		},
	}
}

// searchTimeout bounds the linearizability check of one history. A timeout fails the test.
const searchTimeout = time.Minute

// linearizable checks a history and also returns the inputs for porcupine's visualization.
func linearizable(history []porcupine.Operation) (porcupine.CheckResult, porcupine.Model, porcupine.LinearizationInfo) {
	names := map[string]string{}
	for _, o := range history {
		if input := o.Input.(op); input.owner != "" {
			names[input.owner] = input.name
		}
	}
	m := model(names)
	result, info := porcupine.CheckOperationsVerbose(m, history, searchTimeout)
	return result, m, info
}
