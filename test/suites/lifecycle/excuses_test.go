package lifecycle

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// excuse is a reason for which the judge accepts what a rule would otherwise reject.
type excuse int

const (
	noExcuse excuse = iota
	noAutoScaler
	takingOver
	beingChanged
	isPaused
	isStopped
	mayBeStopped
	isFrozen
	operatorDown
	writeFailed
	noMetrics
	metricInDoubt
	oldSample
	unmeasuredLoad
	unmeasuredPods
	trafficAtZero
	noWorkShown
	averageOnly
	invisiblePods
	memoryHolds
	atMaximum
	inWindow
	restoresCount
	wakesOnLeaving
	finishesDeploy
	wakesInDoubt
	rolloutHolds
	rolloutRaises
	rolloutReserves
	stillStarting
	noSpareRoom
	lowOrdinals
	totalMayFall
	waitsForJobs
	jobDisrupted
	jobScaledByOthers
	jobIsNew
	jobNeverSeen
	jobTurnedUnready
	waitIsOver
	unreadyGoFirst
	kindHasNoMarks
	markingFailed
	reportIsLost
	excuseLimit
)

// excuses has each excuse with the page below docs/ and the words that permit it.
var excuses = [excuseLimit]struct{ name, page, sentence string }{
	noAutoScaler:      {"no AutoScaler is in charge", "concepts/ownership.md", "The count stays as it is, unless the workload is idle"},
	takingOver:        {"the AutoScaler has not taken over yet", "conditions.md", "The AutoScaler does not own the replica count."},
	beingChanged:      {"a person is changing the objects", "conditions.md", "The workload changed between the decision and the write, so the decision was discarded."},
	isPaused:          {"the AutoScaler is paused", "conditions.md", "The AutoScaler computes recommendations but does not scale."},
	isStopped:         {"a person has stopped the workload", "conditions.md", "It is left alone until someone scales it to 1 or more."},
	mayBeStopped:      {"the 0 may be idle or a stop", "concepts/idle-workloads.md", "Kubernetes does not record who scaled a workload to 0"},
	isFrozen:          {"a schedule freezes the count", "conditions.md", "An active schedule prevents the change."},
	operatorDown:      {"the operator was down", "manual-takeover.md", "replica counts stay as they are."},
	writeFailed:       {"writes fail", "conditions.md", "A write failed and is retried."},
	noMetrics:         {"no metric is usable", "conditions.md", "No metric is usable, so the count is held."},
	metricInDoubt:     {"a metric is in doubt", "concepts/policy.md", "If a metric is in doubt, it does not scale down."},
	oldSample:         {"the sample shows an earlier state", "conditions.md", "the last valid sample counts for at least a poll interval plus three query timeouts."},
	unmeasuredLoad:    {"the measured pods do not show the load", "concepts/pods.md", "Scale-ups are based on the busiest pods"},
	unmeasuredPods:    {"unready or unmeasured pods may be loaded", "concepts/pods.md", "even if every unmeasured pod uses its whole request"},
	trafficAtZero:     {"traffic cannot wake the workload", "concepts/idle-workloads.md", "Per-pod metrics are ignored at 0 replicas"},
	noWorkShown:       {"no pod has shown work", "concepts/idle-workloads.md", "No per-pod metric, such as CPU, has called for more than `minActiveReplicas`"},
	averageOnly:       {"an average does not show the pods", "concepts/pods.md", "A latency or the age of a queue's oldest item says nothing about pods."},
	invisiblePods:     {"the pods cannot be seen", "concepts/pods.md", "added replicas count as ready after `podWarmupSeconds`"},
	memoryHolds:       {"the memory leaves no room", "concepts/pods.md", "Replicas are removed only if the running pods have room to spare"},
	atMaximum:         {"the maximum applies", "conditions.md", "The demand is above `maxReplicas`, so the service is short of capacity."},
	inWindow:          {"the scale-down window has not passed", "concepts/policy.md", "A scale-down waits until the demand has been lower for the whole stabilization window."},
	restoresCount:     {"an earlier count is restored", "concepts/policy.md", "If another writer lowers the count, the operator restores it without step limits."},
	wakesOnLeaving:    {"an abandoned workload is woken", "concepts/idle-workloads.md", "So the operator wakes an idle workload when its AutoScaler is deleted"},
	finishesDeploy:    {"a deploy that removed the AutoScaler gets its count", "concepts/guard.md", "the operator applies that count if it is higher than the current one"},
	wakesInDoubt:      {"a missing sample wakes the workload", "conditions.md", "A metric that can wake the workload is not valid, so the workload is woken or kept awake."},
	rolloutHolds:      {"a failing rollout holds the count", "concepts/policy.md", "It falls only if you lower `maxReplicas` or scale to 0 by hand"},
	rolloutRaises:     {"a failing rollout raises the count", "concepts/policy.md", "so that Kubernetes adds pods to the old ReplicaSet too"},
	rolloutReserves:   {"a rollout takes pods away", "concepts/policy.md", "It falls no lower than the replicas that the load requires, plus the pods that the rollout makes unavailable"},
	stillStarting:     {"the pods may still be starting", "concepts/policy.md", "Pods that are merely starting are not reported as a problem."},
	noSpareRoom:       {"the pods that serve have no capacity to spare", "concepts/pods.md", "keeps the count unless those pods have room to spare"},
	lowOrdinals:       {"the lower ordinals have too few Ready pods", "conditions.md", "A scale-down would remove needed Ready pods of a StatefulSet"},
	totalMayFall:      {"a total may have fallen with the Ready pods", "concepts/policy.md", "the count does not fall while a pod that was Ready no longer is"},
	waitsForJobs:      {"the scale-down waits for busy pods", "tasks/busy-pods.md", "A scale-down removes what it safely can and waits for the rest"},
	jobDisrupted:      {"a rollout, an eviction or a lost node ended the job", "tasks/busy-pods.md", "**Something else removes the pod**, such as a rollout, a node drain or an eviction."},
	jobScaledByOthers: {"somebody else's scale-down ended the job", "tasks/busy-pods.md", "`kubectl scale --replicas=0` never wait."},
	jobIsNew:          {"the job began after the newest sample", "tasks/busy-pods.md", "**It began after the newest sample**, which can be 45 s old if the pods are scraped every 30 s."},
	jobNeverSeen:      {"the pod was never Ready or seen busy", "tasks/busy-pods.md", "counts as busy if it has been Ready or busy"},
	jobTurnedUnready:  {"the busy pod had just turned unready", "tasks/busy-pods.md", "**The order changes at the last moment**, because the pod turns unready"},
	waitIsOver:        {"the wait for the job was over", "tasks/busy-pods.md", "the least busy pods go"},
	unreadyGoFirst:    {"the wait was over, and the busy pod unready", "tasks/busy-pods.md", "and is the first to go at the deadline"},
	kindHasNoMarks:    {"the wait was over, and the kind ignores marks", "tasks/busy-pods.md", "The pods above the highest busy ordinal."},
	markingFailed:     {"marking has failed", "tasks/busy-pods.md", "acts for a minute as if `config.markPods` were off"},
	reportIsLost:      {"the operator has forgotten its scale-down", "tasks/busy-pods.md", "unless the operator restarts"},
}

// TestExcuses has no build tag, so that make test notices when the manual no longer permits an excuse.
func TestExcuses(t *testing.T) {
	for _, e := range excuses[noExcuse+1:] {
		t.Run("the manual covers that "+e.name, func(t *testing.T) {
			require.NotEmpty(t, e.sentence)
			page, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", e.page))
			require.NoError(t, err)
			isQuoted := strings.Contains(strings.Join(strings.Fields(string(page)), " "), e.sentence)
			assert.True(t, isQuoted, "docs/%s no longer says %q; quote its new words, or remove the excuse", e.page, e.sentence)
		})
	}
}
