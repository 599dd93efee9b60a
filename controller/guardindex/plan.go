package guardindex

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// These follow a workload's key in the entries for its state.
const (
	// idleSuffix makes the guard keep an update from changing the count of 0.
	idleSuffix = "@idle"
	// ignoreZeroSuffix and wokenSuffix make it keep the count when an update sets it to 0. So does idleSuffix,
	// because the entries change only after a wake.
	ignoreZeroSuffix = "@ignoreZero"
	wokenSuffix      = "@woken"
	// openSuffix makes it warn of an update that changes the count. keepSuffix also keeps an update from lowering
	// it, except to 0.
	openSuffix = "@open"
	keepSuffix = "@keep"
)

// guardName is the name of a namespace's nth ScaleGuard.
func guardName(n int) string {
	if n == 0 {
		return "guard"
	}
	return fmt.Sprintf("guard-%d", n)
}

// indexOf lists the entries of a namespace's bindings by name, and then the others, in ScaleGuards of at most limit bytes.
func indexOf(bindings []v1alpha1.ScaleBinding, limit int, others ...string) []v1alpha1.ScaleGuardSpec {
	var listed []*v1alpha1.ScaleBinding
	for i := range bindings {
		if entryOf(&bindings[i]) != "" {
			listed = append(listed, &bindings[i])
		}
	}
	slices.SortFunc(listed, func(a, b *v1alpha1.ScaleBinding) int { return cmp.Compare(a.Name, b.Name) })
	var specs []v1alpha1.ScaleGuardSpec
	var held strings.Builder
	count := int32(0)
	flush := func() {
		if held.Len() > 0 {
			specs = append(specs, v1alpha1.ScaleGuardSpec{Count: count, Held: "/" + held.String()})
		}
		held.Reset()
		count = 0
	}
	add := func(entry string) {
		if 1+held.Len()+len(entry) > limit {
			flush()
		}
		held.WriteString(entry)
	}
	for _, b := range listed {
		add(entryOf(b))
		if b.Closed() {
			count++
		}
	}
	for _, entry := range others {
		add(entry)
	}
	flush()
	return specs
}

// entryOf returns a binding's entries, which are empty if the guard has nothing to do for it.
func entryOf(b *v1alpha1.ScaleBinding) string {
	if b.DecodeError != "" || b.Free() || b.Spec.OwnerRef == nil {
		return ""
	}
	key := string(workload.KeyOf(b.Spec.TargetRef))
	if !b.Closed() {
		return openEntryOf(b, key)
	}
	entry := v1alpha1.HeldEntry(key, b.Spec.OwnerRef.Name)
	if p := b.Spec.Predecessor; p != nil {
		entry += key + "<" + p.Resource + ":" + p.Name + "/"
	}
	if b.Spec.Idle {
		entry += key + idleSuffix + "/"
	}
	if b.Spec.IgnoreManifestZero {
		entry += key + ignoreZeroSuffix + "/"
	}
	if b.Spec.WokenAt != nil {
		entry += key + wokenSuffix + "/"
	}
	return entry
}

// openEntryOf returns the entries of a binding whose owner is paused or leaves the count to another replica manager.
func openEntryOf(b *v1alpha1.ScaleBinding, key string) string {
	switch {
	case b.Spec.Pause != "" && b.Spec.IgnoreManifestZero:
		return key + keepSuffix + "/" + key + ignoreZeroSuffix + "/"
	case b.Spec.Pause != "":
		return key + keepSuffix + "/"
	case b.Phase() == v1alpha1.PhaseContended:
		return key + openSuffix + "/"
	}
	return ""
}

// indexChange has the writes that bring a namespace's ScaleGuards up to date.
type indexChange struct {
	write, remove []v1alpha1.ScaleGuard
	bytes         int
	// opens: an entry is removed or changed.
	opens bool
}

func (c *indexChange) empty() bool { return len(c.write)+len(c.remove) == 0 }

// changeTo compares the stored ScaleGuards with the wanted ones.
func changeTo(specs []v1alpha1.ScaleGuardSpec, namespace string, stored []v1alpha1.ScaleGuard) *indexChange {
	c := &indexChange{}
	byName := map[string]*v1alpha1.ScaleGuard{}
	for i := range stored {
		byName[stored[i].Name] = &stored[i]
	}
	for n, spec := range specs {
		next := v1alpha1.ScaleGuard{}
		next.Namespace, next.Name = namespace, guardName(n)
		if now := byName[next.Name]; now != nil {
			delete(byName, next.Name)
			if now.Spec == spec {
				continue
			}
			now.DeepCopyInto(&next)
		}
		next.Spec = spec
		c.write = append(c.write, next)
		c.bytes += len(spec.Held)
	}
	for i := range stored {
		if byName[stored[i].Name] != nil {
			c.remove = append(c.remove, stored[i])
		}
	}
	if wanted, now := sizes(specs, stored); wanted >= now {
		// Entries move to later ScaleGuards, which are written first so that none is missing.
		slices.Reverse(c.write)
	}
	c.opens = !c.empty() && opens(specs, stored)
	return c
}

// opens reports whether a stored entry is not wanted any more. The entries that follow a wake or only
// cause a warning hardly hinder anybody, so their removal can wait and leaves the burst to pauses.
func opens(specs []v1alpha1.ScaleGuardSpec, stored []v1alpha1.ScaleGuard) bool {
	wanted := map[string]bool{"": true} // what is before the first "/" and after the last
	for _, spec := range specs {
		for entry := range strings.SplitSeq(spec.Held, "/") {
			wanted[entry] = true
		}
	}
	for i := range stored {
		for entry := range strings.SplitSeq(stored[i].Spec.Held, "/") {
			canWait := strings.HasSuffix(entry, idleSuffix) || strings.HasSuffix(entry, wokenSuffix) || strings.HasSuffix(entry, openSuffix)
			if !wanted[entry] && !canWait {
				return true
			}
		}
	}
	return false
}

// sizes adds up the lengths of the ScaleGuards' entries.
func sizes(specs []v1alpha1.ScaleGuardSpec, stored []v1alpha1.ScaleGuard) (wanted, now int) {
	for i := range specs {
		wanted += len(specs[i].Held)
	}
	for i := range stored {
		now += len(stored[i].Spec.Held)
	}
	return wanted, now
}
