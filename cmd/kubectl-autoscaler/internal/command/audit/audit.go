// Package audit reports the owner of each workload's replica count. It is read-only.
package audit

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/installation"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

const long = `Show the owner and the last writer of each workload's replica count. Contested workloads are
listed first. The command is read-only.

It lists all Deployments, all workloads of the kinds that --config enables, and any other
workload that an AutoScaler or another replica manager targets.

  contested   it has several owners, or another writer overrides its AutoScaler
  unowned     no autoscaler manages it
  unknown     no owner was found, but some kinds could not be listed
  pending     an AutoScaler has claimed it, but cannot scale it yet
  managed     an HPA or another replica manager owns it; an AutoScaler may be waiting
  held        an AutoScaler owns it

Findings say why an owner does not work. They do not change the state. Except for the first,
they are the checks of validate. What could not be checked is named after the summary.

  failing          an HPA or a ScaledObject has a failing condition or metric, or an AutoScaler
                   has lacked a metric or not been ready for five minutes, or no operator watches
                   its namespace or has run for two minutes
  sets-replicas    the last applied manifest of an autoscaled workload sets the count
  two-owners       two autoscalers scale one workload, or two HPAs select the same pods
  wrong-target     the reference has the wrong kind or group, or a Rollout replaces the workload
  missing-target   the workload of an autoscaler does not exist
  missing-request  a target is a percentage of a request that a container lacks
  vpa-conflict     a VerticalPodAutoscaler changes that request
  blocks-drains    a PodDisruptionBudget allows no eviction at the minimum
  unscoped-query   a MetricProfile also reads workloads of the same name in other namespaces

The exit status is 2 if the audit is incomplete, 1 if --fail-on matches, and otherwise 0.

Write times come from the managedFields that own the count. The API server records no
time for writes to the scale subresource (an HPA, kubectl scale). A reverted write is shown
for 15 minutes, while it is in the AutoScaler's status.`

const example = `  # Fail if an autoscaler in this namespace is contested or does not work
  kubectl autoscaler audit

  # Everything, for a spreadsheet, without failing on a finding
  kubectl autoscaler audit -A --fail-on='' -o csv > replicas.csv

  # In a pipeline: fail if a workload has several owners, or none
  kubectl autoscaler audit -n production -l team=shop --fail-on contested,unowned

  # With only the role view, in a cluster that has KEDA or Datadog
  kubectl autoscaler audit --skip-forbidden`

// defaultFailOn has what keeps a workload from being scaled by its own load. A healthy service has none of it, even
// during a deploy.
var defaultFailOn = []string{string(Contested), string(Failing), string(lint.MissingTarget), string(lint.UnscopedQuery)}

type options struct {
	kube          kube.Flags
	selector      input.Selector
	output        string
	failOn        []string
	skipForbidden bool
	noHeaders     bool
	config        string
	streams       cli.Streams
	now           func() time.Time
}

// Command returns the audit command.
func Command(streams cli.Streams) *cobra.Command {
	o := &options{streams: streams, now: time.Now}
	c := &cobra.Command{
		Use:     "audit",
		Short:   "Show the owner of each workload's replica count",
		Long:    long,
		Example: example,
		Args:    cobra.NoArgs,
		RunE:    func(c *cobra.Command, _ []string) error { return o.run(c.Context()) },
	}
	flags := c.Flags()
	o.kube.AddAll(flags)
	o.selector.AddFlag(flags, "workloads")
	flags.StringVarP(&o.output, "output", "o", "", "Output format: wide, json or csv. Defaults to a table.")
	cli.OneFileVar(flags, &o.config, "config", "Helm values of the operator's chart, or its configuration file, for the enabled kinds and the replica managers. Defaults to Deployments and the built-in managers.")
	flags.BoolVar(&o.noHeaders, "no-headers", false, "Do not print column headers.")
	flags.StringSliceVar(&o.failOn, "fail-on", defaultFailOn, "States and findings that cause exit status 1, or '' to only report: "+strings.Join(failOnValues(), ", ")+".")
	flags.BoolVar(&o.skipForbidden, "skip-forbidden", false, "Report other projects' replica managers that you may not list, such as ScaledObjects, as not checked instead of failing. Has no effect with --fail-on unowned.")
	_ = c.RegisterFlagCompletionFunc("fail-on", completeFailOn) // fails only for an unknown flag
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(outputs(), cobra.ShellCompDirectiveNoFileComp))
	return c
}

// failOnValues returns the names of the states and of the checks.
func failOnValues() []string {
	var names []string
	for _, s := range states {
		names = append(names, string(s))
	}
	for _, check := range checks {
		names = append(names, string(check))
	}
	return names
}

// completeFailOn completes the last item of a comma-separated list.
func completeFailOn(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	given := strings.Split(typed, ",")
	given = given[:len(given)-1]
	var completions []string
	for _, s := range failOnValues() {
		if !slices.Contains(given, s) {
			completions = append(completions, strings.Join(append(slices.Clone(given), s), ","))
		}
	}
	return completions, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
}

// outputs returns the format names, except the empty default.
func outputs() []string { return slices.Sorted(maps.Keys(formats))[1:] }

func (o *options) run(ctx context.Context) error {
	format, ok := formats[o.output]
	if !ok {
		return fmt.Errorf("--output %q: it must be one of %s", o.output, strings.Join(outputs(), ", "))
	}
	for _, s := range o.failOn {
		if !slices.Contains(failOnValues(), s) {
			return fmt.Errorf("--fail-on %q: it must be one of %s", s, strings.Join(failOnValues(), ", "))
		}
	}
	selector, err := o.selector.Parse()
	if err != nil {
		return err
	}
	namespace, err := o.kube.Namespace()
	if err != nil {
		return err
	}
	c, err := o.collector()
	if err != nil {
		return err
	}
	r, partial, err := c.collect(ctx, namespace, selector)
	if err != nil {
		return err
	}
	r.operators.writeOutages(o.streams.Err)
	if err := format(o.streams.Out, r, o.now(), !o.noHeaders); err != nil {
		return err
	}
	o.summarize(c, r)
	return o.exitError(c, r, partial)
}

func (o *options) collector() (*collector, error) {
	in, err := installation.Read(o.config)
	if err != nil {
		return nil, fmt.Errorf("--config: %w", err)
	}
	config, err := check.Config(in)
	if err != nil {
		return nil, fmt.Errorf("--config: %w", err)
	}
	c, err := o.kube.Client()
	if err != nil {
		return nil, err
	}
	managers, err := binding.NewManagers(binding.ManagersOptions{Registered: config.Managers})
	if err != nil {
		return nil, err
	}
	serverTime := o.kube.ServerTime()
	return &collector{
		client: c, managers: managers, registered: config.Managers, kinds: config.Kinds(),
		now: cmp.Or(serverTime, o.now()), serverTime: serverTime,
	}, nil
}

func (o *options) summarize(c *collector, r report) {
	fmt.Fprintln(o.streams.Err, summary(r.entries, cli.NewColor(o.streams.Err)))
	writeFindings(o.streams.Err, r)
	r.coverage.write(o.streams.Err)
	c.writeProtection(o.streams.Err, r.entries)
	c.writeKeptCounts(o.streams.Err, r.entries)
	if c.crdsMissing {
		fmt.Fprintln(o.streams.Err, "note: the operator is not installed, and the audit does not need it")
	}
	for _, err := range c.skipped {
		fmt.Fprintln(o.streams.Err, "warning: some workloads of other autoscalers are left out:", cli.Escape(err.Error()))
	}
}
