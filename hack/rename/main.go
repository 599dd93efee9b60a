// Command rename gives a copy of this project its own API group and module path. make rename runs it in the
// repository's root, and then updates the generated files.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/mod/module"
	"k8s.io/apimachinery/pkg/util/validation"

	"example.com/platform/autoscale-operator/hack/rename/names"
)

const (
	groupPrefix = "autoscale."
	// maxDomainLength leaves room for the names of CRDs, webhooks and files, which contain the group.
	maxDomainLength = 100
)

const installWarning = `rename: warning: an existing install keeps the group %s, and this copy ignores its objects.
Do not upgrade that install with this copy, or nothing will scale its workloads.
See docs/getting-started/api-group.md.
`

// request has the user's choices. An empty one keeps the current name.
type request struct {
	domain string
	module string
}

func main() {
	var r request
	flag.StringVar(&r.domain, "domain", "", "A domain that you own. The API group becomes "+groupPrefix+"DOMAIN.")
	flag.StringVar(&r.module, "module", "", "The path of the Go module.")
	flag.Parse()
	if err := rename(context.Background(), ".", r, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "rename:", err)
		os.Exit(1)
	}
}

func rename(ctx context.Context, root string, r request, out io.Writer) error {
	from, err := names.Read(root)
	if err != nil {
		return err
	}
	to, err := r.applyTo(from)
	if err != nil {
		return err
	}
	changes, err := git(ctx, root, "status", "--porcelain", "--untracked-files=normal")
	if err != nil {
		return err
	}
	if changes != "" {
		return fmt.Errorf("there are uncommitted changes; commit or remove them first, so that Git can undo the rename:\n%s", strings.TrimRight(changes, "\n"))
	}
	files, err := trackedFiles(ctx, root)
	if err != nil {
		return err
	}
	if err := names.Change(root, files, to); err != nil {
		return fmt.Errorf("%w; git stash --include-untracked undoes the partial rename", err)
	}
	fmt.Fprintf(out, "rename: the API group is %s, and the module is %s\n", to.Group, to.Module)
	if to.Group != from.Group {
		fmt.Fprintf(out, installWarning, from.Group)
	}
	return nil
}

func (r request) applyTo(n names.Names) (names.Names, error) {
	if r == (request{}) {
		return n, errors.New("set DOMAIN, MODULE or both, as in make rename DOMAIN=acme.example MODULE=git.acme.example/autoscale-operator")
	}
	if r.domain != "" {
		if err := checkDomain(r.domain); err != nil {
			return n, fmt.Errorf("DOMAIN %q: %w", r.domain, err)
		}
		n.Group = groupPrefix + r.domain
	}
	if r.module != "" {
		if err := checkModule(r.module); err != nil {
			return n, fmt.Errorf("MODULE %q: %w", r.module, err)
		}
		n.Module = r.module
	}
	return n, nil
}

func checkDomain(domain string) error {
	group := groupPrefix + domain
	rest, hasPrefix := strings.CutPrefix(domain, groupPrefix)
	switch {
	case len(validation.IsFullyQualifiedDomainName(nil, domain)) > 0 || strings.HasSuffix(domain, "."):
		return errors.New("is not a domain; use lowercase letters, digits, dashes and at least one dot, as in acme.example")
	case len(domain) > maxDomainLength:
		return fmt.Errorf("is too long; use at most %d characters", maxDomainLength)
	case strings.HasSuffix(group, ".k8s.io") || strings.HasSuffix(group, ".kubernetes.io"):
		return errors.New("is reserved for Kubernetes; use a domain that you own")
	case hasPrefix && strings.Contains(rest, "."):
		return fmt.Errorf("would give the group %s; use DOMAIN=%s", group, rest)
	}
	return nil
}

func checkModule(path string) error {
	if err := module.CheckPath(path); err != nil {
		return fmt.Errorf("%w; use a path such as git.acme.example/autoscale-operator", errors.Unwrap(err))
	}
	if prefix, major, _ := module.SplitPathVersion(path); major != "" {
		return fmt.Errorf("ends in a major version, but the project is at version 0; use %s", prefix)
	}
	return nil
}

func trackedFiles(ctx context.Context, root string) ([]string, error) {
	list, err := git(ctx, root, "ls-files", "-z")
	return strings.FieldsFunc(list, func(r rune) bool { return r == 0 }), err
}

func git(ctx context.Context, root string, args ...string) (string, error) {
	command := exec.CommandContext(ctx, "git", args...)
	command.Dir = root
	command.Stderr = os.Stderr
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w; run this in a Git clone", args[0], err)
	}
	return string(output), nil
}
