package chart

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"
)

// ChildArgument makes this binary serve requests instead of running a command.
const ChildArgument = "--serve-chart-renderings"

// The child exits with one of these when a rendering exceeds its limits.
const (
	ExitCPU    = 10
	ExitMemory = 11
	ExitOutput = 12
)

// Limits apply to each rendering. The sizes are in bytes.
type Limits struct {
	// CPU stops a template that loops, however busy the machine is. Timeout is elapsed time, and fails the command.
	CPU, Timeout   time.Duration
	Memory, Output uint64
}

// DefaultLimits are the documented ones.
var DefaultLimits = Limits{CPU: 10 * time.Second, Timeout: 2 * time.Minute, Memory: 512 << 20, Output: 16 << 20}

// Request asks the child for one rendering.
type Request struct {
	// Dir is the chart's folder. Values is a file that overrides its defaults, or empty.
	Dir, Values string
	Namespace   string
	// Roots are the only paths that may be read.
	Roots  []string
	Limits Limits
}

// Response is one rendering.
type Response struct {
	// Templates is empty if the chart cannot be loaded.
	Templates []Template
	// Missing has the names of the enabled dependencies that were not found, and Used the folders of those that were.
	Missing, Used []string
	// Disabled has the paths of the autoscalers' templates in the subcharts that the values turn off.
	Disabled []string
	Error    string
}

// Template is a file of a chart or of a dependency, and what it has rendered.
type Template struct {
	// Path is that of the archive for a packaged dependency. Name is then the path within the chart, and otherwise empty.
	Path, Name string
	Output     []byte
	// IsPartial is true if it only defines text for other templates.
	IsPartial       bool
	NamesAutoscaler bool
	// IsTest is true if only helm test creates its objects.
	IsTest bool
	// CountLine is the line that writes spec.replicas, or 0 if that is unknown.
	CountLine int
	// LooksUpCount is true if it copies the live count, which is not available here.
	LooksUpCount bool
}

// child is the process that renders. It serves one chart after another, because starting it takes longer than a
// rendering does. The zero value starts it on demand.
type child struct {
	command   *exec.Cmd
	requests  *gob.Encoder
	responses *gob.Decoder
	// stderr has the report of a crash. It may be read once the child has been stopped.
	stderr *bytes.Buffer
}

func (c *child) start(ctx context.Context) error {
	binary, err := os.Executable()
	if err != nil {
		return err
	}
	command := exec.CommandContext(ctx, binary, ChildArgument) //nolint:gosec // this binary
	command.Env = []string{}
	stderr := &bytes.Buffer{}
	command.Stderr = stderr
	in, err := command.StdinPipe()
	if err != nil {
		return err
	}
	out, err := command.StdoutPipe()
	if err != nil {
		return err
	}
	if err := command.Start(); err != nil {
		return err
	}
	*c = child{command, gob.NewEncoder(in), gob.NewDecoder(out), stderr}
	return nil
}

func (c *child) stop() {
	if c.command != nil {
		_ = c.command.Process.Kill() // it may have exited
		_ = c.command.Wait()         // it reports the kill
		c.command = nil
	}
}

// limitError means that a chart needs more than a rendering may use, so another run would end the same way.
type limitError string

func (e limitError) Error() string { return string(e) }

// render returns an error if the child did not survive the request. Only a limitError is caused by the chart.
func (c *child) render(ctx context.Context, request Request) (*Response, error) {
	if c.command == nil {
		if err := c.start(ctx); err != nil {
			return nil, fmt.Errorf("start the renderer: %w", err)
		}
	}
	command := c.command
	// The parent keeps the time, because a child that gets no CPU cannot.
	timeout := time.AfterFunc(request.Limits.Timeout, func() { _ = command.Process.Kill() }) // it may have exited
	var response Response
	hasResponded := c.requests.Encode(request) == nil && c.responses.Decode(&response) == nil
	isInTime := timeout.Stop()
	if hasResponded && isInTime {
		return &response, nil
	}
	c.stop()
	if !isInTime {
		return nil, fmt.Errorf("the renderer did not finish within %s; try again when the machine is less busy", request.Limits.Timeout)
	}
	return nil, explainExit(command.ProcessState, c.stderr.String(), request.Limits)
}

// exhaustedPattern matches the crashes of Go's runtime that a template can cause.
var exhaustedPattern = regexp.MustCompile(`(?m)^fatal error: .*(stack overflow|out of memory|cannot allocate memory)`)

func explainExit(state *os.ProcessState, stderr string, limits Limits) error {
	switch state.ExitCode() {
	case ExitCPU:
		return limitError(fmt.Sprintf("rendering takes more than %s of CPU time", limits.CPU))
	case ExitMemory:
		return limitError(fmt.Sprintf("rendering needs more than %d MiB of memory", limits.Memory>>20))
	case ExitOutput:
		return limitError(fmt.Sprintf("the output is larger than %d MiB", limits.Output>>20))
	}
	if exhaustedPattern.MatchString(stderr) {
		return limitError("the renderer crashed, probably for lack of memory")
	}
	firstLine, _, _ := strings.Cut(stderr, "\n")
	return fmt.Errorf("the renderer ended unexpectedly (%s); check that the machine has %d MiB of memory to spare, and try again",
		cmp.Or(firstLine, state.String()), limits.Memory>>20)
}
