//go:build integration

package guard

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

var commandInMessage = regexp.MustCompile(`: (kubectl [^(]*)`)

// reader is a person who pastes the commands of the guard's messages into a shell.
type reader struct {
	*subject
	env *env.Env
}

func newReader(t *testing.T, e *env.Env, s state) reader {
	t.Helper()
	w := &subject{T: t, server: newNamespace(t, e, labelsWith(s.namespaceLabel)), kind: workload.Deployment, tool: clientSide, state: s}
	w.enter(request{})
	return reader{w, e}
}

// commands returns those in the response to a request.
func (r reader) commands(request request) []string {
	got := request.send(r.subject)
	var commands []string
	for _, match := range commandInMessage.FindAllStringSubmatch(got.rejection+strings.Join(got.warnings, "("), -1) {
		commands = append(commands, match[1])
	}
	require.NotEmpty(r, commands, "%+v", got)
	return commands
}

func (r reader) run(line string) {
	kubectl, dir := r.env.Kubectl(r), r.TempDir()
	require.NoError(r, os.Symlink(kubectl.Path, filepath.Join(dir, "kubectl")))
	require.NoError(r, os.Symlink(env.Plugin(r), filepath.Join(dir, "kubectl-autoscaler")))
	command := exec.CommandContext(r.Context(), "sh", "-c", line)
	command.Env = append(kubectl.Environ(), "PATH="+dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	output, err := command.CombinedOutput()
	require.NoError(r, err, "%s: %s", line, output)
	r.env.AwaitScaleGuards(r, r.namespace())
}

func (r reader) count() int32 { return kinds.Replicas(r.kind, r.get(r.kind)) }

func (r reader) awaitGuard(isClosed bool) {
	require.Eventually(r, func() bool { return (createHPA("new").send(r.subject).rejection != "") == isClosed }, waitTimeout, waitInterval)
	r.env.AwaitScaleGuards(r, r.namespace())
}

func testCommands(t *testing.T, e *env.Env) {
	t.Helper()
	canMutate := e.CanMutate(t)
	for name, tc := range map[string]struct {
		state         state
		request, next request
		needsMutation bool
		want          int32
	}{
		"wake an idle workload":        {state: idle, request: deploy(2), needsMutation: true, want: 2},
		"stop one that has just woken": {state: woken, request: deploy(0), needsMutation: true, want: 0},
		"undo a stop":                  {state: running, request: deploy(0), want: 5},
		"undo a start during a pause":  {state: pausedAtZero, request: deploy(2), want: 0},
		"end at the count of a pause":  {state: paused, request: deploy(2), want: 5},
		"end at the count of an HPA":   {state: keptForHPA, request: deploy(2), want: 5},
		"list the HPAs":                {state: keptForHPA, request: createHPA("second"), want: 5},
		"let a person scale":           {state: running, request: scale(8), next: scale(8), want: 8},
		"let a returned HPA scale":     {state: takenOverFrom("hpa"), request: createHPA("old"), next: scale(8), want: 8},
	} {
		if tc.needsMutation && !canMutate {
			continue
		}
		t.Run(name+" while the operator is down", func(t *testing.T) {
			r := newReader(t, e, tc.state)
			commands := r.commands(tc.request)
			r.run(commands[len(commands)-1])
			if tc.next.send != nil {
				require.Empty(t, tc.next.send(r.subject).rejection)
			}
			assert.Equal(t, tc.want, r.count())
		})
	}

	if canMutate {
		t.Run("lower a count that is kept for an HPA or a paused ScaledObject", func(t *testing.T) {
			r := newReader(t, e, keptForHPA)
			r.run(strings.Replace(r.commands(deploy(2))[0], "--replicas=5", "--replicas=2", 1))
			r.deploy(2)
			assert.Equal(t, int32(2), r.count())
		})
	}

	e.StartOperator(t, env.OperatorOptions{Config: kinds.Config})
	// The AutoScaler's MetricProfile does not exist, so it leaves the count as it is.
	held := func(t *testing.T) (reader, *v1alpha1.AutoScaler) {
		t.Helper()
		r := newReader(t, e, unmanaged)
		a := builders.MakeAutoScaler(r.namespace(), "scaler").Target("web").Metric("load", "missing", "1").Obj()
		require.NoError(t, e.Client.Create(t.Context(), a))
		r.awaitGuard(true)
		return r, a
	}
	for want, request := range map[int32]request{8: scale(8), 5: deploy(2), 12: deploy(12)} {
		t.Run("pause for a while at a count that deploys keep, after "+request.name, func(t *testing.T) {
			r, a := held(t)
			r.run(r.commands(request)[0])
			if canMutate {
				r.deploy(2)
			}
			assert.Equal(t, want, r.count())
			require.NoError(t, e.Client.Get(t.Context(), client.ObjectKeyFromObject(a), a))
			assert.NotNil(t, a.Spec.PausedUntil)
			for _, entry := range a.ManagedFields {
				assert.NotRegexp(t, "^kubectl", entry.Manager, "Flux would end the pause")
			}
		})
	}
	t.Run("make way for an HPA, and undo that", func(t *testing.T) {
		r, _ := held(t)
		commands := r.commands(createHPA("new"))
		require.Len(t, commands, 2)
		r.run(commands[0])
		r.awaitGuard(false)
		r.run(commands[1])
		r.awaitGuard(true)
		assert.Equal(t, int32(5), r.count())
	})
}
