package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/chart"
)

const (
	crdsFile     = "crds.yaml"
	operatorFile = "operator.yaml"
)

// lastingKinds go into crdsFile, because deleting one of them takes the users' objects or their metrics with it.
var lastingKinds = []string{"Namespace", "CustomResourceDefinition", "MetricProfile"}

// pruneProtection keeps Flux and Argo CD from deleting an object, whether it leaves their source or they delete the whole application.
var pruneProtection = map[string]string{
	"kustomize.toolkit.fluxcd.io/prune": "disabled",
	"argocd.argoproj.io/sync-options":   "Prune=false,Delete=false",
}

func manifestCommand() *cobra.Command {
	var kubeVersion, valuesFile string
	c := &cobra.Command{
		Use:   "manifest FOLDER",
		Short: "Render the chart as " + crdsFile + " and " + operatorFile + " for kubectl",
		Args:  cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			values, err := readValues(valuesFile, "")
			if err != nil {
				return err
			}
			return writeManifests(args[0], kubeVersion, values)
		},
	}
	c.Flags().StringVar(&valuesFile, "values", "", "file of values for the chart, as for helm install")
	c.Flags().StringVar(&kubeVersion, "kube-version", "", "the cluster's version of Kubernetes; by default the newest")
	return c
}

// writeManifests writes the objects of a release as two files, so that deleting the operator's leaves everything that users have stored.
func writeManifests(dir, kubeVersion string, values map[string]any) error {
	release := chart.Release{KubeVersion: kubeVersion, CreateNamespace: true}
	objects, err := chart.Render(release, values)
	if err != nil {
		return err
	}
	profiles, err := chart.MetricProfiles(release, values)
	if err != nil {
		return err
	}
	var lasting, operator []*unstructured.Unstructured
	for _, o := range slices.Concat(objects, profiles) {
		// Helm does not manage these objects.
		unstructured.RemoveNestedField(o.Object, "metadata", "labels", "app.kubernetes.io/managed-by")
		unstructured.RemoveNestedField(o.Object, "metadata", "annotations", "meta.helm.sh/release-name")
		unstructured.RemoveNestedField(o.Object, "metadata", "annotations", "meta.helm.sh/release-namespace")
		if slices.Contains(lastingKinds, o.GetKind()) {
			o.SetAnnotations(labels.Merge(o.GetAnnotations(), pruneProtection))
			lasting = append(lasting, o)
		} else {
			operator = append(operator, o)
		}
	}
	return errors.Join(writeObjects(filepath.Join(dir, crdsFile), lasting), writeObjects(filepath.Join(dir, operatorFile), operator))
}

func writeObjects(path string, objects []*unstructured.Unstructured) error {
	var manifest []byte
	for _, o := range objects {
		text, err := yaml.Marshal(o.Object)
		if err != nil {
			return err
		}
		manifest = fmt.Appendf(manifest, "---\n%s", text)
	}
	return os.WriteFile(path, manifest, 0o600)
}
