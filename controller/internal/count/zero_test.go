package count

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestZeroKind(t *testing.T) {
	for name, tc := range map[string]struct {
		facts zeroFacts
		want  ZeroKind
	}{
		"the operator's own 0 is idle":                          {zeroFacts{recordedIdle: true, wasRunning: true}, ZeroIdle},
		"any other 0 of a running workload is a stop":           {zeroFacts{wasRunning: true, startIdle: true}, ZeroStopped},
		"a deploy is a stop too":                                {zeroFacts{wasRunning: true, fromUpdate: true}, ZeroStopped},
		"a deploy is none with ignoreManifestZero":              {zeroFacts{wasRunning: true, fromUpdate: true, ignoreManifestZero: true}, ZeroIdle},
		"kubectl scale is one even with ignoreManifestZero":     {zeroFacts{wasRunning: true, ignoreManifestZero: true}, ZeroStopped},
		"a later deploy does not end a stop":                    {zeroFacts{recordedStopped: true, fromUpdate: true, ignoreManifestZero: true}, ZeroStopped},
		"a deploy's 0 that was to be expected is none":          {zeroFacts{wasRunning: true, fromUpdate: true, expected: true}, ZeroIdle},
		"kubectl scale is one even then":                        {zeroFacts{wasRunning: true, expected: true}, ZeroStopped},
		"a deploy that repeats kubectl scale's 0 is a stop":     {zeroFacts{wasRunning: true, scaledToZero: true, fromUpdate: true, expected: true}, ZeroStopped},
		"it is one with ignoreManifestZero too":                 {zeroFacts{wasRunning: true, scaledToZero: true, fromUpdate: true, ignoreManifestZero: true}, ZeroStopped},
		"it is none if it repeats a predecessor's 0":            {zeroFacts{takeover: true, scaledToZero: true, fromUpdate: true, ignoreManifestZero: true}, ZeroIdle},
		"a 0 at the takeover is nobody's":                       {zeroFacts{takeover: true}, ZeroUnclaimed},
		"startIdle adopts it":                                   {zeroFacts{takeover: true, startIdle: true}, ZeroIdle},
		"startIdle does not adopt a stop":                       {zeroFacts{takeover: true, startIdle: true, recordedStopped: true}, ZeroStopped},
		"a 0 during a pause with an end lasts until that end":   {zeroFacts{wasRunning: true, timedPause: true}, ZeroIdle},
		"a pause with an end does not adopt a 0 from before it": {zeroFacts{timedPause: true}, ZeroUnclaimed},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, tc.facts.kind()) })
	}
}
