package main

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/demo/console"
	"example.com/platform/autoscale-operator/test/env/process"
)

// The service of the demo.
const (
	namespace = "production"
	service   = "order-service"
)

// The policy in test/demo/manifests/autoscaler.yaml.
const (
	maxReplicas = 12
	poll        = 5 * time.Second
	window      = 10 * time.Second
)

type demo struct {
	environment
	record        *record
	loadDroppedAt time.Time
	// path has the folders of kubectl and the plugin.
	path string
}

// action does or checks one thing.
type action func(context.Context, *demo) error

// step is a claim with the actions that verify it.
type step struct {
	title   string
	actions []action
}

const manifests = "test/demo/manifests/"

var steps = []step{
	{"Admission rejects a bad spec: a CEL rule and a quantity check", []action{
		run("kubectl apply -f " + manifests + "order-service.yaml"),
		refused("kubectl apply -f "+manifests+"invalid.yaml", "maxReplicas must be at least minReplicas", "must be above 0"),
		replicas(2, "rejected, with each field and its fault"),
	}},
	{fmt.Sprintf("%d AutoScalers race for one Deployment. The claim is atomic, so one wins", contenders), []action{
		run("kubectl create namespace " + raceNamespace),
		run("kubectl -n " + raceNamespace + " create deployment " + raceTarget + " --image=checkout:v1"),
		race,
	}},
	{"Keep an HPA's count, so that a deploy does not lower it", []action{
		say("This needs Kubernetes 1.36 or newer, guard.keepHPACounts=true in the chart's values (already set here), and a label."),
		run("kubectl apply -f " + manifests + "hpa.yaml," + manifests + "metricprofile.yaml"),
		run("kubectl label namespace production autoscale.example.com/keep-count=true --field-manager=autoscaler-cli"),
		say("Suppose that the HPA has scaled the service to 4. Its manifest still says replicas: 2."),
		run("kubectl scale deployment order-service --replicas=4"),
		warned("kubectl apply -f "+manifests+"order-service.yaml", "stays at 4"),
		replicas(4, "the count is still 4, without an AutoScaler"),
	}},
	{"Hand over. Admission rejects a second autoscaler, even in a pipeline's server-side dry run", []action{
		refused("kubectl apply --dry-run=server -f "+manifests+"autoscaler.yaml", `HorizontalPodAutoscaler "order-service" already scales`),
		replicas(4, "rejected, with the way out"),
	}},
	{"With spec.dryRun it is accepted: it recommends, and writes nothing", []action{
		run("sed 's/dryRun: false/dryRun: true/' " + manifests + "autoscaler.yaml | kubectl apply -f -"),
		say("50 requests are in flight, and a replica handles 10."),
		run("kubectl wait autoscaler/order-service --for=jsonpath='{.status.recommendedReplicas}'=5 --timeout=60s"),
		run("kubectl get autoscaler,scalebinding,deployment"),
		replicas(4, "it recommends 5, and the Deployment still has 4"),
	}},
	{"Without the HPA it takes over. A ScaleBinding says who owns the replica count", []action{
		run("kubectl delete hpa order-service"),
		run("kubectl apply -f " + manifests + "autoscaler.yaml"),
		run("kubectl wait deployment/order-service --for=jsonpath='{.spec.replicas}'=5 --timeout=60s"),
		run("kubectl get autoscaler,scalebinding"),
		replicas(5, "5 replicas, and the AutoScaler owns the count"),
	}},
	{"Other writers are rejected", []action{
		refused("kubectl apply -f "+manifests+"second.yaml", `AutoScaler "order-service" already scales`),
		refused("kubectl scale deployment order-service --replicas=1", "AutoScaler order-service holds"),
		replicas(5, "rejected: a second AutoScaler, and scaling by hand"),
	}},
	{"An audit shows who owns each count in the cluster", []action{
		prints("kubectl autoscaler audit -A --fail-on contested", "AutoScaler/order-service", "AutoScaler/team-"),
		replicas(5, "each Deployment has exactly one owner"),
	}},
	{"300 requests in flight need 30 replicas. maxReplicas allows 12", []action{
		load(300),
		run("kubectl wait deployment/order-service --for=jsonpath='{.status.readyReplicas}'=12 --timeout=60s"),
		run("kubectl get autoscaler"),
		replicas(maxReplicas, "12 replicas are ready"),
	}},
	{"A release goes out. Its manifest says replicas: 2", []action{
		run("sed 's/:v1/:v2/' " + manifests + "order-service.yaml | kubectl apply -f -"),
		run("kubectl rollout status deployment/order-service --timeout=60s > /dev/null"),
		run("kubectl get deployment -o wide"),
		replicas(maxReplicas, "the new image runs, and the count is still 12"),
	}},
	{"Prometheus is gone. No metric does not mean no load", []action{
		outage,
		replicas(maxReplicas, "all 12 replicas were kept"),
	}},
	{"The load is gone. The count follows when the scale-down window has passed", []action{scaleDown}},
	{"Who wrote the replica count", []action{history}},
	{"Another service scales on CPU, without Prometheus. A rollout does not change its count", []action{
		deploySearch,
		run("kubectl wait autoscaler/search --for=condition=MetricsAvailable --timeout=60s"),
		run("kubectl get autoscaler search"),
		rollOutSearch,
	}},
	{"A replay tries an AutoScaler on a simulated day, before it is installed", []action{replay}},
}

func run(command string) action {
	return func(ctx context.Context, _ *demo) error {
		_, err := console.Run(ctx, command)
		return err
	}
}

// refused runs a command that must be rejected. Admission may lag behind the previous step, so it
// first retries a dry run until that fails.
func refused(command string, texts ...string) action {
	return func(ctx context.Context, _ *demo) error {
		for deadline := time.Now().Add(30 * time.Second); time.Now().Before(deadline); {
			if exec.CommandContext(ctx, "sh", "-c", command+" --dry-run=server").Run() != nil {
				break
			}
		}
		return console.Refused(ctx, command, texts...)
	}
}

// warned runs a command that must succeed with a warning. Like refused, it first waits for admission.
func warned(command, text string) action {
	return func(ctx context.Context, d *demo) error {
		for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline) && ctx.Err() == nil; {
			output, err := exec.CommandContext(ctx, "sh", "-c", command+" --dry-run=server").CombinedOutput()
			if err == nil && strings.Contains(string(output), text) {
				break
			}
		}
		return prints(command, text)(ctx, d)
	}
}

// prints runs a command that must succeed, and whose output must contain each text.
func prints(command string, texts ...string) action {
	return func(ctx context.Context, _ *demo) error {
		output, err := console.Run(ctx, command)
		if err != nil {
			return err
		}
		for _, text := range texts {
			if !strings.Contains(output, text) {
				return fmt.Errorf("\nexpected: %s prints %q\nseen:     another response, see above", command, text)
			}
		}
		return nil
	}
}

func say(text string) action {
	return func(context.Context, *demo) error {
		console.Say("", text)
		return nil
	}
}

func load(requests int) action {
	return func(context.Context, *demo) error { return setLoad(requests) }
}

// replicas waits until the record has a count, and checks all counts before it.
func replicas(want int32, verified string) action {
	return func(ctx context.Context, d *demo) error {
		if _, err := d.record.await(ctx, want, d.loadDroppedAt); err != nil {
			return err
		}
		console.Verified("%s", verified)
		return nil
	}
}

// outage stops Prometheus for just longer than the scale-down window. The operator retries after 5,
// 10 and 20 s, so a short outage keeps recovery quick.
func outage(ctx context.Context, d *demo) error {
	if err := d.prometheus.Stop(); err != nil {
		return err
	}
	back := time.After(window + time.Second)
	if _, err := console.Run(ctx, "kubectl wait autoscaler/order-service --for=condition=MetricsAvailable=false --timeout=60s"); err != nil {
		return err
	}
	if _, err := console.Run(ctx, "kubectl get autoscaler -o wide"); err != nil {
		return err
	}
	select {
	case <-back:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	console.Say("", "Prometheus comes back, after an outage longer than the scale-down window.")
	var err error
	if d.prometheus, err = process.Start(ctx, d.prometheus.Spec()); err != nil {
		return err
	}
	_, err = console.Run(ctx, "kubectl wait autoscaler/order-service --for=condition=MetricsAvailable --timeout=60s")
	return err
}

// scaleDown drops the load and checks that the scale-down waits for the window.
func scaleDown(ctx context.Context, d *demo) error {
	d.loadDroppedAt = time.Now()
	if err := setLoad(10); err != nil {
		return err
	}
	if _, err := console.Run(ctx, "kubectl wait deployment/order-service --for=jsonpath='{.spec.replicas}'=2 --timeout=60s"); err != nil {
		return err
	}
	down, err := d.record.await(ctx, 2, d.loadDroppedAt)
	if err != nil {
		return err
	}
	// The last high sample may be up to one poll interval older than the drop.
	waited := down.at.Sub(d.loadDroppedAt)
	if least := window - poll - time.Second; waited < least {
		return fmt.Errorf("\nexpected: no scale-down within %s\nseen:     %s", least, down)
	}
	console.Verified("12 replicas were kept for %.0f s, then 2 were enough", waited.Seconds())
	return nil
}

// history shows each change of the replica count with its author.
func history(_ context.Context, d *demo) error {
	changes, err := d.record.all()
	if err != nil {
		return err
	}
	const beforeHandover = 2 // The demo creates the Deployment, and scales it once.
	for i, c := range changes {
		console.Say(c.String())
		if i >= beforeHandover && !strings.HasPrefix(c.manager, binding.FieldManager) {
			err = errors.Join(err, fmt.Errorf("\nexpected: only %s changes the count\nseen:     %s", binding.FieldManager, c))
		}
	}
	if err == nil {
		console.Verified("every change since the handover is the operator's")
	}
	return err
}
