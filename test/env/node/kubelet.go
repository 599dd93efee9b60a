package node

import (
	"context"
	"fmt"
	"os"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/process"
)

// kubeletConfig tolerates cgroup v1, swap and low disk space. The short syncFrequency lets pods see a
// changed Secret within seconds instead of a minute or two.
const kubeletConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: true}
  x509: {clientCAFile: %q}
authorization: {mode: Webhook}
containerRuntimeEndpoint: unix://` + containerdSocket + `
cgroupDriver: cgroupfs
cgroupRoot: /%s
enforceNodeAllocatable: []
failCgroupV1: false
failSwapOn: false
syncFrequency: 10s
maxPods: 120
clusterDomain: cluster.local
clusterDNS: [%s]
resolvConf: %q
volumePluginDir: %q
evictionHard: {memory.available: 50Mi, nodefs.available: 1%%, imagefs.available: 1%%}
imageGCHighThresholdPercent: 100
`

func (n *Node) startKubelet(ctx context.Context) error {
	config, resolv := n.path("kubelet.yaml"), n.path("resolv.conf")
	text := fmt.Sprintf(kubeletConfig, n.cluster.KubeletClientCA(), n.cgroup.name, n.network.dns, resolv, n.path("plugins"))
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		return err
	}
	// An empty resolv.conf is enough, because the tests resolve only cluster names.
	if err := os.WriteFile(resolv, nil, 0o600); err != nil {
		return err
	}
	return n.run(ctx, process.Spec{
		Name: "kubelet", Path: n.binaries.Path(binaries.Kubelet),
		Args: []string{
			"--config=" + config,
			"--kubeconfig=" + n.cluster.KubeletKubeconfig(),
			"--hostname-override=" + Name,
			"--node-ip=" + n.network.node.String(),
			"--root-dir=" + n.path("kubelet"),
			"--cert-dir=" + n.path("kubelet-pki"),
		},
		Ready: func(ctx context.Context) error {
			return run(ctx, n.kubectl("wait", "--for=condition=Ready", "--timeout=2s", "node/"+Name))
		},
	})
}
