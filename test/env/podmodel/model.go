package podmodel

import (
	"cmp"
	"context"
	"net/http/httptest"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
)

const (
	// tick is the time step of the simulation.
	tick = 500 * time.Millisecond
	// housekeepingInterval is how often cAdvisor reads the counters of a container.
	housekeepingInterval = 10 * time.Second
	// defaultResolution is how often metrics-server samples, as its manifest configures it.
	defaultResolution = 15 * time.Second
)

// Options describe a model.
type Options struct {
	// Resolution is the time between two samples of the resource metrics API. The default is 15 s.
	Resolution time.Duration
}

// Model runs all pods of a cluster and serves their metrics.
type Model struct {
	nodes      *cluster.RunningNodes
	metricsAPI *metricsapi.Server
	exporters  *httptest.Server
	stopClock  context.CancelFunc
	clock      sync.WaitGroup

	mu       sync.Mutex
	services map[types.NamespacedName]*Service
	// current is the latest state, and cadvisor is the one that cAdvisor read last.
	current, cadvisor snapshot
	metricsServer     metricsServer
}

// snapshot is the state of all live services at one moment. It is immutable.
type snapshot struct {
	at         time.Time
	containers map[containerID]container
	latencies  map[types.NamespacedName]float64
}

// serviceMetrics returns the values of each service by the metric's name.
func (s snapshot) serviceMetrics() map[string]map[types.NamespacedName]float64 {
	served := map[types.NamespacedName]float64{}
	for _, c := range s.containers {
		served[types.NamespacedName{Namespace: c.pod.Namespace, Name: c.pod.Labels[ServiceLabel]}] += min(c.work, c.cores)
	}
	return map[string]map[types.NamespacedName]float64{LatencyMetric: s.latencies, ServedMetric: served}
}

// container is a running container with its cumulative CPU time.
type container struct {
	usage
	cpuSeconds float64
}

// Start runs the pods of a cluster that has controllers but no nodes, and registers the metrics
// APIs. Pods of a service that was not added turn Ready at once and have no metrics.
func Start(ctx context.Context, admin *rest.Config, options Options) (*Model, error) {
	client, err := kubernetes.NewForConfig(admin)
	if err != nil {
		return nil, err
	}
	m := &Model{services: map[types.NamespacedName]*Service{}}
	if m.metricsAPI, err = metricsapi.Start(ctx, admin, m); err != nil {
		return nil, err
	}
	if m.nodes, err = cluster.StartNodes(ctx, client, 1, m.nextAction); err != nil {
		m.metricsAPI.Close()
		return nil, err
	}
	m.exporters = httptest.NewServer(m.exportersHandler())
	ctx, m.stopClock = context.WithCancel(context.WithoutCancel(ctx))
	m.clock.Go(func() { m.run(ctx, cmp.Or(options.Resolution, defaultResolution)) })
	return m, nil
}

// Stop ends the simulation and its servers.
func (m *Model) Stop() {
	m.stopClock()
	m.clock.Wait()
	m.nodes.Stop()
	m.exporters.Close()
	m.metricsAPI.Close()
}

// AddService defines the behavior of the namespace's pods whose ServiceLabel is name. Call it
// before they are created.
func (m *Model) AddService(namespace, name string, app Application) *Service {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := newService(app)
	m.services[types.NamespacedName{Namespace: namespace, Name: name}] = s
	return s
}

func serviceKey(pod *corev1.Pod) types.NamespacedName {
	return types.NamespacedName{Namespace: pod.Namespace, Name: pod.Labels[ServiceLabel]}
}

func (m *Model) nextAction(pod *corev1.Pod, now time.Time) cluster.PodAction {
	m.mu.Lock()
	s, found := m.services[serviceKey(pod)]
	m.mu.Unlock()
	if !found {
		s = newService(Application{})
	}
	return s.nextAction(pod, now)
}

func (m *Model) run(ctx context.Context, resolution time.Duration) {
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			m.advance(m.nodes.Pods(), time.Now(), resolution)
		}
	}
}

// advance adds the CPU time since the last step, and lets cAdvisor and metrics-server take their
// samples when these are due.
func (m *Model) advance(pods []*corev1.Pod, now time.Time, resolution time.Duration) {
	podsOf := map[types.NamespacedName][]*corev1.Pod{}
	for _, pod := range pods {
		podsOf[serviceKey(pod)] = append(podsOf[serviceKey(pod)], pod)
	}
	// Prometheus stores milliseconds, and a rounded time would distort the rates.
	now = now.Truncate(time.Millisecond)
	next := snapshot{at: now, containers: map[containerID]container{}, latencies: map[types.NamespacedName]float64{}}

	m.mu.Lock()
	defer m.mu.Unlock()
	for key, s := range m.services {
		load, live := s.currentLoad()
		if !live {
			continue
		}
		next.latencies[key] = s.app.latency(podsOf[key], load, now)
		for _, u := range s.app.usage(podsOf[key], load, now) {
			c := container{usage: u}
			if before, found := m.current.containers[u.id]; found {
				c.cpuSeconds = before.cpuSeconds + u.cores*now.Sub(m.current.at).Seconds()
			}
			next.containers[u.id] = c
		}
	}
	m.current = next
	if isDue(m.cadvisor.at, now, housekeepingInterval) {
		m.cadvisor = next
	}
	if isDue(m.metricsServer.last.at, now, resolution) {
		m.metricsServer.sample(next)
		for _, s := range m.services {
			s.applyNextLoad()
		}
	}
}

// isDue reports whether a new interval has begun. Intervals are aligned, so they do not drift.
func isDue(last, now time.Time, interval time.Duration) bool {
	return now.Truncate(interval).After(last)
}

// scraped returns the containers that a kubelet reports, grouped by pod.
func (s snapshot) scraped() map[types.UID][]container {
	pods := map[types.UID][]container{}
	for id, c := range s.containers {
		if faultOf(c.pod).HasMetrics() {
			pods[id.pod] = append(pods[id.pod], c)
		}
	}
	return pods
}

// work returns the work of each pod that can be scraped.
func (s snapshot) work() map[*corev1.Pod]float64 {
	work := map[*corev1.Pod]float64{}
	for _, containers := range s.scraped() {
		for _, c := range containers {
			work[c.pod] += c.work
		}
	}
	return work
}

func (m *Model) currentState() snapshot {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.current
}
