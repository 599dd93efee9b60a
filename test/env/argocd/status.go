package argocd

import (
	"fmt"
	"strings"
)

// Values of Verdict.Status.
const (
	Synced   = "Synced"
	Healthy  = "Healthy"
	Degraded = "Degraded"
)

// Status is the part of an Application's status that tests read.
type Status struct {
	Sync           Verdict    `json:"sync"`
	Health         Verdict    `json:"health"`
	Resources      []Resource `json:"resources"`
	Conditions     []Verdict  `json:"conditions"`
	OperationState Operation  `json:"operationState"`
}

// Verdict is a sync status, a health status or a condition.
type Verdict struct {
	Status  string `json:"status"`
	Message string `json:"message"`
}

// Resource is the state of one object of an Application.
type Resource struct {
	Kind   string  `json:"kind"`
	Name   string  `json:"name"`
	Sync   string  `json:"status"`
	Health Verdict `json:"health"`
}

// Operation is the result of the last sync.
type Operation struct {
	Phase   string `json:"phase"`
	Message string `json:"message"`
}

// String names the objects that are not synced or not healthy.
func (s Status) String() string {
	parts := []string{s.Sync.Status + " and " + s.Health.Status}
	for _, r := range s.Resources {
		if r.Sync != Synced || r.Health.Status != "" && r.Health.Status != Healthy {
			parts = append(parts, strings.TrimSpace(fmt.Sprintf("%s %s is %s %s %s", r.Kind, r.Name, r.Sync, r.Health.Status, r.Health.Message)))
		}
	}
	for _, c := range s.Conditions {
		parts = append(parts, c.Message)
	}
	return strings.Join(parts, "; ")
}
