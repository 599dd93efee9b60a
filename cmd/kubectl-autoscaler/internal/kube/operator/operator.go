// Package operator finds out whether an operator runs for a namespace. An AutoScaler does not tell, because its status
// outlasts the operator, and is not written while nothing changes.
//
// The operator's Lease says when it last ran, and the arguments of its Deployment say for which namespaces. The webhook
// configurations have those too, but they also have the secret of their paths, which an auditor must not read.
package operator

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
)

// patience outlasts a change of leader and an upgrade.
const patience = 2 * time.Minute

// Status is empty if an operator runs.
type Status struct {
	// Outage says that no operator runs, and since when or why.
	Outage string
	// WhyUnknown says why it was not checked.
	WhyUnknown string
}

// Installations are the operators of a cluster at one time.
type Installations struct {
	// now is the API server's time.
	now         time.Time
	deployments []deployment
	// renewals has the last renewal of each Lease, by its namespace. Two installations never share a namespace.
	renewals map[string]time.Time
}

// For returns the status of a namespace. lastDecision is the newest decision in the status of its AutoScalers, or zero.
func (in *Installations) For(namespace string, lastDecision time.Time) Status {
	var statuses []Status
	for _, d := range in.deployments {
		if d.watches(namespace) {
			statuses = append(statuses, in.statusOf(d))
		}
	}
	if len(statuses) == 0 {
		return in.withoutDeployment(lastDecision)
	}
	// Of two installations that overlap, only the older one starts.
	if slices.Contains(statuses, Status{}) {
		return Status{}
	}
	if i := slices.IndexFunc(statuses, func(s Status) bool { return s.WhyUnknown != "" }); i >= 0 {
		return statuses[i]
	}
	return statuses[0]
}

func (in *Installations) statusOf(d deployment) Status {
	renewed, hasLease := in.renewals[d.namespace]
	switch {
	case !d.electsLeader:
		return Status{WhyUnknown: fmt.Sprintf("the operator in namespace %s has no leader election, and so renews no Lease", d.namespace)}
	case hasLease && in.isRecent(renewed) && d.isUnready:
		// Without its permissions an operator is unready and scales nothing, but with an expired certificate it still scales.
		return Status{WhyUnknown: fmt.Sprintf("the operator in namespace %s has renewed its Lease, but none of its pods is Ready", d.namespace)}
	case hasLease && in.isRecent(renewed):
		return Status{}
	case hasLease:
		return outage("the one in namespace %s last ran at %s", d.namespace, in.describe(renewed))
	case in.isRecent(d.created):
		return Status{WhyUnknown: fmt.Sprintf("the operator in namespace %s has just been installed", d.namespace)}
	}
	return outage("the one in namespace %s was installed at %s, and has no Lease", d.namespace, in.describe(d.created))
}

// withoutDeployment judges a namespace that no Deployment watches, by the Leases that belong to none. Those are of
// operators that run outside the cluster or have been uninstalled, and they do not say for which namespaces.
func (in *Installations) withoutDeployment(lastDecision time.Time) Status {
	var running, ended int
	var lastNamespace string
	var lastEnd time.Time
	for namespace, renewed := range in.renewals {
		switch {
		case slices.ContainsFunc(in.deployments, func(d deployment) bool { return d.namespace == namespace }):
		case in.isRecent(renewed):
			running++
		default:
			ended++
			if renewed.After(lastEnd) || (renewed.Equal(lastEnd) && namespace < lastNamespace) {
				lastNamespace = namespace
				lastEnd = renewed
			}
		}
	}
	// A later decision was made by another operator, which may have no leader election.
	isSuperseded := lastDecision.After(lastEnd.Add(patience))
	switch {
	case running > 0 && ended == 0:
		return Status{}
	case running > 0:
		return Status{WhyUnknown: "several Leases have no operator's Deployment to say which namespaces they are for"}
	case len(in.deployments) > 0 && !slices.ContainsFunc(in.deployments, deployment.mayWatchOthers):
		return Status{Outage: "no operator runs: the namespace is in no installation's watchNamespaces"}
	case ended == 0 || isSuperseded:
		return Status{WhyUnknown: "no operator was found for the namespace: it is not installed, watches other namespaces, or runs outside the cluster without leader election"}
	}
	return outage("the one in namespace %s last ran at %s, and its Deployment is gone", lastNamespace, in.describe(lastEnd))
}

func outage(format, namespace, since string) Status {
	return Status{Outage: "no operator runs: " + fmt.Sprintf(format, namespace, since)}
}

func (in *Installations) isRecent(t time.Time) bool { return in.now.Sub(t) <= patience }

func (in *Installations) describe(t time.Time) string {
	return fmt.Sprintf("%s (%s ago)", t.UTC().Format(time.RFC3339), duration.HumanDuration(in.now.Sub(t)))
}
