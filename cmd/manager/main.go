// The manager runs the operator: webhooks on every replica, reconcilers on the leader. setup.go connects
// its parts.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strings"

	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/cmd/internal/release"
)

// version is a variable so that a build can override it: -ldflags=-X=main.version=v1.2.3-rc.1.
var version = release.Version

func main() { os.Exit(execute(os.Args[1:], os.Stdout, os.Stderr)) }

// execute prints an error as the last line, because that is what a container's status shows.
func execute(args []string, stdout, stderr io.Writer) int {
	if err := command(args, stdout); err != nil {
		fmt.Fprintf(stderr, "%s: %s\n", binding.FieldManager, singleLine(err))
		return 1
	}
	return 0
}

func command(args []string, stdout io.Writer) error {
	if len(args) > 0 && args[0] == testAdmissionCommand {
		return testAdmission(args[1:], stdout)
	}
	o, err := parseOptions(args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprint(stdout, usage())
		return nil
	case err != nil:
		return err
	case o.version:
		fmt.Fprintln(stdout, binding.FieldManager, version)
		return nil
	}
	if err := limitMemory(os.Getenv, debug.SetMemoryLimit); err != nil {
		return err
	}
	logger := newLogger(&o.logging)
	ctrl.SetLogger(logger)
	klog.SetLogger(logger)
	logger.Info("starting", "version", version, "watchNamespaces", describeNamespaces(o.watchNamespaces))
	return run(ctrl.SetupSignalHandler(), o)
}

// singleLine is for joined errors.
func singleLine(err error) string {
	lines := strings.FieldsFunc(err.Error(), func(r rune) bool { return r == '\n' || r == '\r' })
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return strings.Join(lines, "; ")
}
