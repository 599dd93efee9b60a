package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

var servedKinds = map[string][]string{
	"v1":                             {"Namespace", "Pod", "Service"},
	"apps/v1":                        {"Deployment"},
	"policy/v1":                      {"PodDisruptionBudget"},
	"autoscaling/v2":                 {"HorizontalPodAutoscaler"},
	"coordination.k8s.io/v1":         {"Lease"},
	"keda.sh/v1alpha1":               {"ScaledObject"},
	"autoscale.example.com/v1alpha1": {"AutoScaler", "ScaleBinding"},
}

// fakeCluster serves objects as an API server does, and a constant load for every Service as its proxy does. The tests in
// test/suites/operator use a real API server.
type fakeCluster struct {
	objects []*unstructured.Unstructured
	url     string
	// onPatch responds to a patch. If it is nil, writes are ignored.
	onPatch http.HandlerFunc
	// date is its time, unless that is zero.
	date time.Time
}

// useCluster starts a cluster with some manifests, and makes it that of the kubeconfig.
func useCluster(t *testing.T, manifests ...string) *fakeCluster {
	t.Helper()
	c := &fakeCluster{}
	for _, text := range manifests {
		u := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(text), u))
		c.objects = append(c.objects, u)
	}
	mux := http.NewServeMux()
	for _, path := range []string{"", "/prometheus", "/select/0/prometheus"} {
		mux.HandleFunc("/api/v1/namespaces/{namespace}/services/{service}/proxy"+path+"/api/v1/query_range", serveLoad)
	}
	mux.HandleFunc("/prometheus/api/v1/query_range", serveLoad)
	mux.HandleFunc("/api", serveJSON(metav1.APIVersions{Versions: []string{"v1"}}))
	var groups metav1.APIGroupList
	for apiVersion, kinds := range servedKinds {
		prefix := "/api/v1"
		if gv, _ := schema.ParseGroupVersion(apiVersion); gv.Group != "" {
			prefix = "/apis/" + apiVersion
			groups.Groups = append(groups.Groups, metav1.APIGroup{Name: gv.Group, Versions: []metav1.GroupVersionForDiscovery{{GroupVersion: apiVersion, Version: gv.Version}}})
		}
		resources := metav1.APIResourceList{GroupVersion: apiVersion}
		for _, kind := range kinds {
			resource := strings.ToLower(kind) + "s"
			resources.APIResources = append(resources.APIResources, metav1.APIResource{Name: resource, Kind: kind, Namespaced: kind != "Namespace"})
			for _, path := range []string{"/%s", "/namespaces/{namespace}/%s", "/namespaces/{namespace}/%s/{name}"} {
				mux.HandleFunc(prefix+fmt.Sprintf(path, resource), c.serveObjects(apiVersion, kind))
			}
		}
		mux.HandleFunc(prefix, serveJSON(resources))
	}
	mux.HandleFunc("/apis", serveJSON(groups))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !c.date.IsZero() {
			w.Header().Set("Date", c.date.Format(http.TimeFormat))
		}
		mux.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	c.url = server.URL

	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	const config = "{current-context: c, contexts: [{name: c, context: {cluster: c, namespace: shop}}], clusters: [{name: c, cluster: {server: %q}}]}"
	require.NoError(t, os.WriteFile(kubeconfig, fmt.Appendf(nil, config, server.URL), 0o600))
	t.Setenv("KUBECONFIG", kubeconfig)
	return c
}

func serveJSON(body any) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(body) // the client reports a broken response
	}
}

func (c *fakeCluster) serveObjects(apiVersion, kind string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPatch && c.onPatch != nil {
			c.onPatch(w, r)
			return
		}
		namespace, name := r.PathValue("namespace"), r.PathValue("name")
		selector, _ := labels.Parse(r.FormValue("labelSelector")) // the client has built it
		list := &unstructured.UnstructuredList{}
		list.SetAPIVersion(apiVersion)
		list.SetKind(kind + "List")
		for _, u := range c.objects {
			isAtPath := u.GetKind() == kind && (namespace == "" || namespace == u.GetNamespace()) && (name == "" || name == u.GetName())
			if isAtPath && selector.Matches(labels.Set(u.GetLabels())) {
				list.Items = append(list.Items, *u)
			}
		}
		switch {
		case name == "":
			serveJSON(list)(w, r)
		case len(list.Items) == 1:
			serveJSON(&list.Items[0])(w, r)
		default:
			http.NotFound(w, r)
		}
	}
}

func serveLoad(w http.ResponseWriter, r *http.Request) {
	start, _ := strconv.ParseFloat(r.FormValue("start"), 64) // a wrong time gives no history
	fmt.Fprintf(w, `{"status":"success","data":{"resultType":"matrix","result":[{"metric":{},"values":[[%f,"120"]]}]}}`, start)
}
