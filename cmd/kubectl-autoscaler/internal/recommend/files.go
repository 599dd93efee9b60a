package recommend

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kustomize"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/loader"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/manifest"
)

// files is the inventory of the manifests that -f names.
type files struct {
	names    []string
	platform *loader.Platform
	// namespace is the value of -n.
	namespace string
	// autoscalers are of all three kinds. others may be their targets.
	autoscalers, others []*manifest.Document
	profiles            map[string]*manifest.Document
	problems            []string
}

// isAutoscaler accepts every version of an HPA and a ScaledObject, so that an unsupported one gets an explanation.
func isAutoscaler(apiVersion, kind string) bool {
	return kind == kindHPA || kind == kindScaledObject || kind == kindAutoScaler && apiVersion == v1alpha1.GroupVersion.String()
}

func (o *options) readFiles(ctx context.Context, platform *loader.Platform) (*files, error) {
	// Any kind can be a target, so all are kept.
	source := manifest.Source{In: o.streams.In, Recursive: o.recursive, Ours: isAutoscaler, Keep: func(_, _ string) bool { return true }}
	set := source.Read(o.files...)
	if err := kustomize.Expand(ctx, &source, set); err != nil {
		return nil, err
	}
	for _, note := range set.Notes {
		o.warn(fmt.Sprintf("%s: %s", note.Position, note.Message))
	}
	f := &files{names: o.files, platform: platform, namespace: o.kube.ExplicitNamespace(), profiles: map[string]*manifest.Document{}}
	for _, problem := range set.Errors {
		f.problems = append(f.problems, fmt.Sprintf("%s: %s", problem.Position, problem.Message))
	}
	for _, d := range set.Documents {
		switch u := d.Object; {
		case isAutoscaler(u.GetAPIVersion(), u.GetKind()):
			f.autoscalers = append(f.autoscalers, d)
		case u.GetKind() == kindProfile:
			f.profiles[u.GetName()] = d
		default:
			f.others = append(f.others, d)
		}
	}
	return f, nil
}

// find sets a missing namespace only from -n. The context's namespace says nothing about a file.
func (f *files) find(_ context.Context, wanted selection) (*listing, error) {
	found := &listing{problems: f.problems}
	for _, d := range f.autoscalers {
		u := d.Object
		if u.GetNamespace() == "" && f.namespace != "" {
			u.SetNamespace(f.namespace)
		}
		isInNamespace := f.namespace == "" || u.GetNamespace() == f.namespace
		if isInNamespace && wanted.hasKind(u.GetKind()) && (wanted.name == "" || wanted.name == u.GetName()) {
			found.objects = append(found.objects, object{u, d})
		}
	}
	switch {
	case len(found.objects) > 0:
		return found, nil
	case len(f.problems) > 0:
		return nil, errors.New(strings.Join(f.problems, "\n"))
	case f.namespace != "":
		return nil, fmt.Errorf("%s: has no %s in namespace %s", strings.Join(f.names, ", "), wanted, f.namespace)
	}
	return nil, fmt.Errorf("%s: has no %s", strings.Join(f.names, ", "), wanted)
}

func (f *files) readAutoScaler(_ context.Context, from object) (a *autoscaler, err error) {
	a = &autoscaler{object: from}
	if a.effective, a.profiles, err = f.platform.Prepare(from.document, f.profiles); err != nil {
		return nil, err
	}
	a.declared, err = loader.DecodeAutoScaler(from.document)
	return a, err
}

// readPods returns the pod template of the target, if that is among the files.
func (f *files) readPods(_ context.Context, of *autoscaler) (*pods, error) {
	kind, name := of.target()
	i := slices.IndexFunc(f.others, func(d *manifest.Document) bool {
		u := d.Object
		isInNamespace := u.GetNamespace() == "" || of.GetNamespace() == "" || u.GetNamespace() == of.GetNamespace()
		return isInNamespace && u.GroupVersionKind().GroupKind() == kind.GroupKind() && u.GetName() == name
	})
	if i < 0 {
		return &pods{}, nil
	}
	target := f.others[i]
	if path := manifest.ExtremeQuantity(target.Object.Object); path != "" {
		return &pods{problem: fmt.Sprintf("%s: %s has too many digits for a quantity", target.Find(path), path)}, nil
	}
	return podsFromTemplate(target.Object), nil
}
