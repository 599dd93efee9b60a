// Command validate is kubectl autoscaler validate without the rest of the plugin. The pre-commit hook and the GitHub
// Action build it from source.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/command/validate"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart/helm"
)

func main() {
	helm.ServeIfChild()
	os.Exit(execute())
}

func execute() int {
	// The command prints its own errors.
	ctrllog.SetLogger(logr.Discard())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	streams := cli.Streams{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}
	command := validate.Command(streams)
	command.SilenceUsage, command.SilenceErrors = true, true
	return cli.Execute(ctx, command, streams, os.Args[1:])
}
