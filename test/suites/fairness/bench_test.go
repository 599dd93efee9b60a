//go:build bench

package fairness

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/process"
	"example.com/platform/autoscale-operator/test/env/release"
)

// baseline is 0.7.0, with which docs/reference/performance.md compares.
const baseline release.Commit = "11630ade"

const (
	// maxExtraWait is how much longer than an administrator another service account may wait during a burst.
	maxExtraWait  = 2 * time.Second
	defaultRounds = "5"
	readInterval  = 50 * time.Millisecond
)

func fromEnv(t *testing.T, name, fallback string) int {
	t.Helper()
	n, err := strconv.Atoi(cmp.Or(os.Getenv(name), fallback))
	require.NoError(t, err, "%s must be a number", name)
	return n
}

// TestDeployCost installs AutoScalers or as many HPAs with Helm, while an administrator and another service account read.
func TestDeployCost(t *testing.T) {
	services, rounds := fromEnv(t, "SERVICES", "200"), fromEnv(t, "ROUNDS", defaultRounds)
	var report strings.Builder
	table := tabwriter.NewWriter(&report, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "kind\tinstall s\tslowest read of an administrator s\tof a service account s\tstalls")
	for range rounds {
		for _, kind := range []string{"AutoScaler", "HorizontalPodAutoscaler"} {
			t.Run(kind, func(t *testing.T) {
				c := start(t, setup{})
				admin, account := c.keepReading(c.Config), c.keepReading(c.ServiceAccount(t, "reader").Config)
				began := time.Now()
				err := c.helm(c.fleet(services, "kind="+kind))
				took, exempt, queued := time.Since(began), admin(), account()
				fmt.Fprintf(table, "%s\t%.1f\t%.1f\t%.1f\t%d\n", kind, took.Seconds(), exempt.Seconds(), queued.Seconds(), c.stalls())
				require.NoError(t, err)
				c.assertUnharmed()
				if kind == "AutoScaler" {
					assert.LessOrEqual(t, queued, exempt+maxExtraWait, "the slowest read of another service account")
				}
			})
		}
	}
	require.NoError(t, table.Flush())
	t.Logf("%d services, small limits:\n%s", services, report.String())
}

// TestCostlyBurstDelay checks that these bursts delay other service accounts no more than a deploy does.
func TestCostlyBurstDelay(t *testing.T) {
	var report strings.Builder
	table := tabwriter.NewWriter(&report, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "burst\tfailed\tslowest read of an administrator s\tof a service account s\tstalls")
	for range fromEnv(t, "ROUNDS", defaultRounds) {
		for _, burst := range costlyBursts {
			t.Run(burst.name, func(t *testing.T) {
				c := start(t, setup{})
				burst.prepare(c)
				admin, account := c.keepReading(c.Config), c.keepReading(c.ServiceAccount(t, "reader").Config)
				c.awaitNewSeats()
				failed := burst.send(c)
				exempt, queued := admin(), account()
				fmt.Fprintf(table, "%s\t%d\t%.1f\t%.1f\t%d\n", burst.name, len(failed), exempt.Seconds(), queued.Seconds(), c.stalls())
				c.assertUnharmed()
				assert.LessOrEqual(t, queued, exempt+maxExtraWait, "the slowest read of another service account")
			})
		}
	}
	require.NoError(t, table.Flush())
	t.Logf("%d requests, small limits:\n%s", largeBurst, report.String())
}

// keepReading reads an object until the result is called, which returns the time of the slowest read.
func (c *cluster) keepReading(config *rest.Config) (slowest func() time.Duration) {
	user := c.As(c, config)
	ctx, stop := context.WithCancel(c.Context())
	var longest time.Duration
	var reading sync.WaitGroup
	reading.Go(func() {
		for ticks := time.Tick(readInterval); ctx.Err() == nil; <-ticks {
			began := time.Now()
			assert.NoError(c, user.Get(c.Context(), client.ObjectKey{Name: c.namespace}, &corev1.Namespace{}))
			longest = max(longest, time.Since(began))
		}
	})
	return func() time.Duration {
		stop()
		reading.Wait()
		return longest
	}
}

// TestClientWithoutRetries reports what shedding costs a client that ignores Retry-After, at the default limits.
func TestClientWithoutRetries(t *testing.T) {
	const previous, current = "0.7.0", "this one"
	var report strings.Builder
	table := tabwriter.NewWriter(&report, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "operator\tcreates at once\tfailed\ttook s\texits")
	versions := []struct {
		name, binary string
		flowSchema   bool
	}{
		{name: previous, binary: baseline.Build(t, "manager")},
		{name: current},
		{name: current + " and the FlowSchema", flowSchema: true},
	}
	lost := map[string]int{}
	for range fromEnv(t, "ROUNDS", defaultRounds) {
		for _, creates := range []int{40, 80, largeBurst} {
			for _, version := range versions {
				t.Run(fmt.Sprint(version.name, " with ", creates), func(t *testing.T) {
					c := start(t, setup{defaultLimits: true, binary: version.binary})
					if version.flowSchema {
						c.applyFlowSchema()
					}
					c.awaitNewSeats()
					began := time.Now()
					failed := slices.DeleteFunc(c.createAtOnce(c.withoutRetries(), creates), func(err error) bool { return err == nil })
					fmt.Fprintf(table, "%s\t%d\t%d\t%.1f\t%d\n", version.name, creates, len(failed), time.Since(began).Seconds(), c.exits())
					lost[version.name] += len(failed)
					if version.binary == "" {
						c.assertUnharmed()
					}
				})
			}
		}
	}
	require.NoError(t, table.Flush())
	t.Logf("default limits:\n%s", report.String())
	assert.Less(t, lost[current], lost[previous], "lost creates")
}

// TestStarvedServer installs a burst with small limits, while the API server's process runs a fifth of the time.
// What gets through depends on the machine, so it is compared with 0.7.0. The case with other controllers only
// reports what happens when they compete for the server too.
func TestStarvedServer(t *testing.T) {
	const previous, current, busy = "0.7.0", "this one", "with other controllers"
	var report strings.Builder
	table := tabwriter.NewWriter(&report, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "operator\tstored\ttook s\texits")
	stored := map[string]int{}
	for range fromEnv(t, "ROUNDS", defaultRounds) {
		for _, version := range []string{previous, current, busy} {
			t.Run(version, func(t *testing.T) {
				// A replica that has exited may fail to start while the server is starved.
				s := setup{controllers: version == busy, proxy: func(e *env.Env) string { return e.OperatorKubeconfig }}
				if version == previous {
					s.binary = baseline.Build(t, "manager")
				}
				c := start(t, s)
				if version == busy {
					c.startCertManager()
				}
				c.awaitNewSeats()
				relent := c.starve(100*time.Millisecond, 400*time.Millisecond)
				began := time.Now()
				_ = c.helm(c.fleet(largeBurst)) // The table shows what is missing.
				took := time.Since(began)
				relent()
				n := c.storedNames().Len()
				stored[version] += n
				fmt.Fprintf(table, "%s\t%d\t%.1f\t%d\n", version, n, took.Seconds(), c.exits())

				// Whatever was lost, deploying again completes the release once the server has recovered.
				require.EventuallyWithT(t, func(ct *assert.CollectT) { assert.NoError(ct, c.helm(c.fleet(largeBurst))) }, waitTimeout, time.Second)
				c.awaitOwners(largeBurst)
			})
		}
	}
	require.NoError(t, table.Flush())
	t.Logf("%d services, small limits:\n%s", largeBurst, report.String())
	assert.GreaterOrEqual(t, stored[current], stored[previous], "stored AutoScalers")
}

// startCertManager runs cert-manager's controllers as a service account, which shares the operator's priority level.
func (c *cluster) startCertManager() {
	c.Helper()
	sources, err := binaries.SourceDir(c.Context(), binaries.CertManager)
	require.NoError(c, err)
	crds := "--filename=" + filepath.Join(sources, "deploy", "crds")
	for _, args := range [][]string{{"apply", "--server-side", crds}, {"wait", "--for=condition=Established", crds}} {
		output, err := c.Kubectl(c, args...).CombinedOutput()
		require.NoError(c, err, "%s", output)
	}
	tools, err := binaries.Build(c.Context(), os.Stderr, binaries.CertManager)
	require.NoError(c, err)
	certManager, err := process.Start(c.Context(), process.Spec{
		Name: "certmanager", Dir: c.TempDir(), Path: tools.Path(binaries.CertManager),
		Args: []string{"--kubeconfig=" + c.ServiceAccount(c, "cert-manager").Kubeconfig},
	})
	require.NoError(c, err)
	c.Cleanup(func() { assert.NoError(c, certManager.Stop()) })
}

// starve stops and continues the API server's process in turn, until the result is called.
func (c *cluster) starve(running, stopped time.Duration) (relent func()) {
	pid, err := c.Cluster().APIServerPID()
	require.NoError(c, err)
	ctx, stop := context.WithCancel(c.Context())
	var starving sync.WaitGroup
	starving.Go(func() {
		for ctx.Err() == nil {
			assert.NoError(c, syscall.Kill(pid, syscall.SIGSTOP))
			<-time.After(stopped)
			assert.NoError(c, syscall.Kill(pid, syscall.SIGCONT))
			<-time.After(running)
		}
	})
	return func() {
		stop()
		starving.Wait()
	}
}

// TestExhaustedRetries reports how many creates of a burst fail despite client-go's ten retries, and sends those again.
func TestExhaustedRetries(t *testing.T) {
	const maxDeploys = 6
	var report strings.Builder
	table := tabwriter.NewWriter(&report, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "creates at once\tFlowSchema\tdeploy\tgave way\tqueue full\tfailed webhook calls\tother errors\ttook s\texits\tlost Leases")
	bursts := []struct {
		creates    int
		flowSchema bool
	}{{creates: 500}, {creates: 1000}, {creates: 2000}, {creates: 4000}, {creates: 4000, flowSchema: true}}
	for _, burst := range bursts {
		creates := burst.creates
		name := fmt.Sprint("of ", creates)
		if burst.flowSchema {
			name += " with the FlowSchema"
		}
		t.Run(name, func(t *testing.T) {
			c := start(t, setup{})
			if burst.flowSchema {
				c.applyFlowSchema()
			}
			for deploy := 1; c.storedNames().Len() < creates; deploy++ {
				require.LessOrEqual(t, deploy, maxDeploys)
				began := time.Now()
				var gaveWay, queueFull, failedCalls, other int
				for _, err := range c.createAtOnce(c.deployer.Config, creates) {
					switch {
					case err == nil:
					case strings.Contains(err.Error(), "no capacity left"):
						gaveWay++
					case apierrors.IsTooManyRequests(err):
						queueFull++
					case strings.Contains(err.Error(), "failed calling webhook"):
						failedCalls++
					default:
						if other == 0 {
							t.Logf("the first other error: %v", err)
						}
						other++
					}
				}
				fmt.Fprintf(table, "%d\t%t\t%d\t%d\t%d\t%d\t%d\t%.1f\t%d\t%d\n", creates, burst.flowSchema, deploy,
					gaveWay, queueFull, failedCalls, other, time.Since(began).Seconds(), c.exits(), len(c.logged("leader election lost")))
			}
		})
	}
	require.NoError(t, table.Flush())
	t.Logf("small limits:\n%s", report.String())
}
