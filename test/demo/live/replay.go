package main

import (
	"context"
	"errors"
	"path/filepath"

	"example.com/platform/autoscale-operator/test/demo/console"
)

const day = "kubectl autoscaler replay -f test/demo/day,config/samples/metricprofile.yaml --load test/demo/day/load.csv"

// replay shows what an AutoScaler does on a simulated day.
func replay(ctx context.Context, _ *demo) error {
	console.Say(
		"The load comes from a formula, and jumps at 19:00 for a sale. A schedule adds replicas just before that.",
		"For an hour the metric is missing, and the count is held.",
	)
	const page = "bin/demo.html"
	if err := errors.Join(console.Show(ctx, day+" -o chart"), console.Show(ctx, day+" -o html > "+page)); err != nil {
		return err
	}
	absolute, err := filepath.Abs(page)
	if err != nil {
		return err
	}
	console.Verified("open the full report in a browser: file://%s", absolute)
	return nil
}
