// Package config reads the operator's configuration file. docs/reference/configuration.md is its manual.
package config

import (
	"errors"
	"fmt"
	"net/url"
	"path/filepath"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/webhook/rules"
)

// Config is the operator's configuration file.
type Config struct {
	Limits v1alpha1.Limits `yaml:"limits"`
	// Endpoints that MetricProfiles may name. There may be none.
	Endpoints []prometheus.Endpoint `yaml:"endpoints"`
	// MetricsAPIs are the optional metrics APIs that AutoScalers may read.
	MetricsAPIs v1alpha1.MetricsAPIs `yaml:"metricsAPIs"`
	// MarkPods lets the operator set the deletion cost of pods, so that a scale-down spares the busy ones.
	MarkPods bool `yaml:"markPods"`
	// TargetKinds are the kinds of workloads that AutoScalers may scale, besides Deployments.
	TargetKinds []workload.Kind `yaml:"targetKinds"`
	// Managers are the kinds of other replica managers, besides HPAs.
	Managers []binding.ManagerConfig `yaml:"managers"`
	Defaults Defaults                `yaml:"defaults"`
	Claims   struct {
		// RequirePermission: a user who takes over the replica count of another AutoScaler needs the
		// verb "claim" on the ScaleBinding.
		RequirePermission bool `yaml:"requirePermission"`
	} `yaml:"claims"`
	Rules []rules.Config `yaml:"rules"`
}

// Default is the configuration without a file.
func Default() *Config {
	return &Config{Limits: v1alpha1.DefaultLimits, Managers: binding.DefaultManagers()}
}

// Load reads a configuration file. Unknown fields are errors.
func Load(path string) (*Config, error) {
	data, err := yamlinput.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return Parse(path, data)
}

// Parse reads the content of a configuration file. Errors name path, and the files that the content
// refers to are relative to it.
func Parse(path string, data []byte) (*Config, error) {
	c := Default()
	if err := yamlinput.Decode(data, c); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if c.Managers == nil {
		c.Managers = binding.DefaultManagers()
	}
	for i := range c.Endpoints {
		c.Endpoints[i].SetDirectory(filepath.Dir(path))
	}
	if err := c.validate(); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return c, nil
}

func (c *Config) validate() error {
	if c.Limits.MaxReplicas < 1 || c.Limits.MaxReplicas > v1alpha1.MaxReplicasCeiling {
		return fmt.Errorf("limits.maxReplicas: must be from 1 to %d", v1alpha1.MaxReplicasCeiling)
	}
	for i := range c.Endpoints {
		if err := checkTokenURL(&c.Endpoints[i]); err != nil {
			return fmt.Errorf("endpoints[%d].oauth2.token_url: %w", i, err)
		}
	}
	if _, err := workload.NewKinds(c.TargetKinds); err != nil {
		return err
	}
	return c.Defaults.validate()
}

// Kinds returns the enabled kinds of workloads.
func (c *Config) Kinds() workload.Kinds {
	kinds, _ := workload.NewKinds(c.TargetKinds) // Parse has validated them
	return kinds
}

// checkTokenURL refuses secrets in the URL, and never repeats it.
func checkTokenURL(e *prometheus.Endpoint) error {
	if e.HTTPClientConfig.OAuth2 == nil {
		return nil
	}
	u, err := url.Parse(e.HTTPClientConfig.OAuth2.TokenURL)
	switch {
	case err != nil:
		return errors.New("is not a URL")
	case u.User != nil:
		return errors.New("must not have credentials; use client_id and client_secret_file")
	case u.RawQuery != "" || u.ForceQuery || u.Fragment != "":
		return errors.New("must not have a query or a fragment; use endpoint_params")
	}
	return nil
}

// EndpointNames are the values of a MetricProfile's spec.endpoint.
func (c *Config) EndpointNames() []string {
	var names []string
	for i := range c.Endpoints {
		names = append(names, c.Endpoints[i].Name)
	}
	return names
}
