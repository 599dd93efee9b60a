package rules

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/lru"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/expr"
)

// Action for a violated rule.
type Action string

// Actions.
const (
	// Deny refuses the AutoScaler.
	Deny Action = "Deny"
	// Warn admits it with a warning.
	Warn Action = "Warn"
)

const (
	maxRules        = 50
	maxMessageBytes = 1024
	defaultField    = "spec"
)

var fieldPath = regexp.MustCompile(`^(spec|metadata)(\.[a-zA-Z][a-zA-Z0-9]*|\[[a-zA-Z0-9./_-]+\])*$`)

// Config is a rule in the operator's configuration.
type Config struct {
	// Name is a DNS label, and unique.
	Name   string `yaml:"name"`
	Action Action `yaml:"action"`
	// Expression is true for what is allowed.
	Expression string `yaml:"expression"`
	// Message says what is wrong and what to do. With MessageExpression it is used if that fails.
	Message           string `yaml:"message"`
	MessageExpression string `yaml:"messageExpression"`
	// Field is the path in the error, such as spec.maxReplicas; default: spec.
	Field string `yaml:"field"`
}

type rule struct {
	Config
	index   int // in the configuration
	allowed *expr.Program
	message *expr.Program // nil without a MessageExpression
}

// New compiles the rules. The error has every mistake, including fields that no AutoScaler has.
func New(configs []Config, defaults v1alpha1.Defaults) (*Set, error) {
	if len(configs) > maxRules {
		return nil, fmt.Errorf("rules: there are %d, the maximum is %d", len(configs), maxRules)
	}
	var errs []error
	set := &Set{defaults: defaults, maps: lru.New(maxMaps), timeout: Timeout}
	seen := map[string]int{}
	for i, c := range configs {
		r, err := compile(i, c)
		if first, ok := seen[c.Name]; ok && c.Name != "" {
			err = errors.Join(fmt.Errorf("name: is already used by rules[%d]", first), err)
		} else {
			seen[c.Name] = i
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("rules[%d] %q: %w", i, c.Name, err))
			continue
		}
		set.rules = append(set.rules, r)
	}
	if len(errs) == 0 {
		errs = set.evaluateExample()
	}
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	return set, nil
}

func compile(index int, c Config) (*rule, error) {
	var errs []error
	refuse := func(wrong bool, format string, args ...any) {
		if wrong {
			errs = append(errs, fmt.Errorf(format, args...))
		}
	}
	c.Field = cmp.Or(c.Field, defaultField)
	problems := validation.IsDNS1123Label(c.Name)
	refuse(len(problems) > 0, "name: %s", strings.Join(problems, "; "))
	refuse(c.Action != Deny && c.Action != Warn, "action: is %q, must be %s or %s", c.Action, Deny, Warn)
	refuse(!fieldPath.MatchString(c.Field), "field: is %q, must be a path in spec or metadata, such as spec.maxReplicas", c.Field)
	refuse(strings.TrimSpace(c.Message) == "" && c.MessageExpression == "", "message: a message or a messageExpression is required")
	refuse(len(c.Message) > maxMessageBytes, "message: has %d bytes, the maximum is %d", len(c.Message), maxMessageBytes)
	r := &rule{Config: c, index: index}
	var err error
	r.allowed, err = expr.Compile(c.Expression, expr.Bool, variables...)
	refuse(err != nil, "expression: %w", err)
	if c.MessageExpression != "" {
		r.message, err = expr.Compile(c.MessageExpression, expr.String, variables...)
		refuse(err != nil, "messageExpression: %w", err)
	}
	return r, errors.Join(errs...)
}

var variables = []string{VariableObject, VariableOldObject, VariableNamespace, VariableRequest, VariableOthers}

func (r *rule) uses(variable string) bool {
	return r.allowed.Uses(variable) || r.message != nil && r.message.Uses(variable)
}

// check returns the message of a violated rule, or "".
func (r *rule) check(ctx context.Context, vars map[string]any) string {
	allowed, err := r.allowed.Eval(ctx, vars)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Sprintf("platform rule %q was not evaluated within the %s for all rules; try again, or ask its administrator to simplify the rules", r.Name, Timeout)
	case errors.Is(err, context.Canceled):
		return fmt.Sprintf("platform rule %q was not evaluated, because the request was canceled", r.Name)
	case err != nil:
		return fmt.Sprintf("platform rule %q could not be evaluated; ask its administrator to correct it: %v", r.Name, err)
	case allowed.(bool):
		return ""
	}
	return fmt.Sprintf("platform rule %q: %s", r.Name, r.explain(ctx, vars))
}

func (r *rule) explain(ctx context.Context, vars map[string]any) string {
	message := r.Message
	if r.message != nil {
		value, err := r.message.Eval(ctx, vars)
		if text, _ := value.(string); strings.TrimSpace(text) != "" {
			message = text
		} else if message == "" {
			message = fmt.Sprintf("is violated (its messageExpression failed: %v)", err)
		}
	}
	return strings.Join(strings.Fields(message), " ")
}

// readsNoChange reports whether an update changes nothing that the rule reads of the object.
func (r *rule) readsNoChange(vars map[string]any) bool {
	if r.allowed.Uses(VariableOldObject) || r.allowed.Uses(VariableRequest) {
		return false
	}
	for _, read := range r.allowed.Reads(VariableObject) {
		if !reflect.DeepEqual(valueAt(vars[VariableObject], read.Path), valueAt(vars[VariableOldObject], read.Path)) {
			return false
		}
	}
	return true
}

func valueAt(value any, path []string) any {
	for _, key := range path {
		fields, ok := value.(map[string]any)
		if !ok {
			return value
		}
		value = fields[key]
	}
	return value
}
