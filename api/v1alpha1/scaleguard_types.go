package v1alpha1

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MaxHeldBytes is the maximum length of spec.held. A search in a longer string would exceed the API
// server's cost limit for a CEL call. A namespace can have several ScaleGuards.
const MaxHeldBytes = 350_000

// ScaleGuard lists the Deployments of a namespace whose replica count only the operator may change.
// The admission policies that refuse other changes read it. The operator creates it from the
// ScaleBindings, and again if it is deleted.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=sg,categories=autoscaling
// +kubebuilder:printcolumn:name="Closed",type=integer,JSONPath=`.spec.count`
// +kubebuilder:printcolumn:name="Held",type=string,JSONPath=`.spec.held`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type ScaleGuard struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the list.
	// +required
	Spec ScaleGuardSpec `json:"spec"`
}

// ScaleGuardList is a list of ScaleGuards.
//
// +kubebuilder:object:root=true
type ScaleGuardList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ScaleGuard `json:"items"`
}

// ScaleGuardSpec is a list in one string, which CEL searches faster than a map.
type ScaleGuardSpec struct {
	// count is the number of Deployments in held.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=350000
	// +required
	Count int32 `json:"count"`
	// held has the Deployments and their AutoScalers, as "/web=/worker=queue/". The name of the
	// AutoScaler is omitted if it is that of the Deployment. Names cannot contain "/" or "=", so
	// "/web=" only finds that Deployment. The predecessor of a ScaleBinding follows its Deployment,
	// as in "/web=/web<hpa:frontend/".
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=350000
	// +required
	Held string `json:"held"`
}

// HeldEntry returns a Deployment's entry in spec.held, without the first "/".
func HeldEntry(deployment, autoscaler string) string {
	if autoscaler == deployment {
		autoscaler = ""
	}
	return deployment + "=" + autoscaler + "/"
}

// HolderOf returns the AutoScaler that holds a Deployment.
func (g *ScaleGuard) HolderOf(deployment string) (string, bool) {
	_, rest, found := strings.Cut(g.Spec.Held, "/"+deployment+"=")
	holder, _, _ := strings.Cut(rest, "/")
	if found && holder == "" {
		holder = deployment
	}
	return holder, found
}
