package audit

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
)

func scaleGuard(namespace, name, held string) string {
	return fmt.Sprintf("{apiVersion: %s, kind: ScaleGuard, metadata: {namespace: %s, name: %s}, spec: {held: %q}}", v1alpha1.GroupVersion, namespace, name, held)
}

// A tenant cannot read the policies, so only a missing entry settles the protection. TestReportedProtection has the policies.
func TestProtectionForTenant(t *testing.T) {
	const statefulSet = "StatefulSet.apps:web"
	inShop := func(held string) []string { return []string{scaleGuard("shop", "guard", held)} }
	for name, tc := range map[string]struct {
		key       workload.Key
		guards    []string
		forbidden bool
		want      guard.Effect
	}{
		"is absent without a ScaleGuard":             {key: "web", want: guard.Allowed},
		"is absent if only others are listed":        {key: "web", guards: inShop("/my-web=/api=web/web@open/" + statefulSet + "=web/"), want: guard.Allowed},
		"is absent if another namespace lists it":    {key: "web", guards: []string{scaleGuard("bank", "guard", "/web=/")}, want: guard.Allowed},
		"is absent if only its namesake is listed":   {key: statefulSet, guards: inShop("/web=/"), want: guard.Allowed},
		"is unknown for a listed Deployment":         {key: "web", guards: inShop("/web=/web@idle/"), want: guard.Unknown},
		"is unknown for a listed StatefulSet":        {key: statefulSet, guards: inShop("/" + statefulSet + "=web/"), want: guard.Unknown},
		"is unknown if a later ScaleGuard lists it":  {key: "web", guards: append(inShop("/api=/"), scaleGuard("shop", "guard-1", "/web=other/")), want: guard.Unknown},
		"is unknown if ScaleGuards cannot be listed": {key: "web", forbidden: true, want: guard.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			c := collectorOf(t, fakeCluster(t, tc.guards...).WithInterceptorFuncs(interceptor.Funcs{
				List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
					_, isPolicies := list.(*admissionv1.ValidatingAdmissionPolicyList)
					if isPolicies || tc.forbidden {
						return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
					}
					return c.List(ctx, list, options...)
				},
			}).Build())
			e := Entry{Binding: &Binding{Guard: v1alpha1.GuardClosed}}

			c.addProtection(t.Context(), &e, &target{targetID: targetID{"shop", tc.key}})

			var notes strings.Builder
			c.writeProtection(&notes, []Entry{e})
			assert.Equal(t, guard.Protection{Scale: tc.want, Deploy: tc.want}, e.Binding.Protection)
			assert.Equal(t, tc.want == guard.Allowed, strings.Contains(strings.Join(e.Why, ""), "no ScaleGuard lists the workload yet"), e.Why)
			for name, format := range formats {
				var out strings.Builder
				require.NoError(t, format(&out, report{entries: []Entry{e}}, noon, false))
				assert.Equal(t, tc.want == guard.Allowed, strings.Contains(out.String(), "Open"), "-o %q: %s", name, &out)
				assert.Equal(t, tc.want == guard.Unknown, strings.Contains(out.String(), "Closed"), "-o %q: %s", name, &out)
			}
			assert.Equal(t, tc.want == guard.Unknown, strings.Contains(notes.String(), "it is unknown"), notes.String())
		})
	}
}
