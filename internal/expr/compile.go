package expr

import (
	"errors"
	"fmt"
	"strings"

	"github.com/google/cel-go/cel"
	celast "github.com/google/cel-go/common/ast"
	"k8s.io/apimachinery/pkg/util/version"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/cel/environment"
)

const (
	// MaxSourceBytes is the greatest length of an expression.
	MaxSourceBytes = 16 * 1024
	// CostLimit bounds one evaluation, in CEL's cost units. It is the API server's limit of one
	// call, meant to be about 0.1 s.
	CostLimit = celconfig.PerCallLimit

	maxIssues = 5 // compile errors that are reported
)

// apiServer is the version whose dialect is used: that of k8s.io/apiserver in go.mod.
var apiServer = version.MajorMinor(1, 37)

// Result is the type that an expression must have.
type Result = *cel.Type

// Types of results.
var (
	Bool   Result = cel.BoolType              // a Go bool
	String Result = cel.StringType            // a Go string of at most MaxStringBytes
	List   Result = cel.ListType(cel.DynType) // a Go []any of at most MaxValues values
)

// Program is a compiled expression.
type Program struct {
	program cel.Program
	ast     *celast.AST
	result  Result
}

// Compile parses and checks an expression over the given variables, all of type dyn. The type of
// an expression over these may be known only when it is evaluated. Errors have their line and
// column, both from 1.
func Compile(source string, result Result, variables ...string) (*Program, error) {
	switch {
	case strings.TrimSpace(source) == "":
		return nil, errors.New("the expression is empty")
	case len(source) > MaxSourceBytes:
		return nil, fmt.Errorf("the expression has %d bytes, more than %d", len(source), MaxSourceBytes)
	}
	options := make([]cel.EnvOption, len(variables))
	for i, name := range variables {
		options[i] = cel.Variable(name, cel.DynType)
	}
	// The environment for stored expressions goes on accepting what it accepted once.
	env, err := environment.MustBaseEnvSet(apiServer).StoredExpressionsEnv().Extend(options...)
	if err != nil {
		return nil, err
	}
	checked, issues := env.Compile(source)
	if all := issues.Errors(); len(all) > 0 {
		var errs []error
		for _, issue := range all[:min(len(all), maxIssues)] {
			errs = append(errs, fmt.Errorf("at %d:%d: %s", issue.Location.Line(), issue.Location.Column()+1, issue.Message))
		}
		return nil, errors.Join(errs...)
	}
	if got := checked.OutputType(); got.Kind() != result.Kind() && got.Kind() != cel.DynKind && got.Kind() != cel.AnyKind {
		return nil, &TypeError{Want: result, Got: cel.FormatCELType(got)}
	}
	program, err := env.Program(checked, cel.CostLimit(CostLimit), cel.InterruptCheckFrequency(celconfig.CheckFrequency))
	if err != nil {
		return nil, fmt.Errorf("the expression cannot be prepared: %w", err)
	}
	return &Program{program: program, ast: checked.NativeRep(), result: result}, nil
}
