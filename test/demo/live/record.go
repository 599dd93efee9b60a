package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

// change is an observed value of a Deployment's spec.replicas.
type change struct {
	at       time.Time
	replicas int32
	// manager is the field manager that wrote it.
	manager string
}

// record collects every change of a Deployment's replica count from a watch.
type record struct {
	mu      sync.Mutex
	changes []change
	ended   bool
}

func startRecord(ctx context.Context, config *rest.Config, deployment string) (*record, error) {
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	watch, err := client.AppsV1().Deployments(namespace).Watch(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + deployment})
	if err != nil {
		return nil, err
	}
	r := &record{}
	go func() {
		for event := range watch.ResultChan() {
			if d, ok := event.Object.(*appsv1.Deployment); ok {
				r.add(time.Now(), d)
			}
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		r.ended = true
	}()
	return r, nil
}

func (r *record) add(now time.Time, d *appsv1.Deployment) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if n := len(r.changes); n == 0 || r.changes[n-1].replicas != *d.Spec.Replicas {
		r.changes = append(r.changes, change{now, *d.Spec.Replicas, replicasManager(d.ManagedFields)})
	}
}

// replicasManager is the field manager that owns spec.replicas.
func replicasManager(entries []metav1.ManagedFieldsEntry) string {
	var owners []string
	for _, e := range entries {
		if e.Subresource == "status" || e.FieldsV1 == nil || !strings.Contains(e.FieldsV1.GetRawString(), `"f:replicas"`) {
			continue
		}
		owners = append(owners, strings.TrimSuffix(e.Manager+"/"+e.Subresource, "/"))
	}
	return strings.Join(owners, ", ")
}

// all returns the changes so far.
func (r *record) all() ([]change, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ended {
		return nil, errors.New("the watch of the Deployment ended, so changes may be missing")
	}
	return slices.Clone(r.changes), nil
}

// await waits for the watch, which may lag behind kubectl, to see a count. It fails if any count
// exceeded maxReplicas or decreased under load.
func (r *record) await(ctx context.Context, want int32, loadDroppedAt time.Time) (change, error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	for {
		changes, err := r.all()
		if err != nil {
			return change{}, err
		}
		last := change{}
		for _, c := range changes {
			if c.replicas > maxReplicas || c.replicas < last.replicas && (loadDroppedAt.IsZero() || c.at.Before(loadDroppedAt)) {
				return c, fmt.Errorf("\nexpected: no scale-down under load, and never more than %d replicas\nseen:     %s\nafter:    %s", maxReplicas, c, last)
			}
			last = c
		}
		if last.replicas == want {
			return last, nil
		}
		select {
		case <-ctx.Done():
			return last, fmt.Errorf("\nexpected: %d replicas\nseen:     %s", want, last)
		case <-time.After(50 * time.Millisecond):
		}
	}
}

func (c change) String() string {
	return fmt.Sprintf("%s  %3d replicas  by %s", c.at.Format(time.TimeOnly), c.replicas, c.manager)
}
