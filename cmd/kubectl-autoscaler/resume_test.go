package main

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestResume(t *testing.T) {
	const (
		paused = "{apiVersion: autoscale.example.com/v1alpha1, kind: AutoScaler, metadata: {namespace: shop, name: web}, " +
			"spec: {targetRef: {name: web}, paused: true, maxReplicas: 12, schedules: [%s]}, status: {targetReplicas: %d}}"
		active = "{name: incident, start: '2030-01-01T11:00', durationSeconds: 7200, %s}"
		ended  = "{name: incident, start: '2030-01-01T09:00', durationSeconds: 7200, %s}"
	)
	for name, tc := range map[string]struct {
		replicas int
		schedule string
		want     string
	}{
		"warns of a count above the maximum":       {20, "", "20 replicas are above the maximum of 12"},
		"warns of a schedule's lower maximum":      {10, fmt.Sprintf(active, "maxReplicas: 5"), "10 replicas are above the maximum of 5"},
		"warns once a higher maximum has ended":    {20, fmt.Sprintf(ended, "maxReplicas: 20"), "20 replicas are above the maximum of 12"},
		"is silent at the maximum":                 {12, "", ""},
		"is silent if a schedule allows the count": {20, fmt.Sprintf(active, "maxReplicas: 20"), ""},
		"is silent during a freeze":                {20, fmt.Sprintf(active, "freeze: ScaleDown"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			useCluster(t, fmt.Sprintf(paused, tc.schedule, tc.replicas)).date = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

			_, errs, code := run(t, "", "resume", "web")

			require.Zero(t, code, errs)
			if tc.want == "" {
				assert.Empty(t, errs)
				return
			}
			assert.Regexp(t, "^warning: "+tc.want+".*docs/manual-takeover.md#after-the-pause\n$", errs)
		})
	}
}
