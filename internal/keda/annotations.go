// Package keda reads the annotations of a ScaledObject as KEDA does.
package keda

import "strconv"

// The annotations that pause a ScaledObject, or one direction of its scaling.
const (
	Paused         = "autoscaling.keda.sh/paused"
	PausedReplicas = "autoscaling.keda.sh/paused-replicas"
	PausedScaleIn  = "autoscaling.keda.sh/paused-scale-in"
	PausedScaleOut = "autoscaling.keda.sh/paused-scale-out"
)

// IsOn reads a boolean annotation. KEDA treats a value that is not a boolean as true.
func IsOn(annotations map[string]string, key string) bool {
	text, found := annotations[key]
	value, err := strconv.ParseBool(text)
	return found && (value || err != nil)
}

// IsPaused reports whether the annotations ask for a full pause, during which KEDA deletes its HPA.
func IsPaused(annotations map[string]string) bool {
	_, hasCount := annotations[PausedReplicas]
	return hasCount || IsOn(annotations, Paused)
}

// HasInvalidCount reports whether KEDA cannot complete a pause, because its count is not a number.
func HasInvalidCount(annotations map[string]string) bool {
	text, found := annotations[PausedReplicas]
	_, err := strconv.ParseInt(text, 10, 32)
	return found && err != nil
}
