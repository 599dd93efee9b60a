//go:build release

package gitops

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/test/env/deploy"
)

// workload is the name of the Deployment, as in the manual.
const workload = "order-service"

// release describes what a tool is given to deploy: the chart in testdata/shop with these values.
type release struct {
	version int
	// replicas is the count in the Deployment's manifest, which omits the field if this is nil.
	replicas    *int32
	annotations map[string]any
	hpa         bool
	// autoScaler is the AutoScaler's name, or empty if there is none.
	autoScaler string
	// The following are fields of the AutoScaler.
	profile                     string
	dryRun, paused, scaleToZero bool
	windowSeconds               int
	// withoutWait leaves out claimPolicy, which is otherwise Wait.
	withoutWait bool
	// rollback makes Helm roll back to its first revision, which this release must equal. For the other
	// tools, a revert is a commit like any other.
	rollback bool
}

// autoscaled is a service with an AutoScaler that follows the load at once.
func autoscaled() release { return release{autoScaler: workload, profile: profile} }

func (r release) withReplicas(count int32) release {
	r.replicas = &count
	return r
}

func (r release) withNewImage() release {
	r.version++
	return r
}

// hasScaler reports whether an AutoScaler or an HPA is part of the release.
func (r release) hasScaler() bool { return r.autoScaler != "" || r.hpa }

func (r release) image() string { return fmt.Sprintf("example.com/%s:%d", workload, r.version) }

func (r release) values() map[string]any {
	values := map[string]any{
		"image": r.image(), "annotations": r.annotations, "hpa": r.hpa, "autoScaler": r.autoScaler, "profile": r.profile, "dryRun": r.dryRun,
		"paused": r.paused, "scaleToZero": r.scaleToZero, "windowSeconds": r.windowSeconds, "withoutWait": r.withoutWait,
	}
	if r.replicas != nil {
		values["replicas"] = strconv.Itoa(int(*r.replicas)) // A template would treat the number 0 as unset.
	}
	return values
}

// writeChart completes the chart with the manual's snippet, and returns its folder.
func writeChart(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/shop")))
	path := filepath.Join(dir, "templates", "deployment.yaml")
	template, err := os.ReadFile(path)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, bytes.Replace(template, []byte("REPLICAS"), []byte(helmSnippet(t)), 1), 0o600))
	return dir
}

func (s *service) chartOf(r release) deploy.Release {
	return deploy.Release{Namespace: s.namespace, Chart: s.bed.chart, Values: r.values()}
}

func (s *service) render(r release) []*unstructured.Unstructured {
	s.Helper()
	objects, err := s.chartOf(r).Objects()
	require.NoError(s, err)
	return objects
}

func (s *service) toYAML(objects ...*unstructured.Unstructured) []byte {
	s.Helper()
	manifest, err := deploy.Manifest(objects...)
	require.NoError(s, err)
	return manifest
}
