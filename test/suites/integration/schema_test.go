//go:build integration

package integration

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	kstatus "github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// toUnstructured returns an object as an untyped client would send it.
func toUnstructured(t *testing.T, obj client.Object, change func(spec map[string]any)) *unstructured.Unstructured {
	t.Helper()
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	require.NoError(t, err)
	delete(fields, "status")
	change(fields["spec"].(map[string]any))
	return &unstructured.Unstructured{Object: fields}
}

func metric(spec map[string]any) map[string]any {
	return spec["metrics"].([]any)[0].(map[string]any)
}

func TestTheSamplesApplyAsPrinted(t *testing.T) {
	h := newHarness(t)
	require.NoError(t, client.IgnoreAlreadyExists(admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "production"}})))
	const samples = "--filename=../../../config/samples/"
	for _, verb := range []string{"apply", "delete"} {
		output, err := environment.Kubectl(h, verb, samples).CombinedOutput()
		assert.NoError(t, err, "%s", output)
	}
}

// Helm and Flux use kstatus to wait for readiness.
func TestAnAutoScalerIsInProgressUntilItIsEvaluated(t *testing.T) {
	h := newHarness(t)
	created := toUnstructured(t, h.autoscaler().Obj(), func(map[string]any) {})
	h.create(created)
	result, err := kstatus.Compute(created)
	require.NoError(t, err)
	assert.Equal(t, kstatus.InProgressStatus, result.Status)
}

// The schema and the parser of the reconciler and the webhook must agree. test/manifests has a
// case for every rule of the schema.
func TestFC14_TheSchemaAcceptsAndRefusesTheSameNumbersAsTheParser(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	parses := func(_ any, err error) bool { return err == nil }
	for name, tc := range map[string]struct {
		set       func(spec map[string]any, value any)
		parses    func(text string) bool
		maxLength int
		example   string
		values    []any
	}{
		"targetPerReplica": {
			func(spec map[string]any, value any) { metric(spec)["targetPerReplica"] = value },
			func(text string) bool { return parses(v1alpha1.ParsePositiveDecimal(text)) }, 21, `as "100" or "0.5"`,
			[]any{
				"100", "0.5", "100m", "0.5m", "0.000001", "0.000001m", "999999999999.999999",
				"0", "0m", "0.000000", "", " 1", "1 ", "+1", "-1", "01", ".5", "1.", "1,5", "0.0000001",
				"1e3", "1E", "1k", "1Ki", "Ki", "m", "1mm", "NaN", "Inf", "+Inf", "0x1p4",
				"1e1.5", ".07893E985.90504", "0e9999", "1e400", "1e-400", "1e-2147483648", "2E6024865272343",
				"9999999999999999999", "1000000000000", "1\n", "١٠٠", strings.Repeat("1", 64),
				"512Mi", "1.5Gi", "1K", "0Gi", 1.5, int64(100), int64(0), int64(-1), int64(1e12), nil, true, []any{"100"}, map[string]any{"value": "100"},
			},
		},
		"toleranceUp": {
			func(spec map[string]any, value any) { spec["behavior"] = map[string]any{"toleranceUp": value} },
			func(text string) bool { return parses(v1alpha1.ParseShare(text)) }, 8, `as "0.1"`,
			[]any{
				"0", "0.1", "0.10", "100m", "0.000001", "0.999999", "1", "1.0", "1.000000", "1000m", "999m", "0m",
				"", "1.1", "1.000001", "1001m", "0100m", "0.1m", "00", "2", "10%", "-0.1", "+0.1", ".1", "0.", "0,1", " 0.1", "0.1\n", "m",
				"0.0000001", "1e-1", "1e-2147483648", "0e9999", "NaN", "Inf", "0x1p-4", "100u", "Ki", "٠", strings.Repeat("0", 64),
				0.1, int64(1), true, []any{"0.1"}, map[string]any{"value": "0.1"},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			for _, value := range tc.values {
				a := toUnstructured(t, h.autoscaler().Obj(), func(spec map[string]any) { tc.set(spec, value) })
				began := time.Now()
				err := admin.Create(t.Context(), a, client.DryRunAll)
				assert.Less(t, time.Since(began), 5*time.Second, "%v", value)
				text, isText := value.(string)
				if isText && tc.parses(text) || name == "targetPerReplica" && value == int64(100) {
					assert.NoError(t, err, "%v", value)
					continue
				}
				require.True(t, apierrors.IsInvalid(err) || apierrors.IsBadRequest(err), "%v gave %v", value, err)
				assert.ErrorContains(t, err, name, "%v", value)
				if isText && len(text) <= tc.maxLength {
					// For a field that also takes integers, the example is in the webhook's hint.
					spec, _ := json.Marshal(a.Object["spec"])
					assert.Contains(t, err.Error()+strings.Join(v1alpha1.NumberHints(spec), " "), tc.example, "%v", value)
				}
			}
		})
	}
}

func TestFC15_WindowsAreWholeSecondsWithinBounds(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	for value, valid := range map[any]bool{
		int64(0): true, int64(300): true, int64(86400): true, int64(-300): false, int64(86401): false, int64(1) << 40: false,
		"300": false, "5m": false, "-5m": false, "1d": false, "999999999h": false, "1h 30m": false, 1.5: false,
	} {
		err := admin.Create(t.Context(), toUnstructured(t, h.autoscaler().Obj(), func(spec map[string]any) {
			spec["behavior"] = map[string]any{"scaleDownStabilizationSeconds": value}
		}), client.DryRunAll)
		if valid {
			assert.NoError(t, err, "%v", value)
		} else {
			assert.ErrorContains(t, err, "scaleDownStabilizationSeconds", "%v", value)
		}
	}
}

// A marker cannot refer to a constant, so each of these defaults is written twice.
func TestSchemaDefaults(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	t.Run("of an AutoScaler equal the constants", func(t *testing.T) {
		a := toUnstructured(t, h.autoscaler().Obj(), func(spec map[string]any) { delete(spec, "minReplicas") })
		require.NoError(t, admin.Create(t.Context(), a, client.DryRunAll))
		assert.Subset(t, a.Object["spec"], map[string]any{"minReplicas": int64(v1alpha1.DefaultMinReplicas)})
	})
	t.Run("of a MetricProfile equal the constants", func(t *testing.T) {
		p := builders.MakeMetricProfile("defaults").Obj()
		p.Spec.TimeoutSeconds, p.Spec.MaxRangeSeconds = 0, 0
		require.NoError(t, admin.Create(t.Context(), p, client.DryRunAll))
		assert.EqualValues(t, v1alpha1.DefaultTimeoutSeconds, p.Spec.TimeoutSeconds)
		assert.EqualValues(t, v1alpha1.DefaultMaxRangeSeconds, p.Spec.MaxRangeSeconds)
	})
}

func TestTheSchemaKeepsABindingWhatItIs(t *testing.T) {
	h := bound(t)
	for want, change := range map[string]func(b *v1alpha1.ScaleBinding){
		"targetRef cannot change":                func(b *v1alpha1.ScaleBinding) { b.Spec.TargetRef.Name = "api" },
		"epoch must not decrease":                func(b *v1alpha1.ScaleBinding) { b.Spec.Epoch = 0 },
		"ownerRef and ownerUID are set together": func(b *v1alpha1.ScaleBinding) { b.Spec.OwnerRef = nil },
	} {
		b := h.binding()
		change(b)
		assert.ErrorContains(t, admin.Update(t.Context(), b), want)
	}
}

// createBypassingSchema stores objects that the current schema rejects, as if an older schema had
// accepted them.
func (h *harness) createBypassingSchema(resource string, objects ...client.Object) {
	h.Helper()
	var crd apiextensionsv1.CustomResourceDefinition
	key := client.ObjectKey{Name: resource + ".autoscale.example.com"}
	require.NoError(h, admin.Get(h.Context(), key, &crd))
	strict := crd.Spec.DeepCopy()
	for i := range crd.Spec.Versions {
		crd.Spec.Versions[i].Schema.OpenAPIV3Schema = &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}
	}
	bad := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": v1alpha1.GroupVersion.String(), "kind": crd.Spec.Names.Kind,
		"metadata": map[string]any{"name": "probe", "namespace": h.namespace}, "spec": map[string]any{"epoch": "one", "minReplicas": "two"},
	}}
	apply := func(loose bool) {
		h.update(&crd)
		require.Eventually(h, func() bool { return (admin.Create(h.Context(), bad.DeepCopy(), client.DryRunAll) == nil) == loose },
			20*time.Second, 50*time.Millisecond, "the schema did not take effect")
	}
	apply(true)
	h.create(objects...)
	require.NoError(h, admin.Get(h.Context(), key, &crd))
	crd.Spec = *strict
	apply(false)
}

func TestFC12_AnUndecodableObjectInStorageHarmsOnlyItself(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	h.manage(2, h.autoscaler())
	h.create(builders.Deployment(h.namespace, "broken", 2))
	h.createBypassingSchema("autoscalers", toUnstructured(t, h.autoscalerNamed("broken").Target("broken").Obj(), func(spec map[string]any) {
		spec["minReplicas"] = "two"
		metric(spec)["targetPerReplica"] = "1e-2147483648"
	}))
	h.metrics.Value(900)
	h.poll()
	assert.Equal(t, int32(9), h.replicas())

	h.events.take()
	result, err := h.reconcile("broken")
	require.NoError(t, err, "no retry, because only a spec change can fix it")
	assert.Positive(t, result.RequeueAfter)
	// Check the event, because the API server rejects even status writes to an object on which its CEL
	// rules cannot be evaluated.
	events := h.events.take(v1alpha1.ReasonInvalidSpec)
	require.NotEmpty(t, events)
	assert.Contains(t, events[0], "minReplicas")
	assert.Len(t, h.bindings(), 1, "nothing is claimed for it")
}

func TestFC13_AStoredValueThatWouldHangAParserIsReportedOnItsObject(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	h.createBypassingSchema("autoscalers",
		toUnstructured(t, h.autoscalerNamed("hangs").Obj(), func(spec map[string]any) { metric(spec)["targetPerReplica"] = "1e-2147483648" }),
		toUnstructured(t, h.autoscalerNamed("huge").Obj(), func(spec map[string]any) { spec["targetRef"] = map[string]any{"name": strings.Repeat("x", 40000)} }),
	)
	message := h.requireCondition(h.pollNamed("hangs"), v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonInvalidSpec)
	assert.Contains(t, message, "spec.metrics[0].targetPerReplica: must be a number")
	h.advance(time.Hour)
	message = h.requireCondition(h.pollNamed("huge"), v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonTargetNotFound)
	assert.Less(t, len(message), 5000)
}

func TestABindingThatCannotBeUsedIsSaidWithItsWayOut(t *testing.T) {
	for name, spec := range map[string]map[string]any{
		"unreadable":              {"epoch": "one"},
		"an owner without name":   {"epoch": int64(7), "ownerUID": "somebody"},
		"an epoch at its maximum": {"epoch": int64(v1alpha1.MaxEpoch)},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			h.delete(h.binding())
			spec["targetRef"] = map[string]any{"name": "web"}
			broken := &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": v1alpha1.GroupVersion.String(), "kind": "ScaleBinding",
				"metadata": map[string]any{"name": "web", "namespace": h.namespace}, "spec": spec,
			}}
			h.createBypassingSchema("scalebindings", broken)

			h.advance(pollInterval)
			_, err := h.reconcile("web")
			require.Error(t, err)
			message := h.requireCondition(h.get("web"), v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonEvaluationFailed)
			assert.Contains(t, message, "delete scalebinding web")
			assert.ErrorContains(t, admin.Create(t.Context(), h.autoscalerNamed("next").Obj()), "delete scalebinding web")

			h.delete(broken)
			h.poll()
			assert.Equal(t, h.get("web").UID, h.binding().Spec.OwnerUID)
		})
	}
}
