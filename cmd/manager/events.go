package main

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"

	"example.com/platform/autoscale-operator/binding"
)

// newEventRecorder replaces the manager's recorder, whose sink cannot be wrapped. It runs until the process ends, so
// that the last evaluations before a shutdown get their events.
func (p *operator) newEventRecorder() (events.EventRecorder, error) {
	broadcaster := events.NewBroadcaster(eventSink{&events.EventSinkImpl{Interface: p.clientset.EventsV1()}})
	if err := broadcaster.StartRecordingToSinkWithContext(context.Background()); err != nil {
		return nil, err
	}
	return broadcaster.NewRecorder(p.mgr.GetScheme(), binding.FieldManager), nil
}

// eventSink drops the events of a deleted namespace. client-go would log an error for each of them.
type eventSink struct{ events.EventSink }

// Create implements events.EventSink.
func (s eventSink) Create(ctx context.Context, event *eventsv1.Event) (*eventsv1.Event, error) {
	created, err := s.EventSink.Create(ctx, event)
	if isNamespaceDeleted(err) {
		return event, nil
	}
	return created, err
}

func isNamespaceDeleted(err error) bool {
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok && apierrors.IsNotFound(err) {
		return status.ErrStatus.Details != nil && status.ErrStatus.Details.Kind == "namespaces"
	}
	return apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
}
