//go:build bench

package perf

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/install"
)

const (
	// admissionRounds creates are measured per namespace, after admissionWarmUp unmeasured ones.
	admissionRounds = 1500
	admissionWarmUp = 100
	// admissionBound limits the median latency that the webhooks and the claim add to a create, as a
	// multiple of the median without them.
	admissionBound = 2.5
	// admissionGrowthBound limits the ratio of the overhead at the largest size to the smallest.
	admissionGrowthBound = 1.2
	// admissionTailBound is the same for the p99, which only a few requests decide.
	admissionTailBound = 2
	// measuredTargets is the number of Deployments per namespace that measured creates target. The other
	// AutoScalers have no Deployment, which only affects their evaluation.
	measuredTargets = 8
	// bare labels the namespaces that are exempt from the webhooks.
	bare = "admission-bare"
)

// admissionSizes are the numbers of AutoScalers in a namespace.
var admissionSizes = []int{100, 1_000, 10_000}

// admissionBench has two identical namespaces per size, one with webhooks and one without.
type admissionBench struct {
	*testing.T
	client client.Client
	// pid is the operator's process ID.
	pid   int
	table *tabwriter.Writer
}

// TestAdmissionCost measures the latency that two webhooks and the claim add to creating an
// AutoScaler. The operator runs as a non-leader so that evaluations do not interfere.
//
// The smallest namespaces are measured alone first. Then all sizes are interleaved so that machine
// noise affects them equally.
func TestAdmissionCost(t *testing.T) {
	var report strings.Builder
	b := startAdmissionBench(t, &report)
	empty := b.memory()
	fmt.Fprintln(b.table, "in the namespace\tin the cluster\tbare p50 ms\tp99\tadmitted p50 ms\tp99\tadded p50 ms\tp99\tadded p50 / bare p50")
	fewest, most := admissionSizes[0], admissionSizes[len(admissionSizes)-1]
	b.fill("guarded", fewest)
	b.fill("bare", fewest)
	alone := b.measure(fewest)[fewest]
	total := fewest
	for _, size := range admissionSizes[1:] {
		b.fill("guarded", size)
		total += size
	}
	// Measure before filling the other bare namespaces, which the operator also caches.
	perThousand := (b.memory() - empty) * 1000 / float64(total+fewest)
	for _, size := range admissionSizes[1:] {
		b.fill("bare", size)
	}
	costs := b.measure(admissionSizes...)
	require.NoError(t, b.table.Flush())
	t.Logf("admission, %d rounds:\n%s\nmemory of a non-leader replica: %.1f MiB without AutoScalers, and %.1f MiB more per 1,000 of them and their bindings",
		admissionRounds, report.String(), empty, perThousand)

	assert.LessOrEqual(t, alone.ratio, admissionBound, "admission overhead in a small cluster")
	for size, cost := range costs {
		assert.LessOrEqual(t, cost.ratio, admissionBound, "admission overhead at %d AutoScalers", size)
	}
	assert.LessOrEqual(t, float64(costs[most].p50), admissionGrowthBound*float64(costs[fewest].p50), "the added median grows with the namespace")
	assert.LessOrEqual(t, float64(costs[most].p99), admissionTailBound*float64(costs[fewest].p99), "the added 99th percentile grows with the namespace")
	// Compare ratios, because the machine's load may have changed between the measurements.
	assert.LessOrEqual(t, costs[most].ratio, admissionGrowthBound*alone.ratio, "the added median grows with the cluster")
}

func startAdmissionBench(t *testing.T, report *strings.Builder) *admissionBench {
	t.Helper()
	cp := env.New(t, env.Own(), env.Webhooks(), env.Guard())
	b := &admissionBench{T: t, client: newClient(t, cp.Config), table: tabwriter.NewWriter(report, 0, 0, 2, ' ', 0)}
	b.pid = startFollower(t, cp, env.OperatorOptions{}).PID()
	b.exemptBareNamespaces()
	for _, size := range admissionSizes {
		b.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: benchNamespace("guarded", size)}})
		b.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: benchNamespace("bare", size), Labels: map[string]string{bare: "true"}}})
		for i := range measuredTargets {
			b.create(builders.Deployment(benchNamespace("guarded", size), measuredTarget(i), 2))
			b.create(builders.Deployment(benchNamespace("bare", size), measuredTarget(i), 2))
		}
	}
	b.create(builders.MakeMetricProfile("total").Obj())
	// Only the webhook refuses this schedule.
	invalid := func(namespace string) error {
		a := builders.MakeAutoScaler(namespace, "probe").Metric("load", "total", "1").Obj()
		a.Spec.Schedules = []v1alpha1.Schedule{{Name: "never", Start: "61 * * * *", DurationSeconds: 60, Freeze: v1alpha1.FreezeAll}}
		return b.client.Create(t.Context(), a, client.DryRunAll)
	}
	require.Eventually(t, func() bool { return invalid("bare-100") == nil && invalid("guarded-100") != nil }, 30*time.Second, 50*time.Millisecond,
		"the exemption does not take effect")
	return b
}

// startFollower starts an operator that serves admission but never becomes the leader.
func startFollower(t *testing.T, cp *env.Env, options env.OperatorOptions) *env.Replica {
	t.Helper()
	now, hours, holder := metav1.NowMicro(), int32(10*3600), "somebody-else"
	require.NoError(t, cp.Client.Create(t.Context(), &coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Namespace: install.Namespace, Name: binding.FieldManager},
		Spec:       coordinationv1.LeaseSpec{HolderIdentity: &holder, LeaseDurationSeconds: &hours, AcquireTime: &now, RenewTime: &now},
	}))
	options.Config = "endpoints: [{name: main, url: '" + fixture.NewMetricServer(t).URL() + "'}]\n" + options.Config
	return cp.StartOperator(t, options)
}

func (b *admissionBench) exemptBareNamespaces() {
	b.Helper()
	selector := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: bare, Operator: metav1.LabelSelectorOpDoesNotExist}}}
	key := client.ObjectKey{Name: "autoscale-operator"}
	var validating admissionv1.ValidatingWebhookConfiguration
	require.NoError(b, b.client.Get(b.Context(), key, &validating))
	for i := range validating.Webhooks {
		validating.Webhooks[i].NamespaceSelector = selector
	}
	require.NoError(b, b.client.Update(b.Context(), &validating))
	var mutating admissionv1.MutatingWebhookConfiguration
	require.NoError(b, b.client.Get(b.Context(), key, &mutating))
	for i := range mutating.Webhooks {
		mutating.Webhooks[i].NamespaceSelector = selector
	}
	require.NoError(b, b.client.Update(b.Context(), &mutating))
}

func (b *admissionBench) create(obj client.Object) {
	b.Helper()
	require.NoError(b, b.client.Create(b.Context(), obj))
}

func measuredTarget(round int) string { return fmt.Sprintf("measured-%d", round%measuredTargets) }

func benchNamespace(kind string, size int) string { return fmt.Sprintf("%s-%d", kind, size) }

func (b *admissionBench) fill(kind string, size int) {
	b.Helper()
	err := createAll(size, func(i int) error {
		return b.client.Create(b.Context(), benchAutoScaler(benchNamespace(kind, size), fmt.Sprintf("service-%05d", i), fmt.Sprintf("service-%05d", i)))
	})
	require.NoError(b, err, "filling the namespaces")
}

// benchAutoScaler leaves optional fields unset to exercise the defaulter.
func benchAutoScaler(namespace, name, target string) *v1alpha1.AutoScaler {
	a := builders.MakeAutoScaler(namespace, name).Target(target).Poll(0).Metric("load", "total", "100").Obj()
	a.Spec.Behavior, a.Spec.Metrics[0].MaxAgeSeconds = nil, 0
	return a
}

// cost is the latency that admission adds to a create.
type cost struct {
	p50, p99 time.Duration
	// ratio is the added median divided by the median without webhooks.
	ratio float64
}

// measure times creates in the namespaces of the given sizes. It deletes each AutoScaler and its
// binding afterwards to keep the sizes constant.
func (b *admissionBench) measure(sizes ...int) map[int]cost {
	b.Helper()
	var namespaces []string
	inCluster := 0
	for _, size := range sizes {
		namespaces = append(namespaces, benchNamespace("guarded", size), benchNamespace("bare", size))
		inCluster += 2 * size
	}
	times := map[string][]time.Duration{}
	for round := range admissionWarmUp + admissionRounds {
		for i := range namespaces {
			namespace := namespaces[(i+round)%len(namespaces)] // rotate to avoid order bias
			a := benchAutoScaler(namespace, fmt.Sprintf("measured-%d-%d", len(sizes), round), measuredTarget(round))
			start := time.Now()
			err := b.client.Create(b.Context(), a)
			took := time.Since(start)
			require.NoError(b, err)
			if round >= admissionWarmUp {
				times[namespace] = append(times[namespace], took)
			}
			b.remove(a)
		}
	}
	costs := map[int]cost{}
	for _, size := range sizes {
		without, with := times[benchNamespace("bare", size)], times[benchNamespace("guarded", size)]
		bare50, bare99, with50, with99 := quantile(without, 0.5), quantile(without, 0.99), quantile(with, 0.5), quantile(with, 0.99)
		c := cost{with50 - bare50, with99 - bare99, float64(with50-bare50) / float64(bare50)}
		fmt.Fprintf(b.table, "%d\t%d\t%.2f\t%.2f\t%.2f\t%.2f\t%.2f\t%.2f\t%.2f\n", size, inCluster,
			milliseconds(bare50), milliseconds(bare99), milliseconds(with50), milliseconds(with99),
			milliseconds(c.p50), milliseconds(c.p99), c.ratio)
		costs[size] = c
	}
	return costs
}

func (b *admissionBench) remove(a *v1alpha1.AutoScaler) {
	b.Helper()
	require.NoError(b, b.client.Delete(b.Context(), a))
	claim := &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: a.Namespace, Name: a.Spec.TargetRef.Name}}
	require.NoError(b, client.IgnoreNotFound(b.client.Delete(b.Context(), claim)))
}

// memory returns the operator's resident memory in MiB once it is stable within 1%.
func (b *admissionBench) memory() float64 {
	b.Helper()
	last := -1.0
	require.NoError(b, b.poll(func() bool {
		now := b.resident()
		same := last > 0 && now < last*1.01 && now > last*0.99
		last = now
		return same
	}))
	return last
}

func (b *admissionBench) poll(done func() bool) error {
	ctx, cancel := context.WithTimeout(b.Context(), time.Minute)
	defer cancel()
	tick := time.NewTicker(2 * time.Second)
	defer tick.Stop()
	for !done() {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

func (b *admissionBench) resident() float64 {
	b.Helper()
	return memoryOf(b, b.pid, "VmRSS")
}

// memoryOf returns a figure of a process's /proc status, in MiB.
func memoryOf(tb testing.TB, pid int, figure string) float64 {
	tb.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	require.NoError(tb, err)
	for line := range strings.Lines(string(status)) {
		if fields := strings.Fields(line); len(fields) > 1 && fields[0] == figure+":" {
			kib, err := strconv.ParseFloat(fields[1], 64)
			require.NoError(tb, err)
			return kib / 1024
		}
	}
	tb.Fatalf("no %s in the /proc status of process %d", figure, pid)
	return 0
}
