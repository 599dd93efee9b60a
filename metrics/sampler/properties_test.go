package sampler

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestSamplerSendsExactlyWhatIsSubscribedTo lets subscribers come, change and go while the
// server fails and recovers, and compares with a model: who has which queries.
func TestSamplerSendsExactlyWhatIsSubscribedTo(t *testing.T) {
	healthy := func(request) behavior { return behavior{} }
	for seed := range uint64(100) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := startEnv(t, rand.New(rand.NewPCG(seed, 2)).Float64, healthy)
				w := &walk{env: e, random: rand.New(rand.NewPCG(seed, 1)), model: map[Subscriber]subscribed{}}
				for range 40 {
					w.step()
					synctest.Wait()
					w.check(t)
				}
				w.locked(func() { w.respond = healthy })
				pass(interval + 2*timeout)
				for id := range w.model {
					samples, _, ready := w.Samples(id, time.Now())
					require.True(t, ready)
					for _, s := range samples {
						assert.Empty(t, s.Reason, "everything has recovered")
					}
					w.Unsubscribe(id)
					delete(w.model, id)
				}
				w.check(t)
			})
		})
	}
}

// walk takes random steps and knows what should be subscribed to.
type walk struct {
	*env
	random *rand.Rand
	model  map[Subscriber]subscribed
}

type subscribed struct {
	every   time.Duration
	queries []request
}

func (w *walk) step() {
	id := Subscriber(fmt.Sprint("s", w.random.IntN(4)))
	switch w.random.IntN(5) {
	case 0, 1:
		s := subscribed{every: []time.Duration{5 * time.Second, interval}[w.random.IntN(2)]}
		for range 1 + w.random.IntN(3) {
			s.queries = append(s.queries, request{name: w.oneOfTwo(), pool: w.oneOfTwo(), group: w.oneOfTwo()})
		}
		w.model[id] = s
		w.Subscribe(id, s.every, s.queries)
	case 2:
		w.Unsubscribe(id)
		delete(w.model, id)
	case 3:
		pass(time.Duration(1+w.random.IntN(20_000)) * time.Millisecond)
	case 4:
		b := behavior{takes: time.Duration(w.random.IntN(7)) * time.Second, fails: w.random.IntN(2) == 0}
		w.locked(func() { w.respond = func(request) behavior { return b } })
	}
}

func (w *walk) oneOfTwo() string { return fmt.Sprint(w.random.IntN(2)) }

// check compares the sampler's state with the model.
func (w *walk) check(t *testing.T) {
	t.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	users, shortest := map[request]int{}, map[request]time.Duration{}
	for _, m := range w.model {
		for _, q := range m.queries {
			users[q]++
			if shortest[q] == 0 || m.every < shortest[q] {
				shortest[q] = m.every
			}
		}
	}
	require.Len(t, w.polls, len(users))
	require.Len(t, w.subscriptions, len(w.model))
	for q, p := range w.polls {
		require.Len(t, p.users[""], users[q])
		require.LessOrEqual(t, p.interval, shortest[q], "as often as who needs it most")
		require.LessOrEqual(t, time.Until(p.due), interval)
	}
	inUse := 0
	for _, pool := range w.pools {
		inUse += pool.running.all()
	}
	w.locked(func() { require.Equal(t, w.running, inUse, "no slot is lost") })
}
