package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	clocktesting "k8s.io/utils/clock/testing"

	"example.com/platform/autoscale-operator/binding"
)

func TestLease(t *testing.T) {
	now := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	lastRenewal := now.Add(-time.Minute)
	record := func(holder string, at time.Time) resourcelock.LeaderElectionRecord {
		return resourcelock.LeaderElectionRecord{HolderIdentity: holder, RenewTime: metav1.NewTime(at)}
	}
	for name, tc := range map[string]struct {
		holder string
		want   binding.PreviousLeader
	}{
		"waits for the writes of a leader whose lease expired": {"other", binding.PreviousLeader{LastSeen: lastRenewal, WritesEnd: now.Add(30 * time.Second)}},
		"does not wait for a leader that released it":          {"", binding.PreviousLeader{LastSeen: lastRenewal}},
	} {
		t.Run(name, func(t *testing.T) {
			clock := clocktesting.NewFakePassiveClock(now)
			l := &lease{clock: clock, Interface: &resourcelock.LeaseLock{
				LeaseMeta: metav1.ObjectMeta{Namespace: "system", Name: "leader"}, Client: fake.NewClientset().CoordinationV1(),
				LockConfig: resourcelock.ResourceLockConfig{Identity: "me"},
			}}
			require.NoError(t, l.Create(t.Context(), record(tc.holder, lastRenewal)))
			_, _, err := l.Get(t.Context())
			require.NoError(t, err)

			require.NoError(t, l.Update(t.Context(), record("me", now)))
			assert.Equal(t, tc.want, l.previousLeader())

			clock.SetTime(now.Add(time.Hour))
			require.NoError(t, l.Update(t.Context(), record("me", clock.Now())))
			assert.Equal(t, tc.want, l.previousLeader(), "a renewal is no new term")
		})
	}
}
