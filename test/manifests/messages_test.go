package manifests

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// admissionSources match the files that hold the messages of admission. The packages of the second line mostly
// serve the controller. webhook/rules is left out, because each platform writes its own messages.
var admissionSources = []string{
	"webhook/*.go", "spec/*.go", "api/v1alpha1/*.go",
	"binding/errors.go", "binding/workload/kind.go", "metrics/prometheus/promql.go", "metrics/prometheus/template.go",
}

func TestEveryMessageOfAdmissionHasAManifest(t *testing.T) {
	corpus := expected(t)
	var unexpected []message
	for _, file := range admissionFiles(t) {
		for _, m := range messagesOf(t, file) {
			if !covered(corpus, pattern(m.format)) {
				unexpected = append(unexpected, m)
			}
		}
	}
	for reason, fragments := range exemptions {
		for _, fragment := range fragments {
			before := len(unexpected)
			unexpected = slices.DeleteFunc(unexpected, func(m message) bool { return strings.Contains(m.format, fragment) })
			assert.Equal(t, 1, before-len(unexpected), "the exemption %q (%s) must match exactly one message that has no manifest", fragment, reason)
		}
	}
	for _, m := range unexpected {
		t.Errorf("%s: no manifest expects %q; add one to test/manifests, or give a reason in exemptions_test.go", m.position, m.format)
	}
}

func admissionFiles(t *testing.T) []string {
	t.Helper()
	var files []string
	for _, source := range admissionSources {
		found, err := filepath.Glob(filepath.Join("..", "..", filepath.FromSlash(source)))
		require.NoError(t, err)
		require.NotEmpty(t, found, source)
		files = append(files, found...)
	}
	return slices.DeleteFunc(files, func(file string) bool { return strings.HasSuffix(file, "_test.go") })
}

// message is a text of four or more words in the source.
type message struct {
	position token.Position
	// format has %s for each part of a concatenation that is not a literal.
	format string
}

// logFunction matches the functions of the package log, and the methods of a logger.
var logFunction = regexp.MustCompile(`^log(ger)?\.`)

// messagesOf returns the messages of a Go file, except those that it logs.
func messagesOf(t *testing.T, path string) []message {
	t.Helper()
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, path, nil, 0)
	require.NoError(t, err)
	var all []message
	joined := map[ast.Node]bool{}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			return !logFunction.MatchString(types.ExprString(n.Fun))
		case *ast.Field:
			return false // A struct tag is no message.
		case *ast.BasicLit, *ast.BinaryExpr:
			if joined[n] {
				return true
			}
			format := formatOf(t, n, joined)
			hasWords := strings.TrimSpace(verb.ReplaceAllString(format, "")) != ""
			if hasWords && strings.Count(format, " ") >= 3 {
				all = append(all, message{positions.Position(n.Pos()), format})
			}
		}
		return true
	})
	return all
}

// formatOf joins the literals of a concatenation, and adds the nodes that it has used to joined.
func formatOf(t *testing.T, n ast.Node, joined map[ast.Node]bool) string {
	t.Helper()
	if sum, ok := n.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
		joined[n] = true
		return formatOf(t, sum.X, joined) + formatOf(t, sum.Y, joined)
	}
	if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING {
		joined[n] = true
		text, err := strconv.Unquote(literal.Value)
		require.NoError(t, err)
		return text
	}
	return "%s"
}

var verb = regexp.MustCompile(`%(\[\d+\])?[a-z%]`)

// pattern converts a format string to a regular expression.
func pattern(format string) string {
	literals := verb.Split(format, -1)
	for i := range literals {
		literals[i] = regexp.QuoteMeta(literals[i])
	}
	return strings.Join(literals, ".*")
}
