//go:build release

package keda

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// The names of a case's two Deployments, and of their autoscalers.
const (
	original = "original"
	draft    = "draft"
)

var sides = []string{original, draft}

const (
	// quiet is how long the counts must stay as they are for a step to end. It is more than a period of the HPA.
	quiet = 20 * time.Second
	// hold is the duration of a step in which a count is to stay. It is longer than a sample remains valid.
	hold = 90 * time.Second
	// maxLag is how much sooner one autoscaler may reach a count than the other: three periods of the HPA.
	maxLag = 45 * time.Second
	// stepTimeout is for a step that does not wait for a window or a cooldown.
	stepTimeout = 150 * time.Second
)

// runCases plays all cases at once. They mostly wait, so t.Parallel with its one test per core would be too slow.
func runCases(t *testing.T, bed *testbed, cases []twinCase) {
	t.Helper()
	var running sync.WaitGroup
	for _, c := range cases {
		running.Go(func() { t.Run(c.name, func(t *testing.T) { newTwins(t, bed, c).play() }) })
	}
	running.Wait()
}

// twins are the two Deployments of a case, in a namespace of their own.
type twins struct {
	*testing.T
	twinCase
	bed       *testbed
	namespace string
	services  []*podmodel.Service
	// soon is the whole minute at which the case's cron trigger begins or ends.
	soon time.Time
	// autoscalers are the objects of each side. The last is the one that scales.
	autoscalers map[string][]*unstructured.Unstructured
}

// newTwins returns when the pods run, and Prometheus and the metrics API have the values of the first step.
func newTwins(t *testing.T, bed *testbed, c twinCase) *twins {
	t.Helper()
	tw := &twins{T: t, twinCase: c, bed: bed, autoscalers: map[string][]*unstructured.Unstructured{}}
	tw.inTurn(func() {
		tw.namespace = bed.Namespace(t)
		for _, side := range sides {
			tw.services = append(tw.services, bed.Model.AddService(tw.namespace, side, podmodel.Application{Memory: 500 << 20}))
			require.NoError(t, bed.Client.Create(t.Context(), tw.deployment(side)))
		}
	})
	for _, side := range sides {
		await(t, "the initial pods", func() bool { return bed.recorder.hasReadyPods(tw.key(side), c.replicas) })
	}
	cpu(0)(tw)
	tw.act(c.steps[0])
	scraped := fmt.Sprintf("min(timestamp(up)) > %d", time.Now().Unix()+1)
	await(t, "the first samples", func() bool {
		return len(bed.Model.PodMetrics(tw.namespace)) == len(sides)*int(c.replicas) && bed.PrometheusHas(t, scraped)
	})
	return tw
}

func (tw *twins) inTurn(setUp func()) {
	tw.bed.setups <- struct{}{}
	defer func() { <-tw.bed.setups }()
	setUp()
}

func (tw *twins) key(side string) client.ObjectKey {
	return client.ObjectKey{Namespace: tw.namespace, Name: side}
}

// deployment has pods that request one core and 1000Mi. They use 500Mi.
func (tw *twins) deployment(side string) *appsv1.Deployment {
	labels := map[string]string{podmodel.ServiceLabel: side}
	container := corev1.Container{Name: "app", Image: "app"}
	if !tw.withoutRequests {
		container.Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1"), corev1.ResourceMemory: resource.MustParse("1000Mi")}
	}
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: tw.namespace, Name: side},
		Spec: appsv1.DeploymentSpec{
			Replicas: &tw.replicas, Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{container}, TerminationGracePeriodSeconds: new(int64(0))},
			},
		},
	}
}

// manifest returns the case's source for one side, with its variables replaced.
func (tw *twins) manifest(side string) string {
	of := func(metric, signal, more string) string {
		return fmt.Sprintf("%s{namespace=%q, signal=%q%s}", metric, tw.namespace, signal, more)
	}
	cron := func(offset time.Duration) string { return tw.soon.Add(offset).In(cronZone).Format("4 15 * * *") }
	variables := map[string]string{
		"name": side, "namespace": tw.namespace, "prometheus": tw.bed.PrometheusURL,
		"a": queryOf(of("work", "a", "")), "b": queryOf(of("work", "b", "")),
		"average": queryOf(of("work_per_replica", "a", `, service="`+side+`"`)),
		"rate":    "sum(rate(" + of("requests_total", "a", "") + "[10s]))",
		"earlier": cron(-time.Hour), "soon": cron(0), "later": cron(time.Hour),
	}
	if broker := tw.broker(); broker != nil {
		variables["redis"], variables["list"] = loopback(broker.port), broker.key
	}
	return os.Expand(tw.source, func(name string) string {
		require.Contains(tw, variables, name)
		return variables[name]
	})
}

func (tw *twins) broker() *broker { return tw.bed.brokers[tw.name] }

// handover returns the draft that the plugin writes, and its notes on differences.
func (tw *twins) handover() (manifests, notes string) {
	command := exec.CommandContext(tw.Context(), env.Plugin(tw), "handover", "-f", "-")
	var report bytes.Buffer
	command.Stdin, command.Stderr = strings.NewReader(tw.manifest(draft)), &report
	command.Env = append(os.Environ(), "KUBECONFIG="+tw.bed.Kubeconfig())
	output, err := command.Output()
	require.NoError(tw, err, report.String())
	return string(output), reviewComments(string(output)) + "\n" + generalNotes.FindString(report.String())
}

func (tw *twins) create(side, manifests string) {
	for document := range strings.SplitSeq(manifests, "\n---\n") {
		object := &unstructured.Unstructured{}
		require.NoError(tw, yaml.Unmarshal([]byte(document), object), document)
		require.NoError(tw, tw.bed.Client.Create(tw.Context(), object), document)
		tw.autoscalers[side] = append(tw.autoscalers[side], object)
	}
}

func (tw *twins) play() {
	var drafted, notes string
	var begin time.Time
	tw.inTurn(func() {
		tw.soon = time.Now().Add(stepTimeout).Truncate(time.Minute)
		drafted, notes = tw.handover()
		begin = time.Now()
		tw.create(draft, strings.Replace(drafted, "dryRun: true", "dryRun: false", 1))
		tw.create(original, tw.manifest(original))
	})
	for i, s := range tw.steps {
		if i > 0 {
			if s.atCronTime {
				await(tw.T, "the time of the cron trigger", func() bool { return time.Until(tw.soon) < 2*time.Second })
			}
			begin = time.Now()
			tw.act(s)
		}
		if s.because != nil {
			assert.Regexp(tw, s.because.note, notes, "step %d: a Review comment or a general note must name the difference", i)
		}
		if !tw.check(i, s, begin) {
			tw.Log("a scrape has failed, which empties every signal until the next one:", tw.hasMissedScrape())
			tw.logAutoscalers()
			return
		}
	}
}

func (tw *twins) act(s step) {
	for _, action := range s.actions {
		action(tw)
	}
}

// check waits until both counts have settled, and compares them.
func (tw *twins) check(i int, s step, begin time.Time) bool {
	var theirs, ours history
	theirBegin := begin
	haveSettled := func() bool {
		theirs, ours = tw.bed.recorder.since(tw.key(original), theirBegin), tw.bed.recorder.since(tw.key(draft), begin)
		duration := 2 * quiet
		if i > 0 && (len(theirs) == 1 || len(ours) == 1) && !s.isTransient {
			duration = hold
		}
		originalIsDone := theirs.hasSettledAt(s.original)
		if s.flaps {
			originalIsDone = theirs.hasReturnedTo(s.original)
		}
		return originalIsDone && ours.hasSettledAt(s.draft) && time.Since(theirBegin) > duration
	}
	settled := becomesTrue(tw.Context(), stepTimeout+s.delay, haveSettled)
	if !settled && tw.kedaOverlookedFailure(s, theirs) {
		// KEDA has to hold the count for a whole step at its second attempt. The draft is judged over both.
		tw.Logf("step %d: KEDA went %s while a trigger failed, so its count is restored once; a scrape has failed: %t", i, theirs, tw.hasMissedScrape())
		tw.scale(original, s.original)
		await(tw.T, "the restored count", func() bool { return len(tw.bed.recorder.since(tw.key(original), begin)) > len(theirs) })
		theirBegin = time.Now()
		settled = becomesTrue(tw.Context(), stepTimeout+s.delay, haveSettled)
	}
	summary := fmt.Sprintf("step %d: original %s; draft %s", i, theirs, ours)
	tw.Log(summary)
	if !assert.True(tw, settled, "%s; they should settle at %d and %d", summary, s.original, s.draft) {
		return false
	}
	expected := append(theirs.counts(), ours[0].replicas, s.draft)
	assert.GreaterOrEqual(tw, slices.Min(ours.counts()), slices.Min(expected), "%s; the draft went lower on its way", summary)
	assert.LessOrEqual(tw, slices.Max(ours.counts()), slices.Max(expected), "%s; the draft went higher on its way", summary)
	if s.isLate {
		assert.WithinDuration(tw, begin, ours.last().at, hold, summary)
	}
	if s.because == nil && len(theirs) > 1 && len(ours) > 1 {
		assert.WithinRange(tw, ours.last().at, theirs.last().at.Add(-maxLag), theirs.last().at.Add(maxLag+s.lag), summary)
	}
	return true
}

// kedaOverlookedFailure reports whether KEDA went to 0 instead of holding its count while a trigger fails. Its cooldown
// runs on during a failure, so a single poll without an error is enough, and nothing brings the count back.
//
// A missed scrape causes such a poll, and so does a race in KEDA 2.21 that a test cannot prevent: a failed request of the
// HPA closes the scalers' cache, and getScalerState treats ErrCacheClosed in a concurrent poll as an idle trigger.
func (tw *twins) kedaOverlookedFailure(s step, theirs history) bool {
	// If the HPA reads the gap first, it lowers the count to 1 on the way.
	counts := theirs.counts()
	if !slices.Equal(counts, []int32{s.original, 0}) && !slices.Equal(counts, []int32{s.original, 1, 0}) {
		return false
	}
	object := tw.autoscalers[original][len(tw.autoscalers[original])-1]
	require.NoError(tw, tw.bed.Client.Get(tw.Context(), client.ObjectKeyFromObject(object), object))
	var scaled struct {
		Status struct {
			Conditions []metav1.Condition `json:"conditions"`
		} `json:"status"`
	}
	require.NoError(tw, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &scaled))
	return slices.ContainsFunc(scaled.Status.Conditions, func(c metav1.Condition) bool { return c.Reason == "TriggerError" })
}

func (tw *twins) hasMissedScrape() bool {
	return tw.bed.PrometheusHas(tw.T, `min_over_time(up{job="services"}[15m]) == 0`)
}

func (tw *twins) logAutoscalers() {
	for _, side := range sides {
		for _, object := range tw.autoscalers[side] {
			require.NoError(tw, tw.bed.Client.Get(tw.Context(), client.ObjectKeyFromObject(object), object))
			object.SetManagedFields(nil)
			text, err := yaml.Marshal(object)
			require.NoError(tw, err)
			tw.Log(string(text))
		}
	}
}
