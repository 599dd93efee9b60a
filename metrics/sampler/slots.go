package sampler

import (
	"maps"
	"math"
	"time"
)

const (
	// slowAfter is how long a request takes to count as slow.
	slowAfter = time.Second
	// hangingAfter is the number of timeouts in a row after which a request counts as hanging.
	hangingAfter = 2
	// usageMemory is the time over which an owner's use of slots is averaged.
	usageMemory = time.Minute
	// forgetAfter is the idle time after which that average is as good as 0.
	forgetAfter = 5 * usageMemory
	// MaxRetryAfter is the longest pause that a server can ask for. Nothing scales during it.
	MaxRetryAfter = 2 * time.Minute
)

// class is what a request's last responses suggest about the next.
type class uint8

const (
	untried    class = iota // it has never been sent
	quick                   // it took less than slowAfter
	slow                    // it took longer
	hanging                 // it has timed out hangingAfter times in a row
	background              // it has a Schedule
	classes
)

// owner is who a request's time is charged to.
type owner struct{ group, tenant string }

// job is a request, as far as its slot is concerned.
type job struct {
	owner    owner
	class    class
	due      time.Time
	started  time.Time
	took     time.Duration // last time
	timeouts int           // in a row
	// start sends the request. It returns false if that is no longer needed.
	start func() bool
}

// slots bound the requests that run at once at a server. A free slot goes to the owner that has used
// the least time lately, and then to its request that has waited longest.
//
// A running request cannot be preempted, so three rules keep slow requests from blocking others:
//   - Twice the slots that quick requests need are reserved for them, but at most half of all. Every
//     other idle slot is lent.
//   - Hanging requests get one slot per group, and those that no other request waits for.
//   - Background requests use at most a quarter of the slots.
type slots struct {
	size int
	// quickDemand is the average number of slots that the quick requests need.
	quickDemand float64
	running     counts
	groups      map[string]*counts
	accounts    map[accountKey]*account
	swept       time.Time
	// waiting has the queues that are not empty, each in the order of arrival.
	waiting map[queueKey][]*job
	// pauses has the times before which no request starts. limitsTenants is that of the plans.
	pauses        map[pauseKey]time.Time
	limitsTenants bool
}

// pauseKey is the requests that a pause applies to: those of a tenant, which is empty if the server does
// not tell tenants apart, or only the background requests among them.
type pauseKey struct {
	tenant     string
	background bool
}

type queueKey struct {
	owner owner
	class class
}

// counts are the running requests of each class.
type counts [classes]int

func (c *counts) notQuick() int { return c[untried] + c[slow] + c[hanging] + c[background] }

func (c *counts) all() int { return c[quick] + c.notQuick() }

func newSlots(size int) *slots {
	return &slots{
		size: size, groups: map[string]*counts{}, accounts: map[accountKey]*account{}, waiting: map[queueKey][]*job{}, pauses: map[pauseKey]time.Time{},
	}
}

// add queues a job.
func (s *slots) add(j *job, start func() bool) {
	j.start = start
	key := queueKey{j.owner, j.class}
	s.waiting[key] = append(s.waiting[key], j)
	if s.groups[j.owner.group] == nil {
		s.groups[j.owner.group] = &counts{}
	}
}

// startWaiting starts jobs while there are slots for them.
func (s *slots) startWaiting(now time.Time) {
	for s.running.all() < s.size {
		j := s.next(now)
		if j == nil {
			break
		}
		key := queueKey{j.owner, j.class}
		if s.waiting[key] = s.waiting[key][1:]; len(s.waiting[key]) == 0 {
			delete(s.waiting, key)
		}
		if j.start() {
			j.started = now
			s.use(j, 1, now)
		}
	}
	s.forgetIdle(now)
}

// next returns the job that gets a free slot, or nil if none may have it.
func (s *slots) next(now time.Time) *job {
	var next *job
	var best rank
	for key, queue := range s.waiting {
		if !s.mayStart(key, now) {
			continue
		}
		r := rank{
			yields: key.class == hanging && s.groups[key.owner.group][hanging] > 0,
			// Looking ahead counts the requests that have only just started.
			usage: s.accounts[accountOf(key.owner, key.class)].usageAt(now.Add(slowAfter)),
			due:   queue[0].due,
		}
		if next == nil || r.isBefore(best) {
			next, best = queue[0], r
		}
	}
	return next
}

func (s *slots) mayStart(key queueKey, now time.Time) bool {
	switch {
	case s.isPaused(key.owner, key.class, now):
		return false
	case key.class == quick:
		return true
	case key.class == background && s.running[background] >= max(1, s.size/4):
		return false
	case key.class == untried && s.groups[key.owner.group].notQuick() == 0:
		return true // nothing suggests that it is slow
	}
	reserved := min(max(1, int(math.Ceil(2*s.quickDemand))), s.size/2)
	return s.running.notQuick() < s.size-reserved
}

// rank orders the queues that wait for a slot.
type rank struct {
	yields bool
	usage  float64
	due    time.Time
}

func (r rank) isBefore(other rank) bool {
	switch {
	case r.yields != other.yields:
		return other.yields
	case r.usage != other.usage:
		return r.usage < other.usage
	}
	return r.due.Before(other.due)
}

// release frees the slot of a job that has ended.
func (s *slots) release(j *job, now time.Time) { s.use(j, -1, now) }

// use adds n to the slots in use.
func (s *slots) use(j *job, n int, now time.Time) {
	s.running[j.class] += n
	s.groups[j.owner.group][j.class] += n
	key := accountOf(j.owner, j.class)
	a := s.accounts[key]
	if a == nil {
		a = &account{at: now}
		s.accounts[key] = a
	}
	a.usage, a.at = a.usageAt(now), now
	a.running += n
}

// record classifies a job by its outcome, and pauses requests if the server has asked for that. The
// response to a background request pauses only those, so that scaling goes on.
func (s *slots) record(j *job, outcome Outcome, now time.Time) {
	paused := s.pauseOf(j.owner, j.class == background)
	if until := now.Add(min(outcome.RetryAfter, MaxRetryAfter)); outcome.RetryAfter > 0 && until.After(s.pauses[paused]) {
		s.pauses[paused] = until
	}
	j.took = now.Sub(j.started)
	j.timeouts++
	if !outcome.TimedOut {
		j.timeouts = 0
	}
	switch {
	case j.class == background:
	case j.timeouts >= hangingAfter:
		j.class = hanging
	case j.took >= slowAfter:
		j.class = slow
	default:
		j.class = quick
	}
}

func (s *slots) pauseOf(o owner, background bool) pauseKey {
	if !s.limitsTenants {
		return pauseKey{background: background}
	}
	return pauseKey{o.tenant, background}
}

func (s *slots) isPaused(o owner, c class, now time.Time) bool {
	return now.Before(s.pauses[s.pauseOf(o, false)]) || c == background && now.Before(s.pauses[s.pauseOf(o, true)])
}

// forgetIdle removes the accounts of owners that have gone, and the pauses that are over.
func (s *slots) forgetIdle(now time.Time) {
	if now.Sub(s.swept) < forgetAfter {
		return
	}
	s.swept = now
	maps.DeleteFunc(s.pauses, func(_ pauseKey, until time.Time) bool { return !now.Before(until) })
	for key, a := range s.accounts {
		if a.running == 0 && now.Sub(a.at) >= forgetAfter {
			delete(s.accounts, key)
		}
	}
}

// accountKey keeps an owner's quick requests apart. Their time in the reserved slots would otherwise
// keep its new requests from ever getting one of the others.
type accountKey struct {
	owner owner
	quick bool
}

func accountOf(o owner, c class) accountKey { return accountKey{o, c == quick} }

// account is the time that an owner has used.
type account struct {
	running int
	// usage is the moving average of running, as of at.
	usage float64
	at    time.Time
}

// usageAt returns the moving average at a later time. An owner without an account has used nothing.
func (a *account) usageAt(t time.Time) float64 {
	if a == nil {
		return 0
	}
	running := float64(a.running)
	return running + (a.usage-running)*math.Exp(-max(t.Sub(a.at), 0).Seconds()/usageMemory.Seconds())
}
