// Package helm is the child process in which package chart has Helm's library render a chart. It has no client for a
// cluster or a registry, and reads only below the paths of a request (load.go).
package helm

import (
	"context"
	"encoding/gob"
	"io"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart"
)

// ServeIfChild returns at once, unless package chart has started this process. A binary that renders charts calls it
// first.
func ServeIfChild() {
	if len(os.Args) != 2 || os.Args[1] != chart.ChildArgument {
		return
	}
	// One thread renders and one enforces the limits. With more, the garbage collector would use the idle cores, and a
	// chart's CPU time would depend on their number.
	runtime.GOMAXPROCS(2)
	// The parent keeps the standard error in memory, and needs only the report of a crash.
	log.SetOutput(io.Discard)
	requests, responses := gob.NewDecoder(os.Stdin), gob.NewEncoder(os.Stdout)
	for {
		var request chart.Request
		if requests.Decode(&request) != nil || responses.Encode(serve(request)) != nil {
			os.Exit(0) // the parent is gone
		}
	}
}

func serve(request chart.Request) *chart.Response {
	// Collect early, so that garbage does not count against the limit.
	debug.SetMemoryLimit(int64(request.Limits.Memory / 4 * 3)) //nolint:gosec // far below the range of int64
	done := make(chan struct{})
	defer close(done)
	go enforce(request.Limits, done, abort)

	response := render(context.Background(), request)
	size := uint64(len(response.Error))
	for _, t := range response.Templates {
		size += uint64(len(t.Output))
	}
	if size > request.Limits.Output {
		abort(chart.ExitOutput)
	}
	return response
}

func abort(code int) { os.Exit(code) }

const pollInterval = 2 * time.Millisecond

// enforce ends the process at a limit. It polls the runtime, because macOS and Windows have no usable rlimit. The
// runtime counts a large allocation before its pages are touched.
func enforce(limits chart.Limits, done <-chan struct{}, abort func(code int)) {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	start := cpuTime()
	polls := time.Tick(pollInterval)
	for {
		select {
		case <-done:
			return
		case <-polls:
			if cpuTime()-start > limits.CPU {
				abort(chart.ExitCPU)
			}
			metrics.Read(samples)
			if samples[0].Value.Uint64()-samples[1].Value.Uint64() > limits.Memory {
				abort(chart.ExitMemory)
			}
		}
	}
}
