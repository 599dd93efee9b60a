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

After --replicas, deploys cannot lower the count until the pause ends, but kubectl scale can.
Before Kubernetes 1.36, such a deploy only gets a warning.`

const pauseExample = `  # Run 12 replicas for the next two hours
  kubectl autoscaler pause web --for 2h --replicas 12 --reason "INC-4711"

  # Keep the current count until further notice
  kubectl autoscaler pause web`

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
	c.Flags().Int32Var(&o.replicas, "replicas", 0, "Scale the workload to this count once the AutoScaler is paused, and keep deploys from lowering it.")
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
	if scales || a.PausedAt(time.Now()) && a.Spec.PauseKeepsCount {
		fields.KeepsCount = new(true)
	}
	losesEnd := a.PausedAt(time.Now()) && a.Spec.PausedUntil != nil && fields.PausedUntil == nil
	if err := s.apply(c.Context(), fields); err != nil {
		return err
	}
	reportPause(streams, a, fields, losesEnd)
	target := workload.KeyOf(a.Spec.TargetRef)
	if !scales {
		if s.awaitOpenGuard(c.Context()) {
			fmt.Fprintf(streams.Err, "warning: the guard still keeps others from changing the count; %s\n", operatorDown)
		}
		if a.Status.Idle {
			fmt.Fprintf(streams.Err, "warning: %s is idle and does not wake during the pause, and stays at 0 if the AutoScaler is deleted or an HPA takes over; "+
				"to run it, pause again with --replicas\n", target.Describe())
		}
		return nil
	}
	if err := s.scale(c.Context(), o.replicas); err != nil {
		return fmt.Errorf("the AutoScaler is paused, but %s was not scaled: %w", target.Describe(), err)
	}
	fmt.Fprintf(streams.Out, "%s %s/%s is scaled to %d\n", target.Kind(), a.Namespace, target.Name(), o.replicas)
	warnOfCount(streams, a, o.replicas)
	return nil
}

// reportPause says when the pause ends.
func reportPause(streams cli.Streams, a *v1alpha1.AutoScaler, fields pauseFields, losesEnd bool) {
	end := "until you run: kubectl autoscaler resume " + a.Name + " -n " + a.Namespace
	if fields.PausedUntil != nil {
		end = "until " + fields.PausedUntil.UTC().Format(time.RFC3339)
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

// warnOfCount says what the end of the pause will do to a count that the user may not expect.
func warnOfCount(streams cli.Streams, a *v1alpha1.AutoScaler, replicas int32) {
	target := workload.KeyOf(a.Spec.TargetRef)
	if replicas == 0 && !wakesAfterPause(a) {
		fmt.Fprintf(streams.Err, "warning: %s is stopped, and stays at 0 when the pause ends; to start it, run: kubectl -n %s scale %s/%s --replicas=1\n",
			target.Describe(), a.Namespace, strings.ToLower(target.GroupKind().String()), target.Name())
	}
	if replicas > a.Spec.MaxReplicas {
		fmt.Fprintf(streams.Err, "warning: this is above maxReplicas (%d), so the count is lowered when the pause ends, unless a schedule allows it\n", a.Spec.MaxReplicas)
	}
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
	fields := pauseFields{Paused: new(true)}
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
func (s *session) scale(ctx context.Context, replicas int32) error {
	key := workload.KeyOf(s.autoScaler.Spec.TargetRef)
	kind, err := targets.Discover(ctx, s.client, key.GroupKind())
	if err != nil {
		return err
	}
	target := &unstructured.Unstructured{}
	target.SetGroupVersionKind(kind.GroupVersionKind())
	target.SetNamespace(s.autoScaler.Namespace)
	target.SetName(key.Name())
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas))
	var denied error
	err = s.poll(ctx, func(ctx context.Context) (bool, error) {
		err := s.client.SubResource("scale").Patch(ctx, target, patch, client.WithSubResourceBody(&unstructured.Unstructured{}))
		if err != nil && strings.Contains(err.Error(), "ValidatingAdmissionPolicy") {
			denied = err
			return false, nil
		}
		return true, err
	})
	if errors.Is(err, context.DeadlineExceeded) && denied != nil {
		return denied
	}
	return err
}
