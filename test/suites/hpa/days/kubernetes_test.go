package days

import (
	"context"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/scale"
	"k8s.io/kubernetes/pkg/controller/deployment"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
	"k8s.io/kubernetes/pkg/controller/replicaset"
	"k8s.io/kubernetes/pkg/controller/statefulset"
	customv1beta2 "k8s.io/metrics/pkg/apis/custom_metrics/v1beta2"
	resourcemetrics "k8s.io/metrics/pkg/client/clientset/versioned/typed/metrics/v1beta1"
	custommetrics "k8s.io/metrics/pkg/client/custom_metrics"
	externalmetrics "k8s.io/metrics/pkg/client/external_metrics"

	"example.com/platform/autoscale-operator/test/env/day"
)

// The defaults of kube-controller-manager for HPAs.
const (
	hpaSyncPeriod            = 15 * time.Second
	hpaScaleDownWindow       = 5 * time.Minute
	hpaTolerance             = 0.1
	hpaCPUInitialization     = 5 * time.Minute
	hpaInitialReadinessDelay = 30 * time.Second
)

// startWorkloadControllers runs Kubernetes' controllers for a kind.
func startWorkloadControllers(ctx context.Context, t *testing.T, config *rest.Config, kind day.Kind) {
	t.Helper()
	c := kubernetes.NewForConfigOrDie(config)
	factory := informers.NewSharedInformerFactoryWithOptions(c, 0, informers.WithTransform(breakTies))
	apps, core := factory.Apps().V1(), factory.Core().V1()
	if kind == day.Deployment {
		deployments, err := deployment.NewDeploymentController(ctx, apps.Deployments(), apps.ReplicaSets(), core.Pods(), c)
		require.NoError(t, err)
		go deployments.Run(ctx, 1)
		go replicaset.NewReplicaSetController(ctx, apps.ReplicaSets(), core.Pods(), c, replicaset.BurstReplicas).Run(ctx, 1)
	} else {
		go statefulset.NewStatefulSetController(ctx, core.Pods(), apps.StatefulSets(), core.PersistentVolumeClaims(), apps.ControllerRevisions(), c).Run(ctx, 1)
	}
	factory.Start(ctx.Done())
}

// breakTies moves the creation times of pods nanoseconds apart. Among pods of the same second, the order of a Go map
// would otherwise decide which one a scale-down removes.
func breakTies(object any) (any, error) {
	pod, isPod := object.(*corev1.Pod)
	if !isPod {
		return object, nil
	}
	uid, err := strconv.Atoi(strings.TrimSuffix(string(pod.UID), "-pods"))
	pod.CreationTimestamp.Time = time.Unix(pod.CreationTimestamp.Unix(), int64(firstUID-uid))
	return pod, err
}

func startHPAController(ctx context.Context, t *testing.T, config *rest.Config) {
	t.Helper()
	c := kubernetes.NewForConfigOrDie(config)
	factory := informers.NewSharedInformerFactory(c, 0)
	scales, err := scale.NewForConfig(rest.CopyConfig(config), mapper, dynamic.LegacyAPIPathResolverFunc, scaleKind{})
	require.NoError(t, err)
	custom, err := custommetrics.NewForVersionForConfig(config, mapper, customv1beta2.SchemeGroupVersion)
	require.NoError(t, err)
	source := metrics.NewRESTMetricsClient(resourcemetrics.NewForConfigOrDie(config), custom, externalmetrics.NewForConfigOrDie(config))
	go podautoscaler.NewHorizontalController(ctx, c.CoreV1(), scales, c.AutoscalingV2(), mapper, source,
		factory.Autoscaling().V2().HorizontalPodAutoscalers(), factory.Core().V1().Pods(),
		hpaSyncPeriod, hpaScaleDownWindow, hpaTolerance, hpaCPUInitialization, hpaInitialReadinessDelay).Run(ctx, 1)
	factory.Start(ctx.Done())
}

// scaleKind stands in for discovery.
type scaleKind struct{}

func (scaleKind) ScaleForResource(schema.GroupVersionResource) (schema.GroupVersionKind, error) {
	return autoscalingv1.SchemeGroupVersion.WithKind("Scale"), nil
}
