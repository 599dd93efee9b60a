package argocd

import (
	"context"
	"crypto/rand"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/install"
)

var groupVersion = schema.GroupVersion{Group: "argoproj.io", Version: "v1alpha1"}

// exclusions are kinds that change often, and on which no sync or health status depends.
const exclusions = `
- {apiGroups: [""], kinds: [Pod, Endpoints]}
- {apiGroups: [apps], kinds: [ReplicaSet]}
- {apiGroups: [coordination.k8s.io, discovery.k8s.io], kinds: ["*"]}
`

// install creates the objects without which the controller does not start.
func (s *Server) install(ctx context.Context) error {
	crds := []*apiextensionsv1.CustomResourceDefinition{schemaless("Application"), schemaless("AppProject")}
	if err := install.ApplyCRDs(ctx, s.options.Admin, crds); err != nil {
		return err
	}
	settings := map[string]string{"resource.exclusions": exclusions}
	maps.Copy(settings, s.options.Settings)
	for _, o := range []client.Object{
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: Namespace}},
		&corev1.ConfigMap{ObjectMeta: partOfArgoCD("argocd-cm"), Data: settings},
		&corev1.Secret{ObjectMeta: partOfArgoCD("argocd-secret"), StringData: map[string]string{"server.secretkey": rand.Text()}},
		defaultProject(),
	} {
		if err := s.client.Create(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

func partOfArgoCD(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: Namespace, Name: name, Labels: map[string]string{"app.kubernetes.io/part-of": "argocd"}}
}

// defaultProject allows everything.
func defaultProject() *unstructured.Unstructured {
	project := newObject("AppProject", "default")
	project.Object["spec"] = map[string]any{
		"sourceRepos":              []any{"*"},
		"destinations":             []any{map[string]any{"server": "*", "namespace": "*"}},
		"clusterResourceWhitelist": []any{map[string]any{"group": "*", "kind": "*"}},
	}
	return project
}

func newObject(kind, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(groupVersion.WithKind(kind))
	o.SetNamespace(Namespace)
	o.SetName(name)
	return o
}

// schemaless returns a CRD that accepts any fields. Like Argo CD's own, it has no status subresource.
func schemaless(kind string) *apiextensionsv1.CustomResourceDefinition {
	plural := strings.ToLower(kind) + "s"
	anyObject := &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}
	return &apiextensionsv1.CustomResourceDefinition{
		TypeMeta:   metav1.TypeMeta{APIVersion: apiextensionsv1.SchemeGroupVersion.String(), Kind: "CustomResourceDefinition"},
		ObjectMeta: metav1.ObjectMeta{Name: plural + "." + groupVersion.Group},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: groupVersion.Group,
			Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind, ListKind: kind + "List", Plural: plural},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: groupVersion.Version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: anyObject},
			}},
		},
	}
}
