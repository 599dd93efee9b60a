package manifests

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// expected returns every cause in the corpus as "field: message", and every warning.
func expected(t *testing.T) []string {
	t.Helper()
	cases, err := Load()
	require.NoError(t, err)
	var all []string
	for _, c := range cases {
		for _, cause := range c.Causes {
			all = append(all, cause.Field+": "+string(cause.Message))
		}
		for _, warning := range c.Warnings {
			all = append(all, string(warning))
		}
	}
	return all
}

func covered(corpus []string, pattern string) bool {
	return slices.ContainsFunc(corpus, regexp.MustCompile(pattern).MatchString)
}

func TestEveryRuleOfTheSchemaHasAnInvalidManifest(t *testing.T) {
	corpus := expected(t)
	for _, resource := range []string{"autoscalers", "metricprofiles"} {
		data, err := os.ReadFile(filepath.Join("..", "..", "config", "crd", "autoscale.example.com_"+resource+".yaml"))
		require.NoError(t, err)
		var crd apiextensionsv1.CustomResourceDefinition
		require.NoError(t, yaml.UnmarshalStrict(data, &crd))
		spec := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
		rules := map[string]string{}
		schemaRules("spec", &spec, rules)
		require.Greater(t, len(rules), 15, resource)
		for _, rule := range slices.Sorted(maps.Keys(rules)) {
			assert.True(t, covered(corpus, rules[rule]), "%s: no manifest of test/manifests/invalid is refused by %s", resource, rule)
		}
	}
}

// schemaRules maps each constraint below a path to a pattern for the API server's error message.
func schemaRules(path string, s *apiextensionsv1.JSONSchemaProps, rules map[string]string) {
	add := func(present bool, rule, message string) {
		if present {
			rules[path+": "+rule] = "^" + strings.ReplaceAll(regexp.QuoteMeta(path), `\[0\]`, `\[\d+\]`) + ": .*" + message
		}
	}
	add(s.Minimum != nil, "minimum", "greater than or equal to")
	add(s.Maximum != nil, "maximum", "less than or equal to")
	add(s.MinLength != nil, "minLength", "should be at least")
	add(s.MaxLength != nil, "maxLength", "Too long")
	add(s.Pattern != "", "pattern", "should match")
	add(s.Enum != nil, "enum", "Unsupported value")
	add(s.MinItems != nil, "minItems", "should have at least")
	add(s.MaxItems != nil, "maxItems", "Too many")
	add(s.MaxProperties != nil, "maxProperties", "Too many")
	add(s.Format == "date-time", "format", "must be of type date-time")
	for _, v := range s.XValidations {
		rules[path+": "+v.Rule] = ": .*" + regexp.QuoteMeta(v.Message)
	}
	if unique := s.XListType; unique != nil && *unique != "atomic" {
		rules[path+": unique"] = "^" + regexp.QuoteMeta(path) + `\[\d+\]: Duplicate`
	}
	for _, name := range s.Required {
		rules[path+"."+name+": required"] = "^" + strings.ReplaceAll(regexp.QuoteMeta(path+"."+name), `\[0\]`, `\[\d+\]`) + ": Required"
	}
	for name := range s.Properties {
		child := s.Properties[name]
		schemaRules(path+"."+name, &child, rules)
	}
	if s.Items != nil && s.Items.Schema != nil {
		schemaRules(path+"[0]", s.Items.Schema, rules)
	}
}

// unreachable maps each message that no manifest can trigger to the reason.
var unreachable = map[string]string{
	"query: is %d bytes long, more than %d":                                                "the schema has maxLength",
	"unknown function|expected type range vector|ranges only allowed for vector selectors": "a pattern for messages of the parser",
	"query: no value for %s":                                                               "a name is never empty",
	"count by (%s) (count by (%s) (%s) unless on (pod) vector(0))":                         "a query for Prometheus",
	"spec: a number is out of its range":                                                   bySchema,
	"delete it first (kubectl -n %s delete %s %s), or set dryRun to compare both":          "only in a status",
	// Unit tests cover these.
	"the ScaleBinding of %s would be named %q, like that of %s, which AutoScaler %q scales":                                            needsKind,
	"spec.targetRef.kind: the cluster does not serve %s of %s yet; the AutoScaler waits for its CRD":                                   needsKind,
	"spec.targetRef.kind: Deployment %q exists too; before rolling the operator back to a version without kinds, see docs/rollback.md": needsKind,
	"spec.targetRef.name: %s has persistentVolumeClaimRetentionPolicy.whenScaled: Delete, so every scale-down deletes volumes":         needsKind,
	"spec.targetRef.name: %s has no %s; the AutoScaler does nothing until that is set":                                                 needsKind,
	"spec.targetRef.name: Flagger keeps %s at 0 between releases and serves from its copy; scale %q instead":                           hasOwner,
	"spec.targetRef.name: %s is controlled by %s %q; make sure that its controller does not set %s":                                    hasOwner,
	"spec.dryRun: this AutoScaler stops scaling %s; to keep it scaling, remove dryRun from the manifest":                               "only for an update",
	"AutoScaler %q was created earlier and will scale %s":                                                                              transient,
	"AutoScaler %q is being created for %s":                                                                                            transient,
	"the replica count of %s %s; to take it over, %q needs the verb %q on scalebindings.%s %s in namespace %q":                         noPermission,
	"is or was held by AutoScaler %q": noPermission,
	"is awaited by AutoScaler %q":     noPermission,
	"ScaleBinding %q is invalid: %s; delete it (kubectl -n %s delete scalebinding %s), and the operator creates a new one": "the guard and the schema refuse such a binding",
	"the owner of the replica count changed after the decision":                                                            logOnly,
	"reviewing whether %q may take over ScaleBinding %s: %w":                                                               logOnly,
	"the workload cannot be read for warnings":                                                                             logOnly,
}

const (
	bySchema     = "the schema refuses these first"
	transient    = "only occurs while several claims are pending"
	noPermission = "claims.requirePermission is off here"
	needsKind    = "no other kind is enabled here"
	hasOwner     = "the garbage collector removes a workload without its owner"
	logOnly      = "only logged"
)

// The corpus must cover every reachable message from validation, the webhooks and the arbiter.
// Platform rules are excluded because each platform writes its own messages.
func TestEveryMessageOfAdmissionHasAManifest(t *testing.T) {
	corpus := expected(t)
	needed := map[string]bool{}
	for _, file := range []string{
		"scaling/spec/autoscaler.go", "scaling/spec/schedule.go", "scaling/spec/parameters.go", "scaling/spec/profile.go", "scaling/spec/sources.go",
		"scaling/prometheus/template.go", "scaling/prometheus/promql.go",
		"webhook/autoscaler_spec.go", "webhook/claim.go", "webhook/permission.go", "webhook/warnings.go", "webhook/warnings_spec.go", "webhook/warnings_metrics.go",
		"webhook/warnings_target.go", "binding/errors.go",
	} {
		for _, m := range messagesOf(t, filepath.Join("..", "..", filepath.FromSlash(file))) {
			if _, ok := unreachable[m]; ok {
				needed[m] = true
				continue
			}
			assert.True(t, covered(corpus, pattern(m)), "%s: no manifest in test/manifests expects %q", file, m)
		}
	}
	for m := range unreachable {
		assert.True(t, needed[m], "no longer a message: %q", m)
	}
}

// messagesOf returns the string literals of four or more words in a Go file's call arguments,
// composite literals and declarations.
func messagesOf(t *testing.T, path string) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
	require.NoError(t, err)
	var all []string
	ast.Inspect(file, func(n ast.Node) bool {
		var args []ast.Expr
		switch n := n.(type) {
		case *ast.CallExpr:
			args = n.Args
		case *ast.CompositeLit:
			args = n.Elts
		case *ast.ValueSpec:
			args = n.Values
		default:
			return true
		}
		for _, arg := range args {
			literal, ok := arg.(*ast.BasicLit)
			if !ok || literal.Kind != token.STRING {
				continue
			}
			text, err := strconv.Unquote(literal.Value)
			require.NoError(t, err)
			if strings.Count(text, " ") >= 3 {
				all = append(all, text)
			}
		}
		return true
	})
	return all
}

var verb = regexp.MustCompile(`%(\[\d+\])?[a-z]`)

// pattern converts a format string to a regular expression.
func pattern(format string) string {
	var b strings.Builder
	last := 0
	for _, at := range verb.FindAllStringIndex(format, -1) {
		fmt.Fprintf(&b, "%s.*", regexp.QuoteMeta(format[last:at[0]]))
		last = at[1]
	}
	return b.String() + regexp.QuoteMeta(format[last:])
}
