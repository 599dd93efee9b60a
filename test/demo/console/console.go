// Package console prints the demo and runs its commands. Both halves of the demo use it, so
// it imports the standard library only.
package console

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// colored reports whether the output is a terminal whose user accepts colors
// (https://no-color.org).
var colored = func() bool {
	info, err := os.Stdout.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0 && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
}()

func paint(code, text string) string {
	if !colored {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}

// Title begins a part of the demo.
func Title(format string, args ...any) {
	fmt.Println("\n" + paint("1", "━━ "+fmt.Sprintf(format, args...)))
}

// Say explains what comes next.
func Say(lines ...string) { fmt.Println(indent(strings.Join(lines, "\n"))) }

// Verified reports a claim that was checked.
func Verified(format string, args ...any) {
	fmt.Println("   " + paint("32", "✓") + " " + fmt.Sprintf(format, args...))
}

// Failed reports why the demo ended.
func Failed(err error) { fmt.Println("\n" + paint("31", "✗ "+err.Error())) }

// Run shows a shell command, runs it and shows its output. A command that fails is an error.
func Run(ctx context.Context, command string) (string, error) {
	output, err := run(ctx, command)
	if err != nil {
		return output, fmt.Errorf("\nexpected: %s succeeds\nseen:     %w, see above", command, err)
	}
	return output, nil
}

// Refused runs a command as Run does. It must fail, and its output must contain each text.
func Refused(ctx context.Context, command string, texts ...string) error {
	output, err := run(ctx, command)
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return err
	}
	isMissing := func(text string) bool { return !strings.Contains(output, text) }
	if err == nil || slices.ContainsFunc(texts, isMissing) {
		return fmt.Errorf("\nexpected: %s is refused with %q\nseen:     another answer, see above", command, texts)
	}
	return nil
}

// Show runs a command that writes to the terminal itself.
func Show(ctx context.Context, command string) error {
	shell := start(ctx, command)
	shell.Stdout, shell.Stderr = os.Stdout, os.Stderr
	return errors.Join(shell.Run(), context.Cause(ctx))
}

func start(ctx context.Context, command string) *exec.Cmd {
	fmt.Println("\n   " + paint("36", "$ "+command))
	shell := exec.CommandContext(ctx, "sh", "-c", command)
	shell.WaitDelay = time.Second
	return shell
}

func run(ctx context.Context, command string) (string, error) {
	output, err := start(ctx, command).CombinedOutput()
	if ctx.Err() != nil {
		return "", context.Cause(ctx)
	}
	if len(output) > 0 {
		fmt.Println(indent(string(output)))
	}
	return string(output), err
}

func indent(text string) string {
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	for i := range lines {
		lines[i] = strings.TrimRight("   "+lines[i], " ")
	}
	return strings.Join(lines, "\n")
}
