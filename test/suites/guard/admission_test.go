package guard

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apiserver/pkg/admission"
	plugincel "k8s.io/apiserver/pkg/admission/plugin/cel"
	"k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch"
	"k8s.io/apiserver/pkg/admission/plugin/policy/validating"
	"k8s.io/apiserver/pkg/admission/plugin/webhook/matchconditions"
	"k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/rules"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/cel/environment"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// policy is a mutating or a validating policy, together with its binding.
type policy struct {
	admissionv1.MutatingAdmissionPolicySpec `json:",inline"`

	Validations       []admissionv1.Validation       `json:"validations"`
	PolicyName        string                         `json:"policyName"`
	ParamRef          *admissionv1.ParamRef          `json:"paramRef"`
	ValidationActions []admissionv1.ValidationAction `json:"validationActions"`
}

// renderPolicies returns all of the guard's policies, for the first version of Kubernetes that can mutate or for the
// oldest that the chart supports.
func renderPolicies(t *testing.T, canMutate bool) []policy {
	t.Helper()
	release := chart.Release{KubeVersion: "1.30.0"}
	if canMutate {
		release = chart.Release{KubeVersion: "1.36.0"}
	}
	objects, err := chart.Render(release, loader.MergeMaps(kinds.Values(), chart.Set("guard.keepHPACounts=true")))
	require.NoError(t, err)
	specs := map[string]map[string]any{}
	for _, o := range objects {
		if o.GetLabels()["app.kubernetes.io/component"] == "guard" {
			specs[o.GetName()] = loader.MergeMaps(specs[o.GetName()], o.Object["spec"].(map[string]any))
		}
	}
	var policies []policy
	for name, spec := range specs {
		var p policy
		require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(spec, &p, true), name)
		require.Equal(t, name, p.PolicyName)
		require.Equal(t, p.ParamKind == nil, p.ParamRef == nil, name)
		policies = append(policies, p)
	}
	slices.SortFunc(policies, func(a, b policy) int { return strings.Compare(a.PolicyName, b.PolicyName) })
	return policies
}

// compiled is a policy that can be evaluated. Unlike in the API server, any error fails the test.
type compiled struct {
	policy
	compiler                          *plugincel.CompositedCompiler
	conditions, validations, messages []plugincel.ConditionEvaluator
	mutations                         []patch.Patcher
	// effects has a match for each sort of request on which the policy has acted.
	effects sync.Map
}

func compilePolicies(t *testing.T, canMutate bool) []*compiled {
	t.Helper()
	// An API server accepts only the CEL of the version before its own.
	base := environment.MustBaseEnvSet(version.MajorMinor(1, 29))
	if canMutate {
		base = environment.MustBaseEnvSet(version.MajorMinor(1, 35))
	}
	var all []*compiled
	for _, p := range renderPolicies(t, canMutate) {
		compiler, err := plugincel.NewCompositedCompiler(base)
		require.NoError(t, err)
		c, declared := &compiled{policy: p, compiler: compiler}, plugincel.OptionalVariableDeclarations{HasParams: p.ParamKind != nil}
		compile := func(expression plugincel.ExpressionAccessor) plugincel.ConditionEvaluator {
			evaluator := compiler.CompileCondition([]plugincel.ExpressionAccessor{expression}, declared, environment.NewExpressions)
			require.Empty(t, evaluator.CompilationErrors(), p.PolicyName)
			return evaluator
		}
		// Match conditions come first, because they may not use variables.
		for _, condition := range p.MatchConditions {
			c.conditions = append(c.conditions, compile((*matchconditions.MatchCondition)(&condition)))
		}
		for _, v := range p.Variables {
			result := compiler.CompileAndStoreVariable(&validating.Variable{Name: v.Name, Expression: v.Expression}, declared, environment.NewExpressions)
			require.Nil(t, result.Error, "%s: %v", p.PolicyName, result.Error)
		}
		for _, v := range p.Validations {
			c.validations = append(c.validations, compile(&validating.ValidationCondition{Expression: v.Expression}))
			c.messages = append(c.messages, compile(&validating.MessageExpressionCondition{MessageExpression: v.MessageExpression}))
		}
		declared.HasPatchTypes = true
		for _, m := range p.Mutations {
			evaluator := compiler.CompileMutatingEvaluator(&patch.JSONPatchCondition{Expression: m.JSONPatch.Expression}, declared, environment.NewExpressions)
			require.Empty(t, evaluator.CompilationErrors(), p.PolicyName)
			c.mutations = append(c.mutations, patch.NewJSONPatcher(evaluator))
		}
		all = append(all, c)
	}
	return all
}

// review is the admission of one request.
type review struct {
	*testing.T
	attributes *admission.VersionedAttributes
	namespace  *corev1.Namespace
	guards     []runtime.Object
}

func (r *review) evaluate(p *compiled, e plugincel.ConditionEvaluator, parameter runtime.Object, namespace *corev1.Namespace) any {
	a := r.attributes
	request := plugincel.CreateAdmissionRequest(a.Attributes, metav1.GroupVersionResource(a.GetResource()), metav1.GroupVersionKind(a.GetKind()))
	results, _, err := e.ForInput(r.Context(), a, request, plugincel.OptionalVariableBindings{VersionedParams: parameter}, namespace, celconfig.RuntimeCELCostBudgetMatchConditions)
	require.NoError(r, err, p.PolicyName)
	require.NoError(r, results[0].Error, p.PolicyName)
	return results[0].EvalResult.Value()
}

// matches returns the parameters with which a policy applies to the request.
func (r *review) matches(p *compiled) []runtime.Object {
	if !slices.ContainsFunc(p.MatchConstraints.ResourceRules, func(rule admissionv1.NamedRuleWithOperations) bool {
		return (&rules.Matcher{Rule: rule.RuleWithOperations, Attr: r.attributes}).Matches()
	}) {
		return nil
	}
	parameters := slices.Clone(r.guards)
	if p.ParamKind == nil {
		parameters = []runtime.Object{nil}
	}
	for _, condition := range p.conditions {
		parameters = slices.DeleteFunc(parameters, func(parameter runtime.Object) bool { return !r.evaluate(p, condition, parameter, nil).(bool) })
	}
	return parameters
}

func (r *review) mutate(p *compiled) {
	for _, parameter := range r.matches(p) {
		for _, mutation := range p.mutations {
			object, err := mutation.Patch(p.compiler.CreateContext(r.Context()), patch.Request{
				MatchedResource: r.attributes.GetResource(), VersionedAttributes: r.attributes, Namespace: r.namespace,
				ObjectInterfaces: admission.NewObjectInterfacesFromScheme(env.Scheme), OptionalVariables: plugincel.OptionalVariableBindings{VersionedParams: parameter},
			}, celconfig.RuntimeCELCostBudget)
			require.NoError(r, err, p.PolicyName)
			if !assert.ObjectsAreEqual(r.attributes.GetObject(), object) {
				r.noteEffect(p)
			}
			r.attributes.UpdateObject(object)
		}
	}
}

func (r *review) validate(p *compiled, into *response) {
	for i, validation := range p.validations {
		for _, parameter := range r.matches(p) {
			if r.evaluate(p, validation, parameter, r.namespace).(bool) {
				continue
			}
			r.noteEffect(p)
			switch message := r.evaluate(p, p.messages[i], parameter, r.namespace).(string); {
			case slices.Contains(p.ValidationActions, admissionv1.Deny):
				into.rejection = message
			case slices.Contains(p.ValidationActions, admissionv1.Warn):
				into.warnings = append(into.warnings, message)
			}
		}
	}
}
