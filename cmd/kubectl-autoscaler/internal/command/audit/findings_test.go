package audit

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

func TestFailing(t *testing.T) {
	const (
		able     = "{type: AbleToScale, status: 'True'}"
		blind    = "{type: ScalingActive, status: 'False', reason: FailedGetResourceMetric, message: no request}"
		disabled = "{type: ScalingActive, status: 'False', reason: ScalingDisabled}"
		ready    = "{type: Ready, status: 'True'}"
		unready  = "{type: Ready, status: 'False', reason: TriggerError}"
		paused   = "{type: Paused, status: 'True'}"

		hpaFails  = "HorizontalPodAutoscaler/web is failing: "
		kedaFails = "ScaledObject/web is failing: "
	)
	for name, tc := range map[string]struct{ hpa, keda, annotations, want string }{
		"not a new HPA":                   {},
		"not an HPA within its bounds":    {hpa: able + ", {type: ScalingLimited, status: 'False'}"},
		"not an HPA at 0":                 {hpa: disabled},
		"an HPA without metrics":          {hpa: able + "," + blind, want: hpaFails + "ScalingActive=False FailedGetResourceMetric (no request)"},
		"an HPA that cannot write":        {hpa: "{type: AbleToScale, status: 'False', reason: FailedUpdateScale}", want: hpaFails + "AbleToScale=False FailedUpdateScale"},
		"not a new ScaledObject":          {keda: "{type: Ready, status: Unknown}"},
		"not an idle ScaledObject":        {hpa: disabled, keda: ready + ", {type: Active, status: 'False'}, {type: Fallback, status: 'False'}"},
		"not a paused ScaledObject":       {hpa: blind, keda: unready + "," + paused, want: "ScaledObject/web is paused"},
		"one that only pauses scale-in":   {keda: unready + "," + paused, annotations: "autoscaling.keda.sh/paused-scale-in: 'true'", want: kedaFails + "Ready=False TriggerError"},
		"not one that is paused by yes":   {keda: unready, annotations: "autoscaling.keda.sh/paused: 'yes'", want: "ScaledObject/web is paused"},
		"one with scale-in paused by yes": {keda: unready + "," + paused, annotations: "autoscaling.keda.sh/paused-scale-in: 'yes'", want: kedaFails + "Ready=False TriggerError"},
		"a pause at an invalid count":     {keda: unready, annotations: "autoscaling.keda.sh/paused-replicas: two", want: kedaFails + "Ready=False TriggerError"},
		"a ScaledObject and its HPA once": {hpa: blind, keda: unready, want: kedaFails + "Ready=False TriggerError"},
		"the HPA of a ready ScaledObject": {hpa: blind, keda: ready, want: hpaFails + "ScalingActive=False FailedGetResourceMetric (no request)"},
		"one of several triggers":         {keda: "{type: Ready, status: Unknown, reason: PartialTriggerError}", want: kedaFails + "Ready=Unknown PartialTriggerError"},
		"a fallback":                      {keda: ready + ", {type: Fallback, status: 'True'}", want: kedaFails + "Fallback=True"},
	} {
		t.Run(name, func(t *testing.T) {
			f := &facts{target: aDeployment()}
			add := func(obj client.Object, kind, createdBy, conditions string) {
				require.NoError(t, yaml.Unmarshal([]byte("kind: "+kind+"\nmetadata: {annotations: {"+tc.annotations+"}}\nstatus: {conditions: ["+conditions+"]}"), obj))
				f.managers = append(f.managers, newManager(&binding.ManagerError{Kind: kind, Name: "web", CreatedBy: createdBy}, obj))
			}
			createdBy := ""
			if tc.keda != "" {
				add(&unstructured.Unstructured{}, "ScaledObject", "", tc.keda)
				createdBy = `ScaledObject "web"`
			}
			add(&autoscalingv2.HorizontalPodAutoscaler{}, binding.HPAKind, createdBy, tc.hpa)

			e := newEntry(f)

			assert.Equal(t, Managed, e.State)
			assert.Equal(t, tc.want, strings.Join(e.Why, "; "))
			assert.Equal(t, strings.Contains(tc.want, "is failing"), report{entries: []Entry{e}}.has("failing"))
		})
	}
}

func TestAppliedCount(t *testing.T) {
	const two = `{"spec":{"replicas":2}}`
	held := facts{binding: aBinding(v1alpha1.PhaseHeld)}
	for name, tc := range map[string]struct {
		facts     facts
		applied   string
		isFinding bool
	}{
		"is a finding under an AutoScaler":  {held, two, true},
		"is a finding if it is empty":       {held, `{"spec":{"replicas":null}}`, true},
		"is fine without an owner":          {facts{}, two, false},
		"is fine under a Rollout":           {facts{managers: []*manager{aManager("Rollout", "web", "")}}, two, false},
		"is ignored in a copied annotation": {held, `{"kind":"Shop","spec":{"replicas":2}}`, false},
		"is ignored in a broken annotation": {held, `{"spec":`, false},
	} {
		t.Run(name, func(t *testing.T) {
			tc.facts.target = viewOf(&appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{corev1.LastAppliedConfigAnnotation: tc.applied}}})
			assert.Equal(t, tc.isFinding, report{entries: []Entry{newEntry(&tc.facts)}}.has("sets-replicas"))
		})
	}
}

func TestIsForeign(t *testing.T) {
	runBy := func(kind, controller string) *manager {
		obj := &metav1.PartialObjectMetadata{}
		obj.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "helm"}, {Manager: controller, Subresource: "status"}}
		return newManager(&binding.ManagerError{Kind: kind}, obj)
	}
	hpa, keda := runBy(binding.HPAKind, "k3s"), runBy("ScaledObject", "keda")
	for name, tc := range map[string]struct {
		writer   string
		managers []*manager
		want     bool
	}{
		"not the controller of its HPA":     {"k3s", []*manager{hpa}, false},
		"not KEDA under a ScaledObject":     {"keda", []*manager{keda}, false},
		"the tool that deployed the HPA":    {"helm", []*manager{hpa}, true},
		"a controller of a contested count": {"k3s", []*manager{hpa, keda}, true},
	} {
		t.Run(name, func(t *testing.T) {
			e := newEntry(&facts{target: aDeployment(wrote(tc.writer, 0)), managers: tc.managers})
			assert.Equal(t, tc.want, e.LastForeignWrite != nil)
			assert.Len(t, e.Writers, 1)
		})
	}
}
