package pause

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/targets"
)

const pauseLong = `Stop an AutoScaler from changing the replica count, and let others change it.

The AutoScaler keeps its claim and continues to compute recommendations. An idle workload
does not wake during a pause, even if the AutoScaler is deleted or an HPA takes over. The
pause lasts until you resume, or for the time given with --for. Pausing again replaces both
the end time and the reason.

The guard keeps deploys from lowering the count until the pause ends. That needs Kubernetes 1.36,
so the command checks it and warns if the count is not protected. A deploy can still raise the
count, even from 0, and kubectl scale can change it. As without a pause, a deploy with replicas: 0
stops the workload unless the AutoScaler has minReplicas: 0.

Pausing works even while the operator's webhook is down. Resuming does not, so prefer --for.`

const pauseExample = `  # Run 12 replicas for the next two hours
  kubectl autoscaler pause web --for 2h --replicas 12 --reason "INC-4711"

  # Stop autoscaling for a day
  kubectl autoscaler pause web --for 1d`

type pauseOptions struct {
	common
	length   cli.Duration
	reason   string
	replicas int32
}

// Command returns the pause command.
func Command(streams cli.Streams) *cobra.Command {
	o := &pauseOptions{}
	c := &cobra.Command{
		Use:     "pause (NAME | -l SELECTOR | -f FILENAME)",
		Short:   "Pause an AutoScaler, and optionally set the replica count by hand",
		Long:    pauseLong,
		Example: pauseExample,
		RunE:    func(c *cobra.Command, args []string) error { return o.run(c, args, streams) },
	}
	o.addTo(c)
	c.Flags().Var(&o.length, "for", "End the pause after this time, for example 90m, 2h or 1d. By default, it lasts until you resume.")
	c.Flags().StringVar(&o.reason, "reason", "", "Reason for the pause. It is shown in the AutoScaler's conditions.")
	c.Flags().Int32Var(&o.replicas, "replicas", 0, "Scale the workload to this count once the AutoScaler is paused.")
	return c
}

func (o *pauseOptions) run(c *cobra.Command, args []string, streams cli.Streams) error {
	fields, err := o.fields(time.Now())
	if err != nil {
		return err
	}
	s, err := o.open(c, args)
	if err != nil {
		return err
	}
	a, scales := s.autoScaler, c.Flags().Changed("replicas")
	if err := checkOwner(a); scales && err != nil {
		return fmt.Errorf("--replicas: %w", err)
	}
	ctx := c.Context()
	if err := s.pause(ctx, streams, fields); err != nil {
		return err
	}
	if scales {
		return s.setCount(ctx, streams, o.replicas)
	}
	err = s.awaitOperator(ctx, func() { fmt.Fprintf(streams.Err, "waiting for the operator: %s\n", s.describeGuard(ctx)) })
	switch {
	case errors.Is(err, errNotSeen):
		return fmt.Errorf("%w, and %s", err, s.describeGuard(ctx))
	case err != nil:
		return err
	}
	s.leaveCount(ctx, streams)
	return nil
}

// awaitOperatorBriefly leaves the rest of the timeout to the write of the count, which succeeds as soon as anyone
// opens the guard. That is safe because the operator reads the AutoScaler again before each of its own writes.
func (s *session) awaitOperatorBriefly(ctx context.Context, streams cli.Streams) error {
	brief := *s
	brief.timeout = min(s.timeout, slowOperator)
	err := brief.awaitOperator(ctx, func() {})
	if !errors.Is(err, errNotSeen) {
		return err
	}
	fmt.Fprintf(streams.Err, "warning: %s, and %s\n", err, s.describeGuard(ctx))
	s.timeout = max(guardLag, s.timeout-brief.timeout)
	return nil
}

// pause stores the pause. Only the webhook can shorten one or replace just its reason, so without the webhook,
// a pause that is already in effect keeps its end and its reason.
func (s *session) pause(ctx context.Context, streams cli.Streams, fields pauseFields) error {
	a := s.autoScaler
	wasPaused, oldEnd := a.PausedAt(time.Now()), a.Spec.PausedUntil.DeepCopy()
	err := s.apply(ctx, fields)
	if errors.Is(err, errNoWebhook) && wasPaused {
		fmt.Fprintf(streams.Err, "warning: the current pause keeps its end and its reason, because %s\n", errNoWebhook)
		err = s.patch(ctx, []byte(`{"spec":{"pauseKeepsCount":true}}`))
	}
	if err != nil {
		return err
	}
	reportPause(streams, a, wasPaused && oldEnd != nil && a.Spec.PausedUntil == nil)
	return nil
}

// leaveCount finishes a pause without --replicas.
func (s *session) leaveCount(ctx context.Context, streams cli.Streams) {
	if s.awaitOpenGuard(ctx) {
		fmt.Fprintf(streams.Err, "warning: %s\n", s.describeGuard(ctx))
	}
	if a := s.autoScaler; a.Status.Idle {
		fmt.Fprintf(streams.Err, "warning: %s is idle and does not wake during the pause, and stays at 0 if the AutoScaler is deleted or an HPA takes over; "+
			"to run it, pause again with --replicas\n", workload.KeyOf(a.Spec.TargetRef).Describe())
	}
	if checkOwner(s.autoScaler) == nil {
		s.warnOfLowering(ctx, streams, s.currentCount(ctx))
	}
}

// setCount scales the workload, and says what can change that count.
func (s *session) setCount(ctx context.Context, streams cli.Streams, replicas int32) error {
	if err := s.awaitOperatorBriefly(ctx, streams); err != nil {
		return err
	}
	a := s.autoScaler
	target := workload.KeyOf(a.Spec.TargetRef)
	before := s.currentCount(ctx)
	kind, err := targets.Discover(ctx, s.client, target.GroupKind())
	if err == nil {
		err = s.scale(ctx, kind, replicas)
	}
	if err != nil {
		return fmt.Errorf("the AutoScaler is paused, but %s was not scaled: %w", target.Describe(), err)
	}
	fmt.Fprintf(streams.Out, "%s %s/%s is scaled to %d\n", target.Kind(), a.Namespace, target.Name(), replicas)
	warnOfCount(streams, a, before, replicas)
	s.warnOfLowering(ctx, streams, replicas)
	return nil
}

// currentCount reads the workload's count. It falls back on the status, which may be stale, because a pause
// does not require access to the workload.
func (s *session) currentCount(ctx context.Context) int32 {
	a := s.autoScaler
	w, err := targets.Get(ctx, s.client, a.Namespace, workload.KeyOf(a.Spec.TargetRef))
	if err != nil || !w.HasReplicas {
		return ptr.Deref(a.Status.TargetReplicas, 0)
	}
	return w.Replicas
}

func (s *session) warnOfLowering(ctx context.Context, streams cli.Streams, replicas int32) {
	if warning := s.loweringWarning(ctx, replicas); warning != "" {
		fmt.Fprintf(streams.Err, "warning: %s\n", warning)
	}
}

// reportPause says when the pause ends.
func reportPause(streams cli.Streams, a *v1alpha1.AutoScaler, losesEnd bool) {
	end := "until you run: kubectl autoscaler resume " + a.Name + " -n " + a.Namespace
	if a.Spec.PausedUntil != nil {
		end = "until " + a.Spec.PausedUntil.UTC().Format(time.RFC3339)
	}
	fmt.Fprintf(streams.Out, "AutoScaler %s/%s is paused %s\n", a.Namespace, a.Name, end)
	if losesEnd {
		fmt.Fprintln(streams.Err, "warning: the pause no longer ends by itself; to set an end again, repeat the command with --for")
	}
	if tool := deployToolOf(a); tool != "" {
		fmt.Fprintf(streams.Err, "warning: %s deploys this AutoScaler, and a deploy that renames, removes or forcibly replaces it ends the pause\n", tool)
	}
}

// deployToolOf names the tool that deletes an AutoScaler when it leaves the manifests. It is empty if none is known.
func deployToolOf(a *v1alpha1.AutoScaler) string {
	for i := range a.ManagedFields {
		switch a.ManagedFields[i].Manager {
		case "helm":
			return "Helm"
		case "argocd-controller":
			return "Argo CD"
		case "kustomize-controller", "helm-controller":
			return "Flux"
		}
	}
	return ""
}

// warnOfCount says what a deploy or the end of the pause can do to a count that the user may not expect.
func warnOfCount(streams cli.Streams, a *v1alpha1.AutoScaler, before, replicas int32) {
	target := workload.KeyOf(a.Spec.TargetRef)
	if replicas == 0 || replicas < before {
		fmt.Fprintf(streams.Err, "warning: a deploy can raise this count during the pause, even with an unchanged manifest, if that sets replicas; "+
			"to stay at %d, suspend deploys of %s\n", replicas, target.Describe())
	}
	if replicas == 0 && !wakesAfterPause(a) {
		fmt.Fprintf(streams.Err, "warning: %s is stopped, and stays at 0 when the pause ends; to start it, run: %s\n", target.Describe(), scaleCommand(a, 1))
	}
	if replicas > a.Spec.MaxReplicas {
		fmt.Fprintf(streams.Err, "warning: this is above maxReplicas (%d), so the count is lowered when the pause ends, unless a schedule allows it\n", a.Spec.MaxReplicas)
	}
}

func scaleCommand(a *v1alpha1.AutoScaler, replicas int32) string {
	target := workload.KeyOf(a.Spec.TargetRef)
	return fmt.Sprintf("kubectl -n %s scale %s/%s --replicas=%d", a.Namespace, strings.ToLower(target.GroupKind().String()), target.Name(), replicas)
}

// wakesAfterPause reports whether a 0 that is set during an AutoScaler's pause counts as idle. The status is
// from before that write.
func wakesAfterPause(a *v1alpha1.AutoScaler) bool {
	running := ptr.Deref(a.Status.TargetReplicas, 0) > 0
	return a.Status.Idle || running && a.Spec.MinReplicas == 0 && a.Spec.PausedUntil != nil
}

// checkOwner returns an error if pausing an AutoScaler would not free the replica count.
func checkOwner(a *v1alpha1.AutoScaler) error {
	switch bound := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionBound); {
	case a.Spec.DryRun:
		return fmt.Errorf("AutoScaler %s is a dry run and does not own the replica count; use kubectl scale, and pause the workload's owner if it has one", a.Name)
	case bound != nil && bound.Status == metav1.ConditionFalse:
		return fmt.Errorf("AutoScaler %s does not own the replica count, so its owner would overwrite your count (%s)", a.Name, bound.Message)
	}
	return nil
}

func (o *pauseOptions) fields(now time.Time) (pauseFields, error) {
	fields := pauseFields{Paused: new(true), KeepsCount: new(true)}
	switch {
	case o.replicas < 0:
		return fields, fmt.Errorf("--replicas %d: must be 0 or more", o.replicas)
	case o.length.Value != nil && *o.length.Value < time.Second:
		return fields, fmt.Errorf("--for %s: must be at least 1s; leave it out for a pause without an end", &o.length)
	case o.length.Value != nil:
		fields.PausedUntil = new(metav1.NewTime(now.Add(*o.length.Value)))
	}
	if o.reason != "" {
		fields.PauseReason = &o.reason
	}
	return fields, nil
}

// scale sets the count. It repeats a write that an admission policy denies, because the API server
// learns a second or two late that the guard is open.
func (s *session) scale(ctx context.Context, kind workload.Kind, replicas int32) error {
	target := s.target(kind)
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas))
	var denied error
	err := s.poll(ctx, func(ctx context.Context) (bool, error) {
		err := s.client.SubResource("scale").Patch(ctx, target, patch, client.WithSubResourceBody(&unstructured.Unstructured{}))
		if err != nil && strings.Contains(err.Error(), "ValidatingAdmissionPolicy") {
			denied = err
			return false, nil
		}
		return true, err
	})
	if !errors.Is(err, context.DeadlineExceeded) || denied == nil {
		return err
	}
	// The guard's own message would advise a pause.
	if isHeld, _ := s.isHeld(ctx); isHeld {
		return fmt.Errorf("the guard is still closed; %s, and then run: %s", s.howToOpen(), scaleCommand(s.autoScaler, replicas))
	}
	return denied
}

// target returns the workload with nothing but its kind and name.
func (s *session) target(kind workload.Kind) *unstructured.Unstructured {
	target := &unstructured.Unstructured{}
	target.SetGroupVersionKind(kind.GroupVersionKind())
	target.SetNamespace(s.autoScaler.Namespace)
	target.SetName(s.autoScaler.Spec.TargetRef.Name)
	return target
}
