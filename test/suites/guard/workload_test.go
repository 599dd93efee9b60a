package guard

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

const (
	keepCountLabel   = "autoscale.example.com/keep-count"
	recordAnnotation = "autoscale.example.com/suppressed-replicas"
	stampAnnotation  = "autoscale.example.com/suppressed-update"
	breakGlassGroup  = "autoscale.example.com:break-glass"
	operatorUser     = "system:serviceaccount:" + chart.Namespace + ":" + chart.Name

	noCount int32 = -1
)

// server is a namespace of an API server that has the guard.
type server interface { //nolint:interfacebloat // every row needs all four, in memory and on the real server
	namespace() string
	// store makes the policies go by these ScaleGuards.
	store(guards []v1alpha1.ScaleGuard)
	get(kind workload.Kind) *unstructured.Unstructured
	send(c *call) response
}

type verb int

const (
	create verb = iota
	replace
	apply
	// updateScale writes the object's count to /scale.
	updateScale
	updateStatus
)

// call is one request to a server.
type call struct {
	verb         verb
	kind         workload.Kind
	object       *unstructured.Unstructured
	fieldManager string
	user         string
	groups       []string
	dryRun       bool
}

type response struct {
	// object is the result of a write to a workload, even in a dry run.
	object    *unstructured.Unstructured
	warnings  []string
	rejection string
}

// tool is a way to deploy, as the API server sees it.
type tool struct {
	name, fieldManager      string
	applies, storesManifest bool
}

var (
	serverSide = tool{name: "server-side apply", fieldManager: "kubectl", applies: true}
	clientSide = tool{name: "client-side apply", fieldManager: "kubectl-client-side-apply", storesManifest: true}
	helm3      = tool{name: "Helm 3", fieldManager: "helm"}
	terraform  = tool{name: "Terraform", fieldManager: "Terraform", applies: true}
	flux       = tool{name: "Flux", fieldManager: "kustomize-controller", applies: true}
	fluxHelm   = tool{name: "Flux's Helm", fieldManager: "helm-controller", applies: true}
)

// request is what a row does to its workload. It must have the same outcome with each of its tools.
type request struct {
	name  string
	tools []tool
	// removesCount is set if the workload was created with a count, and the request leaves that to the kind's default.
	removesCount bool
	send         func(w *subject) response
}

func deploy(count int32) request {
	name := fmt.Sprintf("a deploy with `replicas: %d`", count)
	if count == noCount {
		name = "a deploy without `replicas`"
	}
	return request{name: name, tools: []tool{serverSide, clientSide, helm3}, send: func(w *subject) response { return w.deploy(count) }}
}

var (
	removeCount = request{name: "an apply that removes `replicas`", tools: []tool{clientSide}, removesCount: true, send: deploy(noCount).send}
	restart     = request{name: "somebody else's change of the spec", send: func(w *subject) response {
		object := w.get(w.kind)
		w.changeSpec(object)
		return w.send(&call{verb: replace, kind: w.kind, object: object, fieldManager: "kubectl-rollout"})
	}}
)

func scale(count int32) request {
	return request{name: fmt.Sprintf("`kubectl scale --replicas=%d`", count), tools: []tool{clientSide}, send: func(w *subject) response {
		return w.scale(count, "kubectl")
	}}
}

// exported deploys a manifest that was copied from a cluster while the workload had a record.
func exported(count int32) request {
	return deploy(count).after("from an exported manifest", func(w *subject) {
		w.annotations = map[string]string{recordAnnotation: "15", stampAnnotation: "2026-01-01T12:00:00Z 0"}
	})
}

func (r request) dryRun() request {
	return r.after("as a dry run", func(w *subject) { w.dryRun = true })
}

func (r request) byBreakGlass() request {
	return r.after("by the break-glass group", func(w *subject) { w.groups = []string{breakGlassGroup} })
}

func (r request) byOperator() request {
	return r.after("by the operator", func(w *subject) { w.user = operatorUser })
}

func (r request) optingOut() request {
	return r.after("that opts out", func(w *subject) { w.state.label = "false" })
}

func (r request) after(name string, prepare func(*subject)) request {
	return request{name: r.name + " " + name, tools: r.tools, send: func(w *subject) response {
		prepare(w)
		return r.send(w)
	}}
}

func (r request) then(next request) request {
	return request{name: r.name + ", then " + next.name, tools: r.tools, send: func(w *subject) response {
		require.Empty(w, r.send(w).rejection)
		return next.send(w)
	}}
}

func (r request) with(tools ...tool) request {
	r.tools = tools
	return r
}

// subject is the workload "web" of one cell of the table.
type subject struct {
	*testing.T
	server
	kind  workload.Kind
	tool  tool
	state state

	// These go into the next request.
	annotations map[string]string
	user        string
	groups      []string
	dryRun      bool
	respell     *strings.Replacer

	version   int
	lastCount int32
	// sentKind is the kind of the last object other than the workload.
	sentKind string
}

// enter deploys the workload, lets its autoscaler set the count, and gives the guard the entries that the operator would.
func (w *subject) enter(r request) {
	w.lastCount = noCount
	if r.removesCount {
		w.lastCount = 3
	}
	first := &call{verb: create, kind: w.kind, object: w.manifest(w.lastCount), fieldManager: w.tool.fieldManager}
	if w.tool.applies {
		first.verb = apply
	}
	require.Empty(w, w.send(first).rejection)
	require.Empty(w, w.scale(w.state.count, "autoscaler").rejection)

	objects := fake.NewClientBuilder().WithScheme(env.Scheme).WithObjectTracker(clienttesting.NewObjectTracker(env.Scheme, unstructured.UnstructuredJSONScheme))
	if w.state.binding != nil {
		b := &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace(), Name: "web"}, Spec: *w.state.binding}
		b.Spec.TargetRef, b.Spec.OwnerRef, b.Spec.OwnerUID = w.kind.Key("web").Reference(w.kind.APIVersion), &v1alpha1.OwnerReference{Name: "scaler"}, "uid"
		b.Status.Phase = w.state.phase
		objects.WithObjects(b)
	}
	if w.state.hpa {
		objects.WithObjects(w.hpa("first"))
	}
	enabled, err := workload.NewKinds(kinds.All)
	require.NoError(w, err)
	index := guardindex.Reconciler{Client: objects.Build(), Clock: clock.RealClock{}, KeepHPACounts: true, Kinds: enabled}
	_, err = index.Reconcile(w.Context(), ctrl.Request{NamespacedName: client.ObjectKey{Name: w.namespace()}})
	require.NoError(w, err)
	var guards v1alpha1.ScaleGuardList
	require.NoError(w, index.Client.List(w.Context(), &guards))
	w.store(w.arrange(guards.Items))
}

func (w *subject) hpa(name string) *autoscalingv2.HorizontalPodAutoscaler {
	hpa := builders.HPA(w.namespace(), name, "web")
	hpa.Spec.ScaleTargetRef.APIVersion, hpa.Spec.ScaleTargetRef.Kind = w.kind.APIVersion, w.kind.Kind
	return hpa
}

func labelsWith(keepCount string) map[string]string {
	if keepCount == "" {
		return nil
	}
	return map[string]string{keepCountLabel: keepCount}
}

func countPath(kind workload.Kind) []string { return strings.Split(kind.ReplicasField(), ".") }

func (w *subject) changeSpec(object *unstructured.Unstructured) {
	path := []string{"spec", "template", "metadata", "annotations", "version"}
	if w.kind == kinds.Cache {
		path = []string{"spec", "image"}
	}
	w.version++
	require.NoError(w, unstructured.SetNestedField(object.Object, strconv.Itoa(w.version), path...))
}

// manifest returns the next version of the workload.
func (w *subject) manifest(count int32) *unstructured.Unstructured {
	manifest := kinds.New(w.kind, w.namespace(), "web", count)
	manifest.SetLabels(labelsWith(w.state.label))
	manifest.SetAnnotations(w.annotations)
	w.changeSpec(manifest)
	if w.tool.storesManifest {
		text, err := manifest.MarshalJSON()
		require.NoError(w, err)
		require.NoError(w, unstructured.SetNestedField(manifest.Object, string(text), "metadata", "annotations", corev1.LastAppliedConfigAnnotation))
	}
	return manifest
}

// deploy sends a manifest. A client-side tool merges it into the stored object, and removes a count that its last one had.
func (w *subject) deploy(count int32) response {
	c := &call{verb: apply, kind: w.kind, object: w.manifest(count), fieldManager: w.tool.fieldManager, user: w.user, groups: w.groups, dryRun: w.dryRun}
	if !w.tool.applies {
		stored := w.get(w.kind)
		if w.lastCount != noCount {
			unstructured.RemoveNestedField(stored.Object, countPath(w.kind)...)
		}
		c.verb, c.object.Object = replace, loader.MergeMaps(stored.Object, c.object.Object)
	}
	w.lastCount = count
	return w.send(c)
}

func (w *subject) scale(count int32, fieldManager string) response {
	return w.send(&call{verb: updateScale, kind: w.kind, object: kinds.New(w.kind, w.namespace(), "web", count), fieldManager: fieldManager, user: w.user, groups: w.groups})
}

// fill completes a message of the table.
func (w *subject) fill(message string, want outcome) string {
	return strings.NewReplacer(
		"{workload}", w.kind.Kind+" "+w.namespace()+"/web", "{namespace}", w.namespace(), "{resource}", w.kind.GroupResource().String(),
		"{field}", strings.TrimPrefix(w.kind.ReplicasField(), "spec."), "{old}", strconv.Itoa(int(w.state.count)), "{new}", strconv.Itoa(int(want.count)),
		"{record}", want.record, "{kind}", w.sentKind,
	).Replace(message)
}

// check sends a request, and compares what comes of it.
func (w *subject) check(r request, want outcome) {
	got := r.send(w)
	if got.object == nil {
		got.object = w.get(w.kind)
	}
	want.warning, want.rejection = w.fill(want.warning, want), w.fill(want.rejection, want)
	annotations := got.object.GetAnnotations()
	assert.Equal(w, want, outcome{
		count: kinds.Replicas(w.kind, got.object), record: annotations[recordAnnotation], warning: strings.Join(got.warnings, "\n"), rejection: got.rejection,
	})

	view, err := w.kind.View(got.object)
	require.NoError(w, err)
	if _, at, found := view.SuppressedUpdate(); found {
		assert.WithinDuration(w, time.Now(), at, 5*time.Minute, "the record must have the time of its deploy")
	} else {
		assert.NotContains(w, annotations, stampAnnotation)
	}
}

// runTable checks each row with each of its tools, and most of them on a built-in kind and a custom one.
func runTable(t *testing.T, canMutate bool, newServer func(t *testing.T, labels map[string]string) server) {
	t.Helper()
	runRows(t, slices.Concat(documented, details, managerRows()), []workload.Kind{workload.Deployment, kinds.Cache}, canMutate, newServer)
	runRows(t, slices.Concat(referenceRows, nameRows, ownKindRows), []workload.Kind{workload.Deployment}, canMutate, newServer)
	runRows(t, onePerPolicy, []workload.Kind{kinds.StatefulSet, kinds.Rollout}, canMutate, newServer)
}

func runRows(t *testing.T, rows []row, on []workload.Kind, canMutate bool, newServer func(t *testing.T, labels map[string]string) server) {
	t.Helper()
	for _, r := range rows {
		want := r.before
		if canMutate {
			want = r.from
		}
		for _, kind := range on {
			// A Cache has no default to fall to. The tests of kinds in test/suites/integration cover that.
			if want == nil || kind == kinds.Cache && r.request.removesCount && !canMutate {
				continue
			}
			for _, tool := range r.request.tools {
				t.Run(strings.Join([]string{r.state.name, r.request.name, tool.name, kind.Kind}, "/"), func(t *testing.T) {
					t.Parallel()
					w := &subject{T: t, server: newServer(t, labelsWith(r.state.namespaceLabel)), kind: kind, tool: tool, state: r.state}
					w.enter(r.request)
					w.check(r.request, *want)
				})
			}
		}
	}
}
