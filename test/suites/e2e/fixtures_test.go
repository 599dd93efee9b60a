//go:build release

package e2e

import (
	"context"
	"embed"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

//go:embed manifests
var manifests embed.FS

// The suite's namespaces. All are deleted afterwards.
const (
	shop            = "e2e-shop"
	monitoring      = "e2e-monitoring"
	systemNamespace = "autoscale-operator-system"
	// second holds the second install, and warehouse its workloads. third exists only if an overlapping
	// install is wrongly accepted.
	second    = "e2e-second"
	warehouse = "e2e-warehouse"
	third     = "e2e-third"
)

var (
	namespaces = []string{shop, warehouse, systemNamespace, second, third, monitoring}
	// releases maps release names to namespaces.
	releases = map[string]string{release: systemNamespace, secondRelease: second, thirdRelease: third}
)

// service names the Deployment under load and its related objects.
const service = "order-service"

// perReplica is the capacity of one replica, in items per second.
const perReplica = 100

// deployFixtures starts the load generator, and Prometheus if the test needs it.
func (w *testEnv) deployFixtures() {
	w.Helper()
	if w.fixtures.prometheus {
		w.applyManifest("monitoring.yaml")
		w.waitForRollout(monitoring, "prometheus")
	}
	w.applyManifest("shop.yaml")
	w.waitForRollout(shop, "generator")
}

func (w *testEnv) applyManifest(name string) {
	w.Helper()
	text, err := manifests.ReadFile("manifests/" + name)
	require.NoError(w, err)
	path := filepath.Join(w.dir, name)
	require.NoError(w, os.WriteFile(path, text, 0o600))
	w.kubectl("apply", "--server-side", "--filename="+path)
}

func (w *testEnv) waitForRollout(namespace, name string) {
	w.Helper()
	w.kubectl("--namespace="+namespace, "rollout", "status", "deployment/"+name, "--timeout="+timeout.String())
}

// deployment returns a Deployment of the sample service.
func deployment(namespace, name string, replicas int32) *appsv1.Deployment {
	d := builders.Deployment(namespace, name, replicas)
	labels := map[string]string{"app": name}
	d.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
	d.Spec.Template = corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: labels, Annotations: map[string]string{"prometheus.io/scrape": "true"}},
		Spec: corev1.PodSpec{
			SecurityContext: &corev1.PodSecurityContext{
				RunAsNonRoot: new(true), RunAsUser: new(int64(65532)),
				SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
			Containers: []corev1.Container{{
				Name: "service", Image: "localhost/service:e2e", ImagePullPolicy: corev1.PullIfNotPresent,
				Ports: []corev1.ContainerPort{{Name: "http", ContainerPort: 8080}},
				ReadinessProbe: &corev1.Probe{
					ProbeHandler:  corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: "/ready", Port: intstr.FromString("http")}},
					PeriodSeconds: 1,
				},
				SecurityContext: &corev1.SecurityContext{
					ReadOnlyRootFilesystem: new(true), AllowPrivilegeEscalation: new(false),
					Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
				},
				Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{
					corev1.ResourceCPU: resource.MustParse("5m"), corev1.ResourceMemory: resource.MustParse("12Mi"),
				}},
			}},
		},
	}
	return d
}

// load queries the items per second of a namespace's order-service. The range is short to keep the
// suite fast.
const load = `sum(rate(order_items_total{namespace=$namespace, deployment="` + service + `"}[15s]))`

func profile(name, query string) *v1alpha1.MetricProfile {
	p := builders.MakeMetricProfile(name).Obj()
	p.Spec.Query = query
	return p
}

func (w *testEnv) create(objects ...client.Object) {
	w.Helper()
	for _, o := range objects {
		require.NoError(w, w.client.Create(w.Context(), o))
	}
}

// remove deletes objects, and waits until they and their pods are gone.
func (w *testEnv) remove(objects ...client.Object) {
	w.Helper()
	ctx := context.WithoutCancel(w.Context())
	for _, o := range objects {
		err := w.client.Delete(ctx, o, client.PropagationPolicy(metav1.DeletePropagationForeground))
		require.NoError(w, client.IgnoreNotFound(err))
	}
	for _, o := range objects {
		require.NoError(w, poll(ctx, timeout, func(ctx context.Context) error {
			if err := w.client.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
				return client.IgnoreNotFound(err)
			}
			return fmt.Errorf("%T %s still exists", o, o.GetName())
		}))
	}
}

// setLoad sets the generator's rate in items per second.
func (w *testEnv) setLoad(items int) {
	w.Helper()
	w.eventually("the load to be set", timeout, func(ctx context.Context) error {
		return w.clientset.CoreV1().RESTClient().Post().Namespace(shop).Resource("services").Name("http:generator:http").
			SubResource("proxy").Suffix("load").Param("items", strconv.Itoa(items)).Do(ctx).Error()
	})
}

// orders is the generator's report.
type orders struct {
	Answered, Failed int
	Failures         []struct {
		Time  time.Time
		Error string
	}
	// First maps each pod name to the time of its first response.
	First map[string]time.Time
}

func (w *testEnv) orders() orders {
	w.Helper()
	body, err := w.clientset.CoreV1().Services(shop).ProxyGet("http", "generator", "http", "report", nil).DoRaw(w.Context())
	require.NoError(w, err)
	var o orders
	require.NoError(w, json.Unmarshal(body, &o))
	return o
}

// queryPrometheus returns an error unless the result has exactly one series.
func (w *testEnv) queryPrometheus(ctx context.Context, query string) (float64, error) {
	body, err := w.clientset.CoreV1().Services(monitoring).
		ProxyGet("http", "prometheus", "http", "api/v1/query", map[string]string{"query": query}).DoRaw(ctx)
	if err != nil {
		return 0, err
	}
	var response struct {
		Data struct{ Result []struct{ Value [2]any } }
	}
	if err := json.Unmarshal(body, &response); err != nil {
		return 0, err
	}
	if n := len(response.Data.Result); n != 1 {
		return 0, fmt.Errorf("%s has %d series", query, n)
	}
	text, _ := response.Data.Result[0].Value[1].(string)
	return strconv.ParseFloat(text, 64)
}

// waitForRecommendation waits for a recommendation in [low, high]. It reads the operator's metrics,
// because the status can be five minutes old while the replica count is unchanged.
func (w *testEnv) waitForRecommendation(name string, low, high int32) {
	w.Helper()
	query := fmt.Sprintf("autoscale_recommended_replicas{namespace=%q, autoscaler=%q}", shop, name)
	w.eventually(fmt.Sprintf("%s to recommend %d to %d replicas", name, low, high), timeout, func(ctx context.Context) error {
		count, err := w.queryPrometheus(ctx, query)
		if err == nil && (count < float64(low) || count > float64(high)) {
			err = fmt.Errorf("it recommends %v", count)
		}
		return err
	})
}

func (w *testEnv) autoscaler(ctx context.Context, namespace, name string) (*v1alpha1.AutoScaler, error) {
	a := &v1alpha1.AutoScaler{}
	return a, w.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, a)
}

func (w *testEnv) binding(ctx context.Context, namespace, name string) (*v1alpha1.ScaleBinding, error) {
	b := &v1alpha1.ScaleBinding{}
	return b, w.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, b)
}

func (w *testEnv) replicaCounts(ctx context.Context, namespace, name string) (desired, ready int32, err error) {
	var d appsv1.Deployment
	err = w.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &d)
	if err == nil {
		desired, ready = *d.Spec.Replicas, d.Status.ReadyReplicas
	}
	return desired, ready, err
}

// createReadyService creates the Deployment and waits for its pods. Orders that are sent earlier can arrive late and
// together, and a long window would keep the replicas of that peak.
func (w *testEnv) createReadyService(d *appsv1.Deployment) {
	w.Helper()
	w.create(d)
	w.waitForRollout(d.Namespace, d.Name)
}

// waitForReplicas waits until both desired and ready replicas equal count.
func (w *testEnv) waitForReplicas(namespace, name string, count int32, within time.Duration) time.Duration {
	w.Helper()
	return w.eventually(fmt.Sprintf("%s to have %d ready replicas", name, count), within, func(ctx context.Context) error {
		desired, ready, err := w.replicaCounts(ctx, namespace, name)
		if err == nil && (desired != count || ready != count) {
			err = fmt.Errorf("%d desired, %d ready", desired, ready)
		}
		return err
	})
}

// hasReplicas returns a check of spec.replicas for a Deployment in the shop namespace.
func (w *testEnv) hasReplicas(name string, count int32) func(context.Context) error {
	return func(ctx context.Context) error {
		desired, _, err := w.replicaCounts(ctx, shop, name)
		if err == nil && desired != count {
			err = fmt.Errorf("%s has %d replicas, not %d", name, desired, count)
		}
		return err
	}
}

// waitForCondition waits until an AutoScaler's condition has the given reason, and returns its message.
func (w *testEnv) waitForCondition(namespace, name, condition, reason string) string {
	w.Helper()
	var message string
	w.eventually(name+": "+condition+" "+reason, timeout, func(ctx context.Context) error {
		a, err := w.autoscaler(ctx, namespace, name)
		if err != nil {
			return err
		}
		for _, c := range a.Status.Conditions {
			if c.Type == condition && c.Reason == reason {
				message = c.Message
				return nil
			}
		}
		return fmt.Errorf("its conditions are %+v", a.Status.Conditions)
	})
	return message
}
