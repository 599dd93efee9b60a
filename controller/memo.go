package controller

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// memo keeps a value that is costly to derive, for as long as its inputs are the same. The zero value is empty.
type memo[Inputs comparable, Value any] struct {
	filled bool
	inputs Inputs
	value  Value
}

func (m *memo[Inputs, Value]) isFor(inputs Inputs) bool { return m.filled && m.inputs == inputs }

func (m *memo[Inputs, Value]) set(inputs Inputs, value Value) {
	m.filled, m.inputs, m.value = true, inputs, value
}

func (m *memo[Inputs, Value]) get(inputs Inputs, derive func() Value) Value {
	if !m.isFor(inputs) {
		m.set(inputs, derive())
	}
	return m.value
}

// version identifies one state of an object.
type version struct {
	uid             types.UID
	resourceVersion string
}

func versionOf(o metav1.Object) version { return version{o.GetUID(), o.GetResourceVersion()} }
