package prometheus

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/prometheus/prometheus/promql/parser/posrange"
)

// QueryLimits bound what a query template may ask for.
type QueryLimits struct {
	// MaxRange is how far a selector may look back: the sum of its range, its offset, and
	// those of the subqueries around it. 0 is no limit.
	MaxRange time.Duration
	// RequireNamespaceMatcher requires namespace=$namespace in every selector. A scraped
	// program can choose other labels, such as exported_namespace.
	RequireNamespaceMatcher bool
	// Parameters are the names of the placeholders other than $namespace and $target.
	Parameters []string
	// Series are the labels of a result for many targets. Such a query has no placeholders.
	Series SeriesLabels
	// PodLabel is set for a query with one series per pod, and is the label with the pod's name.
	PodLabel string
}

const (
	// maxQueryErrors is how many errors of one query are reported.
	maxQueryErrors = 8
	// maxQuoted is how many bytes of a query an error quotes.
	maxQuoted = 100
	// maxSteps is Prometheus' limit for range queries. It has none for subqueries.
	maxSteps = 11_000
	// maxRepeats bounds the sum of the repetitions in regular expressions. A compiled one has
	// each written out: 4 KiB of x{1000} take a second and 200 MB.
	maxRepeats = 1000
)

// queries parses PromQL with everything that a server can be configured to accept.
var queries = parser.NewParser(parser.Options{EnableExperimentalFunctions: true, EnableBinopFillModifiers: true})

const onlyPromQL = "only PromQL is accepted, so if this is MetricsQL, record it with a recording rule and query the recorded series"

// A query that does not parse may be MetricsQL if it has one of its keywords, a step such as [5i] or
// an "or" between matchers, or if it fails as its additional functions and implicit ranges do.
var (
	metricsQLSyntax = regexp.MustCompile(`(?i)\bwith\s*\(|[\s)}\]](default|if|ifnot|limit)\s|\bkeep_metric_names\b|\[[\d.]+i\]|"\s+or\s+\w+\s*[=!]`)
	metricsQLError  = regexp.MustCompile(`unknown function|expected type range vector|ranges only allowed for vector selectors`)
)

// CheckQuery returns the errors of a query template: misplaced placeholders, or else the errors
// of Prometheus' own parser, or else a wrong type of result and selectors beyond the limits.
func CheckQuery(template string, limits QueryLimits) []error {
	c := queryCheck{limits: limits}
	if err := c.render(template); err != nil {
		return []error{err}
	}
	expr, err := queries.ParseExpr(c.query)
	var parseErrors parser.ParseErrors
	switch {
	case errors.As(err, &parseErrors):
		for i := range parseErrors {
			text := shorten(strings.ReplaceAll(parseErrors[i].Err.Error(), `\"`, ""), maxExcerpt)
			rest := posrange.PositionRange{Start: parseErrors[i].PositionRange.Start, End: posrange.Pos(len(c.query))}
			c.failf("%s, at: %s", text, cmp.Or(c.quote(rest), "the end"))
		}
		if metricsQLSyntax.MatchString(c.query) || metricsQLError.MatchString(err.Error()) {
			c.errs[0] = fmt.Errorf("%w; %s", c.errs[0], onlyPromQL)
		}
	case err != nil:
		c.failf("%w", err)
	default:
		c.result(expr)
		c.walk(expr, 0)
	}
	if extra := len(c.errs) - maxQueryErrors; extra > 0 {
		return append(c.errs[:maxQueryErrors:maxQueryErrors], fmt.Errorf("query: and %d more errors", extra))
	}
	return c.errs
}

// queryCheck collects the errors of a template.
type queryCheck struct {
	limits QueryLimits
	// query is the template with each placeholder in quotes. No other string in it has one.
	query string
	errs  []error
}

func (c *queryCheck) failf(format string, args ...any) {
	c.errs = append(c.errs, fmt.Errorf("query: "+format, args...))
}

func (c *queryCheck) render(template string) error {
	parts, err := splitTemplate(template, c.limits.Parameters)
	if err != nil {
		return err
	}
	var literals strings.Builder
	for _, p := range parts {
		switch {
		case p.kind == literal:
			literals.WriteString(unquote(p.text) + "\n")
		case p.kind == placeholder && !c.limits.Series.single():
			return fmt.Errorf("query: %s has no value in a query for all targets; select all and group by the labels of the target", p.text)
		case p.kind == placeholder:
			p.text = `"` + p.text + `"`
		}
		c.query += p.text
	}
	if err := CheckPattern(literals.String()); err != nil {
		return fmt.Errorf("query: %w", err)
	}
	return nil
}

var quotedPlaceholder = regexp.MustCompile(`"(\$[A-Za-z_]\w*)"`)

// quote returns a part of the template on one line.
func (c *queryCheck) quote(r posrange.PositionRange) string {
	end := min(int(r.End), len(c.query))
	return shorten(quotedPlaceholder.ReplaceAllString(c.query[min(int(r.Start), end):end], "$1"), maxQuoted)
}

var repeat = regexp.MustCompile(`\{(\d+)(?:,(\d*))?\}`)

// CheckPattern refuses regular expressions that would take long to compile.
func CheckPattern(pattern string) error {
	total := 0
	for _, found := range repeat.FindAllStringSubmatch(pattern, -1) {
		for _, digits := range found[1:] {
			n, err := strconv.Atoi(cmp.Or(digits, "0"))
			if total += min(n, maxRepeats+1); err != nil || total > maxRepeats {
				return fmt.Errorf("its repetitions, such as %s, add up to more than %d", shorten(found[0], maxQuoted), maxRepeats)
			}
		}
	}
	return nil
}

// result checks that the query returns one number, or one for each target or pod.
func (c *queryCheck) result(expr parser.Expr) {
	switch expr.Type() {
	case parser.ValueTypeVector, parser.ValueTypeScalar:
	case parser.ValueTypeMatrix:
		c.failf("the result is a range of samples, not one number; put a function around it, such as rate() or max_over_time()")
	default:
		c.failf("the result is a %s, not a number", expr.Type())
	}
	if label := c.limits.PodLabel; label != "" && lacks(unscaled(expr), label) {
		c.failf("the result has no label %q, which names the pod of a series; group by it, as in sum by (%s) (…)", label, label)
	}
	if c.limits.Series.single() {
		return
	}
	for _, label := range []string{c.limits.Series.Namespace, c.limits.Series.Target} {
		if lacks(expr, label) {
			c.failf("the result has no label %q, which names the target of a series; group by it, as in sum by (%s, %s) (…)",
				label, c.limits.Series.Namespace, c.limits.Series.Target)
		}
	}
}

// lacks reports whether no series of the result can have the label, as far as the outermost
// operation shows.
func lacks(expr parser.Expr, label string) bool {
	switch e := expr.(type) {
	case *parser.ParenExpr:
		return lacks(e.Expr, label)
	case *parser.AggregateExpr:
		switch e.Op {
		case parser.TOPK, parser.BOTTOMK, parser.LIMITK, parser.LIMIT_RATIO, parser.COUNT_VALUES:
			return false // these keep labels, or add one
		}
		return slices.Contains(e.Grouping, label) == e.Without
	}
	return expr.Type() == parser.ValueTypeScalar
}

// walk checks selectors and subqueries. around is how far the subqueries around them look back,
// in seconds: no sum of durations overflows a float64.
func (c *queryCheck) walk(node parser.Node, around float64) {
	switch n := node.(type) {
	case *parser.SubqueryExpr:
		around += c.lookBack(n, n.Range, n.OriginalOffset, n.Timestamp, n.RangeExpr, n.StepExpr, n.OriginalOffsetExpr)
		if n.Step > 0 && n.Range/n.Step > maxSteps {
			c.failf("subquery %s has %d steps, more than %d; make the step longer or the range shorter",
				c.quote(n.PositionRange()), n.Range/n.Step, maxSteps)
		}
	case *parser.MatrixSelector:
		if s, ok := n.VectorSelector.(*parser.VectorSelector); ok {
			c.selector(n, s, around+c.lookBack(n, n.Range, s.OriginalOffset, s.Timestamp, n.RangeExpr, s.OriginalOffsetExpr))
		}
		return
	case *parser.VectorSelector:
		c.selector(n, n, around+c.lookBack(n, noRange, n.OriginalOffset, n.Timestamp, n.OriginalOffsetExpr))
		return
	}
	for child := range parser.ChildrenIter(node) {
		c.walk(child, around)
	}
}

// noRange is the range of a selector without one.
const noRange time.Duration = -1

// lookBack returns the seconds of a range and an offset, 0 where they cannot be used.
func (c *queryCheck) lookBack(n parser.Node, length, offset time.Duration, fixed *int64, computed ...*parser.DurationExpr) float64 {
	text := c.quote(n.PositionRange())
	switch {
	case slices.ContainsFunc(computed, func(d *parser.DurationExpr) bool { return d != nil }):
		c.failf("%s has a computed duration, which most servers do not support; write it out, as in [5m] or offset 1h", text)
	case length == 0, length < noRange, offset == math.MinInt64:
		c.failf("%s has a range or offset that is not a usable duration", text)
	case offset < 0:
		c.failf("%s has a negative offset, but there are no samples of the future", text)
	case fixed != nil:
		c.failf("%s is fixed to one time by @, so it never shows the load now; use offset", text)
	default:
		return max(length, 0).Seconds() + offset.Seconds()
	}
	return 0
}

func (c *queryCheck) selector(n parser.Node, s *parser.VectorSelector, back float64) {
	text := c.quote(n.PositionRange())
	if limit := c.limits.MaxRange.Seconds(); limit > 0 && back > limit {
		c.failf("selector %s looks back %s s with its offset and subqueries; maxRangeSeconds allows %s s", text, decimal(back), decimal(limit))
	}
	if c.limits.RequireNamespaceMatcher && !slices.ContainsFunc(s.LabelMatchers, isNamespaceMatcher) {
		c.failf("selector %s lacks namespace=$namespace, which requireNamespaceMatcher requires", text)
	}
}

func isNamespaceMatcher(m *labels.Matcher) bool {
	return m.Type == labels.MatchEqual && m.Name == "namespace" && m.Value == "$namespace"
}

func decimal(seconds float64) string { return strconv.FormatFloat(seconds, 'f', -1, 64) }

// PodCountQuery returns the query for the number of pods whose average is the outermost operation
// of a rendered query, and nothing where that is no average. Its result is empty where the series
// have no label "pod".
func PodCountQuery(query string) string {
	expr, err := queries.ParseExpr(query)
	if err != nil {
		return ""
	}
	average, ok := unscaled(expr).(*parser.AggregateExpr)
	if !ok || average.Op != parser.AVG || average.Without || slices.ContainsFunc(average.Grouping, needsQuotes) {
		return ""
	}
	at, by := average.Expr.PositionRange(), average.Grouping
	// vector(0) has no labels, so it removes the series without a pod.
	return fmt.Sprintf("count by (%s) (count by (%s) (%s) unless on (pod) vector(0))",
		strings.Join(by, ", "), strings.Join(append(slices.Clone(by), "pod"), ", "), query[at.Start:at.End])
}

// unscaled removes the parentheses and constant factors around an expression, as in 100 * avg(…).
func unscaled(expr parser.Expr) parser.Expr {
	switch e := expr.(type) {
	case *parser.ParenExpr:
		return unscaled(e.Expr)
	case *parser.BinaryExpr:
		if e.Op == parser.MUL && e.LHS.Type() == parser.ValueTypeScalar {
			return unscaled(e.RHS)
		}
		if (e.Op == parser.MUL || e.Op == parser.DIV) && e.RHS.Type() == parser.ValueTypeScalar {
			return unscaled(e.LHS)
		}
	}
	return expr
}

// needsQuotes reports whether only newer servers accept a label's name.
func needsQuotes(label string) bool { return !model.LegacyValidation.IsValidLabelName(label) }
