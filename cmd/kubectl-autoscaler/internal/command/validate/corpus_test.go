package validate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/test/manifests"
	"example.com/platform/autoscale-operator/webhook"
)

// corpusConfig is that of the operator behind which test/suites/integration applies the same files to
// an API server.
const corpusConfig = "limits: {maxReplicas: 1000}\nendpoints:\n- name: main\n  url: http://127.0.0.1:1\n"

// run runs the command and returns its exit code and outputs.
func run(t *testing.T, in string, args ...string) (code int, out, errs string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	streams := cli.Streams{In: strings.NewReader(in), Out: &stdout, Err: &stderr}
	root := &cobra.Command{Use: "kubectl-autoscaler", SilenceUsage: true, SilenceErrors: true}
	root.AddCommand(Command(streams))
	code = cli.Execute(t.Context(), root, streams, append([]string{"validate"}, args...))
	return code, stdout.String(), stderr.String()
}

// reported runs the command with -o json.
func reported(t *testing.T, in string, args ...string) (int, jsonReport) {
	t.Helper()
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	code, out, errs := run(t, in, append(args, "-o", "json")...)
	var report jsonReport
	require.NoError(t, json.Unmarshal([]byte(out), &report), "%s%s", out, errs)
	return code, report
}

// onlyACluster are the cases whose answer depends on more than what is applied, and why.
var onlyACluster = map[string]string{
	"invalid/a-binding-that-a-person-makes": "who asks is the API server's to know, and whether the guard is installed; here it is a warning",
}

// otherWords are refused here in other words than the API server's, and why.
var otherWords = map[string]string{
	"invalid/another-version-of-the-api":          "the API server says that the URL does not exist",
	"invalid/a-target-per-replica-without-quotes": "the corpus has the schema's error, and here the mutating webhook says first to quote the fraction",
	"invalid/a-tolerance-without-quotes":          "likewise",
}

// moreErrors are the cases for which a CEL rule fails here that the API server does not get to.
var moreErrors = map[string]string{
	"invalid/a-spec-without-what-it-needs": "spec.metrics: Invalid value: add at least one metric…",
}

// ofTheCluster begin warnings that come from what is stored, and why.
var ofTheCluster = map[string]string{
	`spec.targetRef.name: spec.replicas of Deployment "web" was last set by `: "managedFields are the API server's; here the Deployment's own manifest is warned of",
}

func TestTheCorpusIsAnsweredAsByTheAPIServer(t *testing.T) {
	cases, err := manifests.Load()
	require.NoError(t, err)
	config := filepath.Join(t.TempDir(), "config.yaml")
	require.NoError(t, os.WriteFile(config, []byte(corpusConfig), 0o600))
	met := map[string]bool{}
	for _, c := range cases {
		t.Run(c.Name, func(t *testing.T) {
			code, findings := answer(t, &c, config)
			warnings, notes := messagesOf(findings, check.LevelWarning), messagesOf(findings, check.LevelNote)
			// With all given, nothing else is left open.
			advisories := slices.DeleteFunc(notes, func(note string) bool { return strings.Contains(note, "some validation rules were not checked") })
			wantedWarnings, wantedAdvisories := warningsOf(&c, met)
			assert.Empty(t, differences(wantedAdvisories, advisories))
			switch {
			case onlyACluster[c.Name] != "":
				met[c.Name] = true
				assert.Equal(t, cli.ExitOK, code)
				assert.NotEmpty(t, findings, "it is still reported")
			case otherWords[c.Name] != "":
				met[c.Name] = true
				assert.Equal(t, cli.ExitFound, code)
			case c.Valid:
				assert.Equal(t, cli.ExitOK, code)
				assert.Empty(t, differences(wantedWarnings, warnings))
				assert.Empty(t, messagesOf(findings, check.LevelError))
			default:
				assert.Equal(t, cli.ExitFound, code)
				wanted := wantedCauses(&c)
				if more, ok := moreErrors[c.Name]; ok {
					wanted, met[c.Name] = append(wanted, manifests.Text(more)), true
				}
				assert.Empty(t, differences(wanted, refusal(&c, firstFailedStep(findings))))
			}
		})
	}
	for _, list := range []map[string]string{onlyACluster, otherWords, moreErrors, ofTheCluster} {
		for name := range list {
			assert.True(t, met[name], "no longer a case: %s", name)
		}
	}
}

// answer returns what is found of the case's object, beside what it is given.
func answer(t *testing.T, c *manifests.Case, config string) (int, []jsonFinding) {
	t.Helper()
	var in strings.Builder
	for _, d := range c.Given {
		fmt.Fprintf(&in, "---\n%s\n", d.Raw)
	}
	begins := strings.Count(in.String(), "\n") + 1
	fmt.Fprintf(&in, "---\n%s", c.Object.Raw)
	code, report := reported(t, in.String(), "-f", "-", "--complete", "--checks-as-errors=false", "--config", config)
	all := slices.DeleteFunc(report.Findings, func(f jsonFinding) bool {
		operators := c.AsOperator && f.Rule == check.RuleSet
		return f.Line < begins || operators
	})
	for i := range all {
		all[i].Line -= begins
	}
	return code, all
}

// firstFailedStep returns the errors after which the API server stops.
func firstFailedStep(findings []jsonFinding) []jsonFinding {
	for _, step := range []check.Rule{check.RuleFields, check.RuleSchema} {
		errs := slices.DeleteFunc(slices.Clone(findings), func(f jsonFinding) bool { return f.Level != check.LevelError || f.Rule != step })
		if len(errs) > 0 {
			return errs
		}
	}
	return findings
}

// messagesOf returns the texts of a level.
func messagesOf(findings []jsonFinding, level check.Level) []string {
	var texts []string
	for _, f := range findings {
		if f.Level == level {
			texts = append(texts, (&check.Finding{Field: f.Field, Message: f.Message}).Text())
		}
	}
	return texts
}

// refusal returns the errors as the API server words them: strict decoding tells all it
// finds in one message.
func refusal(c *manifests.Case, findings []jsonFinding) []string {
	errs := messagesOf(findings, check.LevelError)
	if c.Refused == "" {
		return errs
	}
	var strict []string
	for _, f := range findings {
		if strings.HasPrefix(f.Message, "key ") {
			strict = append(strict, fmt.Sprintf("yaml: unmarshal errors:\n  line %d: %s", f.Line, f.Message))
		} else if f.Rule == check.RuleFields {
			strict = append(strict, f.Message)
		}
	}
	slices.Sort(strict) // here they come by line
	kind := c.Object.Object.GetKind()
	return []string{fmt.Sprintf("%s in version %q cannot be handled as a %s: strict decoding error: %s", kind, "v1alpha1", kind, strings.Join(strict, ", "))}
}

func wantedCauses(c *manifests.Case) []manifests.Text {
	if c.Refused != "" {
		return []manifests.Text{c.Refused}
	}
	var all []manifests.Text
	for _, cause := range c.Causes {
		text := (&check.Finding{Field: strings.TrimPrefix(cause.Field, "<nil>"), Message: string(cause.Message)}).Text()
		all = append(all, manifests.Text(text))
	}
	return all
}

// warningsOf returns the texts that a case expects as warnings and as notes.
func warningsOf(c *manifests.Case, met map[string]bool) (warnings, advisories []manifests.Text) {
	for _, w := range c.Warnings {
		clusters := false
		for prefix := range ofTheCluster {
			if strings.HasPrefix(string(w), prefix) {
				clusters, met[prefix] = true, true
			}
		}
		switch text, _ := webhook.CutName(string(w)); {
		case clusters:
		case webhook.IsAdvisory(string(w)):
			advisories = append(advisories, manifests.Text(text))
		default:
			warnings = append(warnings, manifests.Text(text))
		}
	}
	return warnings, advisories
}

// differences between what is wanted, in any order, and what is reported.
func differences(wanted []manifests.Text, local []string) []string {
	var all []string
	left := slices.Clone(wanted)
	for _, text := range local {
		i := slices.IndexFunc(left, func(w manifests.Text) bool { return w.Matches(text) })
		if i < 0 {
			all = append(all, "not expected: "+text)
			continue
		}
		left = slices.Delete(left, i, i+1)
	}
	for _, w := range left {
		all = append(all, "expected and not reported: "+string(w))
	}
	return all
}
