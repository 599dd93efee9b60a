package workload

import (
	"strconv"
	"strings"
	"time"
)

// The guard sets these annotations when it keeps an update from raising the count, and removes them when a
// deploy asks for another one. A workload from a cache has neither.
const (
	suppressedReplicas = "autoscale.example.com/suppressed-replicas"
	// suppressedUpdate has the time of the update, followed by the resourceVersion that it changed.
	suppressedUpdate = "autoscale.example.com/suppressed-update"
)

// SuppressedUpdate returns the count that the last deploy asked for in vain, and when. The time is zero if the
// workload has only the count.
func (w *Workload) SuppressedUpdate() (replicas int32, at time.Time, found bool) {
	annotations := w.GetAnnotations()
	count, err := strconv.ParseInt(annotations[suppressedReplicas], 10, 32)
	if err != nil || count < 0 {
		return 0, time.Time{}, false
	}
	text, _, _ := strings.Cut(annotations[suppressedUpdate], " ")
	at, _ = time.Parse(time.RFC3339, text)
	return int32(count), at, true
}

// Suppressed returns the count that an update asked for since the workload was last scaled, or 0 if there is none.
func (w *Workload) Suppressed() int32 {
	if !w.SetByUpdate() {
		return 0
	}
	replicas, _, _ := w.SuppressedUpdate()
	return replicas
}
