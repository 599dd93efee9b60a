package main

import (
	"slices"

	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

// group is a set of loads that is summarized by itself.
type group struct {
	name  string
	loads []loads.Load
}

// developmentTraces are the recordings that the forecast's rule was developed on.
var developmentTraces = []string{"service1", "service2", "service4", "service6", "service8", "service11", "service12", "service15"}

// byOrigin separates the development traces from the others, because a rule does best on the loads that shaped it.
func byOrigin(recorded []loads.Load) []group {
	others, development := group{name: "new traces"}, group{name: "development traces"}
	for _, l := range recorded {
		if slices.Contains(developmentTraces, l.Name) {
			development.loads = append(development.loads, l)
		} else {
			others.loads = append(others.loads, l)
		}
	}
	return []group{others, development}
}

// withDailyPattern leaves out the loads on which a forecast turns itself off.
func withDailyPattern(groups []group) []group {
	groups = slices.Clone(groups)
	for i := range groups {
		groups[i].loads = slices.DeleteFunc(slices.Clone(groups[i].loads), func(l loads.Load) bool { return !l.Daily() })
	}
	return groups
}
