// Package loads has the loads of the scoreboard: generated ones, and recordings.
package loads

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/replay/loadfile"
	"example.com/platform/autoscale-operator/scaling"
)

// Load is the load of a service over time. It is in replicas: a load of 10 needs 10 replicas.
type Load struct {
	Name  string
	Start time.Time
	// Step is the time between two values.
	Step   time.Duration
	Values []float64
}

// Length is the time that the load covers.
func (l *Load) Length() time.Duration { return time.Duration(len(l.Values)) * l.Step }

// Daily reports whether the load repeats itself each day.
func (l *Load) Daily() bool {
	return scaling.RepeatsDaily(l.Values, int(hoursPerDay*time.Hour/l.Step))
}

func mean(values []float64) float64 {
	sum := 0.0
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}

// meanReplicas is how many replicas a recording needs on average. Its unit is unknown.
const meanReplicas = 10

// Read reads the CSV files of a folder. Each has a time and one value in each row, at a constant step.
func Read(ctx context.Context, folder string, format loadfile.Options) ([]Load, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	var all []Load
	for _, entry := range entries {
		if !strings.EqualFold(filepath.Ext(entry.Name()), ".csv") {
			continue
		}
		l, err := readFile(ctx, filepath.Join(folder, entry.Name()), format)
		if err != nil {
			return nil, err
		}
		all = append(all, l)
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("%s has no CSV files", folder)
	}
	return all, nil
}

func readFile(ctx context.Context, name string, format loadfile.Options) (Load, error) {
	file, err := os.Open(name)
	if err != nil {
		return Load{}, err
	}
	defer file.Close()
	table, err := loadfile.Open(ctx, name, file, format)
	if err != nil {
		return Load{}, err
	}
	defer table.Close()
	column, err := table.OnlyColumn()
	if err != nil {
		return Load{}, err
	}
	l := Load{Name: strings.TrimSuffix(filepath.Base(name), filepath.Ext(name))}
	for row, err := range table.Rows(ctx, column) {
		if err != nil {
			return Load{}, err
		}
		if err := l.appendRow(row); err != nil {
			return Load{}, &loadfile.PositionError{Name: name, Line: row.Line, Err: err}
		}
	}
	if len(l.Values) < 2 {
		return Load{}, fmt.Errorf("%s: has one row; at least two are needed", name)
	}
	if mean(l.Values) == 0 {
		return Load{}, fmt.Errorf("%s: all values are 0; leave the file out", name)
	}
	scale := meanReplicas / mean(l.Values)
	for i := range l.Values {
		l.Values[i] *= scale
	}
	return l, nil
}

// appendRow rejects gaps, because the scoreboard can judge an autoscaler only against a known load.
func (l *Load) appendRow(row loadfile.Row) error {
	at, value := time.UnixMicro(row.At).UTC(), row.Cells[0].Value
	switch step := at.Sub(l.Start) - time.Duration(len(l.Values)-1)*l.Step; {
	case row.Cells[0].Absent:
		return errors.New("the value is missing; fill the gap")
	case value < 0 || math.IsNaN(value) || math.IsInf(value, 0):
		return fmt.Errorf("the value is %v; use a finite number of 0 or more", value)
	case len(l.Values) == 0:
		l.Start = at
	case len(l.Values) > 1 && step != l.Step:
		return fmt.Errorf("it is %s after the time before, and the others are %s apart; resample the file", step, l.Step)
	case step > time.Hour:
		return fmt.Errorf("it is %s after the time before; use rows that are at most an hour apart", step)
	default:
		l.Step = step
	}
	l.Values = append(l.Values, value)
	return nil
}
