package pause

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/targets"
)

// guardLag is how long the API server may take to enforce a change of a ScaleGuard.
const guardLag = 5 * time.Second

// isHeld reports whether a ScaleGuard names the AutoScaler.
func (s *session) isHeld(ctx context.Context) (bool, error) {
	a := s.autoScaler
	var guards v1alpha1.ScaleGuardList
	err := s.client.List(ctx, &guards, client.InNamespace(a.Namespace))
	return slices.ContainsFunc(guards.Items, func(g v1alpha1.ScaleGuard) bool {
		holder, _ := g.HolderOf(string(workload.KeyOf(a.Spec.TargetRef)))
		return holder == a.Name
	}), err
}

// awaitOpenGuard waits until no ScaleGuard names the AutoScaler, because until then a deploy's count is dropped.
// It gives up if they cannot be listed, which a pause does not require.
func (s *session) awaitOpenGuard(ctx context.Context) (isStillClosed bool) {
	err := s.poll(ctx, func(ctx context.Context) (bool, error) {
		isHeld, err := s.isHeld(ctx)
		return !isHeld, err
	})
	return errors.Is(err, context.DeadlineExceeded)
}

// describeGuard says whether the guard is in the way of a manual scale, and how to open it without the operator.
func (s *session) describeGuard(ctx context.Context) string {
	a := s.autoScaler
	isHeld, err := s.isHeld(ctx)
	protection, unreadable := guard.Of(ctx, s.client, a.Namespace, workload.KeyOf(a.Spec.TargetRef))
	switch {
	case err == nil && !isHeld, protection.IsAbsent():
		return "the guard does not keep you from scaling"
	case err != nil:
		return "the guard may still be closed; " + s.howToOpen()
	case unreadable != nil:
		return "the guard is still closed, unless it has been turned off or uninstalled; " + s.howToOpen()
	}
	return "the guard is still closed; " + s.howToOpen()
}

func (s *session) howToOpen() string {
	return fmt.Sprintf("if the operator is down, open it with: kubectl -n %s delete scaleguards --all", s.autoScaler.Namespace)
}

// mayKeepCounts is false if the cluster is known to be too old for the policies that keep a count.
func (s *session) mayKeepCounts() bool {
	_, err := s.client.RESTMapper().RESTMapping(schema.GroupKind{Group: admissionv1.GroupName, Kind: "MutatingAdmissionPolicy"}, "v1")
	return !meta.IsNoMatchError(err)
}

// loweringWarning is empty if a deploy cannot lower the paused count.
func (s *session) loweringWarning(ctx context.Context, replicas int32) string {
	switch {
	case replicas > 0 && !s.mayKeepCounts():
		return "a deploy can lower this count, because the guard keeps it only on Kubernetes 1.36 or later"
	case replicas <= 1:
		return "" // The only lower count is 0, which a pause does not keep out.
	}
	wasLowered := false
	err := wait.PollUntilContextTimeout(ctx, time.Second, guardLag, true, func(ctx context.Context) (bool, error) {
		result, err := s.dryRunDeploy(ctx, replicas-1)
		wasLowered = wasLowered || err == nil && result < replicas
		return result >= replicas, err
	})
	switch {
	case err == nil:
		return ""
	case wasLowered:
		return "a deploy can lower this count, because the guard did not keep it in a server-side dry run; see docs/manual-takeover.md#deploys-during-a-pause"
	}
	return "it is unknown whether a deploy can lower this count, because a server-side dry run failed: " + cli.Escape(err.Error())
}

// dryRunDeploy returns the count that an update of the workload would leave. Unlike reading the guard's policies,
// this needs no permission outside the namespace.
func (s *session) dryRunDeploy(ctx context.Context, replicas int32) (int32, error) {
	kind, err := targets.Discover(ctx, s.client, workload.KeyOf(s.autoScaler.Spec.TargetRef).GroupKind())
	if err != nil {
		return 0, err
	}
	target, path := s.target(kind), strings.Split(kind.ReplicasField(), ".")
	if err := unstructured.SetNestedField(target.Object, int64(replicas), path...); err != nil {
		return 0, err
	}
	patch, err := json.Marshal(target)
	if err != nil {
		return 0, err
	}
	if err := s.client.Patch(ctx, target, client.RawPatch(types.MergePatchType, patch), client.DryRunAll); err != nil {
		return 0, err
	}
	result, found, err := unstructured.NestedInt64(target.Object, path...)
	if err != nil || !found {
		return 0, fmt.Errorf("the count is not at %s", kind.ReplicasField())
	}
	return int32(result), nil //nolint:gosec // The scale subresource limits a count to 32 bits.
}
