package advice

import (
	"context"
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
)

// Describe reads an autoscaler and its pods as the advice does, so that a replay can check the advice.
func Describe(ctx context.Context, inventory input.Inventory, from input.Object) (*input.Replayable, error) {
	a := &analyzer{Options: Options{Inventory: inventory, Endpoint: "main"}} // a replay ignores the endpoint
	of, err := a.readAutoscaler(ctx, from)
	if err != nil {
		return nil, err
	}
	p, err := a.readPods(ctx, of)
	if outcomeAfter(err) == result.Skipped {
		p, err = &pods{problem: "the workload does not exist"}, nil
	}
	if err != nil {
		return nil, err
	}
	r := &input.Replayable{AutoScaler: input.AutoScaler{Declared: of.declared, Effective: of.effective, Profiles: of.profiles}}
	if of.draft != nil {
		r.Behavior, r.Warnings = of.hpa.Behavior, slices.Concat(of.describeTypos(), of.draft.Untranslated)
	}
	if p.problem != "" {
		r.Warnings = append(r.Warnings, "the pods' requests and limits may be wrong or unknown: "+p.problem)
	}
	if median, known := p.readyAfter(); known {
		r.ReadyAfter = &median
	}
	for i, s := range of.effective.Spec.Metrics {
		m := newMetric(s, of.profiles[i], p)
		described := input.ReplayedMetric{NoQuery: whyNoQuery(&m), IsQueueLength: m.isQueueLength() || of.isFromQueueTrigger(i)}
		if m.isCPU() {
			described.CPURequest, described.Ceiling = m.request, m.ceiling(p, nil)
		}
		if m.usage.Resource != "" && p.hasPodLevelRequest(string(m.usage.Resource)) {
			r.PodLevelRequests = append(r.PodLevelRequests, m.usage.Resource)
		}
		r.Metrics = append(r.Metrics, described)
	}
	return r, nil
}
