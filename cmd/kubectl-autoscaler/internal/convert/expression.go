package convert

import (
	"cmp"
	"errors"
	"fmt"
	"maps"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser"

	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// operand is a part of a formula as PromQL. A number is always one series without labels. A condition is such a
// series if it is true, and empty if it is false.
type operand struct {
	kind  operandKind
	query string
	// items are those of a list.
	items []operand
	// variables are the names of the triggers that the value depends on.
	variables []string
}

type operandKind int

const (
	number operandKind = iota
	condition
	list
)

// expression translates the numeric part of KEDA's language for formulas (expr-lang.org). After the first error it
// translates nothing more, so that its methods need not return errors.
type expression struct {
	// scope has the triggers, the names of let, and the "#" of a predicate.
	scope map[string]operand
	err   error
	// operators are the ones that were used.
	operators []string
}

var errTooLong = errors.New("its query would be too long")

func translateExpression(text string, variables map[string]operand) (result operand, operators []string, err error) {
	if len(text) > prometheus.MaxTemplateBytes {
		return operand{}, nil, errTooLong
	}
	tree, err := parser.Parse(text)
	if syntax, ok := errors.AsType[*file.Error](err); ok {
		// The parser's own text spans several lines.
		err = fmt.Errorf("it has a syntax error at %d:%d: %s", syntax.Line, syntax.Column+1, syntax.Message)
	}
	if err != nil {
		return operand{}, nil, err
	}
	e := &expression{scope: variables}
	result = e.combine(number, number, "%s", e.translate(tree.Node))
	return result, e.operators, e.err
}

func (e *expression) fail(err error) { e.err = cmp.Or(e.err, err) }

func (e *expression) unsupported(part string) operand {
	e.fail(fmt.Errorf("%q has no translation", part))
	return operand{}
}

// combine puts operands of one kind into a format.
func (e *expression) combine(takes, gives operandKind, format string, operands ...operand) operand {
	result, queries := operand{kind: gives}, make([]any, len(operands))
	for i, o := range operands {
		if o.kind != takes {
			e.fail(errors.New("it mixes numbers with conditions or lists"))
		}
		queries[i], result.variables = o.query, append(result.variables, o.variables...)
	}
	if result.query = fmt.Sprintf(format, queries...); len(result.query) > prometheus.MaxTemplateBytes {
		e.fail(errTooLong)
	}
	if e.err != nil {
		return operand{}
	}
	return result
}

func constant(value float64) operand { return operand{query: fmt.Sprintf("vector(%v)", value)} }

func (e *expression) choose(test, ifTrue, ifFalse operand) operand {
	test = e.combine(condition, number, "%s", test)
	return e.combine(number, number, "(%s and %s or %s)", ifTrue, test, ifFalse)
}

func (e *expression) translate(node ast.Node) operand {
	if e.err != nil {
		return operand{}
	}
	switch n := node.(type) {
	case *ast.IntegerNode:
		return constant(float64(n.Value))
	case *ast.FloatNode:
		return constant(n.Value)
	case *ast.IdentifierNode, *ast.PointerNode:
		if value, known := e.scope[n.String()]; known {
			return value
		}
	case *ast.ArrayNode:
		return operand{kind: list, items: e.translateAll(n.Nodes)}
	case *ast.UnaryNode:
		return e.unary(n)
	case *ast.BinaryNode:
		return e.binary(n)
	case *ast.ConditionalNode:
		return e.choose(e.translate(n.Cond), e.translate(n.Exp1), e.translate(n.Exp2))
	case *ast.VariableDeclaratorNode:
		return e.translateWith(n.Name, e.translate(n.Value), n.Expr)
	case *ast.PredicateNode:
		return e.translate(n.Node)
	case *ast.BuiltinNode:
		return e.call(n)
	}
	return e.unsupported(node.String())
}

func (e *expression) translateAll(nodes []ast.Node) []operand {
	operands := make([]operand, len(nodes))
	for i, node := range nodes {
		operands[i] = e.translate(node)
	}
	return operands
}

// translateWith translates a node in which a name stands for a value.
func (e *expression) translateWith(name string, value operand, node ast.Node) operand {
	outer := e.scope
	defer func() { e.scope = outer }()
	e.scope = maps.Clone(outer)
	e.scope[name] = value
	return e.translate(node)
}

func (e *expression) unary(n *ast.UnaryNode) operand {
	value := e.translate(n.Node)
	switch n.Operator {
	case "not", "!":
		return e.combine(condition, condition, "(vector(1) unless %s)", value)
	case "-":
		e.operators = append(e.operators, "-")
		return e.combine(number, number, "(-%s)", value)
	case "+":
		return value
	}
	return e.unsupported(n.Operator)
}

type operator struct {
	takes, gives operandKind
	promQL       string
}

var binaryOperators = map[string]operator{
	"or": {condition, condition, "or"}, "||": {condition, condition, "or"},
	"and": {condition, condition, "and"}, "&&": {condition, condition, "and"},
	"==": {number, condition, "=="}, "!=": {number, condition, "!="},
	"<": {number, condition, "<"}, "<=": {number, condition, "<="},
	">": {number, condition, ">"}, ">=": {number, condition, ">="},
	"+": {number, number, "+"}, "-": {number, number, "-"},
	"*": {number, number, "*"}, "/": {number, number, "/"}, "%": {number, number, "%%"},
	"**": {number, number, "^"}, "^": {number, number, "^"},
}

func (e *expression) binary(n *ast.BinaryNode) operand {
	if n.Operator == "??" {
		// The right side applies only while a trigger fails, and an AutoScaler then keeps the count.
		e.operators = append(e.operators, n.Operator)
		return e.translate(n.Left)
	}
	op, known := binaryOperators[n.Operator]
	if !known {
		return e.unsupported(n.Operator)
	}
	left, right := e.translate(n.Left), e.translate(n.Right)
	if n.Operator != "/" || len(right.variables) > 0 {
		e.operators = append(e.operators, n.Operator)
	}
	return e.combine(op.takes, op.gives, "(%s "+op.promQL+" %s)", left, right)
}

var (
	functionsOfOne = map[string]string{
		"float": "%s", "abs": "abs(%s)", "ceil": "ceil(%s)", "floor": "floor(%s)",
		"int": "(sgn(%[1]s) * floor(abs(%[1]s)))", "round": "(sgn(%[1]s) * round(abs(%[1]s)))",
	}
	functionsOfMany = map[string]string{
		"max": "clamp_min(%s, scalar(%s))", "min": "clamp_max(%s, scalar(%s))", "sum": "(%s + %s)", "mean": "(%s + %s)",
	}
)

func (e *expression) call(n *ast.BuiltinNode) operand {
	switch {
	case n.Name == "count" && len(n.Arguments) == 2:
		var ones []operand
		for _, item := range e.translate(n.Arguments[0]).items {
			ones = append(ones, e.choose(e.translateWith("#", item, n.Arguments[1]), constant(1), constant(0)))
		}
		return e.fold(n, "(%s + %s)", ones)
	case n.Name == "sum" && len(n.Arguments) > 1: // its second argument is a predicate, not a term
		return e.unsupported(n.String())
	case functionsOfOne[n.Name] != "" && len(n.Arguments) == 1:
		return e.combine(number, number, functionsOfOne[n.Name], e.translate(n.Arguments[0]))
	case functionsOfMany[n.Name] != "":
		return e.aggregate(n)
	}
	return e.unsupported(n.Name)
}

// aggregate translates a function that takes both numbers and lists of numbers.
func (e *expression) aggregate(n *ast.BuiltinNode) operand {
	var values []operand
	for _, argument := range e.translateAll(n.Arguments) {
		if argument.kind == list {
			values = append(values, argument.items...)
		} else {
			values = append(values, argument)
		}
	}
	result := e.fold(n, functionsOfMany[n.Name], values)
	if n.Name == "mean" {
		return e.combine(number, number, "(%s / %s)", result, constant(float64(len(values))))
	}
	return result
}

func (e *expression) fold(call *ast.BuiltinNode, format string, values []operand) operand {
	if len(values) == 0 {
		return e.unsupported(call.String())
	}
	result := values[0]
	for _, value := range values[1:] {
		result = e.combine(number, number, format, result, value)
	}
	return result
}
