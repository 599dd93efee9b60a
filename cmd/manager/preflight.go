package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"

	"example.com/platform/autoscale-operator/config/crd"
)

const (
	preflightTimeout  = 15 * time.Second
	preflightInterval = time.Second
)

// preflight ends the process before it has an effect if its CRDs
// are outdated or another install overlaps. A rolling update then stops, and the old replicas go on.
func (p *operator) preflight(ctx context.Context) error {
	reader := p.mgr.GetAPIReader()
	if err := retryWithin(ctx, func(ctx context.Context) error { return crd.Check(ctx, reader) }); err != nil {
		return err
	}
	return retryWithin(ctx, func(ctx context.Context) error { return checkInstalls(ctx, reader, p.options) })
}

// retryWithin retries errors that can pass, such as a restart of the API server.
func retryWithin(ctx context.Context, check func(context.Context) error) error {
	var last error
	err := wait.PollUntilContextTimeout(ctx, preflightInterval, preflightTimeout, true, func(ctx context.Context) (bool, error) {
		err := check(ctx)
		if errors.As(err, new(*crd.OutdatedError)) || errors.As(err, new(*overlapError)) {
			return false, err
		}
		if ctx.Err() == nil || last == nil { // a timeout would hide the reason
			last = err
		}
		if err != nil {
			ctrl.Log.Info("retrying a check of the cluster", "error", err.Error())
		}
		return err == nil, nil
	})
	if last != nil && wait.Interrupted(err) {
		return fmt.Errorf("gave up: %w", last)
	}
	return err
}
