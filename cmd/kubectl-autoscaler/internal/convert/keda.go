package convert

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/keda"
)

// scaledObject has the fields of keda.sh/v1alpha1 as of KEDA 2.21.
type scaledObject struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              scaledObjectSpec `json:"spec"`
}

type scaledObjectSpec struct {
	ScaleTargetRef struct {
		APIVersion             string `json:"apiVersion"`
		Kind                   string `json:"kind"`
		Name                   string `json:"name"`
		EnvSourceContainerName string `json:"envSourceContainerName"`
	} `json:"scaleTargetRef"`
	PollingInterval       *int32        `json:"pollingInterval"`
	InitialCooldownPeriod *int32        `json:"initialCooldownPeriod"`
	CooldownPeriod        *int32        `json:"cooldownPeriod"`
	IdleReplicaCount      *int32        `json:"idleReplicaCount"`
	MinReplicaCount       int32         `json:"minReplicaCount"`
	MaxReplicaCount       *int32        `json:"maxReplicaCount"`
	Triggers              []*trigger    `json:"triggers"`
	Fallback              *kedaFallback `json:"fallback"`
	Advanced              struct {
		Restore bool `json:"restoreToOriginalReplicaCount"`
		HPA     struct {
			Name     string                                         `json:"name"`
			Behavior *autoscalingv2.HorizontalPodAutoscalerBehavior `json:"behavior"`
		} `json:"horizontalPodAutoscalerConfig"`
		ScalingModifiers scalingModifiers `json:"scalingModifiers"`
	} `json:"advanced"`
}

// KEDA's defaults.
const (
	kedaMaxReplicas     = 100
	kedaPollingSeconds  = 30
	kedaCooldownSeconds = 300
)

const forceActivationAnnotation = "autoscaling.keda.sh/force-activation"

// fromScaledObject starts over without scaling to zero if it turns out that KEDA never does, or that the draft cannot.
func (d *Draft) fromScaledObject() error {
	err := d.translateScaledObject(true)
	reason, cannotWake := errors.AsType[cannotWakeError](err)
	if !cannotWake {
		return err
	}
	*d = *newDraft(d.Source, d.Settings)
	d.noteStaysAwake(reason)
	return d.translateScaledObject(false)
}

func (d *Draft) translateScaledObject(allowZero bool) error {
	object, err := decodeSource[scaledObject](d)
	if err != nil {
		return err
	}
	s := &object.Spec
	d.setMetadata(&object.ObjectMeta, keda.Paused, keda.PausedReplicas, keda.PausedScaleIn, keda.PausedScaleOut)
	ref := s.ScaleTargetRef
	target := autoscalingv2.CrossVersionObjectReference{APIVersion: cmp.Or(ref.APIVersion, "apps/v1"), Kind: cmp.Or(ref.Kind, "Deployment"), Name: ref.Name}
	if err := d.setTarget(target); err != nil {
		return err
	}
	if err := d.setBounds("minReplicaCount", s.MinReplicaCount, "maxReplicaCount", ptr.Deref(s.MaxReplicaCount, kedaMaxReplicas)); err != nil {
		return err
	}
	if len(s.Triggers) == 0 || slices.Contains(s.Triggers, nil) {
		return errors.New("spec.triggers is empty, or has an empty entry")
	}
	if len(s.Triggers) > maxMetrics+maxSchedules {
		return fmt.Errorf("it has %d triggers, and an AutoScaler can have %d metrics and %d schedules: remove some", len(s.Triggers), maxMetrics, maxSchedules)
	}
	switch {
	case !allowZero || !s.wantsZero():
		d.noteUnusedZeroSettings(s)
	case keda.IsOn(object.Annotations, forceActivationAnnotation):
		return cannotWakeError("the annotation " + forceActivationAnnotation + " keeps it active")
	default:
		d.setKEDAZero(s)
	}
	if err := d.addTriggers(s.Triggers, s.Advanced.ScalingModifiers); err != nil {
		return err
	}
	d.setBehavior(s.Advanced.HPA.Behavior)
	d.noteEndOfCron()
	if err := d.addAlwaysOn(); err != nil {
		return err
	}
	d.noteKEDAZeroDifferences(s)
	d.setPauses(object.Annotations)
	d.noteStartOfCron()
	d.setFallback(s)
	d.noteRedisOutage(s)
	d.noteKEDASettings(s)
	return nil
}

// noteRedisOutage notes that a Redis outage disables KEDA's other triggers too. KEDA rebuilds all scalers after
// a failure, and cannot build the Redis scaler without a connection.
func (d *Draft) noteRedisOutage(s *scaledObjectSpec) {
	external := slices.DeleteFunc(slices.Clone(s.Triggers), (*trigger).isResource)
	usesRedis := slices.ContainsFunc(external, func(t *trigger) bool { return strings.HasPrefix(t.Type, "redis") })
	if usesRedis && (len(external) > 1 || d.AutoScaler.Spec.Fallback != nil) {
		d.note(NeedsReview, "While Redis is unreachable, KEDA applies no fallback and reads only its cpu and memory triggers. The draft still follows its other metrics, its schedules and its fallback.")
	}
}

// noteKEDASettings names the settings that an AutoScaler has no counterpart for.
func (d *Draft) noteKEDASettings(s *scaledObjectSpec) {
	for _, setting := range []struct {
		isSet bool
		kind  NoteKind
		text  string
	}{
		{s.Advanced.Restore, Prerequisite, "restoreToOriginalReplicaCount would reset the replica count when the ScaledObject is deleted. Set it to false in the ScaledObject's manifest, and apply that before you take over."},
		{s.Advanced.HPA.Name != "", Remark, "horizontalPodAutoscalerConfig.name is not needed, because an AutoScaler creates no HPA."},
		{s.ScaleTargetRef.EnvSourceContainerName != "", Remark, "envSourceContainerName is not needed, because an AutoScaler reads no environment variables."},
	} {
		if setting.isSet {
			d.note(setting.kind, "%s", setting.text)
		}
	}
}

func (d *Draft) setPauses(annotations map[string]string) {
	s := &d.AutoScaler.Spec
	if replicas, pinned := annotations[keda.PausedReplicas]; pinned {
		s.Paused, s.PauseReason = true, "the ScaledObject had "+keda.PausedReplicas
		d.pauseNote = d.note(NeedsReview, "The ScaledObject is paused at %s replicas (paused-replicas), so the draft has paused: true. That leaves the count as it is, but does not enforce it. Remove paused to resume scaling.", replicas)
		if replicas == "0" && !d.scalesToZero() {
			d.note(NeedsReview, "When its pause ends, KEDA raises a workload from 0 to its minimum. An AutoScaler leaves it stopped, so scale it to 1 when you resume.")
		}
	} else if keda.IsOn(annotations, keda.Paused) {
		s.Paused, s.PauseReason = true, "the ScaledObject had "+keda.Paused
		d.pauseNote = d.note(Remark, "The ScaledObject is paused, so the draft has paused: true. Remove it to resume scaling.")
	}
	b := cmp.Or(s.Behavior, &v1alpha1.Behavior{})
	disable := func(annotation, direction string, rules **v1alpha1.ScalingRules) {
		if keda.IsOn(annotations, annotation) {
			s.Behavior, *rules = b, cmp.Or(*rules, &v1alpha1.ScalingRules{})
			previous := cmp.Or((*rules).SelectPolicy, v1alpha1.SelectMax)
			(*rules).SelectPolicy = v1alpha1.SelectDisabled
			d.note(Remark, "%s has become behavior.%s.selectPolicy: Disabled. Set it to %s to end the pause.", annotation, direction, previous)
		}
	}
	disable(keda.PausedScaleIn, "scaleDown", &b.ScaleDown)
	disable(keda.PausedScaleOut, "scaleUp", &b.ScaleUp)
	if d.scalesToZero() && keda.IsOn(annotations, keda.PausedScaleOut) {
		d.note(NeedsReview, "Unlike %s, selectPolicy: Disabled still wakes an idle workload. To keep it at 0, set paused: true.", keda.PausedScaleOut)
	}
}
