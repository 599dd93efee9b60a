package convert

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// groupsByObject has nil for the objects of a cluster.
type groupsByObject map[*manifest.Document]*manifest.Group

// surroundings are what the other objects of an input say about each source.
type surroundings struct {
	groups groupsByObject
	faults map[*unstructured.Unstructured][]lint.Finding
	// neighbors has the Canaries and the workloads at 0, by the workload's name.
	neighbors map[string][]*manifest.Document
	// scaled has the workloads that a group has an autoscaler for.
	scaled map[workloadInGroup]bool
}

type workloadInGroup struct {
	name  string
	group *manifest.Group
}

func newSurroundings(in *input.Listing, options lint.Options) *surroundings {
	s := &surroundings{
		groups: groupsByObject{}, faults: map[*unstructured.Unstructured][]lint.Finding{},
		neighbors: map[string][]*manifest.Document{}, scaled: map[workloadInGroup]bool{},
	}
	relevant := slices.DeleteFunc(slices.Clone(in.Documents), func(d *manifest.Document) bool {
		return !options.Reads(d.Object.GetAPIVersion(), d.Object.GetKind()) && !isCanary(d.Object)
	})
	for _, g := range manifest.Groups(relevant, options.Namespace != "") {
		for _, d := range g.Documents {
			s.groups[d] = g
		}
	}
	documents := documentsOf(in)
	for _, f := range lint.New(documents, options).Run() {
		s.faults[f.Autoscaler.Object] = append(s.faults[f.Autoscaler.Object], f)
		if f.Check == lint.TwoOwners {
			s.faults[f.Related.Object] = append(s.faults[f.Related.Object], f)
		}
	}
	for _, d := range documents {
		switch u := d.Object; {
		case isCanary(u):
			name := textAt(u, "spec", "targetRef", "name")
			s.neighbors[name] = append(s.neighbors[name], d)
		case isAtZero(u):
			s.neighbors[u.GetName()] = append(s.neighbors[u.GetName()], d)
		case lint.IsAutoscaler(u.GetAPIVersion(), u.GetKind()):
			s.scaled[workloadInGroup{input.Object{Unstructured: u}.WorkloadName(), s.groups[d]}] = true
		}
	}
	return s
}

// documentsOf treats the objects of a cluster as one file.
func documentsOf(in *input.Listing) []*manifest.Document {
	if in.Documents != nil {
		return in.Documents
	}
	var documents []*manifest.Document
	for _, o := range in.Objects {
		documents = append(documents, &manifest.Document{Object: o.Unstructured})
	}
	for _, u := range in.Neighbors {
		documents = append(documents, &manifest.Document{Object: u})
	}
	return documents
}

// neighborsOf leaves out those of other environments, which have their own autoscaler for the workload.
func (s *surroundings) neighborsOf(source input.Object) []*unstructured.Unstructured {
	var neighbors []*unstructured.Unstructured
	name := source.WorkloadName()
	for _, d := range s.neighbors[name] {
		if g := s.groups[d]; g == s.groups[source.Document] || !s.scaled[workloadInGroup{name, g}] {
			neighbors = append(neighbors, d.Object)
		}
	}
	return neighbors
}
