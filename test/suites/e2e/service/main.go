// Command service is the workload that the e2e tests scale. It accepts orders, counts their items, and
// becomes ready after a delay. For the surge benchmark, it also serves a fixed number of requests per second.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"golang.org/x/time/rate"
)

// maxItems limits one order. It exceeds the backlog of a stalled generator.
const maxItems = 1_000_000

var (
	items = promauto.NewCounter(prometheus.CounterOpts{
		Name: "order_items_total", Help: "Items of the orders that this replica took.",
	})
	ready      atomic.Bool
	cpuPerItem = flag.Duration("cpu-per-item", 0, "CPU time that each item costs")
	capacity   = flag.Int("capacity", 10, "how many calls of /request a replica serves per second")
)

func main() {
	readyAfter := flag.Duration("ready-after", 2*time.Second, "how long a replica needs before it takes orders")
	shutdownDelay := flag.Duration("goes-on", 3*time.Second, "how long to keep serving after SIGTERM, while the endpoint is removed")
	flag.Parse()
	if os.Getenv("CRASH") != "" {
		panic("this version crashes at start-up, because CRASH is set")
	}
	// Counting from when the kubelet saw the pod keeps the start-up equally long while the node starts many at once.
	if seen, err := time.Parse(time.RFC3339Nano, os.Getenv("POD_SEEN")); err == nil {
		*readyAfter -= time.Since(seen)
	}
	if err := run(*readyAfter, *shutdownDelay); err != nil {
		fmt.Fprintln(os.Stderr, "service:", err)
		os.Exit(1)
	}
}

func run(readyAfter, shutdownDelay time.Duration) error {
	name, err := os.Hostname()
	if err != nil {
		return err
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /order", func(w http.ResponseWriter, r *http.Request) { order(w, r, name) })
	limiter := rate.NewLimiter(rate.Limit(*capacity), *capacity/2)
	mux.HandleFunc("POST /request", func(w http.ResponseWriter, _ *http.Request) { request(w, limiter) })
	mux.HandleFunc("GET /ready", serveReady)
	mux.Handle("GET /metrics", promhttp.Handler())
	server := &http.Server{Addr: ":8080", Handler: mux, ReadHeaderTimeout: 5 * time.Second}
	time.AfterFunc(readyAfter, func() { ready.Store(true) })
	serveErr := make(chan error, 1)
	go func() { serveErr <- server.ListenAndServe() }()

	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	select {
	case err := <-serveErr:
		return err
	case <-signals:
	}
	select {
	case err := <-serveErr:
		return err
	case <-time.After(shutdownDelay):
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	return errors.Join(server.Shutdown(ctx), <-serveErr)
}

// order counts ?items=N and responds with the replica's name.
func order(w http.ResponseWriter, r *http.Request, name string) {
	n, err := strconv.Atoi(r.FormValue("items"))
	if err != nil || n < 1 || n > maxItems {
		http.Error(w, fmt.Sprintf("items=%q: want a whole number from 1 to %d", r.FormValue("items"), maxItems), http.StatusBadRequest)
		return
	}
	if err := burn(time.Duration(n) * *cpuPerItem); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	items.Add(float64(n))
	fmt.Fprint(w, name)
}

// request serves one item, or rejects it if half a second's worth of work is already waiting.
func request(w http.ResponseWriter, limiter *rate.Limiter) {
	if !limiter.Allow() {
		w.WriteHeader(http.StatusServiceUnavailable)
	} else if err := charge(*cpuPerItem); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

func serveReady(w http.ResponseWriter, _ *http.Request) {
	if ready.Load() {
		return
	}
	http.Error(w, "starting", http.StatusServiceUnavailable)
}
