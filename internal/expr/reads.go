package expr

import (
	"cmp"
	"slices"

	celast "github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/operators"
	"github.com/google/cel-go/common/types"
)

// Element stands for any element of a list in a path.
const Element = "[]"

// Read is one place where an expression reads a variable.
type Read struct {
	// Path has the names of the fields from the variable on. It ends where the expression uses a
	// value as a whole.
	Path []string
	// Line and Column are counted from 1.
	Line, Column int
}

// Uses reports whether the expression reads a variable.
func (p *Program) Uses(variable string) bool { return len(p.Reads(variable)) > 0 }

// Reads returns the places where the expression reads a variable, in their order, also those in
// loops over its lists. Two values that are equal at every path lead to the same result.
func (p *Program) Reads(variable string) []Read {
	var reads []Read
	for _, node := range celast.MatchDescendants(celast.NavigateAST(p.ast), celast.AllMatcher()) {
		path, ok := pathOf(node, variable)
		if parent, inner := node.Parent(); inner && ok {
			operand, _, selects := selection(parent)
			ok = !selects || operand.ID() != node.ID() // the parent has the longer path
		}
		if ok {
			at := p.ast.SourceInfo().GetStartLocation(node.ID())
			reads = append(reads, Read{Path: path, Line: at.Line(), Column: at.Column() + 1})
		}
	}
	slices.SortStableFunc(reads, func(a, b Read) int {
		return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column))
	})
	return reads
}

// pathOf returns the path of an expression that selects a value of the variable.
func pathOf(e celast.NavigableExpr, variable string) ([]string, bool) {
	if e.Kind() == celast.IdentKind {
		return origin(e, variable)
	}
	operand, field, ok := selection(e)
	if !ok {
		return nil, false
	}
	path, ok := pathOf(operand, variable)
	return append(path, field), ok
}

// selection returns the parts of operand.a, operand.?a, operand['a'], operand[?'a'], operand[0] and
// has(operand.a).
func selection(e celast.NavigableExpr) (operand celast.NavigableExpr, field string, ok bool) {
	switch e.Kind() {
	case celast.SelectKind:
		return e.AsSelect().Operand().(celast.NavigableExpr), e.AsSelect().FieldName(), true
	case celast.CallKind:
		call := e.AsCall()
		if !slices.Contains([]string{operators.Index, operators.OptIndex, operators.OptSelect}, call.FunctionName()) ||
			call.Args()[1].Kind() != celast.LiteralKind {
			return nil, "", false
		}
		name, named := call.Args()[1].AsLiteral().(types.String)
		if !named {
			name = Element
		}
		return call.Args()[0].(celast.NavigableExpr), string(name), true
	}
	return nil, "", false
}

// origin returns the path of a name: the variable itself, or an element of the list that a loop
// around it goes over.
func origin(ident celast.NavigableExpr, variable string) ([]string, bool) {
	name := ident.AsIdent()
	for node := ident; ; {
		parent, ok := node.Parent()
		if !ok {
			return nil, name == variable
		}
		if parent.Kind() == celast.ComprehensionKind {
			loop := parent.AsComprehension()
			list := loop.IterRange().(celast.NavigableExpr)
			element := cmp.Or(loop.IterVar2(), loop.IterVar())
			switch {
			case list.ID() == node.ID():
			case name == element:
				path, ok := pathOf(list, variable)
				return append(path, Element), ok
			case name == loop.IterVar(), name == loop.AccuVar():
				return nil, false
			}
		}
		node = parent
	}
}
