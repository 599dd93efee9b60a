package audit

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
	"example.com/platform/autoscale-operator/internal/keda"
)

// manager is another replica manager, with what its status says about its health.
type manager struct {
	Manager
	// failure describes the failing condition, if there is one.
	failure string
	created time.Time
	// unknownMetrics are those of an HPA that have no value, while another keeps its conditions healthy.
	unknownMetrics []string
	// gap is nil unless a deploy could explain what an HPA lacks.
	gap *sampleGap
	// utilizations are the resources whose utilization an HPA has measured for whole pods.
	utilizations sets.Set[string]
	// controllers are the field managers that act for it.
	controllers []string
	// hpaName is the name of a ScaledObject's HPA.
	hpaName string
}

func newManager(found *binding.ManagerError, obj client.Object) *manager {
	m := &manager{Manager: Manager{Kind: found.Kind, Name: found.Name, CreatedBy: found.CreatedBy}, created: obj.GetCreationTimestamp().Time, controllers: controllersOf(obj)}
	switch obj := obj.(type) {
	case *autoscalingv2.HorizontalPodAutoscaler:
		m.failure, m.unknownMetrics, m.utilizations = hpaFailure(obj), unknownMetrics(obj), measuredUtilizations(obj)
		m.gap = findSampleGap(obj)
	case *unstructured.Unstructured:
		if m.Kind == input.KindScaledObject {
			m.failure, m.Paused = scaledObjectHealth(obj)
			m.hpaName = hpaNameOf(obj)
		}
	}
	return m
}

// hpaNameOf returns the name by which KEDA finds the HPA of a ScaledObject.
func hpaNameOf(scaledObject *unstructured.Unstructured) string {
	recorded, _, _ := unstructured.NestedString(scaledObject.Object, "status", "hpaName")
	chosen, _, _ := unstructured.NestedString(scaledObject.Object, "spec", "advanced", "horizontalPodAutoscalerConfig", "name")
	return cmp.Or(recorded, chosen, "keda-hpa-"+scaledObject.GetName())
}

// findCreator recognizes the HPA of a ScaledObject after a restore has dropped its owner reference. KEDA goes on using
// that HPA, and may never add the reference again.
func (m *manager) findCreator(others []*manager) {
	for _, other := range others {
		if m.Kind == binding.HPAKind && m.CreatedBy == "" && m.Name == other.hpaName {
			m.CreatedBy = fmt.Sprintf("%s %q", other.Kind, other.Name)
		}
	}
}

// newHPAAge is how long a new HPA may lack one of its metrics.
const newHPAAge = cpuInitializationPeriod

func (m *manager) failureAt(now time.Time) string {
	if m.failure == "" && len(m.unknownMetrics) > 0 && now.Sub(m.created) >= newHPAAge {
		return fmt.Sprintf("it has no value for %s, so it ignores that load and does not scale down", strings.Join(m.unknownMetrics, " and "))
	}
	return m.failure
}

// managerNotes has what is worth knowing about the other replica managers, but is no fault.
func managerNotes(f *facts) []string {
	var notes []string
	for _, m := range f.managers {
		switch {
		case m.Paused:
			notes = append(notes, m.String()+" is paused")
		case len(m.unknownMetrics) > 0 && m.failureAt(f.now) == "":
			notes = append(notes, fmt.Sprintf("%s is new, and has no value for %s yet", m.Manager, strings.Join(m.unknownMetrics, " and ")))
		case f.awaitsNewPods(m):
			notes = append(notes, m.String()+" "+m.gap.describe())
		}
	}
	if f.hpaCount == guard.Preserved {
		notes = append(notes, "its count is kept during deploys")
	}
	return notes
}

// controllersOf includes the writers of the status, because a field manager is named after its binary, and distributions
// such as k3s run the HPA controller in one of their own.
func controllersOf(obj client.Object) []string {
	names := []string{"kube-controller-manager"}
	for _, entry := range obj.GetManagedFields() {
		if entry.Subresource == "status" {
			names = append(names, entry.Manager)
		}
	}
	return names
}

// isFailing ignores ScalingDisabled, which only says that the workload is at 0.
func isFailing(c autoscalingv2.HorizontalPodAutoscalerCondition) bool {
	isRequired := c.Type == autoscalingv2.AbleToScale || c.Type == autoscalingv2.ScalingActive
	return isRequired && c.Status == corev1.ConditionFalse && c.Reason != "ScalingDisabled"
}

func hpaFailure(hpa *autoscalingv2.HorizontalPodAutoscaler) string {
	for _, c := range hpa.Status.Conditions {
		if isFailing(c) {
			return describeCondition(metav1.Condition{Type: string(c.Type), Status: metav1.ConditionFalse, Reason: c.Reason, Message: c.Message})
		}
	}
	return ""
}

// scaledObjectHealth looks beyond Ready=False, because KEDA does not set that while another trigger is active or a
// fallback applies.
func scaledObjectHealth(u *unstructured.Unstructured) (failure string, isPaused bool) {
	var fields struct {
		Status struct {
			Conditions []metav1.Condition `json:"conditions"`
		} `json:"status"`
	}
	if runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &fields) != nil {
		return "", false // KEDA has not written this status
	}
	annotations := u.GetAnnotations()
	asksForPause := keda.IsPaused(annotations) && !keda.HasInvalidCount(annotations)
	if asksForPause || (meta.IsStatusConditionTrue(fields.Status.Conditions, "Paused") && !pausesOneDirection(annotations)) {
		return "", true
	}
	for _, c := range fields.Status.Conditions {
		isUnready := c.Type == "Ready" && (c.Status == metav1.ConditionFalse || c.Reason == "PartialTriggerError")
		if isUnready || c.Type == "Fallback" && c.Status == metav1.ConditionTrue {
			return describeCondition(c), false
		}
	}
	return "", false
}

// pausesOneDirection is true for a ScaledObject that still scales, although KEDA reports it as paused.
func pausesOneDirection(annotations map[string]string) bool {
	return keda.IsOn(annotations, keda.PausedScaleIn) != keda.IsOn(annotations, keda.PausedScaleOut)
}

func describeCondition(c metav1.Condition) string {
	text := strings.TrimSpace(fmt.Sprintf("%s=%s %s", c.Type, c.Status, c.Reason))
	if c.Message != "" {
		text += " (" + c.Message + ")"
	}
	return text
}
