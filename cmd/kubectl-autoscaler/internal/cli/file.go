package cli

import (
	"fmt"

	"github.com/spf13/pflag"
)

// OneFileVar registers a flag for a file of settings. It rejects a second file, which a user of Helm would expect to be
// merged with the first.
func OneFileVar(flags *pflag.FlagSet, path *string, name, usage string) {
	flags.Var(oneFile{path}, name, usage)
}

type oneFile struct{ path *string }

// Set implements pflag.Value.
func (f oneFile) Set(path string) error {
	if *f.path != "" && *f.path != path {
		return fmt.Errorf("it is already set to %q, and takes only one file; merge the files into one", *f.path)
	}
	*f.path = path
	return nil
}

// String implements pflag.Value.
func (f oneFile) String() string { return *f.path }

// Type implements pflag.Value.
func (oneFile) Type() string { return "string" }
