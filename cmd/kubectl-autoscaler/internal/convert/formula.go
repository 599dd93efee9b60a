package convert

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// scalingModifiers replace all triggers other than cpu and memory with one formula over their values.
type scalingModifiers struct {
	Formula          string                         `json:"formula"`
	Target           setting                        `json:"target"`
	ActivationTarget setting                        `json:"activationTarget"`
	MetricType       autoscalingv2.MetricTargetType `json:"metricType"`
}

// applyFormula returns the one query that replaces those of the triggers. If there is none, there is no draft: on
// their own, the terms of a formula can mean something quite different, such as a count of pods.
func (d *Draft) applyFormula(m scalingModifiers, triggers []*trigger, queries []triggerQuery) (triggerQuery, error) {
	f, err := newFormula(m.Formula, triggers, queries)
	var combined triggerQuery
	if err == nil {
		combined, err = f.combine(m)
	}
	if err != nil {
		return combined, fmt.Errorf("the formula of scalingModifiers cannot be followed, because %w; write one query for it in a MetricProfile (docs/tasks/metric-profiles.md)", err)
	}
	for _, t := range triggers {
		switch {
		case t.isResource() || slices.Contains(f.result.variables, t.Name):
		case t.Type == "cron":
			d.note(NeedsReview, "KEDA ignores trigger %s, because the formula of scalingModifiers does not use it. Remove its schedule if you do not want it.", t.id)
		default:
			d.note(NeedsReview, "Trigger %s is left out, because the formula of scalingModifiers does not use it. If it fails, KEDA stops following the formula, but the draft does not.", t.id)
		}
	}
	d.noteFormula(f, m)
	d.sources += len(f.terms) - len(queries)
	return combined, nil
}

func (d *Draft) noteFormula(f *formula, m scalingModifiers) {
	if f.needsWitness() && len(f.termsWith(emptyZeroByDefault)) > 0 {
		d.failsWhenEmpty = true
		d.note(NeedsReview, `KEDA counts an empty result as 0. The formula does so while one of its triggers has data, and otherwise the draft does not scale down. If they are all empty whenever there is no work, set ignoreNullValues: "true" in each and draft it again.`)
	}
	if f.hasQueueAmongTerms() {
		d.note(NeedsReview, "While a queue of the formula cannot be read, KEDA stops following the formula. The draft counts the queue as 0 and does not scale down, but the other triggers can still scale the draft up.")
	}
	if f.isUnguarded {
		d.note(NeedsReview, "If the query of a trigger in the formula returns several series, KEDA keeps the count, whereas the draft adds them up.")
	}
	if f.uses("-") {
		d.note(NeedsReview, "If the formula is negative, the draft counts it as 0, whereas KEDA's HPA can take it for an overflow and go to the maximum.")
	}
	if f.uses("/") {
		d.note(NeedsReview, "The formula divides by a trigger. If that is 0 while the dividend is not, the draft keeps the count, whereas KEDA's result is undefined.")
	}
	if f.uses("??") {
		d.note(NeedsReview, "The right side of ?? is left out of the formula. KEDA can use it while a trigger fails, whereas the draft keeps the count.")
	}
	d.note(Remark, `scalingModifiers have become the metric "formula". As under KEDA, their target replaces those of the triggers.`)
	if d.scalesToZero() {
		d.note(Remark, "As under KEDA, scalingModifiers.activationTarget replaces the activation thresholds of the triggers.")
	} else if m.ActivationTarget != "" {
		d.note(Remark, "scalingModifiers.activationTarget applies only to scaling to zero.")
	}
}

// formula is a translated formula. In result, a trigger without a usable value counts as 0.
type formula struct {
	result    operand
	operators []string
	// terms are the queries of the triggers that it uses.
	terms []triggerQuery
	// isUnguarded means that the query has no room to check that each term is a single series.
	isUnguarded bool
}

func newFormula(text string, triggers []*trigger, queries []triggerQuery) (*formula, error) {
	variables := map[string]operand{}
	for _, t := range triggers {
		variables[t.Name] = operand{variables: []string{t.Name}}
	}
	for _, q := range queries {
		value := enclose(q.profile.Query)
		if q.empty != emptyUnknown && !isPlainRate(q.profile.Query) {
			value = "(" + value + onlyPositive + ")"
		}
		// The sum drops the labels.
		variables[q.trigger.Name] = operand{query: "(sum" + value + " or vector(0))", variables: []string{q.trigger.Name}}
	}
	delete(variables, "")
	f := &formula{}
	var err error
	if f.result, f.operators, err = translateExpression(text, variables); err != nil {
		return nil, err
	}
	for _, name := range f.result.variables {
		if variables[name].query == "" {
			return nil, fmt.Errorf("there is no query for trigger %s", name)
		}
	}
	f.terms = slices.DeleteFunc(slices.Clone(queries), func(q triggerQuery) bool { return !slices.Contains(f.result.variables, q.trigger.Name) })
	return f, nil
}

func (f *formula) uses(operators ...string) bool {
	return slices.ContainsFunc(f.operators, func(used string) bool { return slices.Contains(operators, used) })
}

// termsWith returns the queries of the terms whose empty result has one of the given meanings.
func (f *formula) termsWith(meanings ...emptyMeaning) []string {
	var queries []string
	for _, q := range f.terms {
		if slices.Contains(meanings, q.empty) {
			queries = append(queries, enclose(q.profile.Query))
		}
	}
	return queries
}

// needsWitness reports whether the query has to check that some term has data. It does not if it requires a
// particular one, or if the user has said of every term that empty means 0.
func (f *formula) needsWitness() bool {
	return len(f.termsWith(emptyFails)) == 0 && len(f.termsWith(emptyZero)) < len(f.terms)
}

func (f *formula) hasQueueAmongTerms() bool {
	return len(f.termsWith(emptyUnknown)) > 0 && len(f.terms) > 1
}

// singleSeriesGuard returns the conditions that empty the query if a term has several series, which is an error to KEDA.
func (f *formula) singleSeriesGuard() string {
	var guard strings.Builder
	for _, term := range f.termsWith(emptyZeroByDefault, emptyZero, emptyFails) {
		if !isOneSeries(term) {
			guard.WriteString("\nunless on () count" + term + " > 1")
		}
	}
	return guard.String()
}

// query returns the formula with the conditions under which it has a value.
func (f *formula) query() string {
	query := f.result.query
	if f.uses("-", "/", "%", "^", "**") {
		query = "(" + query + " >= 0 or vector(0))" // a negative result and 0/0 ask for no replicas
	}
	for _, required := range f.termsWith(emptyFails) {
		query += "\nand on () (" + required + " > -Inf < +Inf)"
	}
	if f.needsWitness() {
		query += "\nand on () (" + strings.Join(f.termsWith(emptyUnknown, emptyZeroByDefault, emptyZero), " or ") + ")"
	}
	return query
}

func (f *formula) combine(m scalingModifiers) (triggerQuery, error) {
	q := triggerQuery{trigger: &trigger{id: "formula", index: FromFormula, MetricType: m.MetricType}}
	var err error
	if q.target, err = strconv.ParseFloat(string(m.Target), 64); err != nil {
		return q, errors.New("its target is not a number")
	}
	var isNumber bool
	if q.activation, isNumber = parseActivation(string(m.ActivationTarget)); !isNumber {
		return q, errors.New("its activationTarget is not a number")
	}
	for i, term := range f.terms {
		if i > 0 && term.profile.Endpoint != q.profile.Endpoint {
			return q, errors.New("its triggers query different servers")
		}
		q.profile.Endpoint, q.profile.TimeoutSeconds = term.profile.Endpoint, max(q.profile.TimeoutSeconds, term.profile.TimeoutSeconds)
	}
	if q.profile.Query = f.query(); len(q.profile.Query) > prometheus.MaxTemplateBytes {
		return q, errTooLong
	}
	guarded := q.profile.Query + f.singleSeriesGuard()
	if f.isUnguarded = len(guarded) > prometheus.MaxTemplateBytes; !f.isUnguarded {
		q.profile.Query = guarded
	}
	// A queue that its exporter does not report has an unknown length. The other terms may then only scale up.
	if f.hasQueueAmongTerms() {
		q.profile.Freshness = &v1alpha1.Freshness{Query: "group" + strings.Join(f.termsWith(emptyUnknown), " * group"), MinHealthyShare: "1"}
	}
	return q, nil
}
