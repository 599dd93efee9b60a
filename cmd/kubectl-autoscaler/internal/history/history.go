// Package history reads the recorded load of an AutoScaler's metrics, from files or from Prometheus.
package history

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/replay/loadfile"
)

// errOneSource means that the flags name no source of the load, or two.
var errOneSource = errors.New("specify exactly one of --load FILE and --prometheus URL")

// Subject is the AutoScaler whose load is read.
type Subject struct {
	// AutoScaler is valid and defaulted.
	AutoScaler *v1alpha1.AutoScaler
	// Profiles[i] belongs to metric i. It is nil if it is missing, or if the metric has another source.
	Profiles []*v1alpha1.MetricProfile
	// ChartProfiles have the queries for CPU and memory.
	ChartProfiles map[string]*v1alpha1.MetricProfile
	// LacksNamespace is true if the AutoScaler's namespace is only a placeholder.
	LacksNamespace bool
	// PodLevelRequests are the resources that the pods are known to request at the pod level.
	PodLevelRequests []v1alpha1.ResourceName
	// Pods is the result of ReadPods, or nil. Open takes the CPU usage from it instead of querying it again.
	Pods *Pods
}

// Source says where the load is recorded. Most of its fields are the flags of the same names.
type Source struct {
	Loads, Columns []string
	Format         loadfile.Options
	Prometheus     string
	Connection     Connection
	From, To       string
	Step           time.Duration

	// Server is used instead of connecting to Prometheus, if it is set.
	Server *series.Server
	// PointsPerQuery limits the length of one range query. By default it is what Prometheus allows.
	PointsPerQuery int
	Stdin          io.Reader
	// Now is the time that durations in From and To count back from.
	Now  time.Time
	Warn func(text string)
}

// AddFlags registers the flags that say where the load is and how to read it.
func (o *Source) AddFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.Prometheus, "prometheus", "", "Prometheus to read the load from: a URL, or NAMESPACE/SERVICE:PORT to reach it through the API server. Without this flag and --load, the cluster's Prometheus is found by its labels.")
	o.Connection.AddFlags(flags)
	flags.StringArrayVar(&o.Loads, "load", nil, "Recorded load: a CSV file, the JSON of a range query, or - for standard input. With several metrics, pass METRIC=FILE for each, or one CSV file whose header names them. Name a backlog's arrival rate METRIC:arrivals.")
	flags.StringArrayVar(&o.Columns, "column", nil, "Name or position of the CSV column that holds the load, if there are several. With several metrics, pass METRIC=COLUMN for each.")
	flags.AddFlagSet(o.Format.Flags())
	flags.StringVar(&o.From, "from", "", "Start of the history: RFC 3339 (2026-11-27T08:00:00Z), Unix seconds, or a time before now (10d). Defaults to 14 days before its end with Prometheus.")
	flags.StringVar(&o.To, "to", "", "End of the history, in the same formats. Defaults to now with Prometheus.")
	flags.DurationVar(&o.Step, "step", 0, "Time between two recorded values. It is detected in files. With Prometheus it defaults to 1m, or to the poll interval in a replay with --from.")
}

// Validate checks the flags against each other.
func (o *Source) Validate() error {
	switch {
	case o.Prometheus != "" && len(o.Loads) > 0:
		return errOneSource
	case o.Step != 0 && o.Step < time.Second:
		return fmt.Errorf("--step %s: it must be at least 1s", o.Step)
	}
	_, _, err := o.Period()
	return err
}

const (
	// defaultHistory has each day of the week once for choosing settings and once for testing them.
	defaultHistory = 14 * 24 * time.Hour
	defaultStep    = time.Minute
	// pointsPerQuery is a day at the default step. At each step Prometheus goes through the series of all pods
	// in the range, including those that have ended, so short ranges need less memory and less time.
	pointsPerQuery = 1440
)

// UseDefaults fills in the period and the step for a long history from Prometheus, and returns the period.
func (o *Source) UseDefaults() (from, to time.Time, err error) {
	if from, to, err = o.Period(); err != nil {
		return from, to, err
	}
	to = cmp.Or(to, o.Now.Truncate(time.Second))
	from = cmp.Or(from, to.Add(-defaultHistory))
	if !from.Before(to) {
		return from, to, fmt.Errorf("--from %s is not in the past", o.From)
	}
	o.From, o.To = from.Format(time.RFC3339), to.Format(time.RFC3339)
	o.Step, o.PointsPerQuery = cmp.Or(o.Step, defaultStep), pointsPerQuery
	return from, to, nil
}

// Period returns From and To. A time that is not set is zero.
func (o *Source) Period() (from, to time.Time, err error) {
	if from, err = o.parseTime("--from", o.From); err != nil {
		return from, to, err
	}
	if to, err = o.parseTime("--to", o.To); err != nil {
		return from, to, err
	}
	if !from.IsZero() && !to.IsZero() && !from.Before(to) {
		return from, to, fmt.Errorf("--from %s is not before --to %s", o.From, o.To)
	}
	return from, to, nil
}

// Open starts reading the load.
func (o *Source) Open(ctx context.Context, s *Subject) (*Load, error) {
	from, to, err := o.Period()
	if err != nil {
		return nil, err
	}
	l := &Load{columns: s.columns()}
	switch {
	case len(l.columns) == 0:
		err = o.openPeriod(ctx, l, from, to)
	case o.Prometheus != "":
		err = o.queryPrometheus(ctx, l, s, from, to)
	case len(o.Loads) > 0:
		err = o.openFiles(ctx, l, s, from, to)
	default:
		err = errOneSource
	}
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	l.rows, l.valid = make([][]series.Cell, len(l.cursors)), make([]bool, len(l.cursors))
	return l, nil
}

// openPeriod supplies only the time, for an AutoScaler that has schedules and no metric.
func (o *Source) openPeriod(ctx context.Context, l *Load, from, to time.Time) error {
	if len(o.Loads) > 0 {
		o.Warn("the AutoScaler has no metric, so --load only sets the period")
		return o.openTimes(ctx, l, from, to)
	}
	if to.IsZero() {
		to = o.Now.Truncate(time.Second)
	}
	if from.IsZero() || !from.Before(to) {
		return errors.New("the AutoScaler has no metric and needs no load; pass the period with --from and --to, as in --from 168h")
	}
	oneRow := func(yield func(series.Row, error) bool) { yield(series.Row{At: from.UnixMicro()}, nil) }
	cursor, err := series.NewCursor(oneRow, to.Sub(from))
	if err != nil {
		return err
	}
	l.add(cursor)
	l.FractionRead = func(at time.Time) float64 { return at.Sub(from).Seconds() / to.Sub(from).Seconds() }
	return nil
}

// parseTime accepts RFC 3339, a duration or a number of days before now, or Unix seconds.
func (o *Source) parseTime(flag, text string) (time.Time, error) {
	if text == "" {
		return time.Time{}, nil
	}
	if at, err := time.Parse(time.RFC3339Nano, text); err == nil {
		return at, nil
	}
	if ago, err := cli.ParseDuration(strings.TrimPrefix(text, "-")); err == nil {
		return o.Now.Add(-ago).Truncate(time.Second), nil
	}
	if seconds, err := strconv.ParseInt(text, 10, 64); err == nil {
		return time.Unix(seconds, 0), nil
	}
	return time.Time{}, fmt.Errorf("%s %q: write a time as 2026-11-27T08:00:00Z, seconds since 1970, or how long ago, as 168h or 7d", flag, text)
}
