package audit

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

func TestExitError(t *testing.T) {
	timeout := apierrors.NewTimeoutError("slow", 0)
	forbidden := apierrors.NewForbidden(schema.GroupResource{}, "", assert.AnError)
	objects := fakeCluster(t,
		liveObject("apps/v1", "Deployment", ""), liveObject("apps/v1", "StatefulSet", ""),
		liveObject(v1alpha1.GroupVersion.String(), "AutoScaler", "targetRef: {name: web}, metrics: [{metricProfileRef: load}]"),
		liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}"),
	).Build()
	for name, tc := range map[string]struct {
		kind          string
		err           error
		failOn        string
		skipForbidden bool
		status        int
		shows         string
	}{
		"budgets time out":                      {"PodDisruptionBudget", timeout, "blocks-drains", false, 2, "--fail-on blocks-drains cannot be decided"},
		"budgets that are not needed":           {"PodDisruptionBudget", timeout, "failing", false, 0, "not checked: blocks-drains"},
		"budgets are forbidden":                 {"PodDisruptionBudget", forbidden, "blocks-drains", false, 0, "not checked: blocks-drains"},
		"budgets have another version":          {"PodDisruptionBudget", &meta.NoKindMatchError{}, "blocks-drains", false, 0, "not checked: the kind PodDisruptionBudget"},
		"LimitRanges time out":                  {"LimitRange", timeout, "missing-request", false, 2, "list LimitRanges"},
		"VPAs time out":                         {"VerticalPodAutoscaler", timeout, "vpa-conflict", false, 2, "list VerticalPodAutoscalers"},
		"VPAs are not installed":                {"VerticalPodAutoscaler", &meta.NoKindMatchError{}, "vpa-conflict", false, 0, "2 checked"},
		"profiles time out":                     {"MetricProfile", timeout, "vpa-conflict", false, 2, "list MetricProfiles"},
		"an HPA's workloads time out":           {"StatefulSet", timeout, "failing", false, 2, "--fail-on failing cannot be decided"},
		"workloads that are not needed":         {"StatefulSet", timeout, "pending", false, 0, "whose StatefulSet cannot be listed"},
		"an HPA's workloads are forbidden":      {"StatefulSet", forbidden, "failing", false, 0, "whose StatefulSet cannot be listed"},
		"ScaleGuards time out":                  {"ScaleGuard", timeout, "failing", false, 0, "2 checked"},
		"ScaledObjects are forbidden":           {"ScaledObject", forbidden, "", false, 2, "scaledobjects.keda.sh; pass --skip-forbidden"},
		"the flag accepts that":                 {"ScaledObject", forbidden, "failing", true, 0, "not checked: the owners of the kind ScaledObject"},
		"the flag keeps what is found":          {"ScaledObject", forbidden, "unknown", true, 1, "1 unknown"},
		"the flag does not cover unowned":       {"ScaledObject", forbidden, "unowned", true, 2, "could never fail"},
		"the flag is harmless with a full role": {"", nil, "unowned", true, 1, "1 unowned"},
		"the flag does not cover a timeout":     {"ScaledObject", timeout, "", true, 2, "list scaledobjects.keda.sh"},
		"the flag does not cover HPAs":          {"HorizontalPodAutoscaler", forbidden, "", true, 2, "list horizontalpodautoscalers"},
		"the flag does not cover AutoScalers":   {"AutoScaler", forbidden, "", true, 2, "list AutoScalers"},
		"the flag does not cover ScaleBindings": {"ScaleBinding", forbidden, "", true, 2, "list ScaleBindings"},
	} {
		t.Run(name, func(t *testing.T) {
			c := collectorOf(t, interceptor.NewClient(objects, interceptor.Funcs{
				List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
					if kind, _ := c.GroupVersionKindFor(list); kind.Kind == tc.kind+"List" {
						return tc.err
					}
					return c.List(ctx, list, options...)
				},
			}))
			var out bytes.Buffer
			o := &options{failOn: strings.Fields(tc.failOn), skipForbidden: tc.skipForbidden, streams: cli.Streams{Err: &out}}
			r, partial, err := c.collect(t.Context(), "", labels.Everything())
			require.NoError(t, err)

			o.summarize(c, r)
			err = o.exitError(c, r, partial)

			switch tc.status {
			case cli.ExitOK:
				assert.NoError(t, err)
			case cli.ExitFound:
				assert.ErrorIs(t, err, cli.ErrFound)
			default:
				assert.ErrorContains(t, err, "the audit is incomplete")
			}
			assert.Contains(t, fmt.Sprint(&out, err), tc.shows)
		})
	}
}

func TestDefaultFailOn(t *testing.T) {
	var (
		web     = liveObject("apps/v1", "Deployment", "replicas: 2, template: {spec: {containers: [{name: app}]}}")
		hpa     = liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: "+webRef)
		failing = hpa + "status: {conditions: [{type: ScalingActive, status: 'False', reason: FailedGetResourceMetric}]}\n"
	)
	for name, tc := range map[string]struct {
		objects []string
		flags   []string
		want    error
	}{
		"fails two HPAs on one workload":        {objects: []string{web, hpa, withMetadata(hpa, "name: second")}, want: cli.ErrFound},
		"fails an HPA that cannot measure":      {objects: []string{web, failing}, want: cli.ErrFound},
		"fails an HPA without a workload":       {objects: []string{hpa}, want: cli.ErrFound},
		"passes a workload without autoscalers": {objects: []string{web}},
		"passes other findings":                 {objects: []string{web, hpa}},
		"yields to an empty list":               {objects: []string{web, failing}, flags: []string{"--fail-on="}},
		"yields to another list":                {objects: []string{web, failing}, flags: []string{"--fail-on=pending"}},
	} {
		t.Run(name, func(t *testing.T) {
			flags := Command(cli.Streams{}).Flags()
			require.NoError(t, flags.Parse(tc.flags))
			failOn, err := flags.GetStringSlice("fail-on")
			require.NoError(t, err)

			err = (&options{failOn: failOn}).exitError(&collector{}, audited(t, "", tc.objects...), nil)

			assert.ErrorIs(t, err, tc.want)
		})
	}
}
