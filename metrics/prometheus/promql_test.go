package prometheus

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// texts gives what CheckQuery says, without the prefix that all of it has.
func texts(t require.TestingT, errs []error) []string {
	var all []string
	for _, err := range errs {
		text, ok := strings.CutPrefix(err.Error(), "query: ")
		require.True(t, ok, "%v", err)
		all = append(all, text)
	}
	return all
}

func TestQueriesThatGiveANumberAreAccepted(t *testing.T) {
	for name, query := range map[string]string{
		"the usual one":                        `sum(rate(http_requests_total{namespace=$namespace,deployment=$target}[1m]))`,
		"no series at all":                     `vector(1)`,
		"a scalar":                             `scalar(sum(up))`,
		"a number":                             `1e3`,
		"the time":                             `time()`,
		"a range of exactly the limit":         `sum(rate(up[1h]))`,
		"range and offset within the limit":    `sum(rate(up[30m] offset 30m))`,
		"a subquery within the limit":          `max_over_time(sum(rate(up[30m]))[30m:1m])`,
		"the evaluation's own time":            `sum(rate(up[5m] @ end()))`,
		"an experimental function":             `sum(info(up))`,
		"a fill modifier":                      `sum(a + fill(0) b)`,
		"fallbacks":                            `sum(up) or vector(0)`,
		"a quoted metric name":                 `sum({"http.requests", namespace=$namespace})`,
		"placeholders as ordinary strings":     `sum(label_replace(up, "a", $target, "", ""))`,
		"comments and lines":                   "sum( # it's $target\n  up\n)",
		"a range in milliseconds":              `sum(rate(up[500ms]))`,
		"a range without a unit":               `sum(rate(up[300]))`,
		"an aggregation with a parameter":      `sum(topk(3, up))`,
		"repetitions in a regular expression":  `sum(up{pod=~"web-[a-z0-9]{5,10}"})`,
		"what looks like a repetition of zero": `sum(up{pod=~"x{0}"})`,
	} {
		t.Run(name, func(t *testing.T) {
			assert.Empty(t, CheckQuery(query, QueryLimits{MaxRange: time.Hour}))
		})
	}
}

func TestQueriesThatPrometheusWouldRefuseAreRefusedWithTheirPlace(t *testing.T) {
	for name, tc := range map[string]struct {
		query string
		want  []string
	}{
		"a template's own fault":        {`up{a="$target"}`, []string{"placeholder $target is inside a string; remove the quotes, as in label=$target"}},
		"empty":                         {"", []string{"is empty"}},
		"an open parenthesis":           {`sum(up)) `, []string{`unexpected right parenthesis ')', at: the end`}},
		"a wrong type":                  {`sum(rate(up))`, []string{`expected type range vector in call to function "rate", got instant vector, at: up)); ` + onlyPromQL}},
		"an unknown function":           {`sum(rat(up[1m]))`, []string{`unknown function with name "rat", at: rat(up[1m])); ` + onlyPromQL}},
		"two wrong types, both of them": {`rate(a) + rate(b)`, []string{`expected type range vector in call to function "rate", got instant vector, at: a) + rate(b); ` + onlyPromQL, `expected type range vector in call to function "rate", got instant vector, at: b)`}},
		"a fault after placeholders":    {`up{a=$namespace,b=$target,}}`, []string{`unexpected character: '}', at: }`}},
		"a placeholder where none fits": {`sum(up) $namespace`, []string{"unexpected string \"$namespac\"..., at: $namespace"}},
		"a name out of place":           {`sum(up) $target`, []string{"unexpected string \"$target\", at: $target"}},
		"a fault on a later line":       {"sum(\n  rate(up[5m])\n  +)", []string{`unexpected ")" in aggregation, at: )`, `no arguments for aggregate expression provided, at: sum( rate(up[5m]) +)`}},
		"a bad regular expression":      {`up{a=~"("}`, []string{"error parsing regexp: missing closing ): `(`, at: a=~\"(\"}"}},
		"no matcher that selects":       {`{a=""}`, []string{`vector selector must contain at least one non-empty matcher, at: {a=""}`}},
		"an offset in the wrong place":  {`sum(up) offset 5m`, []string{"offset modifier must be preceded by an instant vector selector or range vector selector or a subquery, at: sum(up) offset 5m"}},
		"a dotted name":                 {`a.b`, []string{`unexpected character: '.', at: .b`}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, texts(t, CheckQuery(tc.query, QueryLimits{MaxRange: time.Hour})))
		})
	}
}

func TestResultsThatAreNoNumberAreRefused(t *testing.T) {
	for query, want := range map[string]string{
		`up[5m]`:              "the result is a range of samples, not one number; put a function around it, such as rate() or max_over_time()",
		`(rate(up[5m])[5m:])`: "the result is a range of samples",
		`"web"`:               "the result is a string, not a number",
		`$namespace`:          "the result is a string, not a number",
	} {
		got := texts(t, CheckQuery(query, QueryLimits{}))
		require.Len(t, got, 1, query)
		assert.Contains(t, got[0], want, query)
	}
}

func TestWhatASelectorLooksBackIsBounded(t *testing.T) {
	for name, tc := range map[string]struct {
		query string
		want  []string
	}{
		"a range": {`sum(rate(up{a=$target}[61m]))`, []string{
			"selector up{a=$target}[61m] looks back 3660 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"an offset":             {`sum(up offset 2h)`, []string{"selector up offset 2h looks back 7200 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"an offset and a range": {`sum(rate(up[1h] offset 1ms))`, []string{"selector up[1h] offset 1ms looks back 3600.001 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"a subquery around a range, and its offset": {`max_over_time(rate(up[30m])[20m:1m] offset 20m)`, []string{
			"selector up[30m] looks back 4200 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"subqueries in subqueries": {`max_over_time(max_over_time(up[31m:])[30m:])`, []string{
			"selector up looks back 3660 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"the evaluation's own time within a subquery": {`max_over_time(rate(up[40m] @ end())[40m:])`, []string{
			"selector up[40m] @ end() looks back 4800 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"a look ahead": {`sum(up offset -5m)`, []string{"up offset -5m has a negative offset, but there are no samples of the future"}},
		"a look ahead, which makes no room": {`sum(rate(up[2h] offset -1h))`, []string{
			"up[2h] offset -1h has a negative offset, but there are no samples of the future"}},
		"a subquery's look ahead": {`max_over_time(up[5m:1m] offset -1m)`, []string{"up[5m:1m] offset -1m has a negative offset, but there are no samples of the future"}},
		"every selector that does": {`sum(rate(a[2h])) + sum(rate(b[5m])) + sum(rate(c[3h]))`, []string{
			"selector a[2h] looks back 7200 s with its offset and subqueries; maxRangeSeconds allows 3600 s",
			"selector c[3h] looks back 10800 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"sums beyond 292 years": {`max_over_time(max_over_time(up[290y:1y])[290y:1y])`, []string{
			"selector up looks back 18290880000 s with its offset and subqueries; maxRangeSeconds allows 3600 s"}},
		"a fixed time":                {`sum(up @ 1700000000)`, []string{"up @ 1700000000 is fixed to one time by @, so it never shows the load now; use offset"}},
		"a fixed time of a subquery":  {`max_over_time(up[5m:1m] @ 0)`, []string{"up[5m:1m] @ 0 is fixed to one time by @, so it never shows the load now; use offset"}},
		"a computed range":            {`rate(up[5m * 2])`, []string{"up[5m * 2] has a computed duration, which most servers do not support; write it out, as in [5m] or offset 1h"}},
		"a range of the query's step": {`rate(up[step()])`, []string{"up[step()] has a computed duration, which most servers do not support; write it out, as in [5m] or offset 1h"}},
		"a computed offset":           {`sum(up offset range())`, []string{"up offset range() has a computed duration, which most servers do not support; write it out, as in [5m] or offset 1h"}},
		"a computed step":             {`max_over_time(up[5m:step()])`, []string{"up[5m:step()] has a computed duration, which most servers do not support; write it out, as in [5m] or offset 1h"}},
		"an offset that is no number": {`sum(up offset NaN)`, []string{"up offset NaN has a range or offset that is not a usable duration"}},
		"a range that rounds to none": {`rate(up[1e-20])`, []string{"up[1e-20] has a range or offset that is not a usable duration"}},
		"a range past time's end":     {`rate(up[9223372036.854775807])`, []string{"up[9223372036.854775807] has a range or offset that is not a usable duration"}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, texts(t, CheckQuery(tc.query, QueryLimits{MaxRange: time.Hour})))
		})
	}
	assert.Empty(t, CheckQuery(`sum(rate(up[52w]))`, QueryLimits{}), "0 is no limit")
}

func TestFC10_EverySelectorMustCarryTheNamespaceWhereThatIsRequired(t *testing.T) {
	const lacks = " lacks namespace=$namespace, which requireNamespaceMatcher requires"
	for name, tc := range map[string]struct {
		query string
		want  []string
	}{
		"carried":                       {`sum(rate(up{namespace=$namespace}[5m]))`, nil},
		"carried beside others":         {`sum(up{namespace!="x", namespace=$namespace, a=~".*"})`, nil},
		"carried under a quoted name":   {`sum(up{"namespace"=$namespace})`, nil},
		"carried in a subquery":         {`max_over_time(sum(up{namespace=$namespace})[5m:])`, nil},
		"nothing is selected":           {`vector(1)`, nil},
		"absent":                        {`sum(up)`, []string{"selector up" + lacks}},
		"absent in one of two":          {`sum(up{namespace=$namespace}) / sum(rate(down[1m]))`, []string{"selector down[1m]" + lacks}},
		"absent in both":                {`a + b`, []string{"selector a" + lacks, "selector b" + lacks}},
		"a literal":                     {`sum(up{namespace="production"})`, []string{`selector up{namespace="production"}` + lacks}},
		"a literal of the sample value": {`sum(up{namespace="$namespace "})`, []string{"placeholder $namespace is inside a string; remove the quotes, as in label=$namespace"}},
		"a regular expression":          {`sum(up{namespace=~".*"})`, []string{`selector up{namespace=~".*"}` + lacks}},
		"an inequality":                 {`sum(up{namespace!=$namespace})`, []string{"selector up{namespace!=$namespace}" + lacks}},
		"another label":                 {`sum(up{exported_namespace=$namespace})`, []string{"selector up{exported_namespace=$namespace}" + lacks}},
		"another placeholder":           {`sum(up{namespace=$target})`, []string{"selector up{namespace=$target}" + lacks}},
		"a label of the result only":    {`sum(label_replace(up, "namespace", $namespace, "", ""))`, []string{"selector up" + lacks}},
		"the labels that info() adds":   {`sum(info(up{namespace=$namespace}, {version="1"}))`, []string{`selector {version="1"}` + lacks}},
		"beside too long a look back":   {`rate(up[2h])`, []string{"selector up[2h] looks back 7200 s with its offset and subqueries; maxRangeSeconds allows 3600 s", "selector up[2h]" + lacks}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, texts(t, CheckQuery(tc.query, QueryLimits{MaxRange: time.Hour, RequireNamespaceMatcher: true})))
		})
	}
}

func TestTheNamespaceIsKnownByItsPlaceholderAndNotByAValue(t *testing.T) {
	for _, literal := range []string{`"$0"`, `'$1'`, "`$2`", `"\x240"`, `"$3"`, `"$4"`, `"production"`, `$target`, `$shard`} {
		// Whatever value stands for the placeholder, neither the strings nor the other
		// placeholders have it too.
		query := `sum(a{namespace=` + literal + `}) + sum(b{w="$0",x="$1",y="$2",z=$shard,namespace=$namespace}) + sum(c)`
		got := texts(t, CheckQuery(query, QueryLimits{RequireNamespaceMatcher: true, Parameters: []string{"shard"}}))
		require.Len(t, got, 2, literal)
		assert.Equal(t, "selector a{namespace="+literal+"} lacks namespace=$namespace, which requireNamespaceMatcher requires", got[0])
		assert.Contains(t, got[1], "selector c lacks", literal)
	}
	got := texts(t, CheckQuery(`sum(a{namespace="\x24namespace"})`, QueryLimits{RequireNamespaceMatcher: true}))
	require.Len(t, got, 1)
	assert.Contains(t, got[0], "placeholder $namespace is inside a string")
}

func TestAParameterIsAPlaceholderOnlyWhereItIsDeclared(t *testing.T) {
	assert.Empty(t, CheckQuery(`sum(up{queue=$queue})`, QueryLimits{Parameters: []string{"queue"}}))
	got := texts(t, CheckQuery(`sum(up{queue=$queues})`, QueryLimits{Parameters: []string{"queue", "shard"}}))
	assert.Equal(t, []string{"unknown placeholder $queues; there are $namespace, $target, $queue, $shard"}, got)
	got = texts(t, CheckQuery(`sum(up{queue=$queue})`, QueryLimits{}))
	assert.Equal(t, []string{"unknown placeholder $queue; there are $namespace, $target"}, got)
}

func TestTheStepsOfASubqueryAreBounded(t *testing.T) {
	for query, want := range map[string]string{
		`max_over_time(up[11000s:1s])`:                    "",
		`max_over_time(up[11001s:1s])`:                    "subquery up[11001s:1s] has 11001 steps, more than 11000; make the step longer or the range shorter",
		`sum(max_over_time(rate(up[1m])[1h:1ms]))`:        "subquery rate(up[1m])[1h:1ms] has 3600000 steps",
		`max_over_time(max_over_time(up[5h:1s])[1m:10s])`: "subquery up[5h:1s] has 18000 steps",
		`max_over_time(up[30d:])`:                         "",
	} {
		got := texts(t, CheckQuery(query, QueryLimits{}))
		if want == "" {
			assert.Empty(t, got, query)
			continue
		}
		require.Len(t, got, 1, query)
		assert.Contains(t, got[0], want)
	}
}

func TestTheAnswerToALongBadQueryIsShort(t *testing.T) {
	got := texts(t, CheckQuery("rate(a[2h])"+strings.Repeat(" + rate(a[2h])", 200), QueryLimits{MaxRange: time.Hour}))
	require.Len(t, got, maxQueryErrors+1)
	assert.Equal(t, "and 193 more errors", got[maxQueryErrors])

	got = texts(t, CheckQuery(`rate(a{b="`+strings.Repeat("x", 4000)+`"}[2h])`, QueryLimits{MaxRange: time.Hour}))
	require.Len(t, got, 1)
	assert.Less(t, len(got[0]), 300)
}

func TestRepetitionsThatWouldFillTheMemoryAreRefused(t *testing.T) {
	const says = "its repetitions, such as"
	for name, query := range map[string]string{
		"many of them":           `up{a=~"` + strings.Repeat("x{1000}", 500) + `"}`,
		"in several matchers":    `up{` + strings.Repeat(`a=~"x{600}",`, 2) + `}`,
		"behind an escape":       `up{a=~"x\x7b1000}y\u007b1000}"}`,
		"in a raw string":        "up{a=~`x{1001}`}",
		"with an upper bound":    `up{a=~"x{1,1000}"}`,
		"with a number too long": `up{a=~"x{99999999999999999999}"}`,
	} {
		t.Run(name, func(t *testing.T) {
			got := texts(t, CheckQuery(query, QueryLimits{}))
			require.Len(t, got, 1)
			assert.Contains(t, got[0], says)
		})
	}
}

func TestThePodsOfAnAverageAreCounted(t *testing.T) {
	for query, want := range map[string]string{
		`avg(rate(cpu{namespace="shop", pod=~"a|b"}[1m]))`: `count by () (count by (pod) (rate(cpu{namespace="shop", pod=~"a|b"}[1m])) unless on (pod) vector(0))`,
		`avg(x) by (namespace, app)`:                       `count by (namespace, app) (count by (namespace, app, pod) (x) unless on (pod) vector(0))`,
		"# avg(y)\n((AVG (x{q='a'} # it's\n)))":            `count by () (count by (pod) (x{q='a'}) unless on (pod) vector(0))`,
		`avg without (pod) (x)`:                            "",
		`avg by ("a.b") (x)`:                               "",
		`100 * (avg(x) / 2)`:                               `count by () (count by (pod) (x) unless on (pod) vector(0))`,
		`2 / avg(x)`:                                       "",
		`avg(x) * avg(y)`:                                  "",
		`avg(x) > 2`:                                       "",
		`sum(avg by (pod) (x))`:                            "",
		`avg_over_time(x[5m])`:                             "",
		`avg(x`:                                            "",
	} {
		got := PodCountQuery(query)
		assert.Equal(t, want, got, query)
		if got != "" {
			assert.Empty(t, CheckQuery(got, QueryLimits{}))
		}
	}
}

func TestAQueryForManyTargetsGroupsByTheirLabels(t *testing.T) {
	limits := QueryLimits{Series: SeriesLabels{Namespace: "namespace", Target: "deployment"}, Parameters: []string{"queue"}}
	for query, want := range map[string][]string{
		`sum by (deployment, namespace, zone) (x)`:      nil,
		`(sum without (pod) (x))`:                       nil,
		`topk(3, sum by (namespace, deployment) (x))`:   nil,
		`namespace_deployment:requests:rate1m`:          nil,
		`sum by (namespace, deployment) (a) / b`:        nil,
		`count_values by (namespace) ("deployment", x)`: nil,
		`sum(x)`:                       {`has no label "namespace"`, `has no label "deployment"`},
		`(avg by (namespace) (x))`:     {`has no label "deployment", which names the target of a series; group by it, as in sum by (namespace, deployment) (…)`},
		`sum without (deployment) (x)`: {`has no label "deployment"`},
		`scalar(x)`:                    {`has no label "namespace"`, `has no label "deployment"`},
		`sum by (namespace, deployment) (x{namespace=$namespace})`: {"$namespace has no value in a query for all targets"},
		`sum by (namespace, deployment) (x{q=$queue})`:             {"$queue has no value in a query for all targets"},
	} {
		got := texts(t, CheckQuery(query, limits))
		require.Len(t, got, len(want), "%s: %v", query, got)
		for i := range want {
			assert.Contains(t, got[i], want[i], query)
		}
	}
}

// The generator builds an expression from the inside and adds up what it looks
// back; the check must find the same sum.
func TestTheLookBackIsTheSumOfRangesOffsetsAndSubqueries(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seconds := rapid.IntRange(1, 100_000)
		total := 0
		duration := func(label string) string {
			n := seconds.Draw(t, label)
			total += n
			return rapid.SampledFrom([]string{fmt.Sprintf("%ds", n), fmt.Sprintf("%d", n), fmt.Sprintf("%dms", n*1000)}).Draw(t, "unit")
		}
		offset := func() string {
			if rapid.Bool().Draw(t, "offset") {
				return " offset " + duration("by")
			}
			return ""
		}
		expr := "up{n=$namespace,t=$target}"
		if rapid.Bool().Draw(t, "range") {
			expr = "rate(" + expr + "[" + duration("range") + "]" + offset() + ")"
		} else {
			expr += offset()
		}
		for range rapid.IntRange(0, 4).Draw(t, "subqueries") {
			expr = "max_over_time((1 + " + expr + ")[" + duration("subquery") + ":1h]" + offset() + ")"
		}

		exactly := time.Duration(max(total, 1)) * time.Second
		assert.Empty(t, CheckQuery(expr, QueryLimits{MaxRange: exactly}), expr)
		if total > 0 {
			got := texts(t, CheckQuery(expr, QueryLimits{MaxRange: exactly - time.Millisecond}))
			require.Len(t, got, 1, expr)
			assert.Contains(t, got[0], fmt.Sprintf("looks back %d s", total))
		}
	})
}

// Whatever the template, the answer comes soon, is short, and agrees with Render.
func FuzzCheckQuery(f *testing.F) {
	for _, seed := range []string{
		`sum(rate(http_requests_total{namespace=$namespace,deployment=$target}[1m]))`,
		`max_over_time(rate(up[5m] offset -1h @ end())[30m:1m] @ 5) or vector(NaN)`,
		strings.Repeat("(", 2047) + "1" + strings.Repeat(")", 2047),
		strings.Repeat("-", MaxTemplateBytes-1) + "1",
		strings.Repeat("a+", 2047) + "a",
		strings.Repeat("sum(", 800) + "a" + strings.Repeat(")", 800),
		strings.Repeat("(", MaxTemplateBytes),
		`up{a=~"` + strings.Repeat("(", 1000) + strings.Repeat(")", 1000) + `"}`,
		`up{a=~"` + strings.Repeat("x{10}", 90) + `"}`,
		`up{a=~"(((((x{10}){10}){10}){10}){10})"}`,
		`rate(up[1e308])`, `up offset -9223372036854775807`, `up[5m:0.0000000001]`, `up[0x7fffffffffffffff]`,
		"up{a=\"\xff\xfe\"}", "\xff$namespace", `{"\x24namespa"="$"}`,
	} {
		f.Add(seed, true, false)
	}
	f.Add(`sum(up{queue=$queue,a=$q}) + $q`, false, false)
	f.Add(`label_replace(count_values by (namespace) ("x", a) / on (x) group_left (deployment) b, "deployment", "", "", "")`, false, true)
	f.Fuzz(func(t *testing.T, template string, required, forMany bool) {
		limits := QueryLimits{MaxRange: time.Hour, RequireNamespaceMatcher: required, Parameters: []string{"q", "queue"}}
		if forMany {
			limits.Series = SeriesLabels{Namespace: "namespace", Target: "deployment"}
		}
		began := time.Now()
		errs := CheckQuery(template, limits)
		require.Less(t, time.Since(began), 5*time.Second)
		require.LessOrEqual(t, len(errs), maxQueryErrors+1)
		for _, err := range errs {
			require.Less(t, len(err.Error()), 600)
		}
		if len(errs) == 0 {
			vars := Vars{Namespace: "production", Target: "web", Parameters: map[string]string{"q": "a", "queue": "b"}}
			if forMany {
				vars = Vars{}
			}
			query, err := Render(template, vars)
			require.NoError(t, err)
			_, err = queries.ParseExpr(query)
			require.NoError(t, err)
		}
	})
}

// What an evaluation pays for looking at a stored profile again.
func BenchmarkCheckQuery(b *testing.B) {
	const query = `sum(rate(http_requests_total{namespace=$namespace,deployment=$target}[1m])) / scalar(sum(up{namespace=$namespace}))`
	for b.Loop() {
		if errs := CheckQuery(query, QueryLimits{MaxRange: time.Hour, RequireNamespaceMatcher: true}); errs != nil {
			b.Fatal(errs)
		}
	}
}
