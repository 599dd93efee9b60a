// Package hpa plays loads through the HPA controller of Kubernetes itself, in fake time, and
// compares what it decides with the simulation of replay/simulate/hpa. It is a module of its
// own, as the product does not import Kubernetes.
package hpa
