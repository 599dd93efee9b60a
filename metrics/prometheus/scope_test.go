package prometheus

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestUnscopedSelector(t *testing.T) {
	for name, tc := range map[string]struct{ query, want string }{
		"finds a selector with only the name":       {`sum(rate(a{app=$target}[1m]))`, `a{app=$target}`},
		"finds one among confined ones":             {`a{namespace=$namespace, app=$target} / b{app=$target}`, `b{app=$target}`},
		"finds one in a subquery":                   {`max_over_time(sum(a{app=$target})[5m:])`, `a{app=$target}`},
		"is not misled by a comment":                {"a{app=$target} # namespace=$namespace", `a{app=$target}`},
		"is not misled by another selector":         {`a{app=$target} and on () b{namespace="shop"}`, `a{app=$target}`},
		"takes no negation for a namespace":         {`a{namespace!=$namespace, app=$target}`, `a{namespace!=$namespace, app=$target}`},
		"takes no pattern for a namespace":          {`a{namespace=~".+", app=$target}`, `a{namespace=~".+", app=$target}`},
		"takes no parameter for a namespace":        {`a{namespace=$team, app=$target}`, `a{namespace=$team, app=$target}`},
		"takes no workload's name for a namespace":  {`a{namespace=$target}`, `a{namespace=$target}`},
		"takes no empty value for a namespace":      {`a{namespace="", app=$target}`, `a{namespace="", app=$target}`},
		"takes no other literal for a namespace":    {`a{dns="shop", app=$target}`, `a{dns="shop", app=$target}`},
		"accepts $namespace on any label":           {`a{vhost=$namespace, queue=$target}`, ""},
		"accepts a literal namespace":               {`a{exported_namespace="shop", app=$target}`, ""},
		"accepts a literal in OpenTelemetry's name": {`a{"k8s.namespace.name"="shop", app=$target}`, ""},
		"accepts a literal in a short name":         {`a{kube_ns="shop", app=$target}`, ""},
		"accepts a selector without $target":        {`a{queue=$team} + b{kind=$target_kind}`, ""},
		"accepts $target outside a selector":        {`label_replace(a, "app", $target, "", "")`, ""},
		"leaves a broken query to CheckQuery":       {`sum(a{app=$target}`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			selector, found := UnscopedSelector(tc.query, []string{"team", "target_kind"})

			assert.Equal(t, tc.want, selector)
			assert.Equal(t, tc.want != "", found)
		})
	}
}
