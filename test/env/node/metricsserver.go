package node

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/process"
)

// metricsServerPort is on the host's end of the veth pair, which no other node shares.
const metricsServerPort = 4443

// extensionAPI has the placeholders name, address, port, group and version.
const extensionAPI = `apiVersion: v1
kind: Service
metadata: {name: %[1]s, namespace: kube-system}
spec:
  ports: [{name: https, port: 443}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: %[1]s
  namespace: kube-system
  labels: {kubernetes.io/service-name: %[1]s}
addressType: IPv4
endpoints: [{addresses: [%[2]q], conditions: {ready: true}}]
ports: [{name: https, port: %[3]d}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: %[5]s.%[4]s}
spec:
  group: %[4]s
  version: %[5]s
  service: {name: %[1]s, namespace: kube-system}
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100
`

// Register makes the API server forward APIs to a process that listens on a port of [Node.Address].
func (n *Node) Register(ctx context.Context, port int, apis ...schema.GroupVersion) error {
	for _, api := range apis {
		name := strings.ReplaceAll(api.Group, ".", "-")
		manifest := n.path(name + ".yaml")
		if err := os.WriteFile(manifest, fmt.Appendf(nil, extensionAPI, name, n.network.host, port, api.Group, api.Version), 0o600); err != nil {
			return err
		}
		if err := run(ctx, n.kubectl("apply", "--server-side", "--filename="+manifest)); err != nil {
			return err
		}
	}
	return nil
}

// startMetricsServer runs metrics-server on the host, and waits until the API server serves the usage
// of the DNS pod through it.
func (n *Node) startMetricsServer(ctx context.Context) error {
	if err := n.Register(ctx, metricsServerPort, schema.GroupVersion{Group: "metrics.k8s.io", Version: "v1beta1"}); err != nil {
		return err
	}
	p, err := process.Start(ctx, process.Spec{
		Name: "metrics-server", Dir: n.dir, Path: n.binaries.Path(binaries.MetricsServer),
		Args: []string{
			"--kubeconfig=" + n.Kubeconfig(),
			"--authentication-kubeconfig=" + n.Kubeconfig(),
			"--authorization-kubeconfig=" + n.Kubeconfig(),
			"--bind-address=" + n.network.host.String(),
			"--secure-port=" + strconv.Itoa(metricsServerPort),
			"--cert-dir=" + n.path("metrics-server-pki"),
			"--kubelet-preferred-address-types=InternalIP",
			"--kubelet-insecure-tls", // The kubelet's certificate is self-signed.
			"--metric-resolution=15s",
		},
		Ready: func(ctx context.Context) error {
			return run(ctx, n.kubectl("--namespace=kube-system", "top", "pods"))
		},
		ReadyTimeout: 3 * time.Minute,
	})
	if err != nil {
		return err
	}
	n.processes = append(n.processes, p)
	return nil
}
