// Package advice finds better settings for AutoScalers, HPAs and ScaledObjects by replaying their recorded load.
// It gathers what [tune.Search] needs and describes what it finds.
package advice

import (
	"cmp"
	"context"
	"runtime"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/replay/tune"
)

const (
	// defaultReadyAfter applies if the pods do not tell.
	defaultReadyAfter = 2 * time.Minute
	// MaxReadyAfter is the longest plausible time that a pod takes to become ready.
	MaxReadyAfter = time.Hour
	day           = 24 * time.Hour
)

// maxSearches bounds the memory on a machine with many cores.
const maxSearches = 16

// Options are what the advice for all autoscalers has in common.
type Options struct {
	Inventory     input.Inventory
	ChartProfiles map[string]*v1alpha1.MetricProfile
	Source        history.Source
	// Concurrency is the number of workloads whose history is read at the same time.
	Concurrency int
	Capacities  history.Capacities
	// ReadyAfter is nil unless the flag is set.
	ReadyAfter *time.Duration
	Search     tune.Options
	// LowestMinimum allows manifests with a lower minimum, down to itself. It is 0 unless the flag is set.
	LowestMinimum int32
	// Endpoint is the Prometheus endpoint of drafted MetricProfiles.
	Endpoint string
}

// analyzer finds the result for each autoscaler. It is safe for concurrent use.
type analyzer struct {
	Options
	// querySlots has an entry for each workload whose history is being read. Each sends one query at a time.
	querySlots chan struct{}
	// isSingle is true if there is only one autoscaler, which every capacity is meant for.
	isSingle bool
	// neighbors are the objects of other kinds that a draft depends on.
	neighbors []*unstructured.Unstructured
}

// job is one autoscaler on its way to a result.
type job struct {
	input.Object
	// autoscaler is nil if err is set.
	autoscaler *autoscaler
	err        error
	// period is that of its history, once that has been read.
	period result.Period
}

// Analyze calls progress at the start and after each autoscaler, one call at a time. It returns an error only if it is
// interrupted.
func Analyze(ctx context.Context, found *input.Listing, with Options, progress func(done int)) (*result.Fleet, error) {
	var mu sync.Mutex
	done := 0
	progress(done)
	a := &analyzer{Options: with, querySlots: make(chan struct{}, with.Concurrency), isSingle: len(found.Objects) == 1, neighbors: found.Neighbors}
	jobs := make([]job, len(found.Objects))
	for i, o := range found.Objects {
		jobs[i].Object = o
		jobs[i].autoscaler, jobs[i].err = a.readAutoscaler(ctx, o)
	}
	skipStandbys(jobs)

	fleet := &result.Fleet{Workloads: make([]result.Workload, len(jobs)), Assumptions: fleetAssumptions(a.Search), Errors: found.Problems}
	var workers errgroup.Group
	workers.SetLimit(min(runtime.GOMAXPROCS(0), maxSearches) + cap(a.querySlots))
	for i := range jobs {
		workers.Go(func() error {
			if ctx.Err() == nil {
				fleet.Workloads[i] = a.finish(ctx, &jobs[i])
				mu.Lock()
				defer mu.Unlock()
				done++
				progress(done)
			}
			return ctx.Err()
		})
	}
	err := workers.Wait()
	slices.SortStableFunc(fleet.Workloads, bySaving)
	fleet.Total, fleet.Run.Period = result.TotalOf(fleet.Workloads), wholePeriod(jobs)
	return fleet, err
}

// skipStandbys skips the AutoScalers that wait next to the active autoscaler of their target, as during a handover.
// The workload would otherwise count twice.
func skipStandbys(jobs []job) {
	type target struct {
		kind            schema.GroupKind
		namespace, name string
	}
	rank := func(a *autoscaler) int {
		switch {
		case a.draft != nil: // an AutoScaler never scales while an HPA exists
			return 0
		case !a.declared.Spec.DryRun:
			return 1
		}
		return 2
	}
	targetOf := func(a *autoscaler) target {
		kind, name := a.target()
		return target{kind.GroupKind(), a.GetNamespace(), name}
	}
	active := map[target]*autoscaler{}
	for _, j := range jobs {
		if a := j.autoscaler; j.err == nil && (active[targetOf(a)] == nil || rank(a) < rank(active[targetOf(a)])) {
			active[targetOf(a)] = a
		}
	}
	for i, j := range jobs {
		if a := j.autoscaler; j.err == nil && rank(a) > rank(active[targetOf(a)]) {
			jobs[i].err = skip("Its target is scaled by %s.", active[targetOf(a)].Reference())
		}
	}
}

// finish turns every error into an outcome, so that one autoscaler does not stop the others.
func (a *analyzer) finish(ctx context.Context, j *job) result.Workload {
	w := result.Workload{Namespace: j.GetNamespace(), Kind: j.GetKind(), Name: j.GetName()}
	if j.autoscaler != nil {
		kind, name := j.autoscaler.target()
		w.Target = kind.Kind + "/" + name
	}
	err := j.err
	if err == nil {
		an := &analysis{analyzer: *a, autoscaler: j.autoscaler, result: &w, warnings: j.autoscaler.describeTypos()}
		err = an.run(ctx)
		j.period = an.period
	}
	if err != nil {
		w.Outcome, w.Reason = outcomeAfter(err), err.Error()
	}
	return w
}

// wholePeriod covers the histories of all jobs.
func wholePeriod(jobs []job) result.Period {
	var whole result.Period
	for _, j := range jobs {
		if from := j.period.From; !from.IsZero() && (whole.From.IsZero() || from.Before(whole.From)) {
			whole.From = from
		}
		if j.period.To.After(whole.To) {
			whole.To = j.period.To
		}
	}
	return whole
}

// bySaving puts the largest saving first. Replicas decide where the requests are not known.
func bySaving(a, b result.Workload) int {
	return cmp.Or(slices.Compare(savings(&b), savings(&a)), cmp.Compare(a.Outcome, b.Outcome), cmp.Compare(DisplayName(&a), DisplayName(&b)))
}

// savings counts only a Change, and then a proposal, so that settings which are not advised do not lead the report.
func savings(w *result.Workload) []float64 {
	r := w.Replay
	if r == nil {
		return nil
	}
	advised := func(o *result.Option) result.Figures {
		if o.Outcome == result.Change {
			return o.Test
		}
		return r.Current.Test
	}
	now, best, overall := r.Current.Test, advised(r.Best()), advised(r.BestOverall())
	proposal := cmp.Or(w.Proposal, &result.Proposal{})
	return []float64{now.Cores - best.Cores, now.Cores - overall.Cores, now.Replicas - best.Replicas, now.Replicas - overall.Replicas, proposal.SavedCores}
}
