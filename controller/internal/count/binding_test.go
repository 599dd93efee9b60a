package count

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

func TestGuard(t *testing.T) {
	cases[v1alpha1.GuardState]{
		"is closed for a running workload": {nil, v1alpha1.GuardClosed},
		"is closed for an idle one":        {[]fact{isIdle}, v1alpha1.GuardClosed},
		"is open at any other 0":           {[]fact{atZero}, v1alpha1.GuardOpen},
		"is open during a pause":           {[]fact{isIdle, isPaused}, v1alpha1.GuardOpen},
	}.run(t, (*fixture).Guard)
}

func TestPauseMode(t *testing.T) {
	hasEnded := func(e *fixture) { e.AutoScaler.Spec.PausedUntil = new(metav1.NewTime(noon)) }
	cases[v1alpha1.PauseMode]{
		"keeps the count":          {[]fact{isPaused}, v1alpha1.PauseKeepCount},
		"is empty after the pause": {[]fact{isPaused, hasEnded}, ""},
	}.run(t, (*fixture).PauseMode)
}

func changed(manager string, from, to int32) fact {
	return func(e *fixture) {
		e.state.contention = &v1alpha1.Contention{Manager: manager, From: from, To: to, RetryTime: metav1.NewTime(noon)}
	}
}

func wakesTo(replicas int32) binding.ZeroFlags {
	return binding.ZeroFlags{Idle: true, WakeReplicas: replicas}
}

func TestZeroFlags(t *testing.T) {
	woken := func(e *fixture) { e.Claim.Binding.Spec.WokenAt = new(metav1.NewTime(noon)) }
	minActive := func(e *fixture) { e.AutoScaler.Spec.ScaleToZero = &v1alpha1.ScaleToZero{MinActiveReplicas: 4} }
	cases[binding.ZeroFlags]{
		"is empty for a running workload":          {nil, binding.ZeroFlags{}},
		"has a stop":                               {[]fact{isStop}, binding.ZeroFlags{Stopped: true}},
		"ignores a deploy's 0 with a minimum of 0": {[]fact{mayIdle}, binding.ZeroFlags{IgnoreManifestZero: true}},
		"wakes to at least 1":                      {[]fact{isIdle, mayIdle}, binding.ZeroFlags{Idle: true, WakeReplicas: 1, IgnoreManifestZero: true}},
		"wakes to minActiveReplicas":               {[]fact{isIdle, minActive}, wakesTo(4)},
		"wakes to the predecessor's count":         {[]fact{isIdle, inherits6}, wakesTo(6)},
		"wakes to the count of an undone deploy":   {[]fact{isIdle, changed("helm", 0, 1)}, wakesTo(1)},
		"wakes to a high count of such a deploy":   {[]fact{isIdle, changed("helm", 0, 9)}, wakesTo(9)},
		"ignores a deploy to a running workload":   {[]fact{isIdle, changed("helm", 5, 9)}, wakesTo(2)},
		"ignores an unknown writer":                {[]fact{isIdle, changed("", 0, 9)}, wakesTo(2)},
		"owes no wake during a pause":              {[]fact{isIdle, isPaused}, wakesTo(0)},
		"keeps the time of a wake":                 {[]fact{woken}, binding.ZeroFlags{WokenAt: noon}},
		"drops it at the first deploy":             {[]fact{woken, byHelm}, binding.ZeroFlags{}},
		"drops it when the guard opens":            {[]fact{woken, isPaused}, binding.ZeroFlags{}},
		"drops it when the workload is idle again": {[]fact{woken, isIdle}, wakesTo(2)},
	}.run(t, func(e *fixture) binding.ZeroFlags { return e.ZeroFlags(e.Idle(), e.state.Contention()) })
}

func TestZeroFlagsOnceAwake(t *testing.T) {
	cases[binding.ZeroFlags]{
		"has the time of the operator's wake":    {[]fact{isIdle}, binding.ZeroFlags{WokenAt: noon}},
		"has it after any other contention":      {[]fact{isIdle, changed("helm", 0, 2)}, binding.ZeroFlags{WokenAt: noon}},
		"has none if it undoes an update's 0":    {[]fact{isIdle, changed("helm", 2, 0)}, binding.ZeroFlags{}},
		"has none if a person's wake came first": {nil, binding.ZeroFlags{}},
	}.run(t, func(e *fixture) binding.ZeroFlags {
		return e.ZeroFlagsOnceAwake(Attempt{Sent: true, Replicas: 2}, e.state.Contention())
	})
	assert.Zero(t, given(isIdle).ZeroFlagsOnceAwake(Attempt{}, nil))
}

func TestZeroFlagsWhileYielding(t *testing.T) {
	pending := func(e *fixture) { e.Claim.Binding.Spec.TargetUID = "" }
	leftIdle := func(e *fixture) { e.Claim.Binding.Spec.Idle, e.Claim.Binding.Spec.WakeReplicas = true, 7 }
	leftStopped := func(e *fixture) { e.Claim.Binding.Spec.Stopped = true }
	cases[binding.ZeroFlags]{
		"has the owner's wake":                   {[]fact{leftIdle}, wakesTo(2)},
		"has the stop that the owner has seen":   {[]fact{isStop}, binding.ZeroFlags{Stopped: true}},
		"passes on the last owner's wake":        {[]fact{pending, leftIdle}, wakesTo(7)},
		"drops that during a pause":              {[]fact{pending, leftIdle, isPaused}, wakesTo(0)},
		"passes on the last owner's stop":        {[]fact{pending, leftStopped, isStop}, binding.ZeroFlags{Stopped: true}},
		"drops that once the workload runs":      {[]fact{pending, leftStopped}, binding.ZeroFlags{}},
		"adds no stop before the takeover":       {[]fact{pending, isStop}, binding.ZeroFlags{}},
		"adds no idle state before the takeover": {[]fact{pending, isIdle}, binding.ZeroFlags{}},
	}.run(t, func(e *fixture) binding.ZeroFlags {
		return e.ZeroFlagsWhileYielding(&binding.ManagerError{Kind: binding.HPAKind}, nil)
	})
	assert.Zero(t, given(isStop).ZeroFlagsWhileYielding(&binding.ManagerError{Kind: "ScaledObject"}, nil), "KEDA takes every 0 for its own")
}
