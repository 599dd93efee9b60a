package prometheus

import (
	"time"

	"github.com/prometheus/prometheus/promql/parser"
)

// rate is a call of rate or increase, whose value is too low unless its whole range has samples.
type rate struct {
	length time.Duration
	// offset includes those of the subqueries around it, and repeatedFor is the sum of their ranges.
	offset, repeatedFor time.Duration
}

// findRates returns the rates in a rendered query. There are none if it is not PromQL.
func findRates(query string) (rates []rate) {
	expr, err := queries.ParseExpr(query)
	if err != nil {
		return nil
	}
	parser.Inspect(expr, func(node parser.Node, ancestors []parser.Node) error {
		call, isCall := node.(*parser.Call)
		if !isCall || (call.Func.Name != "rate" && call.Func.Name != "increase") {
			return nil
		}
		r := rateOver(call.Args[0])
		for _, ancestor := range ancestors {
			if subquery, isSubquery := ancestor.(*parser.SubqueryExpr); isSubquery {
				r.offset += subquery.OriginalOffset
				r.repeatedFor += subquery.Range
			}
		}
		rates = append(rates, r)
		return nil
	})
	return rates
}

// rateOver returns the range and the offset of a rate's argument.
func rateOver(argument parser.Expr) (r rate) {
	switch a := argument.(type) {
	case *parser.ParenExpr:
		return rateOver(a.Expr)
	case *parser.SubqueryExpr:
		return rate{length: a.Range, offset: a.OriginalOffset}
	case *parser.MatrixSelector:
		r.length = a.Range
		if selector, ok := a.VectorSelector.(*parser.VectorSelector); ok {
			r.offset = selector.OriginalOffset
		}
	}
	return r
}

// RateRange returns the longest range of a rate or an increase in a rendered query. For that long after its series
// begin, the query's value is too low. The result is 0 if there is no such function, or if the query is not PromQL.
func RateRange(query string) (longest time.Duration) {
	for _, r := range findRates(query) {
		longest = max(longest, r.length)
	}
	return longest
}
