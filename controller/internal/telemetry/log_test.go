package telemetry

import (
	"bytes"
	"encoding/json"
	"errors"
	"math"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/status"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// logTo is the operator's own logger.
func logTo(b *bytes.Buffer) logr.Logger { return zap.New(zap.WriteTo(b)) }

// explains goes through an evaluation and gives what it logs: no line, or one.
func (f *telling) explains(e *status.Outcome) map[string]any {
	f.t.Helper()
	var out bytes.Buffer
	f.Begin(e.AutoScaler)
	f.Log(logTo(&out), e, e.Status())
	if out.Len() == 0 {
		return nil
	}
	var line map[string]any
	require.NoError(f.t, json.Unmarshal(out.Bytes(), &line), "one line")
	delete(line, "level")
	delete(line, "ts")
	return line
}

func TestALineHasEverythingThatExplainsADecision(t *testing.T) {
	f := tellingAt(t)
	e := f.evaluation(9)
	e.AutoScaler.Generation = 4
	e.Decision.Replicas, e.Decision.Rule = 7, scaling.RuleScaleUpStepLimited
	e.Decision.Metrics[0].Limited, e.Decision.Metrics[0].Rule = 7, scaling.RuleScaleUpStepLimited
	e.Policy.Metrics[0].Name, e.Policy.Metrics[0].TargetPerReplica = "load", 100
	traceAgain(e)
	e.Write.Sent = true
	assert.Equal(t, map[string]any{
		"msg": "decision changed", "uid": "a", "generation": 4.0, "target": "web", "targetUID": "d",
		"ready": 5.0, "recommended": 9.0, "written": true,
		"samples": []any{map[string]any{"metric": "load", "value": 900.0}},
		"decision": map[string]any{
			"time": noon.UTC().Format(time.RFC3339), "current": 5.0, "minReplicas": 2.0, "maxReplicas": 20.0,
			"result": 7.0, "rule": "ScaleUpStepLimited",
			"metrics": []any{map[string]any{
				"name": "load", "validity": "Valid", "value": "180", "target": "100", "raw": 9.0, "tolerated": 0.0, "bounded": 9.0,
				"stabilized": 9.0, "limited": 7.0, "rule": "ScaleUpStepLimited",
			}},
		},
	}, f.explains(e))
}

func TestASampleIsLoggedUnlessItIsInvalid(t *testing.T) {
	f := tellingAt(t)
	e := f.evaluation(9)
	e.Metrics.Samples[0].ArrivalRate = 12
	assert.Equal(t, []any{map[string]any{"metric": "", "value": 900.0, "arrivalRate": 12.0}}, f.explains(e)["samples"])

	e.Metrics.Samples[0] = scaling.Sample{Reason: "Timeout", Value: math.NaN()}
	e.Decision.Metrics[0] = scaling.MetricTrace{Reason: "Timeout"}
	assert.Nil(t, f.explains(e)["samples"])
}

// rejected is an evaluation whose write was refused.
func (f *telling) rejected() *status.Outcome {
	e := f.evaluation(9)
	e.Write.Err = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("because"))
	return e
}

func TestARejectedWriteSaysWhy(t *testing.T) {
	f := tellingAt(t)
	assert.Subset(t, f.explains(f.rejected()), map[string]any{
		"written": false, "reason": "Forbidden", "message": "the scale of Deployment \"web\" was not written: forbidden: because",
	})
}

func TestALineIsLoggedWhenTheDecisionChangesAndNotPerPoll(t *testing.T) {
	invalid := func(e *status.Outcome, reason string) {
		e.Metrics.Samples[0] = scaling.Sample{Reason: reason}
		e.Decision = scaling.Decision{Desired: 5, Replicas: 5, Rule: scaling.RuleAllMetricsInvalid, TotalMetrics: 1}
		e.Decision.Metrics[0].Reason = reason
		traceAgain(e)
	}
	for name, tc := range map[string]struct {
		before, now func(f *telling) *status.Outcome
		want        bool
	}{
		"the same":       {func(f *telling) *status.Outcome { return f.evaluation(5) }, func(f *telling) *status.Outcome { return f.evaluation(5) }, false},
		"another result": {func(f *telling) *status.Outcome { return f.evaluation(5) }, func(f *telling) *status.Outcome { return f.evaluation(6) }, true},
		"another recommendation and limit, the same result": {
			func(f *telling) *status.Outcome { return f.evaluation(5) },
			func(f *telling) *status.Outcome {
				e := f.evaluation(5)
				e.Decision.Recommended, e.Decision.Desired, e.Decision.Rule = 4, 4, scaling.RuleScaleDownStabilized
				return e
			}, false},
		"the demand exceeds the cap, the same result": {
			func(f *telling) *status.Outcome { return f.evaluation(5) },
			func(f *telling) *status.Outcome {
				e := f.evaluation(5)
				e.Decision.Recommended, e.Decision.Rule = 30, scaling.RuleAtMaxReplicas
				return e
			}, true},
		"a metric fails": {
			func(f *telling) *status.Outcome { return f.evaluation(5) },
			func(f *telling) *status.Outcome { e := f.evaluation(5); invalid(e, "Timeout"); return e }, true},
		"a metric goes on failing": {
			func(f *telling) *status.Outcome { e := f.evaluation(5); invalid(e, "Timeout"); return e },
			func(f *telling) *status.Outcome { e := f.evaluation(5); invalid(e, "Timeout"); return e }, false},
		"an outage has another symptom": {
			func(f *telling) *status.Outcome { e := f.evaluation(5); invalid(e, "Timeout"); return e },
			func(f *telling) *status.Outcome { e := f.evaluation(5); invalid(e, "ServerError"); return e }, false},
		"a metric fails for another reason": {
			func(f *telling) *status.Outcome { e := f.evaluation(5); invalid(e, "Timeout"); return e },
			func(f *telling) *status.Outcome { e := f.evaluation(5); invalid(e, "NoData"); return e }, true},
		"a write is refused": {
			func(f *telling) *status.Outcome { return f.evaluation(9) },
			func(f *telling) *status.Outcome { return f.rejected() }, true},
		"a write is refused again": {
			func(f *telling) *status.Outcome { return f.rejected() },
			func(f *telling) *status.Outcome { return f.rejected() }, false},
		"a write, and then nothing to do": {
			func(f *telling) *status.Outcome { e := f.evaluation(9); e.Write.Sent = true; return e },
			func(f *telling) *status.Outcome { return f.evaluation(9) }, false},
		"a write of what somebody undid unnoticed": {
			func(f *telling) *status.Outcome { e := f.evaluation(9); e.Write.Sent = true; return e },
			func(f *telling) *status.Outcome { e := f.evaluation(9); e.Write.Sent = true; return e }, true},
		"another spec": {
			func(f *telling) *status.Outcome { return f.evaluation(9) },
			func(f *telling) *status.Outcome { e := f.evaluation(9); e.AutoScaler.Generation++; return e }, true},
		"another Deployment of the name": {
			func(f *telling) *status.Outcome { return f.evaluation(9) },
			func(f *telling) *status.Outcome { e := f.evaluation(9); e.Target.UID = "new"; return e }, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := tellingAt(t)
			require.NotNil(t, f.explains(tc.before(f)), "the first is news")
			f.after(15 * time.Second)
			assert.Equal(t, tc.want, f.explains(tc.now(f)) != nil)
		})
	}
}

// missing is an evaluation that found no Deployment.
func (f *telling) missing() *status.Outcome {
	e := f.evaluation(5)
	e.Target = target.Target{Key: "web", Missing: v1alpha1.ReasonTargetNotFound, Message: "there is no Deployment \"web\" in namespace \"production\""}
	e.Metrics.Samples, e.Trace = nil, nil
	return e
}

func TestWhyNothingWasDecidedIsALineToo(t *testing.T) {
	f := tellingAt(t)
	assert.Equal(t, map[string]any{
		"msg": "nothing decided", "uid": "a", "generation": 0.0, "target": "web", "targetUID": "",
		"reason": "TargetNotFound", "message": "there is no Deployment \"web\" in namespace \"production\"",
	}, f.explains(f.missing()))
	assert.Nil(t, f.explains(f.missing()))
	assert.Equal(t, "decision changed", f.explains(f.evaluation(5))["msg"])
}

func TestTheSeriesOfADecisionEndWhenNoneStands(t *testing.T) {
	f := tellingAt(t)
	defer f.lead()()
	f.store(func(a *v1alpha1.AutoScaler) { a.Status = v1alpha1.AutoScalerStatus{} })
	f.explains(f.evaluate(7))
	require.Equal(t, 7.0, f.value("autoscale_recommended_replicas"))
	f.explains(f.missing())
	assert.Equal(t, -99.0, f.value("autoscale_recommended_replicas"))
}

func TestTheLogHasNoTextOfAMetricSource(t *testing.T) {
	f := tellingAt(t)
	e := f.evaluation(5)
	e.AutoScaler.Spec.Metrics = builders.MakeAutoScaler("production", "web").Metric("load", "orders", "100").Obj().Spec.Metrics
	e.Metrics.Samples[0] = scaling.Sample{Reason: "QueryRejected", Message: "sum(secret_metric) at http://user:password@prometheus"}
	e.Decision = scaling.Decision{Desired: 5, Replicas: 5, Rule: scaling.RuleAllMetricsInvalid, TotalMetrics: 1}
	e.Decision.Metrics[0].Reason = "QueryRejected"
	traceAgain(e)
	e.Write.Err = errors.New("Put \"https://10.0.0.1:6443/apis\": dial tcp")
	var out bytes.Buffer
	f.Begin(e.AutoScaler)
	f.Log(logTo(&out), e, e.Status())
	require.Contains(t, out.String(), "QueryRejected")
	for _, secret := range []string{"secret_metric", "password", "http", "10.0.0.1"} {
		assert.NotContains(t, out.String(), secret)
	}
}

// BenchmarkLogUnchanged is what a poll costs that changes nothing.
func BenchmarkLogUnchanged(b *testing.B) {
	f := tellingAt(&testing.T{})
	e := f.evaluation(5)
	var out bytes.Buffer
	f.Begin(e.AutoScaler)
	log, next := logTo(&out), e.Status()
	f.Log(log, e, next)
	logged := out.Len()
	b.ReportAllocs()
	for b.Loop() {
		f.Log(log, e, next)
	}
	require.Equal(b, logged, out.Len())
}
