package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/demo/console"
)

// The race has a namespace of its own, so that later steps do not list its winner.
const (
	raceNamespace = "staging"
	raceTarget    = "checkout"
	contenders    = 20
)

// race creates many AutoScalers for one Deployment at once, and checks that the only one to be stored is the owner.
func race(ctx context.Context, d *demo) error {
	c, err := newUnthrottledClient(d.cluster.Config())
	if err != nil {
		return err
	}
	console.Say("", fmt.Sprintf("Sending %d creates at once, team-1 to team-%[1]d.", contenders))
	results := make([]error, contenders)
	var requests sync.WaitGroup
	for i := range results {
		requests.Go(func() { results[i] = c.Create(ctx, contender(i+1)) })
	}
	requests.Wait()

	var stored v1alpha1.AutoScalerList
	if err := c.List(ctx, &stored, client.InNamespace(raceNamespace)); err != nil {
		return err
	}
	if len(stored.Items) != 1 {
		return errors.Join(fmt.Errorf("\nexpected: one AutoScaler\nseen:     %d", len(stored.Items)), errors.Join(results...))
	}
	winner := stored.Items[0]
	var rejections []string
	for _, err := range results {
		if err != nil && strings.Contains(err.Error(), fmt.Sprintf("AutoScaler %q", winner.Name)) {
			rejections = append(rejections, err.Error())
		}
	}
	if len(rejections) != contenders-1 {
		return fmt.Errorf("\nexpected: each rejection names %s\nseen:     %w", winner.Name, errors.Join(results...))
	}
	console.Say(fmt.Sprintf("%s was admitted, and %d were rejected. For example:", winner.Name, len(rejections)), rejections[0])

	const kubectl = "kubectl -n " + raceNamespace
	for _, command := range []string{
		kubectl + " get autoscaler -o custom-columns=NAME:.metadata.name,UID:.metadata.uid",
		kubectl + " get scalebinding -o custom-columns=TARGET:.spec.targetRef.name,OWNER-UID:.spec.ownerUID",
	} {
		if err := prints(command, string(winner.UID))(ctx, d); err != nil {
			return err
		}
	}
	console.Verified("one AutoScaler won, and the ScaleBinding has its UID")
	return nil
}

func newUnthrottledClient(config *rest.Config) (client.Client, error) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		return nil, err
	}
	config = rest.CopyConfig(config)
	config.QPS = -1
	return client.New(config, client.Options{Scheme: scheme})
}

func contender(number int) *v1alpha1.AutoScaler {
	return &v1alpha1.AutoScaler{
		ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("team-%d", number), Namespace: raceNamespace},
		Spec: v1alpha1.AutoScalerSpec{
			TargetRef:   v1alpha1.TargetReference{Name: raceTarget},
			MinReplicas: 1,
			MaxReplicas: 2,
			Schedules: []v1alpha1.Schedule{
				{Name: "morning", Start: "0 8 * * *", TimeZone: "UTC", DurationSeconds: 3600, MinReplicas: new(int32(2))},
			},
		},
	}
}
