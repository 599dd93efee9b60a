package main

import (
	"context"
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/test/demo/console"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// The service in test/demo/manifests/search.yaml. Its load uses 56% of what 4 replicas request.
const (
	search         = "search"
	searchReplicas = 4
	searchCores    = 0.56
)

// searchApp starts for longer than a poll interval, so the operator is sure to see starting pods.
var searchApp = podmodel.Application{ReadyAfter: poll + 2*time.Second, StartupCPU: 2}

// deploySearch creates the service with its AutoScaler, and puts load on it once its pods are ready.
func deploySearch(ctx context.Context, d *demo) error {
	simulated := d.pods.AddService(namespace, search, searchApp)
	if _, err := console.Run(ctx, "kubectl apply -f "+manifests+"search.yaml && kubectl rollout status deployment/search --timeout=60s > /dev/null"); err != nil {
		return err
	}
	simulated.SetLoad(searchCores)
	return nil
}

// rollOutSearch replaces the service's pods and checks that the count never changes.
func rollOutSearch(ctx context.Context, d *demo) error {
	counts, err := startRecord(ctx, d.cluster.Config(), search)
	if err != nil {
		return err
	}
	console.Say("", fmt.Sprintf("While it starts, a new pod uses %g cores, eight times its request.", searchApp.StartupCPU))
	for _, command := range []string{
		"kubectl set image deployment/search search=search:v2",
		"kubectl rollout status deployment/search --timeout=90s > /dev/null",
		"kubectl get autoscaler/search deployment/search",
	} {
		if _, err := console.Run(ctx, command); err != nil {
			return err
		}
	}
	changes, err := counts.all()
	if err != nil {
		return err
	}
	if len(changes) != 1 || changes[0].replicas != searchReplicas {
		return fmt.Errorf("\nexpected: %d replicas throughout\nseen:     %s", searchReplicas, changes)
	}
	console.Verified("all pods were replaced, and the count stayed at %d", searchReplicas)
	return nil
}
