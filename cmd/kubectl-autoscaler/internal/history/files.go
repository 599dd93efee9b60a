package history

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/replay/loadfile"
)

// openFiles finds each column in one of the files.
func (o *Source) openFiles(ctx context.Context, l *Load, s *Subject, from, to time.Time) error {
	chosen, err := l.parseColumnFlags(o.Columns)
	if err != nil {
		return err
	}
	var files []*series.File
	for _, text := range o.Loads {
		names, path := l.parseFlag(text)
		if err := l.checkMetricName(path); err != nil {
			return err
		}
		file, err := o.openFile(ctx, l, path, s.series(names))
		if err != nil {
			return err
		}
		files = append(files, file)
		found, err := findColumns(file, names, chosen)
		if err != nil {
			return withFileName(file.Name(), err)
		}
		cursor, err := series.NewCursor(series.Between(file.Rows(ctx, l.assign(found)...), from, to), o.Step)
		if err != nil {
			return withFileName(file.Name(), err)
		}
		l.add(cursor)
		if file.Table != nil && file.Table.AssumesUTC() && len(s.AutoScaler.Spec.Schedules) > 0 {
			o.Warn(file.Name() + ": its times have no zone and were read as UTC; if they are local, pass --timezone so that the schedules line up")
		}
	}
	for _, w := range l.columns {
		if w.cursor < 0 {
			return fmt.Errorf("no load is recorded for %s; pass it with --load %s=FILE", w.name, w.name)
		}
	}
	l.FractionRead = func(time.Time) float64 {
		sum := 0.0
		for _, file := range files {
			sum += file.Progress()
		}
		return sum / float64(len(files))
	}
	return nil
}

// openTimes reads the times of the first file and none of its values.
func (o *Source) openTimes(ctx context.Context, l *Load, from, to time.Time) error {
	file, err := o.openFile(ctx, l, o.Loads[0], nil)
	if err != nil {
		return err
	}
	cursor, err := series.NewCursor(series.Between(file.Rows(ctx), from, to), o.Step)
	if err != nil {
		return withFileName(file.Name(), err)
	}
	l.add(cursor)
	l.FractionRead = func(time.Time) float64 { return file.Progress() }
	return nil
}

func (o *Source) openFile(ctx context.Context, l *Load, path string, labels series.Labels) (*series.File, error) {
	format := o.Format
	format.Warn = o.Warn
	file, err := series.Open(ctx, path, series.Options{Options: format, Stdin: o.Stdin, Series: labels})
	if err == nil {
		l.stop = append(l.stop, file.Close)
	}
	return file, err
}

// withFileName adds the file name unless the error has it already.
func withFileName(path string, err error) error {
	var placed *series.PositionError
	if errors.As(err, &placed) {
		return err
	}
	return fmt.Errorf("%s: %w", cli.Escape(path), err)
}

func (l *Load) names() []string {
	names := make([]string, len(l.columns))
	for i := range l.columns {
		names[i] = l.columns[i].name
	}
	return names
}

// parseFlag parses METRIC=FILE or FILE and returns the columns to look for. A plain FILE supplies all unassigned
// columns.
func (l *Load) parseFlag(text string) (names []string, path string) {
	if name, path, ok := strings.Cut(text, "="); ok && slices.Contains(l.names(), name) {
		return []string{name}, path
	}
	for _, w := range l.columns {
		if w.cursor < 0 {
			names = append(names, w.name)
		}
	}
	return names, text
}

// parseColumnFlags parses METRIC=COLUMN, or COLUMN if there is one metric.
func (l *Load) parseColumnFlags(flags []string) (map[string]string, error) {
	chosen := map[string]string{}
	for _, text := range flags {
		switch name, column, ok := strings.Cut(text, "="); {
		case ok && slices.Contains(l.names(), name):
			chosen[name] = column
		case len(l.columns) == 1:
			chosen[l.columns[0].name] = text
		default:
			return nil, fmt.Errorf("--column %s: write METRIC=COLUMN, with one of the metrics %s", cli.Escape(text), strings.Join(l.names(), ", "))
		}
	}
	return chosen, nil
}

// checkMetricName reports an unknown metric if path looks like METRIC=FILE and no such file exists.
func (l *Load) checkMetricName(path string) error {
	name, _, ok := strings.Cut(path, "=")
	if !ok {
		return nil
	}
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return fmt.Errorf("--load %s: there is no metric %s; there are %s", cli.Escape(path), cli.Escape(name), strings.Join(l.names(), ", "))
}

// findColumns returns the file's column for some of the names. It goes by --column, then by the header, and
// without a header by the order. A single column needs no name.
func findColumns(file *series.File, names []string, chosen map[string]string) (map[string]int, error) {
	table := file.Table
	switch {
	case len(names) == 0:
		return nil, errors.New("is not needed, because the earlier files have the load of every metric; use --load METRIC=FILE")
	case table == nil && len(names) == 1:
		return map[string]int{names[0]: 0}, nil
	case table == nil:
		return nil, fmt.Errorf("has the load of one metric; say which of %s, as in --load %s=FILE", strings.Join(names, ", "), names[0])
	}
	found, err := namedColumns(table, names, chosen)
	if err != nil || len(found) > 0 {
		return found, err
	}
	if len(names) == 1 {
		found[names[0]], err = table.OnlyColumn()
		if errors.Is(err, loadfile.ErrSeveralColumns) {
			err = fmt.Errorf("%w; choose one with --column, or export their sum if they are parts of one load", err)
		}
		return found, err
	}
	columns := table.ValueColumns()
	if table.HasHeader() || len(columns) != len(names) {
		return nil, fmt.Errorf("has the columns %s, and none is named %s; use a header such as time,%s, or --column METRIC=COLUMN, or --load METRIC=FILE for each",
			table.Describe(columns), strings.Join(names, " or "), strings.Join(names, ","))
	}
	for i, name := range names {
		found[name] = columns[i]
	}
	return found, nil
}

func namedColumns(table *loadfile.Table, names []string, chosen map[string]string) (map[string]int, error) {
	found := map[string]int{}
	for _, name := range names {
		wanted, isChosen := chosen[name]
		if !isChosen {
			if column, ok := table.ColumnNamed(name); ok {
				found[name] = column
			}
			continue
		}
		column, ok := table.FindColumn(wanted)
		if !ok {
			return nil, fmt.Errorf("--column %s does not identify a column; pass the position or the name of one of %s", cli.Escape(wanted), table.Describe(table.ValueColumns()))
		}
		found[name] = column
	}
	return found, nil
}

// assign points the named columns to the next cursor, and returns the file's columns in the order of its cells.
func (l *Load) assign(found map[string]int) []int {
	var cells []int
	for _, name := range slices.Sorted(maps.Keys(found)) {
		w := &l.columns[slices.Index(l.names(), name)]
		w.cursor, w.cell = len(l.cursors), len(cells)
		cells = append(cells, found[name])
	}
	return cells
}
