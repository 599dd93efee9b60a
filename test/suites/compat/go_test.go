//go:build integration

package compat

import (
	"go/types"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"

	"example.com/platform/autoscale-operator/test/env/release"
)

const (
	module = "example.com/platform/autoscale-operator"
	plugin = "cmd/kubectl-autoscaler/internal/"
)

func TestGoTypes(t *testing.T) {
	old := loadRelease(t, release.Latest, comparedPackages...)
	current := load(t, checkout, nil, comparedPackages...)

	t.Run("the package that Go clients import keeps its names", func(t *testing.T) {
		assertOnlyExceptions(t, "go", incompatible(old, current))
	})

	t.Run("the configuration keeps its keys", func(t *testing.T) {
		keys := func(p program) []string { return keyPaths(p.lookup(t, "cmd/internal/config", "Config"), "yaml", "") }
		require.Contains(t, keys(old), ".endpoints[].url")
		assertOnlyExceptions(t, "configuration", without(keys(old), keys(current)))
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
			assertOnlyExceptions(t, "json-"+output.root, missing)
		})
	}
}

// program is the type information of some packages of one commit.
type program []*packages.Package

var comparedPackages = []string{"./api/...", "./cmd/..."}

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
