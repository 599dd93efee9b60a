package workload

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// OwnsReplicas reports whether an entry of managedFields owns the replica count.
func (k Kind) OwnsReplicas(entry *metav1.ManagedFieldsEntry) bool {
	names := k.replicasPath()
	if entry.FieldsV1 == nil || entry.Subresource == "status" || !strings.Contains(entry.FieldsV1.GetRawString(), `"f:`+names[len(names)-1]+`"`) {
		return false // most entries need not be parsed
	}
	path := make(fieldpath.Path, len(names))
	for i := range names {
		path[i].FieldName = &names[i]
	}
	var set fieldpath.Set
	return set.FromJSON(entry.FieldsV1.GetRawReader()) == nil && set.Has(path)
}

// Writers returns the entries of managedFields that own the replica count. There are several if all
// applied the same count.
func (w *Workload) Writers() []metav1.ManagedFieldsEntry {
	var writers []metav1.ManagedFieldsEntry
	entries := w.GetManagedFields()
	for i := range entries {
		if w.Kind.OwnsReplicas(&entries[i]) {
			writers = append(writers, entries[i])
		}
	}
	return writers
}

// FieldManagers returns the names of the [Workload.Writers], sorted.
func (w *Workload) FieldManagers() []string {
	writers := w.Writers()
	var names []string
	for i := range writers {
		names = append(names, writers[i].Manager)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// ScaledBy returns the field manager that last changed the count, if it used the scale subresource. A
// later change by anyone else removes the count from that manager's entry.
func (w *Workload) ScaledBy() string {
	writers := w.Writers()
	for i := range writers {
		if writers[i].Subresource == scaleSubresource {
			return writers[i].Manager
		}
	}
	return ""
}

// SetByUpdate reports whether the count belongs to a writer of the whole object, such as a deploy. A write
// of 0 to the scale subresource leaves the count without any owner.
func (w *Workload) SetByUpdate() bool { return len(w.Writers()) > 0 && w.ScaledBy() == "" }
