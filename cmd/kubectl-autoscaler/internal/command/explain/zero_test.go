package explain

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/scaling"
)

// newWorker returns an AutoScaler that scales to zero after two minutes at a load of 10 or less.
func newWorker(t *testing.T) *past {
	t.Helper()
	return newPast(t, func(a *v1alpha1.AutoScaler) {
		a.Spec.MinReplicas, a.Spec.Metrics[0].ActivationThreshold = 0, "10"
		a.Spec.ScaleToZero = &v1alpha1.ScaleToZero{CooldownSeconds: new(int32(120))}
	})
}

func TestProjectionToZero(t *testing.T) {
	for name, tc := range map[string]struct {
		before, load float64
		long         time.Duration
		want         []int32
	}{
		"an active workload stays awake":                   {50, 50, time.Minute, nil},
		"one without work becomes idle":                    {50, 0, time.Minute, []int32{0}},
		"so does one whose load is under the threshold":    {50, 5, time.Minute, []int32{0}},
		"an idle one stays idle under the threshold":       {0, 5, time.Minute, nil},
		"an idle one wakes if its metric remains unusable": {0, -1, 15 * time.Second, []int32{1}},
	} {
		t.Run(name, func(t *testing.T) {
			p := newWorker(t)
			p.looks(tc.before, 10*time.Minute)
			p.looks(tc.load, tc.long)

			moves, err := project(p.autoscaler, p.profiles, p.now)

			require.NoError(t, err)
			var counts []int32
			for _, m := range moves {
				counts = append(counts, m.Replicas)
				p.looks(tc.load, m.In+15*time.Second)
				assert.Equal(t, m.Replicas, p.current, "the policy has made the move by then")
			}
			assert.Equal(t, tc.want, counts)
		})
	}
}

func TestZeroState(t *testing.T) {
	printed := func(t *testing.T, replicas int32, blocked string, status v1alpha1.AutoScalerStatus) string {
		t.Helper()
		p := newWorker(t)
		p.autoscaler.Status = status
		p.autoscaler.Spec.Schedules = []v1alpha1.Schedule{{Name: "mornings", Start: "0 8 * * *", TimeZone: "UTC", DurationSeconds: 3600, MinReplicas: new(int32(2))}}
		v := &View{Workload: &Workload{Replicas: &replicas}, BlockedReason: blocked}
		v.addZero(p.autoscaler, p.profiles, noon)
		var out bytes.Buffer
		v.printZero(&out, cli.Color{})
		return out.String()
	}
	idle := v1alpha1.AutoScalerStatus{Idle: true}

	t.Run("lists what wakes an idle workload", func(t *testing.T) {
		assert.Regexp(t, `^State +idle: .*\nWakes when +metric total is above 10, or has no valid sample for \d+ s\n +or +schedule mornings starts \(0 8 \* \* \* UTC\)\n$`, printed(t, 0, "", idle))
	})
	t.Run("says that a pause keeps it from waking", func(t *testing.T) {
		assert.Equal(t, "State       idle, and cannot be woken now (Paused)\n", printed(t, 0, v1alpha1.ReasonPaused, idle))
	})
	t.Run("shows a person's 0 as stopped", func(t *testing.T) {
		stopped := v1alpha1.AutoScalerStatus{Conditions: []metav1.Condition{{Type: v1alpha1.ConditionTargetAvailable, Reason: v1alpha1.ReasonTargetAtZero}}}
		assert.Regexp(t, `^State +stopped: .*\n$`, printed(t, 0, "", stopped))
	})
	t.Run("ignores a status that is behind the count", func(t *testing.T) {
		assert.Empty(t, printed(t, 2, "", idle))
	})
}

// explained returns the whole output of explain for a workload with the given count.
func explained(t *testing.T, p *past, replicas int32) string {
	t.Helper()
	v := &View{Workload: &Workload{Replicas: &replicas}, Decision: p.autoscaler.Status.LastDecision}
	v.addZero(p.autoscaler, p.profiles, p.now)
	v.addProjection(p.autoscaler, p.profiles, "", p.now)
	var out bytes.Buffer
	v.print(&out, p.now, cli.Color{})
	return out.String()
}

func TestAwakeState(t *testing.T) {
	for name, tc := range map[string]struct {
		minReplicas int32
		threshold   string
		load        float64
		want        string
	}{
		"names the metric that is above a threshold of 0": {threshold: "0", load: 0.4, want: "metric total is above its activationThreshold of 0"},
		"names a higher threshold":                        {threshold: "10", load: 11, want: "metric total is above its activationThreshold of 10"},
		"is silent during the cooldown":                   {threshold: "10", load: 5},
		"is silent if the metric has failed":              {threshold: "0", load: -1},
		"is silent if the minimum keeps the replica":      {minReplicas: 1, threshold: "0", load: 0.4},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPast(t, func(a *v1alpha1.AutoScaler) {
				a.Spec.MinReplicas, a.Spec.Metrics[0].ActivationThreshold = tc.minReplicas, tc.threshold
			})
			p.looks(50, 30*time.Minute)
			p.looks(tc.load, time.Minute)
			require.EqualValues(t, 1, p.current)

			out := explained(t, p, p.current)

			if tc.want == "" {
				assert.NotContains(t, out, "awake")
			} else {
				assert.Contains(t, out, "State       awake: "+tc.want+"\n")
			}
		})
	}
}

func TestNextDuringAPause(t *testing.T) {
	var out bytes.Buffer
	(&View{BlockedReason: v1alpha1.ReasonPaused}).printNext(&out, cli.Color{})
	assert.Equal(t, "\nNext        nothing, for as long as the pause lasts\n", out.String())
}

func TestNextWithAFailedMetric(t *testing.T) {
	p := newWorker(t)
	p.looks(50, 10*time.Minute)
	p.looks(-1, time.Minute)
	assert.Contains(t, explained(t, p, p.current), "Next        nothing, unless metric total gets a valid sample\n")
}

func TestStoppedState(t *testing.T) {
	t.Run("gives the stop as the reason why there is no decision", func(t *testing.T) {
		p := newWorker(t)
		p.autoscaler.Status = v1alpha1.AutoScalerStatus{Conditions: []metav1.Condition{{Type: v1alpha1.ConditionTargetAvailable, Reason: v1alpha1.ReasonTargetAtZero}}}

		out := explained(t, p, 0)

		assert.Contains(t, out, "No decisions are made while the workload is stopped.")
		assert.Contains(t, out, "Next        nothing, until someone scales it up")
		assert.NotContains(t, out, "decided yet")
	})
}

func TestProjectionWithPods(t *testing.T) {
	coolingDown := func(t *testing.T, rule string) *past {
		t.Helper()
		p := newWorker(t)
		p.looks(50, 10*time.Minute)
		p.looks(0, time.Minute)
		p.autoscaler.Status.LastDecision.Rule = rule
		return p
	}
	t.Run("keeps busy pods awake", func(t *testing.T) {
		p := coolingDown(t, scaling.RulePodsBusy)
		moves, err := project(p.autoscaler, p.profiles, p.now)
		require.NoError(t, err)
		assert.Empty(t, moves)
	})
	t.Run("says that the cooldown waits for a pod", func(t *testing.T) {
		assert.Contains(t, explained(t, coolingDown(t, scaling.RulePodsStarting), 1), "State       awake: there is no more work, but the cooldown waits for a pod")
	})
	t.Run("allows for the longest wait for a Ready pod", func(t *testing.T) {
		p := coolingDown(t, scaling.RulePodsStarting)
		moves, err := project(p.autoscaler, p.profiles, p.now)
		require.NoError(t, err)
		require.Len(t, moves, 1)
		assert.Equal(t, 17*time.Minute, moves[0].In)
	})
}
