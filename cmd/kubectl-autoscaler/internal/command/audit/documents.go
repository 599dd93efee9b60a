package audit

import (
	"encoding/json"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// These types select the fields that the checks read, to save memory in large clusters.
type (
	objectFields struct {
		Spec   json.RawMessage `json:"spec"`
		Status struct {
			ExpectedPods int32 `json:"expectedPods"`
		} `json:"status,omitzero"`
	}
	workloadFields struct {
		Spec struct {
			Selector    json.RawMessage `json:"selector,omitempty"`
			WorkloadRef json.RawMessage `json:"workloadRef,omitempty"`
			Template    struct {
				Metadata struct {
					Labels map[string]string `json:"labels"`
				} `json:"metadata"`
				Spec podFields `json:"spec"`
			} `json:"template"`
		} `json:"spec"`
	}
	podFields struct {
		Resources      json.RawMessage   `json:"resources,omitempty"`
		Containers     []containerFields `json:"containers"`
		InitContainers []containerFields `json:"initContainers"`
	}
	containerFields struct {
		Name          string          `json:"name"`
		RestartPolicy string          `json:"restartPolicy,omitempty"`
		Resources     json.RawMessage `json:"resources,omitempty"`
	}
)

// newDocument reduces a live object to its metadata and the fields of F.
func newDocument[F objectFields | workloadFields](obj client.Object, kind schema.GroupVersionKind) *manifest.Document {
	var fields F
	u := &unstructured.Unstructured{}
	_ = decode.Into(obj, &fields) // a custom resource's field of another type stays empty
	_ = decode.Into(fields, &u.Object)
	u.SetGroupVersionKind(kind)
	u.SetNamespace(obj.GetNamespace())
	u.SetName(obj.GetName())
	u.SetLabels(obj.GetLabels())
	u.SetOwnerReferences(obj.GetOwnerReferences())
	u.SetAnnotations(obj.GetAnnotations())
	unstructured.RemoveNestedField(u.Object, "metadata", "annotations", corev1.LastAppliedConfigAnnotation)
	return &manifest.Document{Object: u}
}

func workloadDocument(w *workload.Workload) *manifest.Document {
	d := newDocument[workloadFields](w.Object, w.Kind.GroupVersionKind())
	if w.HasReplicas {
		_ = unstructured.SetNestedField(d.Object.Object, int64(w.Replicas), "spec", "replicas") // the spec is a map
	}
	return d
}

// hasPodTemplate is false for a custom resource that neither has spec.template nor borrows one, as a Rollout can.
func hasPodTemplate(d *manifest.Document) bool {
	containers, _, _ := unstructured.NestedFieldNoCopy(d.Object.Object, "spec", "template", "spec", "containers")
	_, borrows, _ := unstructured.NestedFieldNoCopy(d.Object.Object, "spec", "workloadRef")
	return containers != nil || borrows
}
