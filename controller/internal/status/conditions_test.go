package status

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	kstatus "github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func invalid(reason, message string) scaling.Sample {
	return scaling.Sample{Validity: scaling.Invalid, Reason: reason, Message: message}
}

// managing is an outcome of an AutoScaler that owns a Deployment of 9 replicas and has decided.
func managing() *Outcome {
	o := outcomeAt(time.Minute)
	o.Target.Name = types.NamespacedName{Namespace: "production", Name: "web"}
	o.AutoScaler = builders.MakeAutoScaler("production", "web").Metric("load", "total", "100").Obj()
	o.Claim = count.Claim{Checked: true, Binding: &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Name: "web"}}, Ownership: &binding.Ownership{TargetUID: "d"}}
	o.Metrics.Samples = []scaling.Sample{{Validity: scaling.Valid, Value: 900}}
	o.Decision = scaling.Decision{Recommended: 9, Desired: 9, Replicas: 9, ValidMetrics: 1, TotalMetrics: 1}
	o.Decision.Metrics[0].Validity = scaling.Valid
	o.Trace = &v1alpha1.DecisionTrace{}
	return o
}

func (o *Outcome) sampleFails(reason string) {
	o.Metrics.Samples[0] = invalid(reason, "no sample")
	o.Decision.Metrics[0], o.Decision.ValidMetrics = scaling.MetricTrace{Reason: reason}, 0
}

func (o *Outcome) endsBeforeClaim() { o.Claim, o.Metrics.Samples, o.Trace = count.Claim{}, nil, nil }

func (o *Outcome) claimFails(err error) { o.Claim.Ownership, o.Claim.Err = nil, err }

// Each row is the answer to "why is Ready so?". Only what somebody has to fix is False.
func TestConditions(t *testing.T) {
	deployments := schema.GroupResource{Group: "apps", Resource: "deployments"}
	held, hpa := &binding.HeldError{Holder: "other"}, &binding.ManagerError{Kind: binding.HPAKind, Name: "hpa"}
	for name, tc := range map[string]struct {
		change func(o *Outcome)
		// Ready, Bound, TargetAvailable, MetricsAvailable, AbleToScale
		want string
	}{
		"managing": {func(*Outcome) {}, "True/Managing | True/ClaimHeld | True/TargetFound | True/SamplesValid | True/ScaleReady"},
		"an invalid spec": {func(o *Outcome) {
			o.endsBeforeClaim()
			o.Target = target.Target{}
			o.SpecError = errors.New("spec.metrics: is required")
		}, "False/InvalidSpec | Unknown/NotEvaluated | Unknown/NotEvaluated | Unknown/NotEvaluated | False/InvalidSpec"},
		"no Deployment": {func(o *Outcome) {
			o.endsBeforeClaim()
			o.Target = target.Target{Missing: v1alpha1.ReasonTargetNotFound, Message: "there is none"}
		}, "False/TargetNotFound | Unknown/NotEvaluated | False/TargetNotFound | Unknown/NotEvaluated | False/TargetNotFound"},
		"no Deployment yet": {func(o *Outcome) {
			o.endsBeforeClaim()
			o.AutoScaler.CreationTimestamp = metav1.NewTime(o.Now.Add(-time.Second))
			o.Target = target.Target{Missing: v1alpha1.ReasonTargetNotFound, Message: "there is none"}
		}, "Unknown/TargetNotFound | Unknown/NotEvaluated | Unknown/TargetNotFound | Unknown/NotEvaluated | Unknown/TargetNotFound"},
		"the API server fails": {func(o *Outcome) {
			o.endsBeforeClaim()
			o.Err = errors.New("connection refused")
		}, "Unknown/EvaluationFailed | Unknown/NotEvaluated | True/TargetFound | Unknown/NotEvaluated | False/EvaluationFailed"},
		"a ScaleBinding that cannot be used": {func(o *Outcome) {
			o.endsBeforeClaim()
			o.Err = &binding.InvalidBindingError{}
		}, "False/EvaluationFailed | Unknown/NotEvaluated | True/TargetFound | Unknown/NotEvaluated | False/EvaluationFailed"},
		"a missing permission": {func(o *Outcome) {
			o.endsBeforeClaim()
			o.Err = apierrors.NewForbidden(deployments, "web", errors.New("no"))
		}, "False/Forbidden | Unknown/NotEvaluated | True/TargetFound | Unknown/NotEvaluated | False/Forbidden"},
		"the namespace is being deleted": {func(o *Outcome) {
			o.endsBeforeClaim()
			err := apierrors.NewForbidden(deployments, "web", errors.New("no"))
			err.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
			o.Err = err
		}, "False/TargetTerminating | Unknown/NotEvaluated | True/TargetFound | Unknown/NotEvaluated | False/TargetTerminating"},
		"a dry run": {func(o *Outcome) {
			o.AutoScaler.Spec.DryRun, o.Claim = true, count.Claim{Checked: true}
		}, "True/DryRun | False/DryRun | True/TargetFound | True/SamplesValid | False/DryRun"},
		"paused": {func(o *Outcome) {
			o.AutoScaler.Spec.Paused = true
		}, "True/Paused | True/ClaimHeld | True/TargetFound | True/SamplesValid | False/Paused"},
		"paused next to an HPA": {func(o *Outcome) {
			o.AutoScaler.Spec.Paused = true
			o.claimFails(hpa)
		}, "True/Paused | False/ConflictingHPA | True/TargetFound | True/SamplesValid | False/Paused"},
		"another owner": {func(o *Outcome) { o.claimFails(held) }, "False/HeldByAnother | False/HeldByAnother | True/TargetFound | True/SamplesValid | False/NotBound"},
		"waiting for another owner": {func(o *Outcome) {
			o.AutoScaler.Spec.ClaimPolicy = v1alpha1.ClaimWait
			o.claimFails(held)
		}, "True/WaitingForRelease | False/WaitingForRelease | True/TargetFound | True/SamplesValid | False/NotBound"},
		"an HPA": {func(o *Outcome) { o.claimFails(hpa) }, "False/ConflictingHPA | False/ConflictingHPA | True/TargetFound | True/SamplesValid | False/NotBound"},
		"waiting for an HPA": {func(o *Outcome) {
			o.AutoScaler.Spec.ClaimPolicy = v1alpha1.ClaimWait
			o.claimFails(hpa)
		}, "True/WaitingForRelease | False/WaitingForRelease | True/TargetFound | True/SamplesValid | False/NotBound"},
		"a ScaledObject": {func(o *Outcome) {
			o.claimFails(&binding.ManagerError{Kind: "ScaledObject"})
		}, "False/ConflictingManager | False/ConflictingManager | True/TargetFound | True/SamplesValid | False/NotBound"},
		"managers cannot be looked up": {func(o *Outcome) {
			o.Claim.ManagersUnknown = errors.New("no")
		}, "True/Managing | True/ManagersUnknown | True/TargetFound | True/SamplesValid | True/ScaleReady"},
		"scaled to 0": {func(o *Outcome) {
			o.Target.Replicas, o.Metrics.Samples, o.Trace = 0, nil, nil
		}, "True/TargetAtZero | True/ClaimHeld | False/TargetAtZero | Unknown/NotEvaluated | False/TargetAtZero"},
		"a quota stops the pods": {func(o *Outcome) {
			o.Target.Failure, o.Effect = "exceeded quota: pods", condition.False(v1alpha1.ReasonPodsPending, "no room")
		}, "False/ReplicaFailure | True/ClaimHeld | False/ReplicaFailure | True/SamplesValid | True/ScaleReady"},
		"a quota does not hide a denied write": {func(o *Outcome) {
			o.Target.Failure, o.Effect = "exceeded quota: pods", condition.False(v1alpha1.ReasonPodsPending, "no room")
			o.Write.Err = apierrors.NewForbidden(deployments, "web", errors.New("no"))
		}, "False/Forbidden | True/ClaimHeld | False/ReplicaFailure | True/SamplesValid | False/Forbidden"},
		"before the first samples": {func(o *Outcome) {
			o.Metrics.Samples, o.Trace, o.Metrics.Awaiting = nil, nil, true
		}, "Unknown/AwaitingSamples | True/ClaimHeld | True/TargetFound | Unknown/AwaitingSamples | Unknown/AwaitingSamples"},
		"Prometheus is down": {func(o *Outcome) {
			o.sampleFails("Unreachable")
		}, "True/Unreachable | True/ClaimHeld | True/TargetFound | False/Unreachable | True/ScaleReady"},
		"a profile is missing": {func(o *Outcome) {
			o.sampleFails(v1alpha1.ReasonProfileNotFound)
		}, "False/ProfileNotFound | True/ClaimHeld | True/TargetFound | False/ProfileNotFound | True/ScaleReady"},
		"a lost race": {func(o *Outcome) {
			o.Write.Err = apierror.StaleError("the replica count was changed")
		}, "True/Managing | True/ClaimHeld | True/TargetFound | True/SamplesValid | False/ScaleConflict"},
		"a write that failed on the server": {func(o *Outcome) {
			o.Write.Err = apierrors.NewInternalError(errors.New("no"))
		}, "True/ScaleFailed | True/ClaimHeld | True/TargetFound | True/SamplesValid | False/ScaleFailed"},
		"a rejected write": {func(o *Outcome) {
			o.Write.Err = apierrors.NewBadRequest("no")
		}, "False/ScaleFailed | True/ClaimHeld | True/TargetFound | True/SamplesValid | False/ScaleFailed"},
		"pods do not come": {func(o *Outcome) {
			o.Effect = condition.False(v1alpha1.ReasonPodsNotReady, "too few")
		}, "True/PodsNotReady | True/ClaimHeld | True/TargetFound | True/SamplesValid | True/ScaleReady"},
		"another writer": {func(o *Outcome) {
			o.History.Contention = &v1alpha1.Contention{RetryTime: metav1.NewTime(noon)}
		}, "True/Contended | True/ClaimHeld | True/TargetFound | True/SamplesValid | False/Contended"},
	} {
		t.Run(name, func(t *testing.T) {
			o := managing()
			tc.change(o)
			var got []string
			for _, c := range o.conditions()[:5] {
				got = append(got, fmt.Sprintf("%s/%s", c.Status, c.Reason))
				assert.NotEmpty(t, c.Message, c.Type)
			}
			assert.Equal(t, tc.want, strings.Join(got, " | "))
			assert.Equal(t, strings.HasPrefix(tc.want, "True"), isCurrent(t, o), "what Helm and Flux wait for")
		})
	}
}

func TestWriteFailure(t *testing.T) {
	o := managing()
	o.Write.Err = apierrors.NewConflict(v1alpha1.GroupVersion.WithResource("scale").GroupResource(), "web", errors.New("modified"))
	after := func(d time.Duration) metav1.ConditionStatus {
		o.Now = o.Now.Add(d)
		o.AutoScaler.Status = *o.Status()
		return condition.Find(&o.AutoScaler.Status, v1alpha1.ConditionAbleToScale).Status
	}
	assert.Equal(t, metav1.ConditionUnknown, after(0), "the first conflict")
	assert.Equal(t, metav1.ConditionUnknown, after(conflictPatience/2), "the next one")
	assert.Equal(t, metav1.ConditionFalse, after(conflictPatience/2), "conflicts that persist")
	assert.Equal(t, metav1.ConditionFalse, after(time.Second), "further ones")
}

// isCurrent asks the status library of Helm and Flux whether the AutoScaler is as it should be.
func isCurrent(t *testing.T, o *Outcome) bool {
	t.Helper()
	a := o.AutoScaler.DeepCopy()
	a.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("AutoScaler"))
	a.Status = *o.Status()
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(a)
	require.NoError(t, err)
	result, err := kstatus.Compute(&unstructured.Unstructured{Object: object})
	require.NoError(t, err)
	return result.Status == kstatus.CurrentStatus
}

func TestAMetricIsDescribedAsTheDecisionTookIt(t *testing.T) {
	o := managing()
	o.AutoScaler = builders.MakeAutoScaler("production", "web").Metric("a", "p", "1").Metric("b", "p", "1").Metric("c", "p", "1").Obj()
	o.Metrics.Samples = []scaling.Sample{
		{Validity: scaling.Valid, Value: 3}, {Validity: scaling.Valid, Value: -3, Message: "the value is no load"}, invalid("NoData", "the query matched no series"),
	}
	o.Decision.TotalMetrics = 3
	o.Decision.Metrics[1].Reason = scaling.ReasonInvalidValue
	o.Decision.Metrics[2].Reason = "NoData"
	got := o.metricsAvailable()
	assert.Equal(t, scaling.ReasonInvalidValue, got.Reason)
	assert.Equal(t, `metric "b": the value is no load (InvalidValue); `+
		`metric "c": the query matched no series (NoData)`, got.Message)
}

func TestNewPodsAndAMissingFirstSampleAreNoFailure(t *testing.T) {
	newPods, awaited := invalid(v1alpha1.ReasonNoMeasuredPods, "starting"), invalid(v1alpha1.ReasonAwaitingSamples, "waiting")
	newPods.Pods = &scaling.PodLoad{}
	for name, tc := range map[string]struct {
		samples []scaling.Sample
		want    metav1.ConditionStatus
	}{
		"new pods first":       {[]scaling.Sample{newPods, awaited}, metav1.ConditionUnknown},
		"new pods last":        {[]scaling.Sample{awaited, newPods}, metav1.ConditionUnknown},
		"with a failing query": {[]scaling.Sample{newPods, awaited, invalid("Timeout", "no response")}, metav1.ConditionFalse},
	} {
		t.Run(name, func(t *testing.T) {
			o := managing()
			o.AutoScaler = builders.MakeAutoScaler("production", "web").Metric("a", "p", "1").Metric("b", "p", "1").Metric("c", "p", "1").Obj()
			o.Decision.TotalMetrics = 0
			o.Metrics.Samples, o.Metrics.Inputs, o.Metrics.Starting = tc.samples, make([]sampling.Input, len(tc.samples)), true
			assert.Equal(t, tc.want, o.metricsAvailable().Status)
		})
	}
}

func TestAPauseSaysUntilWhenAndWhy(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(o *Outcome)
		want   string
	}{
		"no more than that it is": {func(*Outcome) {}, "spec.paused is set: the claim is kept, and nothing is written"},
		"beside who holds it":     {func(o *Outcome) { o.Claim.Ownership = nil }, "spec.paused is set: nothing is written"},
		"until and why, in UTC": {func(o *Outcome) {
			zone := time.FixedZone("", 3600)
			o.AutoScaler.Spec.PausedUntil = new(metav1.NewTime(noon.In(zone)))
			o.AutoScaler.Spec.PauseReason = "migration, ask Ada"
		}, "spec.paused is set until 2026-11-29T12:00:00Z: the claim is kept, and nothing is written (migration, ask Ada)"},
	} {
		t.Run(name, func(t *testing.T) {
			o := outcomeAt(time.Minute)
			o.Claim.Ownership = &binding.Ownership{}
			tc.change(o)
			assert.Equal(t, tc.want, o.pausedMessage())
		})
	}
}

func TestWhoSetTheCountIsToStopUnlessItMay(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(o *Outcome)
		want   string
	}{
		"while the count is written": {func(*Outcome) {}, "; spec.replicas was last set by kubectl; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md describes"},
		"perhaps by the default":     {func(o *Outcome) { o.Target.Replicas = 1 }, "; spec.replicas was last set by kubectl"},
		"while paused":               {func(o *Outcome) { o.AutoScaler.Spec.Paused = true }, "; spec.replicas was last set by kubectl"},
		"at 0":                       {func(o *Outcome) { o.Target.Replicas = 0 }, "; spec.replicas was last set by kubectl"},
		"through /scale":             {func(o *Outcome) { o.Target.ScaledBy = "kubectl" }, "; spec.replicas was last set by kubectl"},
		"by nobody else":             {func(o *Outcome) { o.Target.SetBy = nil }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := outcomeAt(time.Minute)
			o.Claim.Binding = &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Name: "web"}}
			o.Target.Replicas, o.Target.SetBy = 3, []string{"kubectl"}
			tc.change(o)
			assert.Equal(t, `ScaleBinding "web" names this AutoScaler`+tc.want, o.boundMessage())
		})
	}
}
