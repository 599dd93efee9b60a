//go:build release

package lifecycle

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/release"
)

// The defaults are those of a small batch, whose block has a kill and throttled metrics.
const (
	defaultSeed    = blockSize
	defaultScripts = 50
	// defaultReductions is the number of failed scripts that are reduced.
	defaultReductions = 3
	// fullRun is the number of scripts from which on every rule has to judge something.
	fullRun = 40
)

// programs are what a batch runs besides Kubernetes.
type programs struct {
	// root is the checkout with the operator's chart.
	root             string
	manager, plugin  string
	operatorReplicas int
	// These report whether the CRD has busyThreshold and podSettlingSeconds.
	knowsBusyPods, knowsSettling bool
}

// TestLifecycle takes its settings from the variables LIFECYCLE_*, which the package comment describes.
func TestLifecycle(t *testing.T) {
	log.SetLogger(logr.Discard())
	scripts := chosenScripts(t)
	p := buildPrograms(t)

	var failed []result
	var jobs jobCount
	counted := newTally()
	outcomes := map[string]int{}
	runAll(t, p, "batch", scripts, func(r result) {
		path := save(t, &r, "")
		jobs.add(r.jobs)
		counted.add(r.tally)
		if len(r.violations) == 0 {
			outcomes[r.outcome]++
			return
		}
		outcomes["failed"]++
		failed = append(failed, r)
		t.Errorf("%s\n%s\nThe timeline and the operator's log are in %s", describeViolations(&r), describe(r.script), path)
	})
	var summary []string
	for _, outcome := range slices.Sorted(maps.Keys(outcomes)) {
		summary = append(summary, fmt.Sprintf("%s: %d", outcome, outcomes[outcome]))
	}
	t.Logf("How the %d scripts ended: %s", len(scripts), strings.Join(summary, "; "))
	t.Logf("%s\n%s", jobs, counted)
	if len(scripts) >= fullRun && p.knowsBusyPods {
		assert.Empty(t, counted.idleRules(), "these rules judged nothing; run more scripts, or check the excuses")
	}

	failed = failed[:min(len(failed), setting(t, "REDUCE", defaultReductions))]
	reduced := reduce(failed, func(scripts []*script, report func(result)) { runAll(t, p, "reduction", scripts, report) })
	for _, r := range reduced {
		t.Logf("Reduced: %s\n%s\n%s\nThe operator's log is in %s", describeViolations(&r), describe(r.script), r.story, save(t, &r, "-reduced"))
	}
}

func setting(t *testing.T, key string, fallback int) int {
	t.Helper()
	return numbers(t, key, fallback)[0]
}

// numbers parses a variable that holds a list.
func numbers(t *testing.T, key string, fallback int) []int {
	t.Helper()
	var all []int
	for text := range strings.SplitSeq(cmp.Or(os.Getenv("LIFECYCLE_"+key), strconv.Itoa(fallback)), ",") {
		n, err := strconv.Atoi(text)
		require.True(t, err == nil && n >= 0, "LIFECYCLE_%s: %q is not a number of 0 or more", key, text)
		all = append(all, n)
	}
	return all
}

func buildPrograms(t *testing.T) programs {
	t.Helper()
	p := programs{operatorReplicas: setting(t, "REPLICAS", 1)}
	require.Positive(t, p.operatorReplicas, "LIFECYCLE_REPLICAS")
	if commit := release.Commit(os.Getenv("LIFECYCLE_OPERATOR")); commit != "" {
		p.root, p.manager, p.plugin = commit.Path(t), commit.Build(t, "manager"), commit.Build(t, "kubectl-autoscaler")
	} else {
		var err error
		p.root, err = binaries.CheckoutRoot()
		require.NoError(t, err)
		p.plugin = env.Plugin(t)
	}
	crd, err := os.ReadFile(filepath.Join(p.root, "config", "crd", v1alpha1.GroupVersion.Group+"_autoscalers.yaml"))
	require.NoError(t, err)
	p.knowsBusyPods = bytes.Contains(crd, []byte("busyThreshold:"))
	p.knowsSettling = bytes.Contains(crd, []byte("podSettlingSeconds:"))
	return p
}

func chosenScripts(t *testing.T) []*script {
	t.Helper()
	seeds := numbers(t, "SEED", defaultSeed)
	if len(seeds) == 1 {
		count := setting(t, "SCRIPTS", defaultScripts)
		require.Positive(t, count, "LIFECYCLE_SCRIPTS")
		for len(seeds) < count {
			seeds = append(seeds, seeds[0]+len(seeds))
		}
	}
	var scripts []*script
	for _, seed := range seeds {
		s := draw(uint64(seed)) //nolint:gosec // it is not negative
		if os.Getenv("LIFECYCLE_EVENTS") != "" {
			s = s.only(numbers(t, "EVENTS", 0))
		}
		scripts = append(scripts, s)
	}
	return scripts
}

// runAll runs scripts in batches, one after the other, and reports each result when its batch is over.
func runAll(t *testing.T, p programs, title string, scripts []*script, report func(result)) {
	t.Helper()
	size := setting(t, "BATCH", blockSize)
	for len(scripts) > 0 {
		var batch, rest []*script
		for _, s := range scripts {
			if s.kill() == scripts[0].kill() && len(batch) < max(size, 1) {
				batch = append(batch, s)
			} else {
				rest = append(rest, s)
			}
		}
		var results []result
		t.Run(fmt.Sprintf("%s from seed %d", title, batch[0].seed), func(t *testing.T) { results = runBatch(t, p, batch) })
		require.Len(t, results, len(batch), "the batch did not run")
		for _, r := range results {
			report(r)
		}
		t.Logf("%d scripts are left", len(rest))
		scripts = rest
	}
}

func describeViolations(r *result) string {
	text := fmt.Sprintf("seed %d", r.script.seed)
	for _, v := range r.violations {
		text += fmt.Sprintf("\nbreaks %q: %s", v.rule, v.detail)
	}
	return text
}

// describe returns a script, and the command that runs it alone.
func describe(s *script) string {
	command := fmt.Sprintf("make test-lifecycle SEED=%d SCRIPTS=1", s.seed)
	if len(s.events) < len(draw(s.seed).events) {
		var kept []string
		for _, number := range s.numbers() {
			kept = append(kept, strconv.Itoa(number))
		}
		command += " EVENTS=" + cmp.Or(strings.Join(kept, ","), "0")
	}
	for _, variable := range [][2]string{{"OPERATOR", "LIFECYCLE_OPERATOR"}, {"REPLICAS", "LIFECYCLE_REPLICAS"}, {"APISERVER", binaries.APIServerEnv}} {
		if value := os.Getenv(variable[1]); value != "" {
			command += " " + variable[0] + "=" + value
		}
	}
	return fmt.Sprintf("%sTo run it alone: %s", s, command)
}

// save writes all that is known of a run to a file, and returns its path.
func save(t *testing.T, r *result, suffix string) string {
	t.Helper()
	root, err := binaries.CheckoutRoot()
	require.NoError(t, err)
	path := filepath.Join(root, "bin", "lifecycle", fmt.Sprintf("seed-%d%s.txt", r.script.seed, suffix))
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o750))
	text := strings.Join([]string{describeViolations(r), r.outcome, describe(r.script), r.story, r.log}, "\n\n")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}
