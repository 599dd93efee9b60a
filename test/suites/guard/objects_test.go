package guard

import (
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/binding/workload"
)

// objectKind is a kind whose objects refer to a workload.
type objectKind struct {
	workload.Kind
	// spec is a format for the reference.
	spec string
}

func kindOf(apiVersion, kind, spec string) objectKind {
	return objectKind{workload.Kind{APIVersion: apiVersion, Kind: kind}, spec}
}

// plus returns the kind with more fields in its spec.
func (k objectKind) plus(fields string) objectKind {
	k.spec += ", " + fields
	return k
}

var (
	hpaV2        = kindOf("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: {%s}, maxReplicas: 9")
	hpaV1        = kindOf("autoscaling/v1", "HorizontalPodAutoscaler", hpaV2.spec)
	scaledObject = kindOf("keda.sh/v1alpha1", "ScaledObject", "scaleTargetRef: {%s}, triggers: [{type: cron, metadata: {}}]")
	watermark    = kindOf("datadoghq.com/v1alpha1", "WatermarkPodAutoscaler", hpaV2.spec)
	datadog      = kindOf("datadoghq.com/v1alpha2", "DatadogPodAutoscaler", "targetRef: {%s}, owner: Local")
	scaleBinding = kindOf("autoscale.example.com/v1alpha1", "ScaleBinding", "targetRef: {%s}, epoch: 1")
	scaleGuard   = kindOf("autoscale.example.com/v1alpha1", "ScaleGuard", "held: '/%s/', count: 0")
)

func rollout(scaleDown string) objectKind {
	return kindOf("argoproj.io/v1alpha1", "Rollout", "workloadRef: {%s, scaleDown: "+scaleDown+"}")
}

// object returns one that refers to a workload of the subject's kind.
func (w *subject) object(kind objectKind, name, target string) *unstructured.Unstructured {
	spec := fmt.Sprintf(kind.spec, fmt.Sprintf("apiVersion: %s, kind: %s, name: %s", w.kind.APIVersion, w.kind.Kind, target))
	if w.respell != nil {
		spec = w.respell.Replace(spec)
	}
	manifest := fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s}, spec: {%s}}", kind.APIVersion, kind.Kind.Kind, w.namespace(), name, spec)
	var object unstructured.Unstructured
	require.NoError(w, yaml.Unmarshal([]byte(manifest), &object))
	if w.tool == helm3 {
		object.SetLabels(map[string]string{"app.kubernetes.io/managed-by": "Helm"})
	}
	return &object
}

// try writes such an object as a dry run.
func (w *subject) try(v verb, kind objectKind, object *unstructured.Unstructured) response {
	return w.tryAs("kubectl", v, kind, object)
}

func (w *subject) tryAs(fieldManager string, v verb, kind objectKind, object *unstructured.Unstructured) response {
	w.sentKind = object.GetKind()
	r := w.send(&call{verb: v, kind: kind.Kind, object: object, fieldManager: fieldManager, user: w.user, groups: w.groups, dryRun: true})
	r.object = nil
	return r
}

func (k objectKind) String() string { return k.GroupVersionKind().Version + " " + k.Kind.Kind }

func creation(kind objectKind, name string) request {
	return request{name: fmt.Sprintf("the %s %s", kind, name), tools: []tool{clientSide}, send: func(w *subject) response {
		return w.try(create, kind, w.object(kind, name, "web"))
	}}
}

func createHPA(name string) request { return creation(hpaV2, name) }

// kubectlAutoscale creates an HPA as that command does, which falls back to v1 if v2 is rejected.
func kubectlAutoscale(kind objectKind, name string) request {
	return request{name: fmt.Sprintf("kubectl autoscale with the %s %s", kind, name), tools: []tool{clientSide}, send: func(w *subject) response {
		return w.tryAs("kubectl-autoscale", create, kind, w.object(kind, name, "web"))
	}}
}

// edit changes an object that already exists for a target. Its name is "web", because a server reads no other.
func edit(v verb, kind objectKind, target, what string, change func(*subject, *unstructured.Unstructured)) request {
	return request{name: fmt.Sprintf("%s for a %s", what, kind), tools: []tool{clientSide}, send: func(w *subject) response {
		first := &call{verb: create, kind: kind.Kind, object: w.object(kind, "web", target), fieldManager: "kubectl", user: operatorUser}
		require.Empty(w, w.send(first).rejection)
		object := w.get(kind.Kind)
		change(w, object)
		return w.try(v, kind, object)
	}}
}

func newTarget(kind objectKind) request {
	return edit(replace, kind, "api", "a new target", func(w *subject, o *unstructured.Unstructured) {
		o.Object["spec"] = w.object(kind, "web", "web").Object["spec"]
	})
}

func newLabel(kind objectKind) request {
	return edit(replace, kind, "web", "a new label", func(_ *subject, o *unstructured.Unstructured) { o.SetLabels(map[string]string{"team": "shop"}) })
}

func newEpoch(v verb, section string) request {
	return edit(v, scaleBinding, "web", "a new "+section, func(w *subject, o *unstructured.Unstructured) {
		require.NoError(w, unstructured.SetNestedField(o.Object, int64(2), section, "epoch"))
	})
}

// spelled replaces a part of the reference to the workload.
func (r request) spelled(from, to string) request {
	return r.after(fmt.Sprintf("with %q for %q", to, from), func(w *subject) { w.respell = strings.NewReplacer(from, to) })
}
