//go:build integration

package compat

import (
	"go/types"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"

	"example.com/platform/autoscale-operator/test/env/release"
)

const (
	module = "example.com/platform/autoscale-operator"
	plugin = "cmd/kubectl-autoscaler/internal/"
)

// Each release passed this test against the one before it, so comparing with the latest covers them all.
func TestGoTypes(t *testing.T) {
	old := loadRelease(t, release.Latest, productPackages(t, release.Latest.Path(t))...)
	current := load(t, checkout, nil, productPackages(t, checkout)...)

	t.Run("the exported API of the latest release still compiles", func(t *testing.T) {
		assertOnlyExceptions(t, "go", release.Latest, incompatible(old, current))
	})

	// apidiff reports every use of such a type as a change, so those are listed as exceptions.
	t.Run("a type that moved behind an alias keeps its definition and methods", func(t *testing.T) {
		for _, pkg := range old.importable().Packages {
			for _, name := range pkg.Scope().Names() {
				before, ok := pkg.Scope().Lookup(name).(*types.TypeName)
				if !ok || !before.Exported() {
					continue
				}
				if after, ok := current.lookup(t, strings.TrimPrefix(pkg.Path(), module+"/"), name).(*types.Alias); ok {
					assert.Equal(t, definition(before.Type().Underlying()), definition(after.Underlying()), before)
					assert.Subset(t, methods(after), methods(before.Type()), before)
				}
			}
		}
	})

	t.Run("the API package of the first release still compiles", func(t *testing.T) {
		first := loadRelease(t, release.CommitC90413b, "./api/...")
		assertOnlyExceptions(t, "go", release.CommitC90413b, incompatible(first, current))
	})

	t.Run("the configuration keeps its keys", func(t *testing.T) {
		keys := func(p program) []string { return keyPaths(p.lookup(t, "cmd/internal/config", "Config"), "yaml", "") }
		require.Contains(t, keys(old), ".endpoints[].url")
		assertOnlyExceptions(t, "configuration", release.Latest, without(keys(old), keys(current)))
	})

	// The types are internal and may be renamed, so any type of the plugin may provide the keys.
	for _, output := range []struct{ name, pkg, root string }{
		{"audit", "command/audit", "Entry"},
		{"explain", "command/explain", "View"},
		{"a step of replay", "command/replay/report", "jsonStep"},
		{"the summary of replay", "command/replay/report", "jsonSummary"},
		{"recommend", "advice/result", "Fleet"},
		{"validate", "command/validate", "jsonReport"},
		{"SARIF", "command/validate", "sarifLog"},
	} {
		t.Run("the JSON of "+output.name+" keeps its keys", func(t *testing.T) {
			want := keyPaths(old.lookup(t, plugin+output.pkg, output.root), "json", "")
			require.NotEmpty(t, want)
			missing := want
			for _, candidate := range current.typesBelow(plugin) {
				if left := without(want, keyPaths(candidate, "json", "")); len(left) < len(missing) {
					missing = left
				}
			}
			assert.Empty(t, missing)
		})
	}
}

// program is the type information of some packages of one commit.
type program []*packages.Package

// productPackages returns patterns for everything but test/, whose packages take long to compile.
func productPackages(t *testing.T, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	var patterns []string
	for _, entry := range entries {
		if name := entry.Name(); entry.IsDir() && name != "test" && name != "bin" && !strings.HasPrefix(name, ".") {
			patterns = append(patterns, "./"+name+"/...")
		}
	}
	return patterns
}

func loadRelease(t *testing.T, commit release.Commit, patterns ...string) program {
	t.Helper()
	return load(t, commit.Path(t), buildFlags(t, commit, patterns...), patterns...)
}

func load(t *testing.T, dir string, flags []string, patterns ...string) program {
	t.Helper()
	loaded, err := packages.Load(&packages.Config{
		Context: t.Context(), Dir: dir, Env: append(os.Environ(), "GOWORK=off"), BuildFlags: flags, Mode: packages.LoadSyntax,
	}, patterns...)
	require.NoError(t, err)
	require.NotEmpty(t, loaded)
	require.Zero(t, packages.PrintErrors(loaded))
	return loaded
}

// importable returns the packages that another module can import.
func (p program) importable() *apidiff.Module {
	m := &apidiff.Module{Path: module}
	for _, pkg := range p {
		if pkg.Name != "main" && !slices.Contains(strings.Split(pkg.PkgPath, "/"), "internal") {
			m.Packages = append(m.Packages, pkg.Types)
		}
	}
	return m
}

func incompatible(old, current program) []string {
	var changes []string
	for _, change := range apidiff.ModuleChanges(old.importable(), current.importable()).Changes {
		if !change.Compatible {
			changes = append(changes, strings.ReplaceAll(change.Message, module+"/", ""))
		}
	}
	return changes
}

// definition prints a type without the names of packages.
func definition(of types.Type) string {
	return types.TypeString(of, func(*types.Package) string { return "" })
}

func methods(of types.Type) []string {
	all := []string{}
	for method := range types.NewMethodSet(types.NewPointer(of)).Methods() {
		if method.Obj().Exported() {
			all = append(all, method.Obj().Name()+definition(method.Type()))
		}
	}
	return all
}

func (p program) lookup(t *testing.T, path, name string) types.Type {
	t.Helper()
	i := slices.IndexFunc(p, func(pkg *packages.Package) bool { return pkg.PkgPath == module+"/"+path })
	require.NotEqual(t, -1, i, "package %s", path)
	object := p[i].Types.Scope().Lookup(name)
	require.NotNil(t, object, "%s.%s", path, name)
	return object.Type()
}

func (p program) typesBelow(prefix string) []types.Type {
	var found []types.Type
	for _, pkg := range p {
		if !strings.HasPrefix(pkg.PkgPath, module+"/"+prefix) {
			continue
		}
		for _, name := range pkg.Types.Scope().Names() {
			if object, ok := pkg.Types.Scope().Lookup(name).(*types.TypeName); ok {
				found = append(found, object.Type())
			}
		}
	}
	return found
}

// maxKeyDepth ends the search in recursive types.
const maxKeyDepth = 8

// keyPaths lists the keys of a type's encoding by their struct tags, such as ".managers[].kind", and
// the kind of each scalar value, such as ".replicas: number".
func keyPaths(of types.Type, tag, path string) []string {
	if strings.Count(path, ".") > maxKeyDepth {
		return nil
	}
	switch of := of.Underlying().(type) {
	case *types.Pointer:
		return keyPaths(of.Elem(), tag, path)
	case *types.Slice:
		return keyPaths(of.Elem(), tag, path+"[]")
	case *types.Map:
		return keyPaths(of.Elem(), tag, path+"{}")
	case *types.Struct:
		return fieldPaths(of, tag, path)
	case *types.Basic:
		if of.Info()&types.IsNumeric != 0 {
			return []string{path + ": number"}
		}
		return []string{path + ": " + of.Name()}
	}
	return nil
}

func fieldPaths(of *types.Struct, tag, path string) []string {
	var paths []string
	for i := range of.NumFields() {
		field, tags := of.Field(i), reflect.StructTag(of.Tag(i))
		value, tagged := tags.Lookup(tag)
		if !tagged {
			// The configuration's defaults are API types, which only have JSON tags.
			value = tags.Get("json")
		}
		switch name, options, _ := strings.Cut(value, ","); {
		case name == "" && (field.Embedded() || options == "inline"):
			paths = append(paths, keyPaths(field.Type(), tag, path)...)
		case name != "" && name != "-":
			paths = append(paths, path+"."+name)
			paths = append(paths, keyPaths(field.Type(), tag, path+"."+name)...)
		}
	}
	return paths
}
