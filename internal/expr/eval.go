package expr

import (
	"context"
	"errors"
	"fmt"
	"time"
	"unicode/utf8"

	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/common/types/traits"
	"github.com/google/cel-go/interpreter"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
)

const (
	// MaxStringBytes is the greatest length of a string in a result: that of a message expression
	// in the API server.
	MaxStringBytes = celconfig.MaxEvaluatedMessageExpressionSizeBytes
	// MaxValues is the number of values in a List, also those inside other lists and maps.
	MaxValues = 1000
	// Timeout bounds one evaluation in addition to its cost: a unit of cost takes longer in a
	// loop over a long list.
	Timeout = 3 * time.Second
)

// Eval evaluates the expression. Variables have values as JSON decodes them: nil, bool, int64,
// float64, string, []any, map[string]any. So has the result.
func (p *Program) Eval(ctx context.Context, vars map[string]any) (any, error) {
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("the evaluation was stopped: %w", err)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, Timeout, fmt.Errorf("it took longer than %s: %w", Timeout, context.DeadlineExceeded))
	defer cancel()
	value, _, err := p.program.ContextEval(ctx, vars)
	var canceled interpreter.EvalCancelledError
	switch {
	case errors.As(err, &canceled) && canceled.Cause == interpreter.CostLimitExceeded:
		return nil, fmt.Errorf("the evaluation costs more than the limit of %d units; use fewer or smaller values", CostLimit)
	case errors.Is(err, interpreter.InterruptError{}):
		return nil, fmt.Errorf("the evaluation was stopped: %w", context.Cause(ctx))
	case err != nil:
		return nil, err
	case value.Type().TypeName() != p.result.TypeName():
		return nil, &TypeError{Want: p.result, Got: value.Type().TypeName()}
	}
	count := -1 // the result itself is not counted
	return native(value, &count)
}

// TypeError is an expression with a result of a wrong type.
type TypeError struct {
	Want Result
	// Got is CEL's name of the type.
	Got string
}

// Error implements error.
func (e *TypeError) Error() string {
	return fmt.Sprintf("the expression must return a %s, not a %s", e.Want.TypeName(), e.Got)
}

func text(value ref.Val) (string, error) {
	s, ok := value.Value().(string)
	switch {
	case !ok:
		return "", fmt.Errorf("the result has a string that holds a %T", value.Value())
	case len(s) > MaxStringBytes:
		return "", fmt.Errorf("the result has a string of %d bytes, more than %d", len(s), MaxStringBytes)
	case !utf8.ValidString(s):
		return "", errors.New("the result has a string that is not valid UTF-8")
	}
	return s, nil
}

func list(value ref.Val, count *int) ([]any, error) {
	out := []any{}
	for it := value.(traits.Lister).Iterator(); it.HasNext() == types.True; {
		item, err := native(it.Next(), count)
		if err != nil {
			return nil, err
		}
		out = append(out, item)
	}
	return out, nil
}

func object(value ref.Val, count *int) (map[string]any, error) {
	mapper := value.(traits.Mapper)
	out := map[string]any{}
	for it := mapper.Iterator(); it.HasNext() == types.True; {
		key := it.Next()
		if key.Type() != types.StringType {
			return nil, fmt.Errorf("the result has a map with a key of type %s; keys must be strings", key.Type().TypeName())
		}
		name, err := text(key)
		if err != nil {
			return nil, err
		}
		if out[name], err = native(mapper.Get(key), count); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// native converts a CEL value. count is the number of values so far, also in nested lists.
func native(value ref.Val, count *int) (any, error) {
	*count++
	if *count > MaxValues {
		return nil, fmt.Errorf("the result has more than %d values", MaxValues)
	}
	switch value.Type() {
	case types.NullType:
		return nil, nil
	case types.StringType:
		return text(value)
	case types.BoolType, types.IntType, types.UintType, types.DoubleType:
		return value.Value(), nil
	case types.ListType:
		return list(value, count)
	case types.MapType:
		return object(value, count)
	}
	return nil, fmt.Errorf("the result has a %s; values must be strings, numbers, bools, null, lists or maps", value.Type().TypeName())
}
