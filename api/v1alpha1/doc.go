// Package v1alpha1 defines the kinds AutoScaler, MetricProfile, ScaleBinding and ScaleGuard of the API group
// autoscale.example.com. docs/conditions.md explains the reasons of their conditions. Go clients can
// import this package without the operator.
//
// +kubebuilder:object:generate=true
// +groupName=autoscale.example.com
package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupVersion is the group and version of every kind in this package.
var GroupVersion = schema.GroupVersion{Group: "autoscale.example.com", Version: "v1alpha1"}

// AddToScheme registers the kinds of this package with a scheme.
var AddToScheme = (&schemeBuilder).AddToScheme

var schemeBuilder = runtime.NewSchemeBuilder(func(s *runtime.Scheme) error {
	s.AddKnownTypes(GroupVersion,
		&AutoScaler{}, &AutoScalerList{},
		&MetricProfile{}, &MetricProfileList{},
		&ScaleBinding{}, &ScaleBindingList{},
		&ScaleGuard{}, &ScaleGuardList{},
	)
	metav1.AddToGroupVersion(s, GroupVersion)
	return nil
})
