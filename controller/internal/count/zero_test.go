package count

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/controller/internal/stored"
)

func TestZeroKind(t *testing.T) {
	for name, tc := range map[string]struct {
		facts zeroFacts
		want  ZeroKind
	}{
		"the operator's own 0 is idle":                          {zeroFacts{recordedIdle: true, wasRunning: true}, ZeroIdle},
		"any other 0 of a running workload is a stop":           {zeroFacts{wasRunning: true, scalesToZero: true}, ZeroStopped},
		"a deploy is a stop too":                                {zeroFacts{wasRunning: true, fromUpdate: true}, ZeroStopped},
		"a deploy is none with a minimum of 0":                  {zeroFacts{wasRunning: true, fromUpdate: true, scalesToZero: true}, ZeroIdle},
		"kubectl scale is one even with a minimum of 0":         {zeroFacts{wasRunning: true, scalesToZero: true}, ZeroStopped},
		"a later deploy does not end a stop":                    {zeroFacts{recordedStopped: true, fromUpdate: true, scalesToZero: true}, ZeroStopped},
		"a deploy's 0 that was to be expected is none":          {zeroFacts{wasRunning: true, fromUpdate: true, expected: true}, ZeroIdle},
		"kubectl scale is one even then":                        {zeroFacts{wasRunning: true, expected: true}, ZeroStopped},
		"a deploy that repeats kubectl scale's 0 is a stop":     {zeroFacts{wasRunning: true, scaledToZero: true, fromUpdate: true, expected: true}, ZeroStopped},
		"it is one with a minimum of 0 too":                     {zeroFacts{wasRunning: true, scaledToZero: true, fromUpdate: true, scalesToZero: true}, ZeroStopped},
		"it is none if it repeats a predecessor's 0":            {zeroFacts{takeover: true, scaledToZero: true, fromUpdate: true, scalesToZero: true}, ZeroIdle},
		"a 0 at the takeover is nobody's":                       {zeroFacts{takeover: true}, ZeroUnclaimed},
		"a minimum of 0 adopts it":                              {zeroFacts{takeover: true, scalesToZero: true}, ZeroIdle},
		"it does not adopt a stop":                              {zeroFacts{takeover: true, scalesToZero: true, recordedStopped: true}, ZeroStopped},
		"a 0 during a pause with an end lasts until that end":   {zeroFacts{wasRunning: true, timedPause: true, scalesToZero: true}, ZeroIdle},
		"a pause with an end does not adopt a 0 from before it": {zeroFacts{timedPause: true, scalesToZero: true}, ZeroStopped},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, tc.facts.kind()) })
	}
}

func wasGuarded(e *fixture)       { e.Stored.Binding.Guarded = "d" }
func markedStopped(e *fixture)    { e.Stored.Binding.Stopped = true }
func cameThroughScale(e *fixture) { e.Claim.ScaledToZero = true }

func TestWhoseZero(t *testing.T) {
	confirmed := func(e *fixture) { e.Stored.Binding.Confirmed = "d" }
	statusIdle := func(e *fixture) { e.Stored.Idle = true }
	statusStopped := func(e *fixture) { e.Stored.Stopped = true }
	statusRunning := func(e *fixture) { e.Stored.Replicas = new(int32(1)) }
	timedPause := func(e *fixture) { e.Stored.InTimedPause = true }
	woken := func(e *fixture) { e.Stored.Binding.WokenAt = noon }
	pending := func(e *fixture) { e.Stored.Binding.Pending = true }
	afterPause := func(e *fixture) { e.Claim.PausedPredecessor = true }
	cases[ZeroKind]{
		"the binding says idle":                           {[]fact{func(e *fixture) { e.Stored.Binding.Idle = true }, markedStopped}, ZeroIdle},
		"the binding says stopped":                        {[]fact{markedStopped}, ZeroStopped},
		"the status says idle for a lost binding":         {[]fact{sameWorkload, statusIdle}, ZeroIdle},
		"the status says stopped for a lost binding":      {[]fact{wasBound, statusStopped}, ZeroStopped},
		"the status says neither":                         {[]fact{wasBound}, ZeroUnclaimed},
		"the status does not overrule the binding":        {[]fact{wasBound, confirmed, statusIdle, statusStopped}, ZeroUnclaimed},
		"the status of another workload does not count":   {[]fact{wasBound, isReplaced, statusIdle, statusRunning}, ZeroUnclaimed},
		"the status of an observer does not count":        {[]fact{sameWorkload, statusStopped, statusRunning}, ZeroUnclaimed},
		"it was running behind the guard":                 {[]fact{wasGuarded, byHelm}, ZeroStopped},
		"the guard of another workload does not count":    {[]fact{wasGuarded, isReplaced}, ZeroUnclaimed},
		"it was running during a pause":                   {[]fact{wasBound, statusRunning}, ZeroStopped},
		"the pause has an end":                            {[]fact{wasGuarded, confirmed, timedPause, mayIdle}, ZeroIdle},
		"that end needs a minimum of 0":                   {[]fact{wasGuarded, timedPause}, ZeroStopped},
		"a deploy has replaced the HPA":                   {[]fact{byHelm, func(e *fixture) { e.Claim.Inherited = 1 }}, ZeroIdle},
		"a deploy follows a wake":                         {[]fact{wasGuarded, byHelm, woken}, ZeroIdle},
		"a deploy repeats a person's 0":                   {[]fact{wasGuarded, byHelm, woken, cameThroughScale}, ZeroStopped},
		"a minimum of 0 adopts a deploy's 0":              {[]fact{mayIdle, confirmed, wasGuarded, byHelm}, ZeroIdle},
		"it takes any other for a stop":                   {[]fact{mayIdle, confirmed, wasGuarded}, ZeroStopped},
		"a minimum of 0 adopts a 0 at the takeover":       {[]fact{mayIdle}, ZeroIdle},
		"it does not adopt the 0 of a paused predecessor": {[]fact{mayIdle, pending, afterPause, byHelm}, ZeroStopped},
		"it does if that was paused at a higher count":    {[]fact{mayIdle, pending, afterPause, inherits6, byHelm}, ZeroIdle},
		"it does if the workload was recreated later":     {[]fact{mayIdle, confirmed, isReplaced, afterPause}, ZeroIdle},
		"it does so after it has yielded":                 {[]fact{mayIdle, confirmed, func(e *fixture) { e.Stored.Yielded = true }}, ZeroIdle},
		"it does so for a recreated workload":             {[]fact{mayIdle, confirmed, isReplaced}, ZeroIdle},
		"it adopts none later":                            {[]fact{mayIdle, confirmed}, ZeroStopped},
		"it adopts none when it has lost its binding":     {[]fact{mayIdle, wasBound}, ZeroStopped},
	}.run(t, func(e *fixture) ZeroKind { atZero(e); return e.WhoseZero(e.Stored) })
	assert.Equal(t, ZeroUnclaimed, given(mayIdle).WhoseZero(stored.Record{}), "a running workload has no 0")
}

func TestIsStopped(t *testing.T) {
	ignored := func(e *fixture) { wasGuarded(e); e.Stored.Binding.IgnoreManifestZero = true }
	cases[bool]{
		"holds for a recorded stop":               {[]fact{atZero, markedStopped}, true},
		"holds for a deploy's 0":                  {[]fact{atZero, wasGuarded, byHelm}, true},
		"does not hold if that is ignored":        {[]fact{atZero, ignored, byHelm}, false},
		"holds for a person's 0 even then":        {[]fact{atZero, ignored}, true},
		"holds if a deploy has repeated that":     {[]fact{atZero, ignored, byHelm, cameThroughScale}, true},
		"does not hold for a 0 of unknown origin": {[]fact{atZero}, false},
		"does not hold for a running workload":    {[]fact{markedStopped}, false},
		"does not hold for a recreated workload":  {[]fact{atZero, wasGuarded, func(e *fixture) { e.Target.Object.SetUID("new") }}, false},
		"does not hold without a count":           {[]fact{atZero, hasNoCount, markedStopped}, false},
	}.run(t, func(e *fixture) bool { return IsStopped(e.Target.Object, e.Stored.Binding, e.Claim.ScaledToZero) })
}
