package operator

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
)

// These are the same in every Helm release, whatever its name and values.
const (
	leaseName     = binding.FieldManager
	nameLabel     = "app.kubernetes.io/name"
	chartName     = "autoscale-operator"
	containerName = "manager"
)

// ErrNoTime means that the age of a Lease cannot be judged.
var ErrNoTime = errors.New("the API server's responses have no Date header")

// Read finds the installations in all namespaces. now is the API server's time, and zero if that is unknown.
func Read(ctx context.Context, reader client.Reader, now time.Time) (*Installations, error) {
	if now.IsZero() {
		return nil, ErrNoTime
	}
	// The field selector lets a role limit the list to this name.
	var leases coordinationv1.LeaseList
	if err := reader.List(ctx, &leases, client.MatchingFields{"metadata.name": leaseName}); err != nil {
		return nil, fmt.Errorf("list Leases: %w", err)
	}
	deployments, err := kube.List(ctx, reader, workload.Deployment.NewList, describeDeployment, client.MatchingLabels{nameLabel: chartName})
	if err != nil {
		return nil, fmt.Errorf("list the operator's Deployments: %w", err)
	}
	in := &Installations{now: now, renewals: map[string]time.Time{}}
	for i := range leases.Items {
		in.renewals[leases.Items[i].Namespace] = lastRenewal(&leases.Items[i])
	}
	for _, d := range deployments {
		if d != nil {
			in.deployments = append(in.deployments, *d)
		}
	}
	return in, nil
}

// Unread returns the status of every namespace after an error of [Read].
func Unread(err error) Status {
	if apierrors.IsForbidden(err) {
		return Status{WhyUnknown: "you are not allowed to list the operator's Leases and Deployments in all namespaces"}
	}
	return Status{WhyUnknown: err.Error()}
}

// lastRenewal prefers the time at which the API server stored the renewal, because renewTime is from the leader's clock.
func lastRenewal(lease *coordinationv1.Lease) time.Time {
	for _, entry := range lease.ManagedFields {
		if entry.Time != nil && entry.FieldsV1 != nil && strings.Contains(entry.FieldsV1.GetRawString(), `"f:renewTime"`) {
			return entry.Time.Time
		}
	}
	if lease.Spec.RenewTime != nil {
		return lease.Spec.RenewTime.Time
	}
	return lease.CreationTimestamp.Time
}

// deployment is the Deployment of one installation.
type deployment struct {
	namespace string
	created   time.Time
	// watched is empty for all namespaces.
	watched      []string
	electsLeader bool
	// hasVariable is true if the watched namespaces may depend on an environment variable, as in $(VAR).
	hasVariable bool
	// isUnready is true if its status says that no pod is Ready.
	isUnready    bool
	isRollingOut bool
}

// mayWatchOthers reports whether watched may be incomplete. During a rollout, the old pods have the previous arguments.
func (d deployment) mayWatchOthers() bool { return d.hasVariable || d.isRollingOut }

func (d deployment) watches(namespace string) bool {
	return len(d.watched) == 0 || slices.Contains(d.watched, namespace)
}

// describeDeployment returns nil for a Deployment that has the chart's label, but does not run the operator.
func describeDeployment(obj client.Object) *deployment {
	w, _ := workload.Deployment.View(obj) // the list is of this kind
	template := w.Template()
	if template == nil {
		return nil
	}
	i := slices.IndexFunc(template.Spec.Containers, func(c corev1.Container) bool { return c.Name == containerName })
	if i < 0 {
		return nil
	}
	d := &deployment{
		namespace: obj.GetNamespace(), created: obj.GetCreationTimestamp().Time, electsLeader: true,
		isUnready: w.IsStarting(), isRollingOut: w.Rollout() != nil,
	}
	d.readArgs(template.Spec.Containers[i].Args)
	return d
}

// readArgs accepts the spellings of package flag, in which the last value counts.
func (d *deployment) readArgs(args []string) {
	for i, arg := range args {
		name, value, hasValue := strings.Cut(arg, "=")
		switch name {
		case "--leader-elect", "-leader-elect":
			isOn, err := strconv.ParseBool(value)
			d.electsLeader = isOn || err != nil
		case "--watch-namespaces", "-watch-namespaces":
			if !hasValue && i+1 < len(args) {
				value = args[i+1]
			}
			d.watched = strings.Fields(strings.ReplaceAll(value, ",", " "))
			d.hasVariable = strings.Contains(value, "$")
		default:
			d.hasVariable = d.hasVariable || strings.Contains(name, "$")
		}
	}
}
