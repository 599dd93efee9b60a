package webhook

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/webhook/vertical"
)

const warnVertical = "spec.metrics[%d]: VerticalPodAutoscaler %q changes the %s request that this target is a percentage of; " +
	"remove %s from its controlledResources, or use a target of type AverageValue [vpa-conflict]"

const (
	verticalGroup    = "autoscaling.k8s.io"
	verticalResource = "verticalpodautoscalers"
	// verticalTimeout keeps a slow list from delaying admission for the sake of a warning.
	verticalTimeout = time.Second
	// A server-side dry run is sent for its warnings, so it outlasts a stall. A pause's webhook fails open after 5 s.
	verticalDryRunTimeout = 4 * time.Second
)

// VerticalAutoscalers gives admission access to the VerticalPodAutoscalers of a namespace.
type VerticalAutoscalers struct {
	// API requests them by their path, which needs no discovery if their CRD is missing.
	API rest.Interface
	// Access tells whether the requester may list them too. Nobody else is told about them.
	Access AccessReviewer
}

// verticalWarnings finds the metrics whose target is relative to a request that a VerticalPodAutoscaler adjusts to the
// usage. Each of the two autoscalers would then undo what the other does.
func (v *AutoScalerValidator) verticalWarnings(ctx context.Context, a *v1alpha1.AutoScaler) []string {
	if v.Vertical == nil {
		return nil
	}
	autoscalers := sync.OnceValue(func() []vertical.Autoscaler { return v.Vertical.of(ctx, a) })
	var warnings []string
	for i := range a.Spec.Metrics {
		m, profile := &a.Spec.Metrics[i], &v1alpha1.MetricProfile{}
		if m.MetricProfileRef != "" && v.Cached.Get(ctx, types.NamespacedName{Name: m.MetricProfileRef}, profile) != nil {
			continue
		}
		if measure := spec.PodMetric(a, m, profile); measure == nil || !measure.RelativeToRequest {
			continue
		}
		request := spec.PodRequest(m, profile)
		for _, vpa := range autoscalers() {
			if vpa.Changes(request, func() *corev1.Pod { return v.podOfTarget(ctx, a) }) {
				warnings = append(warnings, fmt.Sprintf(warnVertical, i, vpa.Metadata.Name, request.Resource, request.Resource))
				break
			}
		}
	}
	return warnings
}

// of returns those that update the pods of an AutoScaler's workload, as far as the requester may know.
func (v *VerticalAutoscalers) of(ctx context.Context, a *v1alpha1.AutoScaler) []vertical.Autoscaler {
	timeout := verticalTimeout
	if req, err := admission.RequestFromContext(ctx); err == nil && isDryRun(req) {
		timeout = verticalDryRunTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var list struct {
		Items []vertical.Autoscaler `json:"items"`
	}
	body, err := v.API.Get().AbsPath("/apis", verticalGroup, "v1", "namespaces", a.Namespace, verticalResource).
		SetHeader("Accept", "application/json").Param("resourceVersion", "0").MaxRetries(0).DoRaw(ctx)
	if err == nil {
		err = json.Unmarshal(body, &list)
	}
	found := slices.DeleteFunc(list.Items, func(item vertical.Autoscaler) bool { return !item.Updates(targetOf(a)) })
	allowed := false
	if err == nil && len(found) > 0 {
		allowed, err = v.requesterMayList(ctx, a.Namespace)
	}
	switch {
	case err == nil, apierrors.IsNotFound(err), apierrors.IsForbidden(err):
	case ctx.Err() != nil, apierrors.IsTooManyRequests(err):
		log.FromContext(ctx).V(1).Info("the API server is too busy to list VerticalPodAutoscalers for warnings")
	default:
		log.FromContext(ctx).Error(err, "VerticalPodAutoscalers cannot be read for warnings")
	}
	if !allowed {
		return nil
	}
	return found
}

func (v *VerticalAutoscalers) requesterMayList(ctx context.Context, namespace string) (bool, error) {
	request, err := admission.RequestFromContext(ctx)
	if err != nil {
		return false, err
	}
	return isAllowed(ctx, v.Access, request.UserInfo, &authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "list", Group: verticalGroup, Resource: verticalResource})
}
