package pause

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestOpenCountWarning(t *testing.T) {
	for name, tc := range map[string]struct {
		spec         v1alpha1.AutoScalerSpec
		replicas     int32
		isOld        bool
		isUnreadable bool
		want         string
	}{
		"gives the command":                 {replicas: 6, want: "run: kubectl autoscaler pause web -n shop --replicas 6 --for 2h$"},
		"gives none before Kubernetes 1.36": {replicas: 6, isOld: true, want: "suspend deploys$"},
		"gives none with a stale count":     {isUnreadable: true, want: "the workload's current count$"},
		"is empty at 0":                     {want: "^$"},
		"is empty if the count is kept":     {spec: v1alpha1.AutoScalerSpec{PauseKeepsCount: true}, replicas: 6, want: "^$"},
		"is empty for a dry run":            {spec: v1alpha1.AutoScalerSpec{DryRun: true}, replicas: 6, want: "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			mapper := meta.NewDefaultRESTMapper(nil)
			if !tc.isOld {
				mapper.Add(admissionv1.SchemeGroupVersion.WithKind("MutatingAdmissionPolicy"), meta.RESTScopeRoot)
			}
			a := &v1alpha1.AutoScaler{Spec: tc.spec}
			a.Namespace, a.Name = "shop", "web"
			a.Spec.TargetRef.Name = "web"
			a.Status.TargetReplicas = new(int32(3)) // The workload has been scaled since.
			cluster := fake.NewClientBuilder().WithRESTMapper(mapper)
			if !tc.isUnreadable {
				cluster.WithObjects(builders.Deployment("shop", "web", tc.replicas))
			}
			s := &session{client: cluster.Build(), autoScaler: a}
			assert.Regexp(t, tc.want, s.openCountWarning(t.Context(), []string{"--for", "2h"}))
		})
	}
}

func TestRepeatedFlags(t *testing.T) {
	for given, want := range map[string]string{
		"--timeout=5s":     "",
		"--for=2h":         "--for 2h",
		"--for=3d20m":      "--for 72h20m0s",
		"--reason=it's $5": `--reason 'it'\''s $5'`,
		"--context=west":   "--context 'west'",
	} {
		t.Run(given, func(t *testing.T) {
			c := Command(cli.Streams{})
			require.NoError(t, c.ParseFlags([]string{given}))
			o := &pauseOptions{length: *c.Flag("for").Value.(*cli.Duration)}
			assert.Equal(t, want, strings.Join(o.repeatedFlags(c), " "))
		})
	}
}
