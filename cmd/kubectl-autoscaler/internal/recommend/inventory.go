package recommend

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/installation"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/loader"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/validate"
)

// inventory has the autoscalers and their workloads. It is a cluster or a set of files.
type inventory interface {
	// find returns at least one autoscaler, or an error.
	find(ctx context.Context, wanted selection) (*listing, error)
	// readAutoScaler decodes an object of the kind AutoScaler, and adds its MetricProfiles.
	readAutoScaler(ctx context.Context, from object) (*autoscaler, error)
	// readPods returns what is known about the pods that an autoscaler scales.
	readPods(ctx context.Context, of *autoscaler) (*pods, error)
}

// kind is one of the kinds of autoscaler.
type kind struct {
	schema.GroupVersionKind
	resource string
	// aliases are the other names that kubectl accepts. The first one is used in the output.
	aliases []string
}

const (
	kindHPA          = "HorizontalPodAutoscaler"
	kindScaledObject = "ScaledObject"
	kindAutoScaler   = "AutoScaler"
	kindProfile      = "MetricProfile"
)

var kinds = []kind{
	{autoscalingv2.SchemeGroupVersion.WithKind(kindHPA), "horizontalpodautoscalers", []string{"hpa", "horizontalpodautoscaler"}},
	{schema.GroupVersionKind{Group: "keda.sh", Version: "v1alpha1", Kind: kindScaledObject}, "scaledobjects", []string{"scaledobject", "so"}},
	{v1alpha1.GroupVersion.WithKind(kindAutoScaler), "autoscalers", []string{"autoscaler", "asc"}},
}

// reference returns an autoscaler in kubectl's syntax, for example hpa/web.
func reference(kindName, name string) string {
	i := slices.IndexFunc(kinds, func(k kind) bool { return k.Kind == kindName })
	return kinds[i].aliases[0] + "/" + name
}

func kindsByPrefix() map[string]schema.GroupVersionKind {
	byPrefix := map[string]schema.GroupVersionKind{}
	for _, k := range kinds {
		byPrefix[reference(k.Kind, "")] = k.GroupVersionKind
	}
	return byPrefix
}

// object is an autoscaler of any kind, as it was found.
type object struct {
	*unstructured.Unstructured
	// document is nil for an object from a cluster.
	document *manifest.Document
}

func (o object) reference() string { return reference(o.GetKind(), o.GetName()) }

// scaledObject returns the name of the ScaledObject for which KEDA created an HPA, or "".
func (o object) scaledObject() string {
	if owner := metav1.GetControllerOf(o); owner != nil && owner.Kind == kindScaledObject && o.GetKind() == kindHPA {
		return owner.Name
	}
	return ""
}

// listing is the autoscalers that match a selection.
type listing struct {
	objects []object
	// problems say what could not be read, so that objects may be missing.
	problems []string
}

// dropGeneratedHPAs removes the HPAs whose ScaledObject is in the listing.
func (l *listing) dropGeneratedHPAs() {
	type key struct{ namespace, name string }
	scaledObjects := map[key]bool{}
	for _, o := range l.objects {
		if o.GetKind() == kindScaledObject {
			scaledObjects[key{o.GetNamespace(), o.GetName()}] = true
		}
	}
	l.objects = slices.DeleteFunc(l.objects, func(o object) bool {
		return o.scaledObject() != "" && scaledObjects[key{o.GetNamespace(), o.scaledObject()}]
	})
}

// selection is what the arguments ask for. An empty field matches everything.
type selection struct{ kind, name string }

// parseSelection accepts kubectl's forms, such as "hpa", "hpa web" and "hpa.autoscaling/web", and a name alone.
func parseSelection(args []string) (selection, error) {
	if len(args) == 0 {
		return selection{}, nil
	}
	first, name, hasName := strings.Cut(strings.Join(args, "/"), "/")
	resource, group, _ := strings.Cut(strings.ToLower(first), ".")
	i := slices.IndexFunc(kinds, func(k kind) bool {
		isGroup := group == "" || group == k.Group || group == k.Version+"."+k.Group
		return isGroup && (resource == k.resource || slices.Contains(k.aliases, resource))
	})
	switch {
	case i < 0 && !hasName && first != "":
		return selection{name: first}, nil
	case i < 0, hasName && name == "", strings.Contains(name, "/"):
		return selection{}, fmt.Errorf("%q: specify an autoscaler, as in hpa/web, scaledobject/web or autoscaler/web", strings.Join(args, " "))
	}
	return selection{kinds[i].Kind, name}, nil
}

func (s selection) hasKind(kind string) bool { return s.kind == "" || s.kind == kind }

func (s selection) String() string {
	text := cmp.Or(s.kind, kindHPA+", "+kindScaledObject+" or "+kindAutoScaler)
	if s.name != "" {
		text += fmt.Sprintf(" named %q", s.name)
	}
	return text
}

func (o *options) openInventory(ctx context.Context, platform *loader.Platform) (inventory, error) {
	if len(o.files) > 0 {
		return o.readFiles(ctx, platform)
	}
	namespace, err := o.kube.Namespace()
	if err != nil {
		return nil, err
	}
	reader, err := o.kube.Client()
	if err != nil {
		return nil, err
	}
	return &cluster{client: reader, namespace: namespace, platform: platform}, nil
}

var labelMatcher = regexp.MustCompile(`^([a-zA-Z_][a-zA-Z0-9_]*)=(.+)$`)

// readPlatform returns the operator's defaults and the chart's profiles, with the changes of the flags.
func (o *options) readPlatform(ctx context.Context) (*loader.Platform, error) {
	in, err := installation.Read(o.config)
	if err != nil {
		return nil, err
	}
	if in.Profiles.LabelMatchers == nil {
		in.Profiles.LabelMatchers = map[string]string{}
	}
	for _, text := range o.labelMatchers {
		parts := labelMatcher.FindStringSubmatch(text)
		if parts == nil {
			return nil, fmt.Errorf("--prometheus-label %q: write a label and its value, as in cluster=eu", text)
		}
		in.Profiles.LabelMatchers[parts[1]] = strings.Trim(parts[2], `"`)
	}
	p := &loader.Platform{
		Validate:  func(obj any) field.ErrorList { return validate.Schema(ctx, obj) },
		Namespace: metav1.NamespaceDefault,
	}
	if p.ChartProfiles, err = in.ChartProfiles(); err != nil {
		return nil, err
	}
	p.Defaults, p.Limits, err = validate.Defaults(in)
	return p, err
}
