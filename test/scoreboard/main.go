// The scoreboard measures what recommended settings save and what a forecast adds, each against a tuned HPA.
// It writes the tables and the chart of test/scoreboard/README.md.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"example.com/platform/autoscale-operator/replay/loadfile"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

const (
	seed = 2026
	days = 14
	day  = 24 * time.Hour
)

func main() {
	folder := flag.String("traces", "", "Replay the CSV files of this folder instead of the generated loads.")
	page := flag.String("page", "test/scoreboard/README.md", "The page whose tables and chart are written.")
	onlyCheck := flag.Bool("check", false, "Write nothing, print what the suggested settings save on --traces, and fail if they add shortage.")
	format := loadfile.Options{Warn: func(text string) { fmt.Fprintln(os.Stderr, "warning:", text) }}
	format.Flags().VisitAll(func(f *pflag.Flag) { flag.Var(f.Value, f.Name, f.Usage) })
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := scoreboard(ctx, *folder, *page, *onlyCheck, format); err != nil {
		fmt.Fprintln(os.Stderr, "scoreboard:", err)
		os.Exit(1) //nolint:gocritic // stop has nothing left to do
	}
}

func scoreboard(ctx context.Context, folder, page string, onlyCheck bool, format loadfile.Options) error {
	switch {
	case folder == "" && onlyCheck:
		return errors.New("the check needs recorded loads; set TRACES=folder, as test/scoreboard/README.md describes")
	case folder == "":
		return writeGenerated(ctx, page)
	}
	recorded, err := loads.Read(ctx, folder, format)
	if err != nil {
		return err
	}
	if onlyCheck {
		return check(ctx, os.Stdout, recorded)
	}
	settings, forecast, err := printTables(ctx, byOrigin(recorded))
	if err != nil {
		return err
	}
	return cmp.Or(write(page, "settings", settings), write(page, "forecast", forecast))
}

// writeGenerated prints the tables for the generated loads, and draws the page's chart from one of them.
func writeGenerated(ctx context.Context, page string) error {
	generated := loads.Synthetic(seed, days)
	if _, _, err := printTables(ctx, []group{{"generated loads", generated}}); err != nil {
		return err
	}
	jobs := slices.IndexFunc(generated, func(l loads.Load) bool { return l.Name == "daily jobs" })
	const lastDay = (days - 1) * day
	chart, err := run{readyAfter: readyAfter}.hours(ctx, &generated[jobs], lastDay+6*time.Hour, lastDay+12*time.Hour, autoscalers[1:])
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(filepath.Dir(page), "..", "..", "docs", "images", "scoreboard-morning.svg"), []byte(chart), 0o644)
}

func printTables(ctx context.Context, groups []group) (settings, forecast string, err error) {
	if settings, err = settingsTable.render(ctx, groups); err != nil {
		return "", "", err
	}
	if forecast, err = forecastTable.render(ctx, withDailyPattern(groups)); err != nil {
		return "", "", err
	}
	fmt.Printf("%s\n%s", settings, forecast)
	return settings, forecast, nil
}
