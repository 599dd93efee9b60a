// Command live is the half of the demo that runs on a real control plane. It shows what
// kubectl prints, verifies each claim, and removes everything when it ends.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/test/demo/console"
	"example.com/platform/autoscale-operator/test/env/binaries"
)

// keepEnv names the environment variable that keeps everything up at the end.
const keepEnv = "DEMO_KEEP"

func main() {
	klog.SetLogger(logr.Discard()) // silence client-go
	ctrllog.SetLogger(logr.Discard())
	signal.Ignore(syscall.SIGPIPE) // clean up even if stdout is closed
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	started := startTime()
	d := &demo{}
	err := d.play(ctx)
	interrupted := ctx.Err() != nil
	if err != nil && !interrupted {
		err = d.addDiagnostics(err)
		console.Failed(err)
	}
	if os.Getenv(keepEnv) == "1" && d.operator != nil && !interrupted {
		d.waitForInterrupt(ctx)
	}
	if stopErr := d.stop(); stopErr != nil {
		console.Failed(fmt.Errorf("cleaning up: %w", stopErr))
		os.Exit(1) //nolint:gocritic // the process ends
	}
	switch {
	case interrupted:
		console.Say("", "Interrupted. Everything was stopped and removed.")
		os.Exit(130)
	case err != nil:
		os.Exit(1)
	}
	console.Title("What to try next")
	console.Say(
		"Keep this control plane running, and use it yourself:  make demo DEMO_KEEP=1",
		"Check your own repository:                             make install-plugin && kubectl autoscaler validate PATH",
		"Keep your HPAs' counts during deploys:                 docs/concepts/guard.md#keep-an-hpas-count",
		"Install the operator and replace an HPA:               docs/getting-started/tutorial.md",
	)
	console.Say("", fmt.Sprintf("All of this was verified, in %s including the builds. Everything was stopped and removed.", time.Since(started).Round(time.Second)))
}

// startTime returns when make demo began, which was before anything was compiled.
func startTime() time.Time {
	seconds, err := strconv.ParseInt(os.Getenv("DEMO_STARTED"), 10, 64)
	if err != nil {
		return time.Now()
	}
	return time.Unix(seconds, 0)
}

func (d *demo) play(ctx context.Context) error {
	if err := d.start(ctx); err != nil {
		return err
	}
	// Set up the environment so that the printed commands run verbatim.
	bin, err := filepath.Abs("bin")
	if err != nil {
		return err
	}
	d.path = filepath.Dir(d.tools.Path(binaries.Kubectl)) + ":" + bin
	err = errors.Join(os.Setenv("PATH", d.path+":"+os.Getenv("PATH")), os.Setenv("KUBECONFIG", d.cluster.Kubeconfig()), os.Setenv("KUBERC", "off"),
		os.Setenv("KUBECACHEDIR", filepath.Join(dir, "kubectl-cache")))
	if err != nil {
		return err
	}
	if d.record, err = startRecord(ctx, d.cluster.Config(), service); err != nil {
		return err
	}
	if _, err := console.Run(ctx, "kubectl config set-context --current --namespace="+namespace); err != nil {
		return err
	}
	for i, step := range steps {
		console.Title("%d. %s", i+1, step.title)
		for _, action := range step.actions {
			if err := action(ctx, d); err != nil {
				return fmt.Errorf("step %d, %q: %w", i+1, step.title, err)
			}
		}
	}
	return nil
}

// addDiagnostics saves the logs and adds their path and any component failures to err.
func (d *demo) addDiagnostics(err error) error {
	if d.cluster == nil {
		return err
	}
	const logs = "bin/demo-failed"
	ended := d.cluster.Err()
	if d.operator != nil {
		ended = errors.Join(ended, d.operator.Err())
	}
	return errors.Join(ended, err, keepLogs(logs), errors.New("logs:     "+logs))
}

func (d *demo) waitForInterrupt(ctx context.Context) {
	console.Say("", keepEnv+"=1: everything stays up until Ctrl-C. In another terminal:", "",
		`export KUBECONFIG="`+d.cluster.Kubeconfig()+`" PATH="`+d.path+`:$PATH"`,
		"kubectl get autoscaler,scalebinding,deployment",
		"echo 80 > "+loadFile, "",
		"The last command sets the requests in flight. A replica handles 10.")
	<-ctx.Done()
}
