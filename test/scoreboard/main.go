// The scoreboard plays loads to this project's policy, with and without a forecast, and to
// Kubernetes' own HPA, and compares what they cost with what was missing. It writes the tables and
// charts of docs/scoreboard.md.
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"example.com/platform/autoscale-operator/internal/loadfile"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

const (
	seed = 2026
	days = 14
)

func main() {
	folder := flag.String("traces", "", "Play the CSV files of this folder, and not the generated loads.")
	page := flag.String("page", "docs/scoreboard.md", "The page whose tables and charts are written.")
	format := loadfile.Options{Warn: func(text string) { fmt.Fprintln(os.Stderr, "warning:", text) }}
	format.Flags().VisitAll(func(f *pflag.Flag) { flag.Var(f.Value, f.Name, f.Usage) })
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := scoreboard(ctx, *folder, *page, format); err != nil {
		fmt.Fprintln(os.Stderr, "scoreboard:", err)
		os.Exit(1) //nolint:gocritic // stop has nothing left to do
	}
}

func scoreboard(ctx context.Context, folder, page string, format loadfile.Options) error {
	place, played := "generated", loads.Synthetic(seed, days)
	if folder != "" {
		var err error
		if played, err = loads.Read(ctx, folder, format); err != nil {
			return err
		}
		place = "recorded"
	}
	b, err := play(ctx, played, autoscalers)
	if err != nil {
		return err
	}
	fmt.Print(b.table())
	if err := cmp.Or(write(page, place, b.table()), write(page, place+" summary", b.summary())); err != nil {
		return err
	}
	images := filepath.Join(filepath.Dir(page), "images")
	if err := os.WriteFile(filepath.Join(images, "scoreboard-"+place+".svg"), []byte(b.bars()), 0o644); err != nil || folder != "" {
		return err
	}
	jobs := slices.IndexFunc(played, func(l loads.Load) bool { return l.Name == "daily jobs" })
	const day = 24 * time.Hour
	chart, err := compared.hours(ctx, &played[jobs], (days-1)*day+6*time.Hour, (days-1)*day+12*time.Hour, autoscalers[1:])
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(images, "scoreboard-morning.svg"), []byte(chart), 0o644)
}
