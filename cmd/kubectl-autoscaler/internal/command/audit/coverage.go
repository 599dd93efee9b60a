package audit

import (
	"fmt"
	"io"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// Coverage says what the checks have seen. Its JSON is stable.
type Coverage struct {
	// Checked counts the autoscalers that were checked against their workload, and NotChecked the others.
	Checked    int `json:"checked"`
	NotChecked int `json:"notChecked"`
	// Gaps name what was not checked, and why.
	Gaps []string `json:"gaps,omitempty"`
}

func (c *Coverage) addGap(gap string) { c.Gaps = append(c.Gaps, gap) }

func (c *Coverage) write(w io.Writer) {
	if c.Checked+c.NotChecked > 0 {
		fmt.Fprintf(w, "autoscalers: %d checked against their workload, %d not checked\n", c.Checked, c.NotChecked)
	}
	for _, gap := range c.Gaps {
		fmt.Fprintln(w, "not checked:", cli.Escape(gap))
	}
}

func (c *collector) countAutoscalers(all []*manifest.Document, selected map[*manifest.Document]targetID, known map[targetID]facts) {
	coverage := &c.coverage
	withoutTemplate := sets.New[targetID]()
	unchecked, unrecorded := map[string]int{}, sets.New[targetID]()
	for _, d := range all {
		id, isSelected := selected[d]
		switch kind, t := d.Object.GetKind(), known[id].target; {
		case !isSelected || kind == rolloutKind:
		case c.live.Unlisted.Has(id.key.GroupKind()):
			unchecked[fmt.Sprintf("whose %s cannot be listed", id.key.Kind())]++
		case t == nil:
			unchecked["whose workload does not exist"]++
		case !lint.IsAutoscaler(d.Object.GetAPIVersion(), kind):
			unchecked[fmt.Sprintf("of the kind %s, of which only the target is read", kind)]++
		default:
			coverage.Checked++
			if !t.applied.isRecorded {
				unrecorded.Insert(id)
			}
			if !hasPodTemplate(t.document) {
				withoutTemplate.Insert(id)
			}
		}
	}
	for _, which := range slices.Sorted(maps.Keys(unchecked)) {
		coverage.NotChecked += unchecked[which]
		coverage.addGap(human.Count(unchecked[which], "autoscaler") + " " + which)
	}
	if n := unrecorded.Len(); n > 0 {
		coverage.addGap(fmt.Sprintf("%s for %s without a record of the manifest; run validate on the manifests", lint.SetsReplicas, human.Count(n, "workload")))
	}
	if n := withoutTemplate.Len(); n > 0 {
		coverage.addGap(fmt.Sprintf("%s and %s for %s without a pod template", lint.MissingRequest, lint.BlocksDrains, human.Count(n, "workload")))
	}
}

// noteOtherVersion names a kind that seems not to be installed only because the cluster serves another version of it.
func (c *collector) noteOtherVersion(kind schema.GroupVersionKind, listErr error) {
	if !meta.IsNoMatchError(listErr) {
		return
	}
	if served, err := c.client.RESTMapper().RESTMapping(kind.GroupKind()); err == nil {
		c.coverage.addGap(fmt.Sprintf("the kind %s, because the cluster serves it as %s, and not as %s", kind.Kind, served.GroupVersionKind.Version, kind.Version))
	}
}

// whyUnread returns "" if a kind was read or is not installed.
func whyUnread(kinds string, err error) string {
	switch {
	case listError(kinds, err) == nil:
		return ""
	case apierrors.IsForbidden(err):
		return "you are not allowed to list " + kinds
	}
	return fmt.Sprintf("%s cannot be listed: %v", kinds, err)
}
