// Package crds provides third-party CustomResourceDefinitions for tests.
package crds

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// These CRDs cannot be downloaded as Go modules. The copies keep only the fields that tests use.
var (
	//go:embed watermarkpodautoscaler.yaml
	watermarkPodAutoscaler []byte
	//go:embed application.yaml
	application []byte
	//go:embed helmrelease.yaml
	helmRelease []byte
)

// WatermarkPodAutoscaler returns the Datadog CRD.
func WatermarkPodAutoscaler() (*apiextensionsv1.CustomResourceDefinition, error) {
	return decode(watermarkPodAutoscaler)
}

//go:embed cache.yaml
var cache []byte

// Cache returns a CRD with a scale subresource whose count is at .spec.size.
func Cache() (*apiextensionsv1.CustomResourceDefinition, error) { return decode(cache) }

// Application returns the Argo CD CRD.
func Application() (*apiextensionsv1.CustomResourceDefinition, error) { return decode(application) }

// HelmRelease returns the Flux CRD.
func HelmRelease() (*apiextensionsv1.CustomResourceDefinition, error) { return decode(helmRelease) }

// ScaledObject returns the KEDA CRD.
func ScaledObject(ctx context.Context) (*apiextensionsv1.CustomResourceDefinition, error) {
	return first(read(ctx, "github.com/kedacore/keda/v2@v2.21.0", "h1:R6z2HZvstK4RLUMxroNACzBj74xGxt3kG59b5Xc+Xps=",
		"config/crd/bases/keda.sh_scaledobjects.yaml"))
}

// Rollout returns the Argo Rollouts CRD.
func Rollout(ctx context.Context) (*apiextensionsv1.CustomResourceDefinition, error) {
	return first(read(ctx, "github.com/argoproj/argo-rollouts@v1.9.0", "h1:bXgBpwCByXyAUcgBnyP0fxkSW2CEot78InTFjFlag5g=",
		"manifests/crds/rollout-crd.yaml"))
}

// DatadogPodAutoscaler returns the Datadog CRD.
func DatadogPodAutoscaler(ctx context.Context) (*apiextensionsv1.CustomResourceDefinition, error) {
	return first(read(ctx, "github.com/DataDog/datadog-operator@v1.31.0", "h1:y6aSnI/XCYPx0INJ3swYgv06s32y833Bj79shePpzOc=",
		"config/crd/bases/v1/datadoghq.com_datadogpodautoscalers.yaml"))
}

// VerticalPodAutoscaler returns the CRD of Kubernetes' vertical autoscaler.
func VerticalPodAutoscaler(ctx context.Context) (*apiextensionsv1.CustomResourceDefinition, error) {
	all, err := read(ctx, "k8s.io/autoscaler/vertical-pod-autoscaler@v1.8.1", "h1:Pe8bV1wozN4gOKO1rleiIY5alIyAXN+DnXDbXQcL4fI=",
		"deploy/vpa-v1-crd-gen.yaml")
	return first(slices.DeleteFunc(all, func(crd *apiextensionsv1.CustomResourceDefinition) bool {
		return crd.Spec.Names.Kind != "VerticalPodAutoscaler"
	}), err)
}

// Kustomization returns the Flux CRD.
func Kustomization(ctx context.Context) (*apiextensionsv1.CustomResourceDefinition, error) {
	return first(read(ctx, "github.com/fluxcd/kustomize-controller@v1.9.6", "h1:XB+G3A0mky0j5uVHZWv4oSlS2RvZBoNIUhstIvY0JKE=",
		"config/crd/bases/kustomize.toolkit.fluxcd.io_kustomizations.yaml"))
}

// CertManager returns the Certificate, Issuer and ClusterIssuer CRDs.
func CertManager(ctx context.Context) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	return read(ctx, "github.com/cert-manager/cert-manager@v1.21.3", "h1:s5xNJPfWSiBWLAxMmXw8runfcXMVVWM4kcMpZ1OODbY=",
		"deploy/crds/cert-manager.io_certificates.yaml", "deploy/crds/cert-manager.io_issuers.yaml", "deploy/crds/cert-manager.io_clusterissuers.yaml")
}

// PrometheusOperator returns the ServiceMonitor and PrometheusRule CRDs.
func PrometheusOperator(ctx context.Context) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	return read(ctx, "github.com/prometheus-operator/prometheus-operator@v0.85.0", "h1:M5xLCLEoaW2IJfnuCwFzzpL+jSVQu3KGT84Pye+fW8s=",
		"example/prometheus-operator-crd/monitoring.coreos.com_servicemonitors.yaml", "example/prometheus-operator-crd/monitoring.coreos.com_prometheusrules.yaml")
}

func first(all []*apiextensionsv1.CustomResourceDefinition, err error) (*apiextensionsv1.CustomResourceDefinition, error) {
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

func decode(data []byte) (*apiextensionsv1.CustomResourceDefinition, error) {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	return crd, yaml.UnmarshalStrict(data, crd)
}

// read downloads a module and decodes CRDs from its files. The module is not in go.mod, so sum pins
// its content.
func read(ctx context.Context, module, sum string, files ...string) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	command := exec.CommandContext(ctx, "go", "mod", "download", "-json", module)
	command.Env = append(os.Environ(), "GOWORK=off")
	command.Dir = os.TempDir() // run outside the module to leave go.sum unchanged
	out, err := command.Output()
	var found struct{ Dir, Sum, Error string }
	if jsonErr := json.Unmarshal(out, &found); err != nil || jsonErr != nil {
		return nil, fmt.Errorf("go mod download %s: %w %s", module, errors.Join(err, jsonErr), found.Error)
	}
	if found.Sum != sum {
		return nil, fmt.Errorf("go mod download %s: its checksum is %s, not %s", module, found.Sum, sum)
	}
	var all []*apiextensionsv1.CustomResourceDefinition
	for _, file := range files {
		data, err := os.ReadFile(filepath.Join(found.Dir, file))
		if err != nil {
			return nil, err
		}
		for document := range strings.SplitSeq(string(data), "\n---\n") {
			crd, err := decode([]byte(document))
			if err != nil {
				return nil, fmt.Errorf("%s: %w", file, err)
			}
			if crd.Name != "" { // a file can start with comments
				all = append(all, crd)
			}
		}
	}
	return all, nil
}
