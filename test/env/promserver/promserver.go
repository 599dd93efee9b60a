// Package promserver runs a real Prometheus that scrapes a fixed list of targets.
package promserver

import (
	"context"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"example.com/platform/autoscale-operator/test/env/process"
)

// Job is a scrape job with one target. The target's own labels and timestamps are kept.
type Job struct {
	Name string
	// Address is the target's host and port, and Path is the path of its metrics.
	Address, Path string
	Interval      time.Duration
}

type (
	config struct {
		Jobs []scrapeConfig `json:"scrape_configs"`
	}
	scrapeConfig struct {
		Name           string         `json:"job_name"`
		Path           string         `json:"metrics_path"`
		Interval       string         `json:"scrape_interval"`
		HonorLabels    bool           `json:"honor_labels"`
		TrackStaleness bool           `json:"track_timestamps_staleness"`
		Targets        []staticConfig `json:"static_configs"`
	}
	staticConfig struct {
		Addresses []string `json:"targets"`
	}
)

// Start runs the binary with its files in dir, and returns when it accepts queries at the address.
func Start(ctx context.Context, binary, dir, address string, jobs ...Job) (*process.Process, error) {
	var c config
	for _, job := range jobs {
		c.Jobs = append(c.Jobs, scrapeConfig{
			Name: job.Name, Path: job.Path, Interval: job.Interval.String(), HonorLabels: true, TrackStaleness: true,
			Targets: []staticConfig{{Addresses: []string{job.Address}}},
		})
	}
	content, err := json.Marshal(c) // JSON is valid YAML.
	if err != nil {
		return nil, err
	}
	file := filepath.Join(dir, "prometheus.yaml")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		return nil, err
	}
	return process.Start(ctx, process.Spec{
		Name: "prometheus", Path: binary, Dir: dir,
		Args: []string{
			"--config.file=" + file,
			"--storage.tsdb.path=" + filepath.Join(dir, "prometheus"),
			"--web.listen-address=" + address,
			// By default, the first scrape waits for 5 seconds.
			"--scrape.discovery-reload-interval=100ms",
		},
		Ready: process.HTTPProbe(http.DefaultClient, "http://"+address+"/-/ready"),
	})
}
