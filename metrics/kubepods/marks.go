package kubepods

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/scaling"
)

// A mark is the lowest deletion cost, together with an annotation that has the previous one. The pod itself
// thus has all that is needed to undo the mark.
const (
	// MarkCost is the deletion cost of a marked pod.
	MarkCost = math.MinInt32

	previousCostAnnotation = "autoscale.example.com/previous-deletion-cost"
	noPreviousCost         = "none"
)

const (
	// patchTimeout bounds a patch, which the webhooks of other tools can hold up.
	patchTimeout    = 5 * time.Second
	parallelPatches = 8
	// markManager differs from the operator's usual field manager, so that managedFields show what it is for.
	markManager = "autoscale-operator-marks"
)

func parseCost(text string) (cost int32, valid bool) {
	parsed, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		return 0, false
	}
	return int32(parsed), true
}

func (p *pod) readMark(annotations map[string]string) {
	if cost, found := annotations[corev1.PodDeletionCost]; found {
		p.DeletionCost, p.hasCost = parseCost(cost)
	}
	switch previous, found := annotations[previousCostAnnotation]; {
	case !found:
	case p.DeletionCost == MarkCost:
		p.Mark = scaling.Marked
		p.DeletionCost, p.hasCost = parseCost(previous)
	default:
		p.Mark = scaling.MarkOverwritten
	}
}

// markPatch is a merge patch of a pod's annotations, in which nil removes one. The API server rejects it if
// the pod has changed, so it never overwrites a cost that it has not saved.
type markPatch struct {
	pod      string
	Metadata struct {
		ResourceVersion string             `json:"resourceVersion"`
		Annotations     map[string]*string `json:"annotations"`
	} `json:"metadata"`
}

func (p *pod) patch(cost, previous *string) markPatch {
	patch := markPatch{pod: p.Name}
	patch.Metadata.ResourceVersion = p.version
	patch.Metadata.Annotations = map[string]*string{corev1.PodDeletionCost: cost, previousCostAnnotation: previous}
	return patch
}

// ownCost is the pod's cost without a mark, or nil.
func (p *pod) ownCost() *string {
	if !p.hasCost {
		return nil
	}
	return new(strconv.Itoa(int(p.DeletionCost)))
}

func (p *pod) marking() markPatch {
	previous := p.ownCost()
	if previous == nil {
		previous = new(noPreviousCost)
	}
	return p.patch(new(strconv.Itoa(MarkCost)), previous)
}

func (p *pod) restoring() markPatch { return p.patch(p.ownCost(), nil) }

// SetMarks marks some pods of a watched namespace to go first, and restores the cost of others. It skips a
// pod that has changed since the watch last showed it, so only the watch tells which marks are set.
func (c *Cache) SetMarks(ctx context.Context, namespace string, mark, restore []string) error {
	c.mu.Lock()
	w := c.namespaces[namespace]
	c.mu.Unlock()
	if w == nil {
		return ErrNotSynced
	}
	var patches []markPatch
	for _, name := range restore {
		if p := w.store.get(name); p != nil && p.Mark != scaling.Unmarked {
			patches = append(patches, p.restoring())
		}
	}
	for _, name := range mark {
		if p := w.store.get(name); p != nil && p.Mark != scaling.Marked {
			patches = append(patches, p.marking())
		}
	}
	return c.send(ctx, namespace, patches)
}

// RestoreAll restores the cost of a workload's marked pods. It needs no watch.
func (c *Cache) RestoreAll(ctx context.Context, namespace string, q Query) error {
	list, err := c.client.Pods(namespace).List(ctx, metav1.ListOptions{LabelSelector: q.Selector.String(), FieldSelector: activePods})
	if err != nil {
		return err
	}
	var patches []markPatch
	pods := Own(q.Workload, list.Items)
	for i := range pods {
		if p := reduce(&pods[i]); p.Mark != scaling.Unmarked && p.Phase != scaling.PodTerminating {
			patches = append(patches, p.restoring())
		}
	}
	return c.send(ctx, namespace, patches)
}

// send stops at the first failure, because the other patches would most likely fail in the same way.
func (c *Cache) send(ctx context.Context, namespace string, patches []markPatch) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallelPatches)
	for _, patch := range patches {
		group.Go(func() error { return c.sendOne(ctx, namespace, patch) })
	}
	return group.Wait()
}

func (c *Cache) sendOne(ctx context.Context, namespace string, patch markPatch) error {
	body, err := json.Marshal(patch)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, patchTimeout)
	defer cancel()
	_, err = c.client.Pods(namespace).Patch(ctx, patch.pod, types.MergePatchType, body, metav1.PatchOptions{FieldManager: markManager})
	if err == nil || apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return nil
	}
	return fmt.Errorf("patching pod %s: %w", patch.pod, err)
}
