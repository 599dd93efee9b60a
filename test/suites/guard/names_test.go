package guard

import (
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// similarNames are those of other workloads. The policies search a text for "web", and must not find these.
var similarNames = []string{"my-web", "web-2", "StatefulSet.apps:web"}

// amongSimilarNames adds the similarNames to the namespace, each with every kind of entry.
func (s state) amongSimilarNames() state {
	s.name += ", among similar names"
	s.hasSimilarNames = true
	return s
}

// withSimilarNames puts their entries first, where a careless search would stop.
func withSimilarNames(namespace string, guards []v1alpha1.ScaleGuard) []v1alpha1.ScaleGuard {
	guard := v1alpha1.ScaleGuard{Spec: v1alpha1.ScaleGuardSpec{Held: "/"}}
	guard.Namespace, guard.Name = namespace, "guard"
	if len(guards) > 0 {
		guard = guards[0]
	}
	var entries strings.Builder
	for _, name := range similarNames {
		for _, entry := range []string{"=web", "@idle", "@woken", "@ignoreZero", "@open", "@keep", "@hpa:web", "<hpa:old"} {
			entries.WriteString("/" + name + entry)
		}
	}
	guard.Spec.Held = entries.String() + guard.Spec.Held
	return []v1alpha1.ScaleGuard{guard}
}

// inSecondGuard puts the workload's entries into the second ScaleGuard, as in a namespace that has filled its first.
func (s state) inSecondGuard() state {
	s.name += ", in the second ScaleGuard"
	s.isInSecondGuard = true
	return s
}

// arrange returns the ScaleGuards of the namespace, given those for the workload alone.
func (w *subject) arrange(guards []v1alpha1.ScaleGuard) []v1alpha1.ScaleGuard {
	switch {
	case w.state.hasSimilarNames:
		return withSimilarNames(w.namespace(), guards)
	case w.state.isInSecondGuard:
		guards[0].Name = "guard-1"
		return slices.Concat(withSimilarNames(w.namespace(), nil), guards)
	}
	return guards
}

// bySimilarIdentity sends the request as a user and a group whose names only begin like the exempt ones.
func (r request) bySimilarIdentity() request {
	return r.after("by a user and a group with longer names", func(w *subject) {
		w.user = operatorUser + "-2"
		w.groups = []string{breakGlassGroup + "-2"}
	})
}

// nameRows are about finding the right entry.
var nameRows = []row{
	always(unmanaged.amongSimilarNames(), scale(8), is(8)),
	always(unmanaged.amongSimilarNames(), deploy(2).with(serverSide), is(2)),
	always(unmanaged.amongSimilarNames(), createHPA("new"), admitted),
	always(running.amongSimilarNames(), scale(8), is(5).rejected(noScaling)),
	always(running.amongSimilarNames(), deploy(0).with(serverSide), is(0).warned(stops)),
	always(running.amongSimilarNames(), createHPA("old"), noHPA),
	always(running.inSecondGuard(), scale(8), is(5).rejected(noScaling)),
	{running.inSecondGuard(), deploy(8).with(serverSide), is(5).recorded("8").warned(keptBelow), is(8).warned(changesUp)},
	always(keptForHPA, createHPA("first-2"), is(5).warned(secondHPA)),
	always(running, scale(8).bySimilarIdentity(), is(5).rejected(noScaling)),
}
