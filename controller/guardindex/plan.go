package guardindex

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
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
	key := workload.KeyOf(b.Spec.TargetRef)
	if !b.Closed() {
		return openEntryOf(b, key)
	}
	entry := v1alpha1.HeldEntry(string(key), b.Spec.OwnerRef.Name)
	if p := b.Spec.Predecessor; p != nil {
		entry += tagged(key, v1alpha1.TagPredecessor, p.Resource+":"+p.Name)
	}
	if b.Spec.Idle {
		entry += tagged(key, v1alpha1.TagIdle, "")
	}
	if b.Spec.IgnoreManifestZero {
		entry += tagged(key, v1alpha1.TagIgnoreZero, "")
	}
	if b.Spec.WokenAt != nil {
		entry += tagged(key, v1alpha1.TagWoken, "")
	}
	return entry
}

// openEntryOf returns the entries of a binding whose owner is paused or leaves the count to another replica manager.
func openEntryOf(b *v1alpha1.ScaleBinding, key workload.Key) string {
	switch {
	case b.Spec.Pause != "" && b.Spec.IgnoreManifestZero:
		return tagged(key, v1alpha1.TagKeep, "") + tagged(key, v1alpha1.TagIgnoreZero, "")
	case b.Spec.Pause != "":
		return tagged(key, v1alpha1.TagKeep, "")
	case b.Phase() == v1alpha1.PhaseContended:
		return tagged(key, v1alpha1.TagOpen, "")
	}
	return ""
}

func tagged(key workload.Key, tag v1alpha1.GuardTag, name string) string {
	return v1alpha1.GuardEntry{Workload: string(key), Tag: tag, Name: name}.String()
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
	wanted := map[v1alpha1.GuardEntry]bool{}
	for _, spec := range specs {
		for entry := range spec.Entries() {
			wanted[entry] = true
		}
	}
	for i := range stored {
		for entry := range stored[i].Spec.Entries() {
			canWait := entry.Tag == v1alpha1.TagIdle || entry.Tag == v1alpha1.TagWoken || entry.Tag == v1alpha1.TagOpen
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
