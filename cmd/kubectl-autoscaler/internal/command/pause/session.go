// Package pause has the commands for people on call: pause an AutoScaler, set a count by hand, and resume.
package pause

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/cluster"
)

const (
	pollInterval = 200 * time.Millisecond
	// slowOperator is the wait after which the user is told what the command is waiting for.
	slowOperator = 10 * time.Second
	// operatorDown points to the ways of scaling that need no operator.
	operatorDown = "if the operator is down, see docs/manual-takeover.md#with-the-operator-down"
)

var (
	// errNoWebhook replaces the API server's message, whose secret path does not belong in an incident's chat.
	errNoWebhook = errors.New("the operator's webhook does not respond")
	errNotSeen   = errors.New("the operator has not seen it")
)

// common are the flags of both commands.
type common struct {
	input   cluster.Flags
	timeout time.Duration
}

func (o *common) addTo(c *cobra.Command) {
	o.input.AddTo(c, input.KindAutoScaler)
	c.Flags().DurationVar(&o.timeout, "timeout", time.Minute, "How long to wait for the operator.")
}

// session is a connection, and the AutoScaler as it was last read.
type session struct {
	client     client.Client
	autoScaler *v1alpha1.AutoScaler
	timeout    time.Duration
}

func (o *common) open(c *cobra.Command, args []string) (*session, error) {
	if o.timeout <= 0 {
		return nil, fmt.Errorf("--timeout %s: must be positive, for example 2m", o.timeout)
	}
	key, err := o.input.FindKey(c.Context(), c.Name(), &input.Request{Args: args, Stdin: c.InOrStdin()})
	if err != nil {
		return nil, err
	}
	s := &session{timeout: o.timeout}
	if s.client, err = o.input.Kube.Client(); err != nil {
		return nil, err
	}
	s.autoScaler, err = cluster.GetAutoScaler(c.Context(), s.client, key)
	return s, err
}

// pauseFields is a merge patch of the spec. A nil field is removed, so that nothing is left of an earlier pause.
type pauseFields struct {
	Paused      *bool        `json:"paused"`
	PausedUntil *metav1.Time `json:"pausedUntil"`
	PauseReason *string      `json:"pauseReason"`
	// KeepsCount makes a pause hold under an operator before 0.8.0 too, as during an upgrade or after a rollback.
	KeepsCount *bool `json:"pauseKeepsCount"`
}

// apply changes the spec.
func (s *session) apply(ctx context.Context, fields pauseFields) error {
	patch, err := json.Marshal(map[string]pauseFields{"spec": fields})
	if err != nil {
		return err
	}
	return s.patch(ctx, patch)
}

func (s *session) patch(ctx context.Context, patch []byte) error {
	key := client.ObjectKeyFromObject(s.autoScaler)
	switch err := s.client.Patch(ctx, s.autoScaler, client.RawPatch(types.MergePatchType, patch)); {
	case apierrors.IsInternalError(err) && strings.Contains(err.Error(), "failed calling webhook"):
		return fmt.Errorf("AutoScaler %s was not changed, because %w; %s", key, errNoWebhook, operatorDown)
	case err != nil:
		return fmt.Errorf("change AutoScaler %s: %w", key, err)
	}
	return nil
}

// awaitOperator waits until the operator has evaluated the spec. It calls isSlow once if that takes long.
func (s *session) awaitOperator(ctx context.Context, isSlow func()) error {
	key, generation := client.ObjectKeyFromObject(s.autoScaler), s.autoScaler.Generation
	start, reportSlow := time.Now(), sync.OnceFunc(isSlow)
	err := s.poll(ctx, func(ctx context.Context) (bool, error) {
		if time.Since(start) > slowOperator {
			reportSlow()
		}
		err := s.client.Get(ctx, key, s.autoScaler)
		return s.autoScaler.Status.ObservedGeneration >= generation, err
	})
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("AutoScaler %s was changed, but %w within %s", key, errNotSeen, s.timeout)
	}
	return err
}

// poll returns context.DeadlineExceeded after the timeout. A request that starts just then fails in the client's rate
// limiter, with an error that does not wrap that one.
func (s *session) poll(ctx context.Context, done wait.ConditionWithContextFunc) error {
	deadline := time.Now().Add(s.timeout)
	err := wait.PollUntilContextTimeout(ctx, pollInterval, s.timeout, true, done)
	if err != nil && !time.Now().Before(deadline) {
		return context.DeadlineExceeded
	}
	return err
}
