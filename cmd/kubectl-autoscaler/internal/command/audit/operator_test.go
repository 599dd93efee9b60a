package audit

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

func TestAddOutage(t *testing.T) {
	hpa := []*manager{aManager(binding.HPAKind, "web", "")}
	for name, tc := range map[string]struct {
		change  func(*facts)
		failing int
	}{
		"fails the holder":                     {func(*facts) {}, 1},
		"fails only the holder":                {func(f *facts) { f.autoscalers = append(f.autoscalers, anAutoScaler("second", "", nil)) }, 1},
		"fails the holder of an idle workload": {func(f *facts) { f.target.replicas, f.binding.Spec.Idle = 0, true }, 1},
		"fails the holder beside an HPA":       {func(f *facts) { f.managers = hpa }, 1},
		"fails one that could not claim":       {func(f *facts) { f.binding = nil }, 1},
		"fails one whose claim is pending":     {func(f *facts) { f.binding.Spec.TargetUID = "" }, 1},
		"spares one that waits for an HPA":     {func(f *facts) { f.binding.Spec.TargetUID, f.managers = "", hpa }, 0},
		"spares a dry run":                     {func(f *facts) { f.binding, f.autoscalers[0].Spec.DryRun = nil, true }, 0},
		"spares a paused one":                  {func(f *facts) { f.autoscalers[0].Spec.Paused = true }, 0},
		"spares that of a stopped workload":    {func(f *facts) { f.target.replicas = 0 }, 0},
		"spares all while an operator may run": {func(f *facts) { f.outage = "" }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			f := &facts{
				target: aDeployment(), binding: aBinding(v1alpha1.PhaseHeld), autoscalers: []*v1alpha1.AutoScaler{anAutoScaler("web", "a", nil)},
				outage: "no operator runs", now: noon,
			}
			tc.change(f)

			findings := newEntry(f).Findings

			require.Len(t, findings, tc.failing)
			for _, finding := range findings {
				assert.Equal(t, Finding{Failing, "AutoScaler/web is failing: no operator runs"}, finding)
			}
		})
	}
}

func TestCheckOperators(t *testing.T) {
	ours := liveObject(v1alpha1.GroupVersion.String(), "AutoScaler", "targetRef: {name: web}")
	hpa := liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: "+webRef)
	timeout := apierrors.NewTimeoutError("slow", 0)
	forbidden := apierrors.NewForbidden(coordinationv1.Resource("leases"), "", assert.AnError)
	for name, tc := range map[string]struct {
		autoscaler   string
		err          error
		gap          string
		isIncomplete bool
	}{
		"names a list that is forbidden": {ours, forbidden, "whether an operator runs, because you are not allowed", false},
		"is incomplete after a timeout":  {ours, timeout, "whether an operator runs, because list Leases", true},
		"reads no Lease for HPAs":        {hpa, timeout, "sets-replicas", false},
	} {
		t.Run(name, func(t *testing.T) {
			c := collectorOf(t, fakeCluster(t, liveObject("apps/v1", "Deployment", ""), tc.autoscaler).WithInterceptorFuncs(interceptor.Funcs{
				List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
					if _, isLeases := list.(*coordinationv1.LeaseList); isLeases {
						return tc.err
					}
					return c.List(ctx, list, options...)
				},
			}).Build())
			c.serverTime = noon
			r, partial, err := c.collect(t.Context(), "", labels.Everything())
			require.NoError(t, err)

			err = (&options{failOn: []string{string(Failing)}}).exitError(c, r, partial)

			assert.Equal(t, tc.isIncomplete, err != nil, "%v", err)
			assert.Contains(t, strings.Join(r.coverage.Gaps, "\n"), tc.gap)
		})
	}
}
