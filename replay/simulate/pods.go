package simulate

import "time"

// pods simulates a Deployment's pods. Like a ReplicaSet, it removes the newest unready pods first.
type pods struct {
	replicas int32
	after    time.Duration
	// starting are groups of pods that are not ready yet, the oldest first.
	starting []starting
	unready  int32
}

type starting struct {
	at   time.Time // ready at
	pods int32
}

func newPods(replicas int32, after time.Duration) pods { return pods{replicas: replicas, after: after} }

// ready returns the number of ready pods. now must not decrease.
func (p *pods) ready(now time.Time) int32 {
	done := 0
	for _, s := range p.starting {
		if s.at.After(now) {
			break
		}
		p.unready -= s.pods
		done++
	}
	// Compact in place to reuse the slice.
	p.starting = p.starting[:copy(p.starting, p.starting[done:])]
	return p.replicas - p.unready
}

func (p *pods) next() (at time.Time, ok bool) {
	if len(p.starting) == 0 {
		return time.Time{}, false
	}
	return p.starting[0].at, true
}

func (p *pods) scale(now time.Time, replicas int32) {
	change := replicas - p.replicas
	p.replicas = replicas
	if change > 0 && p.after > 0 {
		p.starting = append(p.starting, starting{now.Add(p.after), change})
		p.unready += change
	}
	for surplus := -change; surplus > 0 && len(p.starting) > 0; {
		newest := &p.starting[len(p.starting)-1]
		gone := min(surplus, newest.pods)
		newest.pods -= gone
		p.unready -= gone
		surplus -= gone
		if newest.pods == 0 {
			p.starting = p.starting[:len(p.starting)-1]
		}
	}
}
