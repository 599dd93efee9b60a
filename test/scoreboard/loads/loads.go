// Package loads has the loads of the scoreboard: generated ones, and recordings.
package loads

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

// Load is the load of a service over time. It is in replicas at their target: a load of 10
// needs 10 replicas.
type Load struct {
	Name  string
	Start time.Time
	// Step is the time between two values.
	Step   time.Duration
	Values []float64
}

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

// Read reads the CSV files of a folder: a header, then rows of a time in Unix seconds and a value.
func Read(folder string) ([]Load, error) {
	files, err := filepath.Glob(filepath.Join(folder, "*.csv"))
	if err != nil {
		return nil, err
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%s has no CSV files", folder)
	}
	all := make([]Load, len(files))
	for i, file := range files {
		if all[i], err = readFile(file); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	return all, nil
}

func readFile(name string) (Load, error) {
	file, err := os.Open(name)
	if err != nil {
		return Load{}, err
	}
	defer file.Close()
	rows, err := csv.NewReader(file).ReadAll()
	if err != nil {
		return Load{}, err
	}
	const fewest = 3 // the header, and two rows with a step between them
	if len(rows) < fewest || len(rows[0]) != 2 {
		return Load{}, errors.New("expected a header and at least two rows of time,value")
	}
	l := Load{Name: strings.TrimSuffix(filepath.Base(name), ".csv")}
	for i, row := range rows[1:] {
		if err := l.appendRow(row); err != nil {
			return Load{}, fmt.Errorf("line %d: %w", i+2, err)
		}
	}
	if mean(l.Values) == 0 {
		return Load{}, errors.New("all values are 0; leave the file out")
	}
	scale := meanReplicas / mean(l.Values)
	for i := range l.Values {
		l.Values[i] *= scale
	}
	return l, nil
}

func (l *Load) appendRow(row []string) error {
	seconds, timeErr := strconv.ParseInt(row[0], 10, 64)
	value, valueErr := strconv.ParseFloat(row[1], 64)
	if err := cmp.Or(timeErr, valueErr); err != nil {
		return err
	}
	at := time.Unix(seconds, 0).UTC()
	switch step := at.Sub(l.Start) - time.Duration(len(l.Values)-1)*l.Step; {
	case value < 0 || math.IsNaN(value) || math.IsInf(value, 0):
		return fmt.Errorf("the value is %v; use a finite number of 0 or more", value)
	case len(l.Values) == 0:
		l.Start = at
	case len(l.Values) > 1 && step != l.Step:
		return fmt.Errorf("it is %s after the line before, and the others are %s apart; resample the file", step, l.Step)
	case step <= 0 || step > time.Hour:
		return fmt.Errorf("it is %s after the line before; use ascending Unix seconds, at most an hour apart", step)
	default:
		l.Step = step
	}
	l.Values = append(l.Values, value)
	return nil
}
