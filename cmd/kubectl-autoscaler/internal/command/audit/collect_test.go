package audit

import (
	"context"
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// cluster has Deployments, and not the operator's kinds.
type cluster struct {
	client.Client
	deployments int
	// expireAt is the page whose token is too old.
	expireAt int
	asked    []string
}

func (c *cluster) List(_ context.Context, into client.ObjectList, options ...client.ListOption) error {
	l, isDeployments := into.(*appsv1.DeploymentList)
	if !isDeployments {
		return fmt.Errorf("find its resource: %w", &meta.NoKindMatchError{GroupKind: schema.GroupKind{Kind: "AutoScaler"}})
	}
	o := (&client.ListOptions{}).ApplyOptions(options)
	c.asked = append(c.asked, fmt.Sprintf("%d from %q", o.Limit, o.Continue))
	if c.expireAt > 0 && len(c.asked) == c.expireAt {
		return apierrors.NewResourceExpired("the token is too old")
	}
	from, _ := strconv.Atoi(o.Continue)
	until := c.deployments
	if o.Limit > 0 && from+int(o.Limit) < until {
		until = from + int(o.Limit)
		l.Continue = strconv.Itoa(until)
	}
	for i := from; i < until; i++ {
		l.Items = append(l.Items, appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "production", Name: fmt.Sprintf("d%05d", i)}})
	}
	return nil
}

func (*cluster) RESTMapper() meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{appsv1.SchemeGroupVersion})
	mapper.Add(appsv1.SchemeGroupVersion.WithKind("Deployment"), meta.RESTScopeNamespace)
	return mapper
}

func TestDeploymentsAreReadInPagesAndAnewWhereThoseExpire(t *testing.T) {
	for name, tc := range map[string]struct {
		expireAt int
		asked    []string
	}{
		"in pages": {0, []string{`500 from ""`, `500 from "500"`, `500 from "1000"`}},
		"expired":  {3, []string{`500 from ""`, `500 from "500"`, `500 from "1000"`, `0 from ""`}},
	} {
		t.Run(name, func(t *testing.T) {
			reader := &cluster{deployments: 1200, expireAt: tc.expireAt}
			c := &collector{client: reader}

			r, partial, err := c.collect(t.Context(), "", labels.Everything())

			require.NoError(t, err)
			require.NoError(t, partial)
			assert.Equal(t, tc.asked, reader.asked)
			require.Len(t, r.entries, 1200, "each once")
			assert.Equal(t, "d01199", r.entries[1199].Deployment)
			assert.True(t, c.crdsMissing, "the operator is not installed")
		})
	}
}

func TestCollect(t *testing.T) {
	t.Run("reads the second page of every kind", func(t *testing.T) {
		live := fakeCluster(t,
			liveObject("apps/v1", "Deployment", "template: {metadata: {labels: {app: a}}}"),
			liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: "+webRef),
			liveObject("keda.sh/v1alpha1", "ScaledObject", "scaleTargetRef: {name: web}, minReplicaCount: 1"),
			liveObject("policy/v1", "PodDisruptionBudget", "minAvailable: 1, selector: {matchLabels: {app: a}}"),
		).WithInterceptorFuncs(interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if o := new(client.ListOptions).ApplyOptions(options); o.Limit > 0 && o.Continue == "" {
					list.SetContinue("second")
					return nil
				}
				return c.List(ctx, list)
			},
		}).Build()

		r, partial, err := collectorOf(t, live).collect(t.Context(), "", labels.Everything())

		require.NoError(t, err)
		require.NoError(t, partial)
		assert.True(t, r.has("contested"))
		assert.True(t, r.has("blocks-drains"))
	})
}

func TestSimilarNames(t *testing.T) {
	t.Run("a ScaleGuard lists only the very workload", func(t *testing.T) {
		for held, want := range map[string]bool{"/web@hpa:a/": true, "/my-web@hpa:a/": false, "/web-2@hpa:web/": false, "/StatefulSet.apps:web@hpa:a/": false} {
			c := collectorOf(t, fakeCluster(t, scaleGuard("production", "guard", held)).Build())
			c.readGuards(t.Context())
			assert.Equal(t, want, c.guards.mayKeep(aDeployment()), held)
		}
	})
	t.Run("the HPA of another ScaledObject is a second owner", func(t *testing.T) {
		managers := []*manager{aManager("ScaledObject", "web", ""), aManager("HorizontalPodAutoscaler", "keda-hpa-web-2", `ScaledObject "web-2"`)}
		assert.Equal(t, Contested, newEntry(&facts{target: aDeployment(), managers: managers}).State)
	})
}
