package env

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/install"
)

const (
	guardProbe = "scaleguard-probe"
	// guardTimeout outlasts the longest back-off of the API server's watches, which a deleted CRD interrupts.
	guardTimeout = 90 * time.Second
)

// The probes report the ScaleGuards that admission knows when a ConfigMap of their name is created: the validating
// one in warnings, and the mutating one in the ConfigMap's data.
const (
	validatingProbe = `
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: scaleguard-probe}
  spec:
    paramKind: {apiVersion: autoscale.example.com/v1alpha1, kind: ScaleGuard}
    matchConstraints:
      resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps], resourceNames: [scaleguard-probe]}
    validations:
    - {expression: "false", messageExpression: string(params.metadata.resourceVersion)}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: scaleguard-probe}
  spec: {policyName: scaleguard-probe, paramRef: {selector: {}, parameterNotFoundAction: Allow}, validationActions: [Warn]}
`
	mutatingProbe = `
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  metadata: {name: scaleguard-probe}
  spec:
    paramKind: {apiVersion: autoscale.example.com/v1alpha1, kind: ScaleGuard}
    reinvocationPolicy: Never
    matchConstraints:
      resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps], resourceNames: [scaleguard-probe]}
    mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: '[JSONPatch{op: "add", path: "/data/versions", value: object.data.versions + " " + params.metadata.resourceVersion}]'
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicyBinding
  metadata: {name: scaleguard-probe}
  spec: {policyName: scaleguard-probe, paramRef: {selector: {}, parameterNotFoundAction: Allow}}
`
)

// CanMutate reports whether the API server has MutatingAdmissionPolicies, which keep the count during a deploy.
func (e *Env) CanMutate(tb testing.TB) bool {
	tb.Helper()
	_, err := e.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: admissionv1.GroupName, Kind: "MutatingAdmissionPolicy"}, "v1")
	require.True(tb, err == nil || meta.IsNoMatchError(err), "%v", err)
	return err == nil
}

// AwaitScaleGuards waits until admission goes by the ScaleGuards that are stored in a namespace. Validating and
// mutating admission each have a cache of their own, so a rejected scale does not show that a deploy keeps the count.
func (e *Env) AwaitScaleGuards(tb testing.TB, namespace string) {
	tb.Helper()
	u, canMutate := e.As(tb, e.Config), e.CanMutate(tb)
	e.probes.Do(func() { e.probesErr = e.installGuardProbes(tb.Context(), canMutate) })
	require.NoError(tb, e.probesErr)
	require.EventuallyWithT(tb, func(c *assert.CollectT) {
		var guards v1alpha1.ScaleGuardList
		require.NoError(c, client.IgnoreNotFound(u.List(tb.Context(), &guards, client.InNamespace(namespace))))
		stored := make([]string, len(guards.Items))
		for i := range guards.Items {
			stored[i] = guards.Items[i].ResourceVersion
		}

		probe := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: guardProbe}, Data: map[string]string{"versions": ""}}
		err := u.Create(tb.Context(), probe, client.DryRunAll)
		warned := lastWords(u.Warnings())
		require.NoError(c, err)
		assert.ElementsMatch(c, stored, warned, "the versions that validating admission knows")
		if canMutate {
			assert.ElementsMatch(c, stored, strings.Fields(probe.Data["versions"]), "the versions that mutating admission knows")
		}
	}, guardTimeout, 20*time.Millisecond)
}

// AwaitCached waits until the API server's cache has the stored version of an object, if there is one. An update is
// first admitted against the cached version, and the client gets the warnings of that attempt too.
func (e *Env) AwaitCached(tb testing.TB, object client.Object) {
	tb.Helper()
	key := client.ObjectKeyFromObject(object)
	err := e.Client.Get(tb.Context(), key, object)
	if err == nil {
		err = e.Client.Get(tb.Context(), key, object, &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: object.GetResourceVersion()}})
	}
	require.NoError(tb, client.IgnoreNotFound(err))
}

func (e *Env) installGuardProbes(ctx context.Context, canMutate bool) error {
	manifests := validatingProbe
	if canMutate {
		manifests += mutatingProbe
	}
	var policies []*unstructured.Unstructured
	if err := yaml.Unmarshal([]byte(manifests), &policies); err != nil {
		return err
	}
	return install.ApplyPolicies(ctx, e.Config, policies)
}

func lastWords(texts []string) []string {
	words := make([]string, len(texts))
	for i, text := range texts {
		words[i] = text[strings.LastIndex(text, " ")+1:]
	}
	return words
}
