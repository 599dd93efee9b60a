//go:build bench

package twin

import (
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

const (
	medianJob, longestJob = time.Minute, 15 * time.Minute
	// The arrivals per second swing between these rates once in each wave.
	fewestArrivals, mostArrivals = 0.03, 0.25
	wave                         = 12 * time.Minute
	// A sample is taken every scrapeInterval and served from scrapeLag later on, so it is 15 to 45 s old.
	scrapeInterval, scrapeLag = 30 * time.Second, 15 * time.Second
)

// job is a piece of work. Its times count from the start of the benchmark.
type job struct{ arrives, takes, started time.Duration }

// drawStream returns Poisson arrivals whose durations have a long tail.
func drawStream(seed uint64, length time.Duration) []job {
	random := rand.New(rand.NewPCG(seed, 39))
	var jobs []job
	for at := time.Duration(0); at < length; at += time.Duration(random.ExpFloat64() / mostArrivals * float64(time.Second)) {
		height := (1 - math.Cos(2*math.Pi*at.Seconds()/wave.Seconds())) / 2
		takes := min(longestJob, time.Duration(math.Exp(random.NormFloat64())*float64(medianJob)))
		if random.Float64()*mostArrivals < fewestArrivals+height*(mostArrivals-fewestArrivals) {
			jobs = append(jobs, job{arrives: at, takes: takes})
		}
	}
	return jobs
}

// drawBatches returns a batch of 120 jobs every 15 minutes. Their median takes 15 s, but every 30th takes 8 to 14
// minutes, which outlasts the default scale-down window.
func drawBatches(seed uint64, length time.Duration) []job {
	random := rand.New(rand.NewPCG(seed, 50))
	var jobs []job
	for at := time.Duration(0); at < length; at += 15 * time.Minute {
		batch := make([]job, 120)
		for i, position := range random.Perm(len(batch)) {
			seconds := 15 * math.Exp(random.NormFloat64())
			if i%30 == 0 {
				seconds = 60 * (8 + 6*random.Float64())
			}
			batch[position] = job{arrives: at, takes: time.Duration(seconds * float64(time.Second))}
		}
		jobs = append(jobs, batch...)
	}
	return jobs
}

// jobSample is what a scrape sees of a pool.
type jobSample struct {
	at               time.Duration
	waiting, running int
	// busy has an entry for each Ready worker.
	busy map[string]bool
}

// jobPool is a queue whose workers run one job each. An interrupted job starts over.
type jobPool struct {
	future, queue []job
	running       map[string]job
	samples       []jobSample
	// grace is how long a removed worker goes on with its job.
	grace time.Duration
	// end is when the benchmark stops. No worker costs anything after that, even if it is still ending its job.
	end time.Duration

	replicaTime, finishedWork, lostWork, waited time.Duration
	finished, interrupted                       int
}

// step advances the pool to now. pods tells for each pod that is not being removed whether it is Ready.
func (p *jobPool) step(now, elapsed time.Duration, pods map[string]bool) {
	p.replicaTime += elapsed * time.Duration(max(len(pods), 1)) // An HPA cannot go to 0, so that earns no credit.
	for len(p.future) > 0 && p.future[0].arrives <= now {
		p.queue, p.future = append(p.queue, p.future[0]), p.future[1:]
	}
	for _, pod := range slices.Sorted(maps.Keys(p.running)) {
		j := p.running[pod]
		_, stays := pods[pod]
		left := j.started + j.takes - now
		switch {
		case !stays && left <= p.grace && left > p.end-now:
			// The job is safe, but it has not finished when the benchmark ends.
		case left <= 0, !stays && left <= p.grace:
			p.finished++
			p.finishedWork += j.takes
			p.waited += j.started - j.arrives
		case !stays:
			p.interrupted++
			p.lostWork += now - j.started + p.grace
			p.queue = slices.Insert(p.queue, 0, j)
		default:
			continue
		}
		if !stays {
			p.replicaTime += max(0, min(left, p.grace, p.end-now))
		}
		delete(p.running, pod)
	}
	busy := map[string]bool{}
	for pod, ready := range pods { // in random order, as workers compete for a job
		if !ready {
			continue
		}
		if _, hasJob := p.running[pod]; !hasJob && len(p.queue) > 0 {
			p.queue[0].started = now
			p.running[pod], p.queue = p.queue[0], p.queue[1:]
		}
		_, busy[pod] = p.running[pod]
	}
	if len(p.samples) == 0 || now-p.samples[len(p.samples)-1].at >= scrapeInterval {
		p.samples = append(p.samples, jobSample{at: now, waiting: len(p.queue), running: len(p.running), busy: busy})
	}
}

// served returns the newest sample that the metrics APIs have.
func (p *jobPool) served(now time.Duration) jobSample {
	for _, s := range slices.Backward(p.samples) {
		if now-s.at >= scrapeLag {
			return s
		}
	}
	return jobSample{}
}
