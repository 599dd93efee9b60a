//go:build release

package lifecycle

import (
	"context"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/flux"
	"example.com/platform/autoscale-operator/test/env/helm"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// The AutoScalers react as fast as their schema and a busy machine allow.
const (
	pollInterval = 5 * time.Second
	window       = 10 * time.Second
	maxAge       = 15 * time.Second
	// opaqueWarmup tells the operator how long pods take to start where it cannot see them.
	opaqueWarmup = slowStart + pollInterval
	// slowDownPeriod is the period of the slow scale-down policy.
	slowDownPeriod = 10 * time.Second
)

// name is that of the workload, the HPA, the Helm release and the first AutoScaler.
const name = "web"

// revision is what a service's manifests say.
type revision struct {
	image  int
	defect defect
	// repaired is set at the end of a script, and drops the settings that would delay the right count by minutes.
	repaired bool
	replicas int32
	scaler   scaler
	// autoScalerName and bounds are kept while there is no AutoScaler.
	autoScalerName string
	bounds         bounds
	// number is Helm's.
	number int
}

// manifests returns the workload, followed by its autoscaler if it has one.
func (s *service) manifests(r revision) []string {
	manifests := []string{s.workloadManifest(r)}
	target := fmt.Sprintf("{apiVersion: %s, kind: %s, name: %s}", s.workload().GetAPIVersion(), s.workload().GetKind(), name)
	switch r.scaler {
	case hpa:
		manifests = append(manifests, s.hpaManifest(r, target))
	case autoScaler, dryRun:
		manifests = append(manifests, s.autoScalerManifest(r, target))
	}
	return manifests
}

// workload returns an object with the workload's kind and name.
func (s *service) workload() *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(s.kind.groupVersionKind())
	o.SetNamespace(s.namespace)
	o.SetName(name)
	return o
}

// podsSpec returns the fields that Deployments, ReplicaSets and StatefulSets share. Pods that name their node
// save the API server a write each. A pod requests 1 CPU and 100Mi, half of it for the sidecar if there is one.
func (s *service) podsSpec(r revision) string {
	const whole, half = `resources: {requests: {cpu: "1", memory: 100Mi}}`, "resources: {requests: {cpu: 500m, memory: 50Mi}}"
	const exporter = "name: exporter, image: exporter, " + half
	main := fmt.Sprintf(`name: main, image: "web:%d", `, r.image)
	containers := map[sidecar]string{
		noSidecar:     "[{" + main + whole + "}]",
		plainSidecar:  "[{" + main + half + "}, {" + exporter + "}]",
		nativeSidecar: "[{" + main + half + "}]\n      initContainers: [{restartPolicy: Always, " + exporter + "}]",
	}[s.sidecar]
	fault := map[defect]podmodel.Fault{crashes: podmodel.CrashLoop, cannotPull: podmodel.ImagePull, neverReady: podmodel.Unready}[r.defect]
	account := "default"
	if r.defect == rejected {
		account = "missing"
	}
	return fmt.Sprintf(`
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {%s: %q}}
    spec:
      nodeName: node-1
      terminationGracePeriodSeconds: %.0f
      serviceAccountName: %s
      automountServiceAccountToken: false
      containers: %s
`, podmodel.FaultAnnotation, fault, s.grace.Seconds(), account, containers)
}

// preinstall starts the workload without its autoscaler, and scales it by hand.
func (s *service) preinstall(ctx context.Context, r revision) error {
	if err := s.apply(ctx, s.workloadManifest(r)); err != nil {
		return err
	}
	patch := fmt.Appendf(nil, `{"spec":{%q:%d}}`, countField(s.workload()), s.running)
	return s.cluster.client.Patch(ctx, s.workload(), client.RawPatch(types.MergePatchType, patch), client.FieldOwner("kubectl"))
}

func (s *service) workloadManifest(r revision) string {
	rollout := s.strategy
	if r.repaired && rollout == partitioned {
		rollout = unpartitioned
	}
	spec := s.podsSpec(r) + "  " + string(rollout) + "\n"
	switch s.kind {
	case statefulSet:
		spec += "  serviceName: web\n  podManagementPolicy: Parallel\n"
	case orderedStatefulSet:
		spec += "  serviceName: web\n"
	case customKind, opaqueKind:
		spec = fmt.Sprintf("\n  image: web:%d\n", r.image)
	}
	if r.replicas != unset {
		spec += fmt.Sprintf("  %s: %d\n", countField(s.workload()), r.replicas)
	}
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec:%s", s.workload().GetAPIVersion(), s.workload().GetKind(), name, spec)
}

// source returns the fields of a metric that an HPA and an AutoScaler have in common.
func (m metric) source() string {
	const perPod = `target: {type: AverageValue, averageValue: "100"}`
	switch m {
	case cpu:
		return fmt.Sprintf("type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: %d}}", cpuTarget)
	case memory:
		return fmt.Sprintf("type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: %d}}", memoryTarget)
	case jobs:
		return "type: Pods, pods: {metric: {name: jobs}, " + perPod + "}"
	case latency:
		return `type: External, external: {metric: {name: latency}, target: {type: Value, value: "100"}}`
	case objectQueue:
		return "type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: broker}, metric: {name: queue}, " + perPod + "}"
	}
	return "type: External, external: {metric: {name: queue}, " + perPod + "}"
}

func (s *service) hpaManifest(r revision, target string) string {
	text := fmt.Sprintf(`apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: %s}
spec:
  scaleTargetRef: %s
  minReplicas: %d
  maxReplicas: %d
  behavior: {%s}
`, name, target, max(r.bounds.low, 1), r.bounds.high, s.behavior(r))
	var metrics []string
	for _, m := range s.metrics {
		metrics = append(metrics, m.source())
	}
	return text + metricsField(metrics)
}

// behavior returns the fields of the behavior of a revision's HPA or AutoScaler.
func (s *service) behavior(r revision) string {
	var fields, down []string
	if s.slowDown && !r.repaired {
		down = append(down, fmt.Sprintf("policies: [{type: Pods, value: 1, periodSeconds: %.0f}]", slowDownPeriod.Seconds()))
	}
	if r.scaler == hpa {
		down = append(down, fmt.Sprintf("stabilizationWindowSeconds: %.0f", window.Seconds()))
	} else {
		fields = append(fields, fmt.Sprintf("scaleDownStabilizationSeconds: %.0f", window.Seconds()))
	}
	if len(down) > 0 {
		fields = append(fields, "scaleDown: {"+strings.Join(down, ", ")+"}")
	}
	return strings.Join(fields, ", ")
}

func (b busySignal) metrics() []string {
	const gauge = `name: %[1]s, maxAgeSeconds: %.0[2]f, pods: {metric: {name: %[1]s}}, busyThreshold: "0"`
	switch b {
	case busyCPU:
		return []string{fmt.Sprintf("name: busy-cpu, maxAgeSeconds: %.0f, resource: {name: cpu}, busyThreshold: 200m", maxAge.Seconds())}
	case twoGauges:
		return []string{fmt.Sprintf(gauge, longJobsMetric, maxAge.Seconds()), fmt.Sprintf(gauge, otherJobsMetric, maxAge.Seconds())}
	}
	return []string{fmt.Sprintf(gauge, longJobsMetric, maxAge.Seconds())}
}

// metricsField returns the list of metrics with these fields, or nothing if there are none.
func metricsField(metrics []string) string {
	if len(metrics) == 0 {
		return ""
	}
	return "  metrics: [{" + strings.Join(metrics, "}, {") + "}]\n"
}

func (s *service) autoScalerManifest(r revision, target string) string {
	text := fmt.Sprintf(`apiVersion: %s
kind: AutoScaler
metadata: {name: %s}
spec:
  targetRef: %s
  claimPolicy: Wait
  dryRun: %t
  minReplicas: %d
  maxReplicas: %d
  pollIntervalSeconds: %.0f
  behavior: {%s}
`, v1alpha1.GroupVersion, r.autoScalerName, target, r.scaler == dryRun, r.bounds.low, r.bounds.high, pollInterval.Seconds(), s.behavior(r))
	var metrics []string
	for i, m := range s.metrics {
		source := m.source()
		if m == prometheusQueue {
			source = `metricProfileRef: queue, targetPerReplica: "100"`
		}
		if r.bounds.low == 0 && m != cpu && m != memory && m != jobs {
			source += `, activationThreshold: "0"`
		}
		metrics = append(metrics, fmt.Sprintf("name: metric-%d, maxAgeSeconds: %.0f, %s", i, maxAge.Seconds(), source))
	}
	if s.busyWait > 0 && s.cluster.knowsBusyPods {
		metrics = append(metrics, s.busyBy.metrics()...)
		text += fmt.Sprintf("  maxBusyWaitSeconds: %.0f\n", s.busyWait.Seconds())
	}
	text += metricsField(metrics)
	if s.kind == opaqueKind {
		text += fmt.Sprintf("  podWarmupSeconds: %.0f\n", opaqueWarmup.Seconds())
	}
	if s.warmup > 0 {
		text += fmt.Sprintf("  podWarmupSeconds: %.0f\n", s.warmup.Seconds())
	}
	if s.settling > 0 && s.cluster.knowsSettling {
		text += fmt.Sprintf("  podSettlingSeconds: %.0f\n", s.settling.Seconds())
	}
	if r.bounds.low == 0 {
		text += fmt.Sprintf("  scaleToZero:\n    minActiveReplicas: %d\n", s.minActive)
	}
	return text + s.scheduleManifest()
}

// scheduledPeriod places a schedule so that it begins or ends while the script runs.
func (s schedule) scheduledPeriod(now time.Time) (from, to time.Time) {
	from = now.UTC().Truncate(time.Minute).Add(-time.Minute)
	switch s.period {
	case begins:
		from = now.UTC().Add(80 * time.Second).Truncate(time.Minute)
	case ends:
		return from, now.Add(50 * time.Second).Truncate(time.Second)
	}
	return from, from.Add(time.Hour)
}

func (s *service) scheduleManifest() string {
	if s.schedule.effect == "" {
		return ""
	}
	effect := map[effect]string{
		floor: fmt.Sprintf("minReplicas: %d", s.schedule.replicas), ceiling: fmt.Sprintf("maxReplicas: %d", s.schedule.replicas),
		freezeDown: "freeze: ScaleDown", freezeAll: "freeze: All",
	}[s.schedule.effect]
	return fmt.Sprintf("  schedules: [{name: today, start: \"%d %d * * *\", durationSeconds: %.0f, %s}]\n",
		s.scheduledFrom.Minute(), s.scheduledFrom.Hour(), s.scheduledTo.Sub(s.scheduledFrom).Seconds(), effect)
}

// release makes one attempt to deploy a revision. If Helm has deployed that before, it is a rollback.
func (s *service) release(ctx context.Context, r *revision) error {
	var err error
	switch s.tool {
	case serverSideApply:
		err = s.apply(ctx, s.manifests(*r)...)
	case fluxLibrary:
		err = s.reconcile(ctx, s.manifests(*r))
	default:
		err = s.helm(ctx, r)
	}
	if err != nil {
		return err
	}
	// Helm leaves objects behind after a failed attempt, so this follows every tool.
	if r.scaler != hpa {
		if err := s.cluster.client.DeleteAllOf(ctx, &autoscalingv2.HorizontalPodAutoscaler{}, client.InNamespace(s.namespace)); err != nil {
			return err
		}
	}
	return s.eachAutoScaler(ctx, func(a *v1alpha1.AutoScaler) error {
		if a.Name == r.autoScalerName && (r.scaler == autoScaler || r.scaler == dryRun) {
			return nil
		}
		return s.cluster.client.Delete(ctx, a)
	})
}

func (s *service) eachAutoScaler(ctx context.Context, do func(*v1alpha1.AutoScaler) error) error {
	var list v1alpha1.AutoScalerList
	if err := s.cluster.client.List(ctx, &list, client.InNamespace(s.namespace)); err != nil {
		return err
	}
	for i := range list.Items {
		if err := do(&list.Items[i]); err != nil {
			return err
		}
	}
	return nil
}

func decode(manifest, namespace string) (*unstructured.Unstructured, error) {
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(manifest), o); err != nil {
		return nil, fmt.Errorf("%w in\n%s", err, manifest)
	}
	o.SetNamespace(namespace)
	return o, nil
}

// gitOps is the field manager of the tool that applies server-side.
const gitOps = "gitops"

// apply forces its fields.
func (s *service) apply(ctx context.Context, manifests ...string) error {
	for _, manifest := range manifests {
		o, err := decode(manifest, s.namespace)
		if err != nil {
			return err
		}
		err = s.cluster.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(gitOps), client.ForceOwnership)
		if err != nil {
			return err
		}
	}
	return nil
}

// reconcile deploys through Flux's library.
func (s *service) reconcile(ctx context.Context, manifests []string) error {
	var objects []*unstructured.Unstructured
	for _, manifest := range manifests {
		o, err := decode(manifest, s.namespace)
		if err != nil {
			return err
		}
		objects = append(objects, o)
	}
	if s.kustomization == nil {
		s.kustomization = flux.New(s.cluster.client, s.namespace, name)
	}
	_, err := s.kustomization.Reconcile(ctx, objects)
	return err
}

func (s *service) helm(ctx context.Context, r *revision) error {
	args := []string{"rollback", name, strconv.Itoa(r.number)}
	values, err := yaml.Marshal(map[string][]string{"objects": s.manifests(*r)})
	if err != nil {
		return err
	}
	if r.number == 0 {
		args = []string{"upgrade", "--install", name, "testdata/service", "--values=-", "--disable-openapi-validation"}
	}
	args = append(args, "--namespace="+s.namespace, "--history-max=0", "--server-side="+strconv.FormatBool(s.tool == helmServerSide))
	if s.tool == helmServerSide {
		args = append(args, "--force-conflicts")
	}
	if _, err := s.cluster.helm.RunWithInput(ctx, string(values), args...); err != nil {
		return err
	}
	// Helm keeps a Secret for each revision, even for a failed one.
	var secrets corev1.SecretList
	err = s.cluster.client.List(ctx, &secrets, client.InNamespace(s.namespace), client.MatchingLabels{"owner": "helm"})
	if err == nil {
		r.number = len(secrets.Items)
	}
	return err
}

// runPlugin runs kubectl autoscaler in the service's namespace.
func (s *service) runPlugin(ctx context.Context, args ...string) error {
	command := exec.CommandContext(ctx, s.cluster.plugin, append(args, "--namespace="+s.namespace)...)
	command.Env = helm.Variables(s.cluster.dir, s.cluster.env.Kubeconfig())
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("kubectl autoscaler %s: %w: %s", args[0], err, strings.TrimSpace(string(output)))
	}
	return nil
}
