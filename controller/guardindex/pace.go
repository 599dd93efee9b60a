package guardindex

import (
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Every change of one entry writes a whole ScaleGuard, so the writes of a namespace are limited to
// indexBurst + t · indexRate bytes in any time t. Ten thousand workloads that are claimed within an
// hour cost 60 MB, not the 2 GB of a write for each.
const (
	// indexPause is the least time between two evaluations of a namespace.
	indexPause = time.Second
	// indexRate is in bytes per second. A full ScaleGuard lags at most 22 s behind new claims.
	indexRate = 16 << 10
	// indexBurst is in bytes: ten full ScaleGuards. Removed entries do not wait, so that users can
	// scale right after a pause.
	indexBurst = 4 << 20
)

// When many namespaces each get a claim every few seconds, every claim would cause a write. So changes
// that only add entries share one limit, and the claims that arrive during the wait go into one write.
const (
	// additionRate is in writes per second, for all namespaces together.
	additionRate  = 5
	additionBurst = 200
	// maxAdditionWait keeps the guard from lagging further behind when there are thousands of namespaces.
	maxAdditionWait = 20 * time.Second
)

func newAdditionLimiter() *rate.Limiter { return rate.NewLimiter(additionRate, additionBurst) }

// paces has the pace of each namespace. The zero value is ready.
type paces struct {
	mu          sync.Mutex
	byNamespace map[string]*pace
	additions   *rate.Limiter
}

func (p *paces) of(namespace string) *pace {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byNamespace == nil {
		p.byNamespace, p.additions = map[string]*pace{}, newAdditionLimiter()
	}
	if p.byNamespace[namespace] == nil {
		p.byNamespace[namespace] = newPace(p.additions)
	}
	return p.byNamespace[namespace]
}

func (p *paces) forget(namespace string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.byNamespace, namespace)
}

// pace limits the evaluations and writes of a namespace.
type pace struct {
	checked, wrote time.Time
	bucket         *rate.Limiter
	// additions is shared by all namespaces. slot is the time that this one has reserved there, or zero.
	additions *rate.Limiter
	slot      time.Time
	denial    denial
}

func newPace(additions *rate.Limiter) *pace {
	return &pace{bucket: rate.NewLimiter(indexRate, indexBurst), additions: additions}
}

// checkAfter returns the wait until the next evaluation; 0: now.
func (p *pace) checkAfter(now time.Time) time.Duration {
	if wait := indexPause - now.Sub(p.checked); wait > 0 && wait <= indexPause {
		return wait
	}
	p.checked = now
	return 0
}

// writeAfter returns the wait until a change may be written; 0: now. Only removed entries use the burst.
func (p *pace) writeAfter(now time.Time, c *indexChange) time.Duration {
	cost := min(c.bytes, indexBurst)
	if !c.opens {
		pause := seconds(float64(cost) / indexRate)
		if wait := pause - now.Sub(p.wrote); wait > 0 && wait <= pause {
			return wait
		}
		if wait := p.slotAfter(now); wait > 0 {
			return wait
		}
	}
	if !p.bucket.AllowN(now, cost) {
		missing := float64(cost) - p.bucket.TokensAt(now)
		return max(indexPause, seconds(missing/indexRate))
	}
	p.wrote = now
	if !c.opens {
		p.slot = time.Time{}
	}
	return 0
}

// slotAfter returns the wait until the namespace's turn to add entries, and reserves one if it has none.
func (p *pace) slotAfter(now time.Time) time.Duration {
	if p.slot.IsZero() {
		reservation := p.additions.ReserveN(now, 1)
		wait := reservation.DelayFrom(now)
		if wait > maxAdditionWait {
			reservation.CancelAt(now)
			wait = maxAdditionWait
		}
		p.slot = now.Add(wait)
	}
	if wait := p.slot.Sub(now); wait > 0 && wait <= maxAdditionWait { // a clock that went back causes no wait
		return wait
	}
	return 0
}

// failed allows the next write at once, because entries may be missing until then.
func (p *pace) failed() { p.slot, p.wrote = p.wrote, time.Time{} }

func seconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }
