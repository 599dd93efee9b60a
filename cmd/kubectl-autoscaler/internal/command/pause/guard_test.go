package pause

import (
	"testing"

	"github.com/stretchr/testify/assert"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestLoweringWarning(t *testing.T) {
	for name, tc := range map[string]struct {
		replicas int32
		isOld    bool
		want     string
	}{
		"names the version that keeps a count":         {replicas: 6, isOld: true, want: "only on Kubernetes 1.36 or later"},
		"is empty at 0":                                {isOld: true, want: "^$"},
		"is empty at 1, which only a stop could lower": {replicas: 1, want: "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			mapper := meta.NewDefaultRESTMapper(nil)
			if !tc.isOld {
				mapper.Add(admissionv1.SchemeGroupVersion.WithKind("MutatingAdmissionPolicy"), meta.RESTScopeRoot)
			}
			s := &session{client: fake.NewClientBuilder().WithRESTMapper(mapper).Build(), autoScaler: builders.MakeAutoScaler("shop", "web").Obj()}
			assert.Regexp(t, tc.want, s.loweringWarning(t.Context(), tc.replicas))
		})
	}
}
