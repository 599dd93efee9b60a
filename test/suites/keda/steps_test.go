//go:build release

package keda

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// twinCase is a source and what happens to it.
type twinCase struct {
	name string
	// source is a ScaledObject or an HPA. twins.manifest lists its variables.
	source string
	// replicas is the count of both Deployments before they get their autoscalers.
	replicas        int32
	withoutRequests bool
	// The actions of the first step happen before the autoscalers are created.
	steps []step
}

func newCase(name, source string, replicas int32, steps ...step) twinCase {
	return twinCase{name: name, source: source, replicas: replicas, steps: steps}
}

func (c twinCase) usesRedis() bool { return strings.Contains(c.source, "$redis") }

// step is a change, and the counts at which the two Deployments then settle.
type step struct {
	actions         []action
	original, draft int32
	// because is set if the counts differ, or if the draft is late.
	because *difference
	// isLate means that the draft may take up to the duration hold, however soon the original is.
	isLate bool
	// lag is how long the draft may deliberately keep replicas that the original has removed.
	lag time.Duration
	// delay is a window or a cooldown that has to pass first.
	delay time.Duration
	// atCronTime makes the step begin at the time that the variable $soon stands for.
	atCronTime bool
	// isTransient means that the counts last only until a window or a cooldown has passed.
	isTransient bool
	// flaps means that the original never settles, but leaves its count and returns to it.
	flaps bool
}

func both(count int32, actions ...action) step {
	return step{actions: actions, original: count, draft: count}
}

func apart(ofOriginal, ofDraft int32, because *difference, actions ...action) step {
	return step{actions: actions, original: ofOriginal, draft: ofDraft, because: because}
}

func (s step) after(delay time.Duration) step {
	s.delay = delay
	return s
}

func (s step) late(because *difference) step {
	s.isLate, s.because = true, because
	return s
}

func (s step) lagging(by time.Duration) step {
	s.lag = by
	return s
}

func (s step) soon() step {
	s.atCronTime = true
	return s
}

func (s step) forNow() step {
	s.isTransient = true
	return s
}

func (s step) flapping() step {
	s.flaps = true
	return s
}

// outcomes are the counts for each kind of value that is not ordinary.
type outcomes struct {
	zero, negative, nan, infinite, empty, failing, several step
}

// always has the same outcome for every kind of value.
func always(s step) outcomes { return outcomes{s, s, s, s, s, s, s} }

// withEachValue returns a copy of the case for each kind of value, which the signals get after the first step.
func (c twinCase) withEachValue(want outcomes, signals ...string) []twinCase {
	var cases []twinCase
	for _, kind := range []struct {
		name  string
		value value
		step  step
	}{
		{"zero", zero, want.zero}, {"negative", negative, want.negative}, {"NaN", nan, want.nan}, {"infinite", infinite, want.infinite},
		{"empty", empty, want.empty}, {"failing", failing, want.failing}, {"several series", several, want.several},
	} {
		for _, name := range signals {
			kind.step.actions = append(kind.step.actions, set(name, kind.value))
		}
		variant := c
		variant.name, variant.steps = c.name+": "+kind.name, slices.Insert(slices.Clone(c.steps), 1, kind.step)
		cases = append(cases, variant)
	}
	return cases
}

// action happens to both twins, unless its name says otherwise.
type action func(*twins)

func set(signal string, v value) action {
	return func(tw *twins) { tw.bed.exporter.set(tw.namespace, signal, v) }
}

// fail returns as soon as the signal's queries fail, so that the next action happens while its last sample is still valid.
func fail(signal string) action {
	return func(tw *twins) {
		set(signal, failing)(tw)
		collides := fmt.Sprintf("count(work{namespace=%q, signal=%q}) > 1", tw.namespace, signal)
		await(tw.T, "the queries to fail", func() bool { return tw.bed.PrometheusHas(tw.T, collides) })
	}
}

func a(n float64) action { return set("a", number(n)) }
func b(n float64) action { return set("b", number(n)) }

// cpu sets the cores that the pods of each Deployment share.
func cpu(cores float64) action {
	return func(tw *twins) {
		for _, service := range tw.services {
			service.SetLoad(cores)
		}
	}
}

func losePodMetrics(tw *twins) {
	var pods corev1.PodList
	require.NoError(tw, tw.bed.Client.List(tw.Context(), &pods, client.InNamespace(tw.namespace)))
	for i := range pods.Items {
		tw.patch(&pods.Items[i], "metadata: {annotations: {"+podmodel.FaultAnnotation+": "+string(podmodel.Unscraped)+"}}")
	}
}

func list(items int) action { return fill(0, "RPUSH", items) }

func fill(database int, command string, items int) action {
	return func(tw *twins) { tw.broker().fill(tw.T, database, command, items) }
}

func stopRedis(tw *twins)  { require.NoError(tw, tw.broker().server.Stop()) }
func startRedis(tw *twins) { tw.broker().start(tw.T) }

// scaleToZero does what kubectl scale --replicas=0 does.
func scaleToZero(tw *twins) {
	for _, side := range sides {
		tw.scale(side, 0)
	}
}

func (tw *twins) scale(side string, replicas int32) {
	named := metav1.ObjectMeta{Namespace: tw.namespace, Name: side}
	body := client.WithSubResourceBody(&autoscalingv1.Scale{ObjectMeta: named, Spec: autoscalingv1.ScaleSpec{Replicas: replicas}})
	require.NoError(tw, tw.bed.Client.SubResource("scale").Update(tw.Context(), &appsv1.Deployment{ObjectMeta: named}, body))
}

// deployZero applies a manifest that has replicas: 0.
func deployZero(tw *twins) {
	for _, side := range sides {
		tw.patch(tw.deployment(side), "spec: {replicas: 0}")
	}
}

// edit patches the ScaledObject or HPA, or the AutoScaler.
func edit(side, patch string) action {
	return func(tw *twins) { tw.patch(tw.autoscalers[side][len(tw.autoscalers[side])-1], patch) }
}

// editProfile patches the draft's first MetricProfile.
func editProfile(patch string) action {
	return func(tw *twins) { tw.patch(tw.autoscalers[draft][0], patch) }
}

func (tw *twins) patch(object client.Object, patch string) {
	data, err := yaml.YAMLToJSON([]byte(patch))
	require.NoError(tw, err)
	require.NoError(tw, tw.bed.Client.Patch(tw.Context(), object, client.RawPatch(types.MergePatchType, data)))
}
