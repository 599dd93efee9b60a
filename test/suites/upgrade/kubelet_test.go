//go:build integration

package upgrade

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/process"
)

// kubelet runs the operator's Deployment as one local process. Like a rolling update, it stops the old
// process only when the new one is ready.
type kubelet struct {
	cluster *cluster.Cluster
	client  client.Client
	service *service
	// images maps an image tag to the operator's binary.
	images map[string]string
	dir    string
	// hasControllers leaves the Deployment's status to Kubernetes.
	hasControllers bool
	// drains leaves new pods the chart's delay before they stop, which other tests need not wait for.
	drains atomic.Bool

	template corev1.PodTemplateSpec
	pod      *process.Process
}

// run returns when ctx ends or a pod fails to start.
func (k *kubelet) run(ctx context.Context) error {
	err := wait.PollUntilContextCancel(ctx, waitInterval, true, func(ctx context.Context) (bool, error) { return false, k.sync(ctx) })
	if ctx.Err() != nil {
		err = nil
	}
	return errors.Join(err, k.stopPod())
}

func (k *kubelet) stopPod() error {
	if k.pod == nil {
		return nil
	}
	return k.pod.Stop()
}

func (k *kubelet) removePod() error {
	k.service.endpoint.Store(nil)
	err := k.stopPod()
	k.pod = nil
	k.template = corev1.PodTemplateSpec{}
	return err
}

func (k *kubelet) sync(ctx context.Context) error {
	var operators appsv1.DeploymentList
	if err := k.client.List(ctx, &operators, client.InNamespace(chart.Namespace)); err != nil {
		return err
	}
	if len(operators.Items) == 0 {
		return k.removePod()
	}
	d := &operators.Items[0]
	if d.Spec.Paused {
		return nil
	}
	if !equality.Semantic.DeepEqual(k.template, d.Spec.Template) {
		if err := k.replacePod(ctx, d); err != nil {
			return err
		}
	}
	if k.hasControllers || d.Status.ObservedGeneration == d.Generation {
		return nil
	}
	before, replicas := d.DeepCopy(), *d.Spec.Replicas
	d.Status = appsv1.DeploymentStatus{
		ObservedGeneration: d.Generation, Replicas: replicas, UpdatedReplicas: replicas, ReadyReplicas: replicas, AvailableReplicas: replicas,
		Conditions: []appsv1.DeploymentCondition{
			{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue},
			{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, Reason: "NewReplicaSetAvailable"},
		},
	}
	return k.client.Status().Patch(ctx, d, client.MergeFrom(before))
}

func (k *kubelet) replacePod(ctx context.Context, d *appsv1.Deployment) error {
	spec, name := &d.Spec.Template.Spec, fmt.Sprintf("pod-%.8s-%d", d.UID, d.Generation)
	root := filepath.Join(k.dir, name)
	args, err := k.mountVolumes(ctx, spec, root)
	if err != nil {
		return err
	}
	kubeconfig := filepath.Join(root, "kubeconfig")
	if err := k.writeKubeconfig(ctx, spec.ServiceAccountName, kubeconfig); err != nil {
		return err
	}
	webhookPort, webhookErr := k.cluster.ReservePort()
	probePort, probeErr := k.cluster.ReservePort()
	if err := errors.Join(webhookErr, probeErr); err != nil {
		return err
	}
	if !k.drains.Load() {
		args = append(args, "--shutdown-delay=0s")
	}
	_, tag, _ := strings.Cut(spec.Containers[0].Image, ":")
	probes := fmt.Sprintf("127.0.0.1:%d", probePort)
	pod, err := process.Start(ctx, process.Spec{
		Name: name, Path: k.images[tag], Dir: k.dir, Env: []string{"POD_NAME=" + name, "POD_UID=" + string(d.UID)},
		Args: append(args, "--kubeconfig="+kubeconfig, fmt.Sprintf("--webhook-port=%d", webhookPort),
			"--health-probe-bind-address="+probes, "--metrics-bind-address=0"),
		Ready: process.HTTPProbe(http.DefaultClient, "http://"+probes+"/readyz"), ReadyTimeout: waitTimeout,
	})
	if err != nil {
		return err
	}
	k.service.endpoint.Store(new(fmt.Sprintf("127.0.0.1:%d", webhookPort)))
	err = k.stopPod()
	k.template, k.pod = d.Spec.Template, pod
	return err
}

// mountVolumes writes the pod's ConfigMaps below root, and returns its arguments with the paths moved there.
func (k *kubelet) mountVolumes(ctx context.Context, spec *corev1.PodSpec, root string) ([]string, error) {
	args := slices.Clone(spec.Containers[0].Args)
	for _, mount := range spec.Containers[0].VolumeMounts {
		dir := filepath.Join(root, mount.MountPath)
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, err
		}
		for i := range args {
			args[i] = strings.Replace(args[i], "="+mount.MountPath, "="+dir, 1)
		}
		volume := spec.Volumes[slices.IndexFunc(spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })]
		if volume.Projected == nil {
			continue
		}
		for _, source := range volume.Projected.Sources {
			if source.ConfigMap != nil {
				if err := k.writeConfigMap(ctx, source.ConfigMap.Name, dir); err != nil {
					return nil, err
				}
			}
		}
	}
	return args, nil
}

func (k *kubelet) writeConfigMap(ctx context.Context, name, dir string) error {
	var files corev1.ConfigMap
	err := k.client.Get(ctx, client.ObjectKey{Namespace: chart.Namespace, Name: name}, &files)
	for name, text := range files.Data {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return err
}

// writeKubeconfig gives the pod the permissions of its ServiceAccount, and no others.
func (k *kubelet) writeKubeconfig(ctx context.Context, account, path string) error {
	token := &authenticationv1.TokenRequest{}
	owner := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: chart.Namespace, Name: account}}
	if err := k.client.SubResource("token").Create(ctx, owner, token); err != nil {
		return err
	}
	config, err := clientcmd.LoadFromFile(k.cluster.Kubeconfig())
	if err != nil {
		return err
	}
	for _, user := range config.AuthInfos {
		user.Token = token.Status.Token
	}
	return clientcmd.WriteToFile(*config, path)
}
