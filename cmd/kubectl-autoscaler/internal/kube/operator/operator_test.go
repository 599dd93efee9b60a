package operator

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

var noon = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)

func aLease(namespace string, age time.Duration) *coordinationv1.Lease {
	return &coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: leaseName},
		Spec:       coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(noon.Add(-age)))},
	}
}

func aDeployment(namespace string, age time.Duration, args ...string) *appsv1.Deployment {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{
		Namespace: namespace, Name: "release", Labels: map[string]string{nameLabel: chartName}, CreationTimestamp: metav1.NewTime(noon.Add(-age)),
	}}
	d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy"}, {Name: containerName, Args: args}}
	return d
}

func TestFor(t *testing.T) {
	const (
		day      = 24 * time.Hour
		stale    = 3 * time.Minute
		down     = "no operator runs: the one in namespace one last ran at 2026-11-30T11:57:00Z (3m ago)"
		ignored  = "no operator runs: the namespace is in no installation's watchNamespaces"
		forShop  = "--watch-namespaces=bank,shop"
		forOther = "--watch-namespaces=shop-2"
	)
	type objects = []client.Object
	foreign := aLease("one", stale)
	foreign.Name = "another"
	helper := aDeployment("one", day)
	helper.Spec.Template.Spec.Containers = helper.Spec.Template.Spec.Containers[:1]
	rolledOut := appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2, ReadyReplicas: 2}
	rollingOut := appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 1, ReadyReplicas: 1, UnavailableReplicas: 1}
	unready := appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2, UnavailableReplicas: 2}
	withStatus := func(status appsv1.DeploymentStatus, args ...string) *appsv1.Deployment {
		d := aDeployment("one", day, args...)
		d.Status = status
		return d
	}
	for name, tc := range map[string]struct {
		objects         objects
		decided         time.Time
		outage, unknown string
	}{
		"allows two minutes":                  {objects: objects{aDeployment("one", day), aLease("one", patience)}},
		"says since when it is down":          {objects: objects{aDeployment("one", day, "--leader-elect=true"), aLease("one", stale)}, outage: down},
		"is not helped by another release":    {objects: objects{aDeployment("one", day, forShop), aLease("one", stale), aDeployment("two", day, forOther), aLease("two", 0)}, outage: down},
		"is not harmed by another release":    {objects: objects{aDeployment("one", day, forOther), aLease("one", stale), aDeployment("two", day, forShop), aLease("two", 0)}},
		"ignores a release that was rejected": {objects: objects{aDeployment("one", day), aDeployment("two", day), aLease("two", 0)}},
		"ignores a Lease that was left":       {objects: objects{aLease("one", day), aDeployment("two", day), aLease("two", 0)}},
		"reports an uninstall":                {objects: objects{aLease("old", day), aLease("one", stale)}, outage: down + ", and its Deployment is gone"},
		"waits for a new installation":        {objects: objects{aDeployment("one", time.Minute)}, unknown: "just been installed"},
		"reports one that has never led": {
			objects: objects{aDeployment("one", stale)}, outage: "no operator runs: the one in namespace one was installed at 2026-11-30T11:57:00Z (3m ago), and has no Lease",
		},
		"cannot judge without leader election":      {objects: objects{aDeployment("one", day, "--leader-elect=true", "-leader-elect=0"), aLease("one", day)}, unknown: "no leader election"},
		"cannot judge by an earlier Lease":          {objects: objects{aLease("one", day)}, decided: noon.Add(-time.Hour), unknown: "no operator was found"},
		"cannot judge by other objects":             {objects: objects{foreign, helper}, unknown: "no operator was found"},
		"accepts an operator outside the cluster":   {objects: objects{aLease("one", 0)}},
		"cannot tell two outside the cluster apart": {objects: objects{aLease("one", 0), aLease("two", day)}, unknown: "several Leases"},

		"reports an unwatched namespace":      {objects: objects{aDeployment("one", day, "--watch-namespaces", "bank"), aLease("one", 0)}, outage: ignored},
		"does not blame an old Lease for it":  {objects: objects{aLease("one", stale), aDeployment("two", day, forOther), aLease("two", 0)}, outage: ignored},
		"reports it despite a later decision": {objects: objects{aLease("one", day), aDeployment("two", day, forOther)}, decided: noon, outage: ignored},
		"reports it after a rollout":          {objects: objects{withStatus(rolledOut, forOther), aLease("one", 0)}, outage: ignored},
		"cannot judge it during a rollout":    {objects: objects{withStatus(rollingOut, forOther), aLease("one", 0)}, unknown: "no operator was found"},
		"leaves it to an operator outside":    {objects: objects{aDeployment("one", day, forOther), aLease("one", 0), aLease("two", 0)}},
		"cannot read a variable in the list": {
			objects: objects{aDeployment("one", day, forOther), aDeployment("two", day, "--watch-namespaces", "bank,$(MORE)")}, unknown: "no operator was found",
		},
		"cannot read a variable for a flag": {objects: objects{aDeployment("one", day, forOther, "$(MORE)")}, unknown: "no operator was found"},
		"ignores another flag's variable":   {objects: objects{aDeployment("one", day, forOther, "--namespace=$(OWN)")}, outage: ignored},

		"cannot judge without a Ready pod":       {objects: objects{withStatus(unready), aLease("one", 0)}, unknown: "none of its pods is Ready"},
		"needs only one Ready pod":               {objects: objects{withStatus(rollingOut), aLease("one", 0)}},
		"reports an outage without a Ready pod":  {objects: objects{withStatus(unready), aLease("one", stale)}, outage: down},
		"ignores another release's unready pods": {objects: objects{withStatus(unready, forOther), aLease("one", 0), aDeployment("two", day, forShop), aLease("two", 0)}},
	} {
		t.Run(name, func(t *testing.T) {
			byName := func(obj client.Object) []string { return []string{obj.GetName()} }
			reader := fake.NewClientBuilder().WithObjects(tc.objects...).WithIndex(&coordinationv1.Lease{}, "metadata.name", byName).Build()
			installations, err := Read(t.Context(), reader, noon)
			require.NoError(t, err)

			status := installations.For("shop", tc.decided)

			assert.Equal(t, tc.outage, status.Outage)
			assert.Contains(t, status.WhyUnknown, tc.unknown)
			assert.Equal(t, tc.unknown == "", status.WhyUnknown == "", status.WhyUnknown)
		})
	}
}

func TestLastRenewal(t *testing.T) {
	t.Run("does not depend on the leader's clock", func(t *testing.T) {
		wrote := func(at time.Time, fields string) metav1.ManagedFieldsEntry {
			entry := metav1.ManagedFieldsEntry{Time: new(metav1.NewTime(at)), FieldsV1: &metav1.FieldsV1{}}
			entry.FieldsV1.SetRawString(fields)
			return entry
		}
		lease := aLease("one", time.Hour)
		lease.ManagedFields = []metav1.ManagedFieldsEntry{wrote(noon.Add(time.Hour), `{"f:metadata":{}}`), wrote(noon, `{"f:spec":{"f:renewTime":{}}}`)}
		assert.Equal(t, noon, lastRenewal(lease))
	})
}
