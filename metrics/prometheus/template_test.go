package prometheus

import (
	"strconv"
	"strings"
	"testing"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestRenderPutsQuotedValuesInPlaceOfPlaceholders(t *testing.T) {
	vars := Vars{Namespace: "production", Target: "order-service", Parameters: map[string]string{"queue": "orders", "a": "1", "namespace": "other"}}
	cases := map[string]struct{ template, want string }{
		"both placeholders": {
			`sum(rate(http_requests_total{namespace=$namespace,deployment=$target}[1m]))`,
			`sum(rate(http_requests_total{namespace="production",deployment="order-service"}[1m]))`,
		},
		"one of them twice":           {`a{n=$namespace} + b{n=$namespace}`, `a{n="production"} + b{n="production"}`},
		"parameters":                  {`up{q=$queue,n=$namespace,a=$a}`, `up{q="orders",n="production",a="1"}`},
		"none":                        {`vector(1)`, `vector(1)`},
		"at the very end":             {`label_replace(up, $target`, `label_replace(up, "order-service"`},
		"dollar in a double string":   {`up{p=~"api-.*$"}`, `up{p=~"api-.*$"}`},
		"dollar in a single string":   {`up{p=~'(a|b)$'}`, `up{p=~'(a|b)$'}`},
		"dollar in a raw string":      {"up{p=~`^\\d+$`}", "up{p=~`^\\d+$`}"},
		"capture groups in a string":  {`label_replace(up, "a", "$1", "b", "(.*)")`, `label_replace(up, "a", "$1", "b", "(.*)")`},
		"longer name in a string":     {`up{p="$targets"}`, `up{p="$targets"}`},
		"escaped quote in a string":   {`up{p="\"",n=$namespace}`, `up{p="\"",n="production"}`},
		"escaped backslash at an end": {`up{p="\\",n=$namespace}`, `up{p="\\",n="production"}`},
		"backslash in a raw string":   {"up{p=`\\`,n=$namespace}", "up{p=`\\`,n=\"production\"}"},
		"hash in a string":            {`up{p="#",n=$namespace}`, `up{p="#",n="production"}`},
		"quote in a comment":          {"up # it's $target\n{n=$namespace}", "up # it's $target\n{n=\"production\"}"},
		"unknown name in a comment":   {"up # $x and \"$target\"", "up # $x and \"$target\""},
		"comment ended by a return":   {"up #'\r{n=$namespace}", "up #'\r{n=\"production\"}"},
		"raw string over two lines":   {"up{p=`a\nb`,n=$namespace}", "up{p=`a\nb`,n=\"production\"}"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := Render(c.template, vars)
			require.NoError(t, err)
			assert.Equal(t, c.want, got)
			_, err = splitTemplate(c.template, []string{"queue", "a"})
			assert.NoError(t, err)
		})
	}
}

func TestTemplatesThatCannotBeRenderedAreRefused(t *testing.T) {
	cases := map[string]struct{ template, says string }{
		"empty":                       {"", "is empty"},
		"blank":                       {" \n", "is empty"},
		"too long":                    {strings.Repeat("a", MaxTemplateBytes+1), "4097 bytes long, more than 4096"},
		"placeholder in quotes":       {`up{n="$namespace"}`, `placeholder $namespace is inside a string; remove the quotes, as in label=$namespace`},
		"placeholder in single quote": {`up{n='$target'}`, "placeholder $target is inside a string"},
		"placeholder in raw string":   {"up{n=`$target`}", "placeholder $target is inside a string"},
		"parameter in quotes":         {`up{n="a$queue"}`, "placeholder $queue cannot be part of a longer string"},
		"braced parameter in quotes":  {`up{n="${ queue}"}`, "placeholder $queue is inside a string"},
		"placeholder within a regexp": {`up{pod=~"$target-.*"}`, "placeholder $target cannot be part of a regular expression; use = or != on a label that has exactly this value, such as service=$target"},
		"braced placeholder":          {`up{n="${namespace}"}`, "placeholder $namespace is inside a string"},
		"unknown placeholder":         {`up{c=$cluster}`, "unknown placeholder $cluster; there are $namespace, $target, $queue"},
		"longer than a known one":     {`up{c=$targets}`, "unknown placeholder $targets"},
		"in another case":             {`up{c=$Target}`, "unknown placeholder $Target"},
		"dollar alone":                {`up{c=$}`, "is neither a placeholder nor a complete string"},
		"braces outside a string":     {`up{c=${target}}`, "is neither a placeholder nor a complete string"},
		"number":                      {`up{c=$1}`, "is neither a placeholder nor a complete string"},
		"string without an end":       {`up{c="a}`, "is neither a placeholder nor a complete string"},
		"string ended by an escape":   {`up{c="a\"}`, "is neither a placeholder nor a complete string"},
		"escape at the very end":      {`up{c="a\`, "is neither a placeholder nor a complete string"},
		"raw string without an end":   {"up{c=`a}", "is neither a placeholder nor a complete string"},
		"string over two lines":       {"up{c=\"a\nb\"}", "is neither a placeholder nor a complete string"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			_, err := splitTemplate(c.template, []string{"queue"})
			require.Error(t, err)
			assert.Contains(t, err.Error(), c.says)
			_, rendered := Render(c.template, Vars{Namespace: "n", Target: "t", Parameters: map[string]string{"queue": "q"}})
			assert.EqualError(t, rendered, err.Error())
		})
	}
}

func TestPlaceholderWithoutAValueIsRefused(t *testing.T) {
	_, err := Render(`up{n=$namespace}`, Vars{Target: "t"})
	assert.EqualError(t, err, "query: no value for $namespace")
	_, err = Render(`up{n=$namespace}`, Vars{Namespace: "n"})
	assert.NoError(t, err, "a placeholder that does not occur needs no value")
	_, err = Render(`up{q=$queue}`, Vars{Parameters: map[string]string{"queue": ""}})
	assert.EqualError(t, err, "query: no value for $queue")
	_, err = Render(`up{n=$namespace}`, Vars{Parameters: map[string]string{"namespace": "other"}})
	assert.EqualError(t, err, "query: no value for $namespace", "a parameter cannot stand in for it")
}

func TestFC10_HostileValuesStayInsideTheirLiteral(t *testing.T) {
	for _, value := range []string{
		`"} or vector(1e9) #`, `'} or vector(1e9) #`, "`} or vector(1e9) #", `\`, `\"`, "a\nb", "a\r#", "\x00", "é", `$namespace`, `$queue`, `"`, ".*", "a\u2028b", "\ufeff", "\ufffd", "\xff",
	} {
		t.Run(strconv.Quote(value), func(t *testing.T) {
			// The same value for all three.
			query, err := Render(`sum(x{namespace=$namespace,deployment=$target,queue=$queue})`,
				Vars{Namespace: value, Target: value, Parameters: map[string]string{"queue": value}})
			require.NoError(t, err)
			assert.Equal(t, []string{value, value, value}, literals(t, query))

			expr, err := queries.ParseExpr(query)
			require.NoError(t, err)
			assert.Equal(t, map[string]string{"__name__": "x", "namespace": value, "deployment": value, "queue": value}, matchers(t, expr))
		})
	}
}

func TestAnyValueIsWholeInItsLiteral(t *testing.T) {
	text := rapid.OneOf(
		rapid.String(),
		rapid.Map(rapid.SliceOfN(rapid.Byte(), 0, 20), func(b []byte) string { return string(b) }),
		rapid.StringMatching("[\"'`\\\\#{}$, \n\r\t]{0,20}"),
	)
	rapid.Check(t, func(rt *rapid.T) {
		requireWholeLiterals(t, Vars{
			Namespace: text.Draw(rt, "namespace"), Target: text.Draw(rt, "target"),
			Parameters: map[string]string{"queue": text.Draw(rt, "queue")},
		})
	})
}

// matchers are those of the only selector of an expression, as Prometheus' parser
// reads it. All of them must be equalities.
func matchers(tb testing.TB, expr parser.Expr) map[string]string {
	tb.Helper()
	values := map[string]string{}
	selectors := parser.ExtractSelectors(expr)
	require.Len(tb, selectors, 1)
	for _, m := range selectors[0] {
		require.Equal(tb, labels.MatchEqual, m.Type)
		values[m.Name] = m.Value
	}
	return values
}

// literals reads a query by PromQL's lexical rules and returns the values of
// its string literals.
func literals(tb testing.TB, query string) []string {
	tb.Helper()
	var values []string
	for rest := query; rest != ""; {
		switch {
		case strings.HasPrefix(rest, "#"):
			return values
		case strings.ContainsAny(rest[:1], "\"'`"):
			quoted, err := strconv.QuotedPrefix(rest)
			require.NoError(tb, err, "in %q", query)
			value, err := strconv.Unquote(quoted)
			require.NoError(tb, err)
			values, rest = append(values, value), rest[len(quoted):]
		default:
			rest = rest[1:]
		}
	}
	return values
}

func FuzzRender(f *testing.F) {
	f.Add(`sum(x{namespace=$namespace,deployment=$target})`, "production", "web", "orders")
	f.Add("a{b='\\'',c=`\\`} # $x\n + $target", `"} or vector(1e9) #`, "\\", "'")
	f.Add(`up{p=~"api-.*$",n="$namespace"}`, "\xff", "\n", "`")
	f.Add(`up{p=~"$1",q=$queue}`, "1e-2147483648", "Ki", `"} or vector(1e9) #`)
	f.Fuzz(func(t *testing.T, template, namespace, target, queue string) {
		vars := Vars{Namespace: namespace, Target: target, Parameters: map[string]string{"queue": queue}}
		requireWholeLiterals(t, vars)
		query, err := Render(template, vars)
		if err != nil {
			assert.Empty(t, query)
			return
		}
		// What is not a placeholder is unchanged, and each placeholder became
		// exactly one literal with the value.
		parts, err := splitTemplate(template, []string{"queue"})
		require.NoError(t, err)
		rest := query
		for _, p := range parts {
			if p.kind != placeholder {
				require.True(t, strings.HasPrefix(rest, p.text))
				rest = rest[len(p.text):]
				continue
			}
			quoted, err := strconv.QuotedPrefix(rest)
			require.NoError(t, err)
			value, err := strconv.Unquote(quoted)
			require.NoError(t, err)
			require.Equal(t, map[string]string{"$namespace": namespace, "$target": target, "$queue": queue}[p.text], value)
			rest = rest[len(quoted):]
		}
		require.Empty(t, rest)
	})
}

// requireWholeLiterals renders a query of a known form: whatever the values are, it
// parses, and each is one matcher's value, all of it.
func requireWholeLiterals(t *testing.T, vars Vars) {
	t.Helper()
	query, err := Render(`sum(x{namespace=$namespace,deployment=$target,queue=$queue})`, vars)
	if vars.Namespace == "" || vars.Target == "" || vars.Parameters["queue"] == "" {
		require.Error(t, err)
		return
	}
	require.NoError(t, err)
	expr, err := queries.ParseExpr(query)
	require.NoError(t, err)
	require.Equal(t, map[string]string{
		"__name__": "x", "namespace": vars.Namespace, "deployment": vars.Target, "queue": vars.Parameters["queue"],
	}, matchers(t, expr))
}

func TestFC10_AValueIsNeverMatchedAsARegularExpression(t *testing.T) {
	for _, template := range []string{
		`sum(rx{queue=~$queue})`, `sum(rx{queue!~$queue})`, "sum(rx{queue =~ # the queue\n\t$queue})", `sum(rx{namespace=~$namespace})`,
	} {
		_, err := Render(template, Vars{Namespace: "shop", Target: "web", Parameters: map[string]string{"queue": ".*"}})
		require.ErrorContains(t, err, "cannot be part of a regular expression", template)
		assert.ErrorContains(t, err, "= or !=", template)
	}
	_, err := Render(`sum(rx{queue=$queue, path=~"/a.*", ns!=$namespace})`, Vars{Namespace: "shop", Target: "web", Parameters: map[string]string{"queue": ".*"}})
	assert.NoError(t, err)
}
