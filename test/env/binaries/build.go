package binaries

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"example.com/platform/autoscale-operator/test/env/filelock"
)

// builder fills one cache with the programs of one checkout.
type builder struct {
	root    string
	cache   string
	out     io.Writer
	recipes map[Tool]recipe
	// assets is the folder of AssetsEnv.
	assets string
	// apiServer is the binary of APIServerEnv.
	apiServer string
	// releases are downloaded from mirror, if that is not empty and reachable.
	releases     []release
	mirror       string
	reachable    func() error
	stalledAfter time.Duration
}

type job struct {
	name string
	// dir is the folder of the module in which the go command runs, packages the main ones.
	dir      string
	packages []string
	flags    []string
	path     string
	// minutes is the worst-case build time.
	minutes int
}

func (b builder) build(ctx context.Context, tools []Tool) (Set, error) {
	set, missing, err := b.find(tools)
	if err != nil || len(missing) == 0 {
		return set, err
	}
	// One build at a time on one machine: two would only slow each other down.
	lock, err := filelock.Acquire(ctx, filepath.Join(b.cache, "build.lock"), b.root, func(holder string) {
		fmt.Fprintf(b.out, "waiting for the build that runs in %s\n", holder)
	})
	if err != nil {
		return nil, err
	}
	defer lock.Release() //nolint:errcheck // the kernel drops it in any case
	if _, missing, err = b.find(tools); err != nil {
		return nil, err
	}
	b.download(ctx, missing)
	if set, missing, err = b.find(tools); err != nil {
		return nil, err
	}
	return set, b.run(ctx, missing)
}

// find returns where the programs are, or will be, and the jobs of those that are missing.
func (b builder) find(tools []Tool) (Set, []job, error) {
	set := Set{}
	var missing []job
	for _, tool := range tools {
		if b.apiServer != "" && tool == KubeAPIServer {
			set[tool] = b.apiServer
			if err := executable(b.apiServer); err != nil {
				return nil, nil, fmt.Errorf("%s must be the absolute path of a kube-apiserver: %w", APIServerEnv, err)
			}
			continue
		}
		if b.assets != "" && slices.Contains(assets, tool) {
			set[tool] = filepath.Join(b.assets, string(tool))
			if err := executable(set[tool]); err != nil {
				return nil, nil, fmt.Errorf("%s must name a folder with %v: %w", AssetsEnv, assets, err)
			}
			continue
		}
		j, err := b.plan(tool)
		if err != nil {
			return nil, nil, err
		}
		set[tool] = j.path
		if executable(j.path) == nil {
			continue
		}
		if path := b.downloaded(tool); executable(path) == nil {
			set[tool] = path
			continue
		}
		missing = append(missing, j)
	}
	return set, missing, nil
}

// plan finds out where a program is, or will be.
func (b builder) plan(tool Tool) (job, error) {
	r, ok := b.recipes[tool]
	if !ok {
		return job{}, fmt.Errorf("there is no recipe for building %q", tool)
	}
	dir := b.moduleDir(r)
	gomod, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return job{}, err
	}
	gosum, err := os.ReadFile(filepath.Join(dir, "go.sum"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return job{}, err
	}
	version, err := requiredVersion(gomod, r.versionOf)
	if err != nil {
		return job{}, fmt.Errorf("test/tools/%s/go.mod: %w", r.module, err)
	}
	var sources [][]byte
	if isOwn(r.pkg) {
		if sources, err = readSources(filepath.Join(dir, r.pkg)); err != nil {
			return job{}, err
		}
	}
	flags := r.flags(version)
	key := cacheKey(gomod, gosum, runtime.Version(), flags, sources...)
	folder := fmt.Sprintf("%s-%s-%s", r.module, version, key)
	return job{
		name: string(tool), dir: dir, packages: []string{r.pkg}, flags: flags,
		path: filepath.Join(b.cache, folder, string(tool)), minutes: r.minutes,
	}, nil
}

func (b builder) moduleDir(r recipe) string {
	return filepath.Join(b.root, "test", "tools", r.module)
}

// SourceDir returns the source folder of a tool's module, downloading it if needed.
func SourceDir(ctx context.Context, tool Tool) (string, error) {
	root, err := CheckoutRoot()
	if err != nil {
		return "", err
	}
	r, ok := recipes[tool]
	if !ok {
		return "", fmt.Errorf("there is no recipe for building %q", tool)
	}
	cmd := exec.CommandContext(ctx, "go", "mod", "download", "-json", r.versionOf)
	cmd.Dir = builder{root: root}.moduleDir(r)
	cmd.Env = append(os.Environ(), "GOWORK=off")
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("the sources of %s: %w\n%s", r.versionOf, err, out)
	}
	var module struct{ Dir string }
	if err := json.Unmarshal(out, &module); err != nil {
		return "", fmt.Errorf("the sources of %s: %w", r.versionOf, err)
	}
	return module.Dir, nil
}

// isOwn reports whether a main package is part of the checkout.
func isOwn(pkg string) bool { return strings.HasPrefix(pkg, ".") }

func readSources(dir string) ([][]byte, error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	var sources [][]byte
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		sources = append(sources, data)
	}
	return sources, nil
}

// requiredVersion is the version of module that a go.mod requires.
func requiredVersion(gomod []byte, module string) (string, error) {
	for line := range strings.Lines(string(gomod)) {
		fields := strings.Fields(strings.TrimPrefix(strings.TrimSpace(line), "require "))
		if len(fields) >= 2 && fields[0] == module && strings.HasPrefix(fields[1], "v") {
			return fields[1], nil
		}
	}
	return "", fmt.Errorf("no version of %s is required", module)
}

// cacheKey hashes all build inputs: dependencies, compiler, platform, flags and local sources.
func cacheKey(gomod, gosum []byte, compiler string, flags []string, sources ...[]byte) string {
	h := sha256.New()
	for _, part := range append([][]byte{
		gomod, gosum, []byte(compiler), []byte(runtime.GOOS), []byte(runtime.GOARCH), []byte(strings.Join(flags, "\x00")),
	}, sources...) {
		// The length prefix keeps the encoding unambiguous.
		fmt.Fprintf(h, "%d:", len(part))
		h.Write(part)
	}
	return hex.EncodeToString(h.Sum(nil))[:12]
}

func (b builder) run(ctx context.Context, jobs []job) error {
	if len(jobs) == 0 {
		return nil
	}
	minutes := 0
	names := make([]string, 0, len(jobs))
	for _, j := range jobs {
		minutes += j.minutes
		names = append(names, j.name)
	}
	fmt.Fprintf(b.out, "Building %s from source, once for these versions: with empty caches\n"+
		"up to %d min on 2 cores. The results are kept in %s.\n", strings.Join(names, ", "), minutes, b.cache)
	for i, j := range jobs {
		if err := b.install(ctx, j, fmt.Sprintf("%s (%d of %d)", j.name, i+1, len(jobs))); err != nil {
			return err
		}
	}
	return nil
}

// install compiles a program into the cache. The program gets its name when the file
// is complete. The process id keeps this build apart from a go command that outlived a
// killed builder.
func (b builder) install(ctx context.Context, j job, title string) error {
	if err := os.MkdirAll(filepath.Dir(j.path), 0o755); err != nil {
		return err
	}
	if err := removeAll(j.path + ".partial-*"); err != nil {
		return err
	}
	partial := fmt.Sprintf("%s.partial-%d", j.path, os.Getpid())
	defer os.Remove(partial) // After a success it is not there.
	if err := compile(ctx, b.out, j, title, partial); err != nil {
		return err
	}
	return os.Rename(partial, j.path)
}

// compile builds a program to path, or several into the folder path/, and reports the progress.
func compile(ctx context.Context, out io.Writer, j job, title, path string) error {
	var messages goMessages
	p := startProgress(out, title, messages.state)
	defer p.stop()

	// go list downloads the sources and counts the packages.
	packages, err := goCommand(ctx, j, &messages, "list", "-deps")
	if err != nil {
		return err
	}
	messages.compiling(bytes.Count(packages, []byte("\n")))
	if _, err := goCommand(ctx, j, &messages, "build", "-v", "-o", path); err != nil {
		return err
	}
	p.finish(messages.result())
	return nil
}

func removeAll(pattern string) error {
	paths, err := filepath.Glob(pattern)
	if err != nil {
		return err
	}
	for _, path := range paths {
		err = errors.Join(err, os.Remove(path))
	}
	return err
}

// goCommand runs the go command for the packages of the job and returns its output.
func goCommand(ctx context.Context, j job, messages *goMessages, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "go", slices.Concat(args, j.flags, j.packages)...)
	cmd.Dir = j.dir
	// Ignore any go.work, and never change the pinned versions.
	cmd.Env = append(os.Environ(), "GOWORK=off", "GOFLAGS="+strings.TrimSpace(os.Getenv("GOFLAGS")+" -mod=readonly -buildvcs=false"))
	// The compiler is about a sixth faster if it collects garbage less often.
	cmd.Env = append(cmd.Env, "GOGC="+cmp.Or(os.Getenv("GOGC"), "300"))
	var stdout bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, messages
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGINT) }
	cmd.WaitDelay = 10 * time.Second
	if err := cmd.Run(); err != nil {
		if ctx.Err() != nil {
			return nil, fmt.Errorf("building %s was interrupted, the same command goes on from here: %w", j.name, context.Cause(ctx))
		}
		return nil, fmt.Errorf("building %s (%s in %s) failed: %w\n%s\n"+
			"What was compiled so far is kept: run the same command again to go on", j.name, strings.Join(j.packages, " "), j.dir, err, messages.quote())
	}
	return stdout.Bytes(), nil
}
