package install

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

const (
	fieldManager = "autoscale-operator-install"
	// applyTimeout bounds the wait for what was applied to take effect.
	applyTimeout = 30 * time.Second
)

// ApplyPolicies applies admission policies and their bindings, with admin's rights, and
// returns when the API server enforces them.
func ApplyPolicies(ctx context.Context, admin *rest.Config, policies []*unstructured.Unstructured) error {
	c, err := client.New(admin, client.Options{})
	if err != nil {
		return err
	}
	return applyAll(ctx, c, policies)
}

// ApplyCRDs applies CRDs with admin's rights, and returns when the API server serves them.
func ApplyCRDs(ctx context.Context, admin *rest.Config, crds []*apiextensionsv1.CustomResourceDefinition) error {
	c, err := client.New(admin, client.Options{})
	if err != nil {
		return err
	}
	var objects []*unstructured.Unstructured
	for _, crd := range crds {
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(crd)
		if err != nil {
			return err
		}
		delete(fields, "status")
		objects = append(objects, &unstructured.Unstructured{Object: fields})
	}
	return applyAndServe(ctx, c, objects)
}

// applyAll applies objects in their order, and waits until the API server serves the CRDs
// and enforces the policies among them.
func applyAll(ctx context.Context, c client.Client, objects []*unstructured.Unstructured) error {
	if err := applyAndServe(ctx, c, objects); err != nil {
		return err
	}
	return waitEnforced(ctx, c)
}

func applyAndServe(ctx context.Context, c client.Client, objects []*unstructured.Unstructured) error {
	if err := applyEach(ctx, c, objects); err != nil {
		return err
	}
	for _, o := range objects {
		if o.GetKind() == "CustomResourceDefinition" {
			if err := waitServed(ctx, c, o); err != nil {
				return fmt.Errorf("CRD %s is not served: %w", o.GetName(), err)
			}
		}
	}
	return nil
}

func applyEach(ctx context.Context, c client.Client, objects []*unstructured.Unstructured) error {
	for _, o := range objects {
		err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(o.DeepCopy()), client.FieldOwner(fieldManager), client.ForceOwnership)
		if err != nil {
			return fmt.Errorf("%s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return nil
}

// waitServed waits until objects of a CRD can be listed.
func waitServed(ctx context.Context, c client.Client, o *unstructured.Unstructured) error {
	var crd apiextensionsv1.CustomResourceDefinition
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &crd); err != nil {
		return err
	}
	return eventually(ctx, func(ctx context.Context) error {
		for i := range crd.Spec.Versions {
			list := &unstructured.UnstructuredList{}
			list.SetAPIVersion(crd.Spec.Group + "/" + crd.Spec.Versions[i].Name)
			list.SetKind(crd.Spec.Names.ListKind)
			if err := c.List(ctx, list, client.Limit(1)); err != nil {
				return err
			}
		}
		return nil
	})
}

// canary are policies for one ConfigMap, which is never stored: a mutating one, and a
// validating one that refuses what the first one has changed.
const canary = `
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  metadata: {name: NAME}
  spec:
    reinvocationPolicy: Never
    matchConstraints:
      resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps], resourceNames: [NAME]}
    mutations:
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{immutable: true}'}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicyBinding
  metadata: {name: NAME}
  spec: {policyName: NAME}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: NAME}
  spec:
    matchConstraints:
      resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps], resourceNames: [NAME]}
    validations:
    - expression: '!object.?immutable.orValue(false)'
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: NAME}
  spec: {policyName: NAME, validationActions: [Deny]}
`

// waitEnforced waits until the API server enforces all stored policies. It loads them in order, so enforcing the
// canary implies the rest.
func waitEnforced(ctx context.Context, c client.Client) (err error) {
	name := "autoscale-guard-canary-" + rand.String(8)
	text := strings.ReplaceAll(canary, "NAME", name)
	_, err = c.RESTMapper().RESTMapping(schema.GroupKind{Group: admissionv1.GroupName, Kind: "MutatingAdmissionPolicy"}, "v1")
	mutating := err == nil
	if !mutating {
		text = strings.ReplaceAll(text, "orValue(false)", "orValue(true)")
	}
	var policies []map[string]any
	if err := yaml.Unmarshal([]byte(text), &policies); err != nil {
		return err
	}
	var created []client.Object
	defer func() {
		for _, o := range created {
			err = errors.Join(err, c.Delete(context.WithoutCancel(ctx), o))
		}
	}()
	for _, policy := range policies {
		o := &unstructured.Unstructured{Object: policy}
		if !mutating && strings.HasPrefix(o.GetKind(), "Mutating") {
			continue
		}
		if err := c.Create(ctx, o); err != nil {
			return err
		}
		created = append(created, o)
	}
	return eventually(ctx, func(ctx context.Context) error {
		err := c.Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}}, client.DryRunAll)
		switch {
		case err == nil:
			return errors.New("admission policies are not enforced yet")
		case apierrors.IsInvalid(err):
			return nil
		}
		return err
	})
}

// waitAuthorized waits until the API server grants an account a right of each of its roles,
// which it does a moment after they are stored.
func waitAuthorized(ctx context.Context, account *rest.Config, name string, objects []*unstructured.Unstructured) error {
	c, err := client.New(account, client.Options{})
	if err != nil {
		return err
	}
	rules := map[string][]rbacv1.PolicyRule{}
	for _, o := range objects { // Roles come before their bindings.
		var role rbacv1.ClusterRole // A Role has the same fields, and bindings are alike, too.
		var binding rbacv1.ClusterRoleBinding
		switch o.GetKind() {
		case "ClusterRole", "Role":
			err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &role)
			rules[o.GetKind()+" "+role.Name] = role.Rules
		case "ClusterRoleBinding", "RoleBinding":
			err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &binding)
		}
		if err != nil {
			return err
		}
		granted := rules[binding.RoleRef.Kind+" "+binding.RoleRef.Name]
		if len(granted) == 0 || binding.Subjects[0].Name != name {
			continue
		}
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: binding.Namespace, Verb: granted[0].Verbs[0], Group: granted[0].APIGroups[0], Resource: granted[0].Resources[0],
			},
		}}
		if names := granted[0].ResourceNames; len(names) > 0 {
			review.Spec.ResourceAttributes.Name = names[0]
		}
		err := eventually(ctx, func(ctx context.Context) error {
			err := c.Create(ctx, review)
			if err == nil && !review.Status.Allowed {
				err = fmt.Errorf("%s %s is not in effect", o.GetKind(), o.GetName())
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// eventually calls f until it succeeds, and returns its last error when time is up.
func eventually(ctx context.Context, f func(context.Context) error) error {
	var last error
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, applyTimeout, true, func(ctx context.Context) (bool, error) {
		last = f(ctx)
		return last == nil, nil
	})
	if err != nil {
		return errors.Join(last, err)
	}
	return nil
}
