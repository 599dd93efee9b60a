package kube

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"
)

// SeparateConnectionFlags makes the help of a command and its subcommands list their own flags first, and
// kubectl's many connection flags in a section after them.
func SeparateConnectionFlags(root *cobra.Command) {
	cobra.AddTemplateFunc("groupedFlagUsages", groupedFlagUsages)
	root.SetUsageTemplate(strings.Replace(root.UsageTemplate(), ".LocalFlags.FlagUsages", "groupedFlagUsages .LocalFlags", 1))
}

func groupedFlagUsages(all *pflag.FlagSet) string {
	var kubectl, own, connection pflag.FlagSet
	new(Flags).Add(&kubectl)
	all.VisitAll(func(f *pflag.Flag) {
		// A command may have a flag of its own with the same name.
		if same := kubectl.Lookup(f.Name); same != nil && same.Usage == f.Usage && f.Name != clientcmd.FlagNamespace {
			connection.AddFlag(f)
		} else {
			own.AddFlag(f)
		}
	})
	if !connection.HasFlags() {
		return own.FlagUsages()
	}
	return own.FlagUsages() + "\nConnection flags:\n" + connection.FlagUsages()
}
