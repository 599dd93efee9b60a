package main

import (
	"fmt"
	"runtime/debug"

	"github.com/spf13/cobra"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// version is set by the linker: -X main.version=v1.2.3.
var version = "development"

// pluginVersion is the linker's, or the one that go install derives from the Git history.
func pluginVersion() string {
	if info, ok := debug.ReadBuildInfo(); ok && version == "development" && info.Main.Version != "" && info.Main.Version != "(devel)" {
		return info.Main.Version
	}
	return version
}

func versionCommand(streams cli.Streams) *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the plugin's version",
		Args:  cobra.NoArgs,
		Run: func(*cobra.Command, []string) {
			fmt.Fprintln(streams.Out, "kubectl autoscaler version", pluginVersion())
		},
	}
}
