package count

import (
	"testing"
	"time"

	"example.com/platform/autoscale-operator/test/env/builders"
)

func heldBack8(age time.Duration) fact {
	return func(e *fixture) {
		e.Target.Object.SetAnnotations(map[string]string{
			"autoscale.example.com/suppressed-replicas": "8",
			"autoscale.example.com/suppressed-update":   noon.Add(-age).Format(time.RFC3339) + " 1",
		})
	}
}

func TestAskedFor(t *testing.T) {
	cases[bool]{
		"finds the count of a deploy":             {[]fact{heldBack8(0), byHelm, countIs(1)}, true},
		"finds it after the operator has scaled":  {[]fact{heldBack8(0), byUs}, true},
		"ignores it after a person has scaled":    {[]fact{heldBack8(0), byKubectl}, false},
		"ignores it after a stop and a new start": {[]fact{heldBack8(0), byNobody}, false},
		"ignores it at 0":                         {[]fact{heldBack8(0), byHelm, atZero}, false},
		"ignores an earlier deploy":               {[]fact{heldBack8(time.Second), byHelm}, false},
	}.run(t, func(e *fixture) bool {
		replicas, found := AskedFor(e.Target.Object, noon)
		return found && replicas == 8
	})
}

func TestZeroOfADeploy(t *testing.T) {
	type verdict struct{ deployed, mayBeCopy, inManifest bool }
	applied := func(manager string) []fact { return []fact{atZero, writtenAs(builders.AppliedBy(manager))} }
	updated := func(manager string) []fact { return []fact{atZero, writtenAs(builders.UpdatedBy(manager))} }
	cases[verdict]{
		"Helm applies what the manifest says":        {applied("helm"), verdict{deployed: true, inManifest: true}},
		"so does Flux's Helm":                        {applied("helm-controller"), verdict{deployed: true, inManifest: true}},
		"a client-side Helm may have been overruled": {updated("helm"), verdict{deployed: true}},
		"kubectl patch sends no copy":                {updated("kubectl-patch"), verdict{deployed: true}},
		"kubectl edit sends no copy":                 {updated("kubectl-edit"), verdict{deployed: true}},
		"Argo CD may send a copy":                    {applied("argocd-controller"), verdict{deployed: true, mayBeCopy: true}},
		"kubectl scale is no deploy":                 {[]fact{atZero, byNobody}, verdict{}},
		"a 0 that the guard has kept is not its":     {[]fact{atZero, byHelm, heldBack8(0)}, verdict{}},
		"a missing count is no 0":                    {[]fact{atZero, byHelm, hasNoCount}, verdict{}},
		"a running workload has none":                {[]fact{byHelm}, verdict{}},
	}.run(t, func(e *fixture) verdict {
		w := e.Target.Object
		return verdict{DeployedZero(w), MayHaveCopiedZero(w), HelmAppliedZero(w)}
	})
}

func TestRaiseOfADeploy(t *testing.T) {
	lowered := func(age time.Duration) fact {
		return func(e *fixture) { countWas(1)(e); e.state.lastDown = noon.Add(-age) }
	}
	cases[bool]{
		"is a count above the owned one":      {[]fact{countWas(1), byHelm}, true},
		"is not the same count":               {[]fact{countWas(3), byHelm}, false},
		"is not one that we have just undone": {[]fact{lowered(0), changed("helm", 1, 3), byHelm}, false},
		"is that count after a while":         {[]fact{lowered(contentionResetAfter), changed("helm", 1, 3), byHelm}, true},
		"is another count at once":            {[]fact{lowered(0), changed("helm", 1, 2), byHelm}, true},
		"is not a wake":                       {[]fact{countWas(0), byHelm}, false},
		"is not kubectl scale":                {[]fact{countWas(1), byKubectl}, false},
		"is not a new workload":               {[]fact{countWas(1), byHelm, isReplaced}, false},
	}.run(t, func(e *fixture) bool { return e.state.RaisedByDeploy(&e.Facts) })
}
