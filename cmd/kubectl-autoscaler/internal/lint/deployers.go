package lint

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// deployer is an Application of Argo CD or a Kustomization of Flux.
type deployer struct {
	// paths are the folders that it deploys, from the root of a repository.
	paths []string
	// namespace is that of the objects without one.
	namespace string
	rules     []ignoreRule
}

// ignoreRule selects workloads, and fields of them that a deployer ignores.
type ignoreRule struct {
	selects func(*target) bool
	// hasName is true if it selects workloads by name.
	hasName bool
	// fields are JSON pointers or jq expressions.
	fields []string
	// followsHPA is true if it also covers the fields that the HPA controller has written.
	followsHPA bool
	// isDiffOnly is true without RespectIgnoreDifferences, because every sync then still applies the fields.
	isDiffOnly bool
	// source is the deployer's manifest.
	source *manifest.Document
}

func newDeployer(o *object) deployer {
	switch kind := o.Object.GroupVersionKind().GroupKind(); {
	case roles[kind] != roleDeployer:
		return deployer{}
	case kind.Group == fluxGroup:
		return fieldsAt[fluxKustomization](o.Document, "spec").deployer()
	case kind.Kind == "ApplicationSet":
		return fieldsAt[application](o.Document, "spec", "template", "spec").deployer()
	}
	return fieldsAt[application](o.Document, "spec").deployer()
}

const respectOption = "RespectIgnoreDifferences=true"

type application struct {
	Source      applicationSource   `json:"source"`
	Sources     []applicationSource `json:"sources"`
	Destination struct {
		Namespace string `json:"namespace"`
	} `json:"destination"`
	SyncPolicy struct {
		SyncOptions []string `json:"syncOptions"`
	} `json:"syncPolicy"`
	IgnoreDifferences []ignoredDifference `json:"ignoreDifferences"`
}

type applicationSource struct {
	Path string `json:"path"`
}

type ignoredDifference struct {
	Group                 string   `json:"group"`
	Kind                  string   `json:"kind"`
	Name                  string   `json:"name"`
	Namespace             string   `json:"namespace"`
	JSONPointers          []string `json:"jsonPointers"`
	JQPathExpressions     []string `json:"jqPathExpressions"`
	ManagedFieldsManagers []string `json:"managedFieldsManagers"`
}

func (a application) deployer() deployer {
	d := deployer{namespace: a.Destination.Namespace}
	for _, source := range append(a.Sources, a.Source) {
		if source.Path != "" {
			d.paths = append(d.paths, source.Path)
		}
	}
	for _, i := range a.IgnoreDifferences {
		d.rules = append(d.rules, ignoreRule{
			selects: i.selects, hasName: i.Name != "", fields: slices.Concat(i.JSONPointers, i.JQPathExpressions),
			followsHPA: slices.Contains(i.ManagedFieldsManagers, "kube-controller-manager"),
			isDiffOnly: !slices.Contains(a.SyncPolicy.SyncOptions, respectOption),
		})
	}
	return d
}

// selects takes the group and the kind as patterns. An empty group is the core group.
func (i ignoredDifference) selects(w *target) bool {
	hasGroup, _ := path.Match(i.Group, w.apiGroup()) // a malformed pattern matches nothing
	hasKind, _ := path.Match(i.Kind, w.Object.GetKind())
	hasName := hasVariable(i.Name) || mayEqual(i.Name, w.Object.GetName())
	return hasGroup && hasKind && hasName && (hasVariable(i.Namespace) || mayEqual(i.Namespace, w.namespace))
}

type fluxKustomization struct {
	Path            string `json:"path"`
	TargetNamespace string `json:"targetNamespace"`
	Patches         []struct {
		Patch  string     `json:"patch"`
		Target fluxTarget `json:"target"`
	} `json:"patches"`
	Ignore []struct {
		Paths  []string   `json:"paths"`
		Target fluxTarget `json:"target"`
	} `json:"ignore"`
}

type fluxTarget struct {
	Kind          string `json:"kind"`
	Name          string `json:"name"`
	LabelSelector string `json:"labelSelector"`
}

func (k fluxKustomization) deployer() deployer {
	d := deployer{paths: []string{k.Path}, namespace: k.TargetNamespace}
	for _, i := range k.Ignore {
		d.rules = append(d.rules, i.Target.rule(i.Paths...))
	}
	for _, p := range k.Patches {
		var operations []struct{ Op, Path string }
		if yamlinput.Check([]byte(p.Patch)) != nil || yaml.Unmarshal([]byte(p.Patch), &operations) != nil {
			continue // it is not a JSON patch
		}
		for _, operation := range operations {
			if operation.Op == "remove" {
				d.rules = append(d.rules, p.Target.rule(operation.Path))
			}
		}
	}
	return d
}

// rule takes the kind and the name as regular expressions.
func (t fluxTarget) rule(fields ...string) ignoreRule {
	pattern, patternErr := regexp.Compile(fmt.Sprintf("(?m)^(?:%s)\n(?:%s)$", cmp.Or(t.Kind, ".*"), cmp.Or(t.Name, ".*")))
	selector, selectorErr := labels.Parse(t.LabelSelector)
	return ignoreRule{fields: fields, hasName: t.Name != "", selects: func(w *target) bool {
		return patternErr == nil && selectorErr == nil &&
			pattern.MatchString(w.Object.GetKind()+"\n"+w.Object.GetName()) && selector.Matches(labels.Set(w.Object.GetLabels()))
	}}
}
