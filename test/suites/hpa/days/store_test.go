package days

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

const namespace = "shop"

// kinds has each kind that the API server knows, by the name of its resource.
var scheme, mapper, kinds = knownKinds()

func knownKinds() (*runtime.Scheme, meta.RESTMapper, map[string]schema.GroupVersionKind) {
	s, byResource := runtime.NewScheme(), map[string]schema.GroupVersionKind{}
	utilruntime.Must(clientscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	m := meta.NewDefaultRESTMapper([]schema.GroupVersion{appsv1.SchemeGroupVersion, {Version: "v1"}})
	for version, names := range map[string][]string{
		"v1":                           {"Pod", "Node", "Namespace", "PersistentVolumeClaim"},
		"apps/v1":                      {"Deployment", "ReplicaSet", "StatefulSet", "ControllerRevision"},
		"batch/v1":                     {"Job"},
		"autoscaling/v2":               {"HorizontalPodAutoscaler"},
		v1alpha1.GroupVersion.String(): {"AutoScaler", "ScaleBinding", "ScaleGuard", "MetricProfile"},
	} {
		for _, name := range names {
			kind, scope := schema.FromAPIVersionAndKind(version, name), meta.RESTScopeNamespace
			if name == "Node" || name == "Namespace" || name == "MetricProfile" {
				scope = meta.RESTScopeRoot
			}
			m.Add(kind, scope)
			byResource[strings.ToLower(name)+"s"] = kind
		}
	}
	return s, m, byResource
}

// store holds the objects of one kind in one namespace. A stored object never changes.
type store struct {
	kind    schema.GroupVersionKind
	objects map[string]client.Object
	created int
	// changes has every write, so a watch can begin at any version. changed is closed by the next one.
	changes []*change
	changed chan struct{}
}

func newStore(kind schema.GroupVersionKind) *store {
	return &store{kind: kind, objects: map[string]client.Object{}, changed: make(chan struct{})}
}

// version is the latest resourceVersion. It starts at 1, because 0 means any version.
func (s *store) version() string { return strconv.Itoa(len(s.changes) + 1) }

func (s *store) put(object client.Object) client.Object {
	s.record(newChange(s.objects[object.GetName()], object, false))
	s.objects[object.GetName()] = object
	return object
}

func (s *store) remove(object client.Object) client.Object {
	s.record(newChange(object, clone(object), true))
	delete(s.objects, object.GetName())
	return object
}

func (s *store) record(c *change) {
	s.changes = append(s.changes, c)
	c.after.SetResourceVersion(s.version())
	c.after.GetObjectKind().SetGroupVersionKind(s.kind)
	close(s.changed)
	s.changed = make(chan struct{})
}

func (s *store) matching(f filter) (objects []runtime.Object) {
	for _, name := range slices.Sorted(maps.Keys(s.objects)) {
		if f.matches(s.objects[name]) {
			objects = append(objects, s.objects[name])
		}
	}
	return objects
}

func (s *store) list(f filter) (runtime.Object, error) {
	kind := s.kind.GroupVersion().WithKind(s.kind.Kind + "List")
	list, err := scheme.New(kind)
	if err != nil {
		return nil, err
	}
	list.GetObjectKind().SetGroupVersionKind(kind)
	list.(client.ObjectList).SetResourceVersion(s.version())
	return list, meta.SetList(list, s.matching(f))
}

func clone(object client.Object) client.Object { return object.DeepCopyObject().(client.Object) }
