package prometheus

import (
	"regexp"
	"slices"
	"strings"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
)

// UnscopedSelector returns the first selector of a template that has $target and is not confined to one namespace.
// It also selects the series of other teams' workloads of that name. A template that does not parse has none.
func UnscopedSelector(template string, parameters []string) (selector string, found bool) {
	c := queryCheck{limits: QueryLimits{Parameters: parameters}}
	if c.render(template) != nil {
		return "", false
	}
	expr, err := queries.ParseExpr(c.query)
	if err != nil {
		return "", false
	}
	parser.Inspect(expr, func(node parser.Node, _ []parser.Node) error {
		if s, isSelector := node.(*parser.VectorSelector); isSelector && !found && isUnscoped(s) {
			selector = c.quote(s.PositionRange())
			found = true
		}
		return nil
	})
	return selector, found
}

func isUnscoped(s *parser.VectorSelector) bool {
	hasTarget := slices.ContainsFunc(s.LabelMatchers, func(m *labels.Matcher) bool { return m.Value == "$target" })
	return hasTarget && !slices.ContainsFunc(s.LabelMatchers, confinesToNamespace)
}

// namespaceLabel matches names such as exported_namespace, k8s.namespace.name and kube_ns.
var namespaceLabel = regexp.MustCompile(`(?i)namespace|(^|[_.])ns($|[_.])`)

// confinesToNamespace does not count other placeholders, because the AutoScaler's author chooses their values.
func confinesToNamespace(m *labels.Matcher) bool {
	isLiteral := m.Value != "" && !strings.HasPrefix(m.Value, "$")
	return m.Type == labels.MatchEqual && (m.Value == "$namespace" || (isLiteral && namespaceLabel.MatchString(m.Name)))
}
