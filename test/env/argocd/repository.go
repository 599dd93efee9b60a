package argocd

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// sourcePath is the folder of a repository that its Application deploys.
const sourcePath = "deploy"

// repository is a local Git repository.
type repository struct{ dir string }

func (r repository) url() string { return "file://" + r.dir }

// commit replaces the deployed files, and returns the commit's hash.
func (r repository) commit(ctx context.Context, files fs.FS) (string, error) {
	folder := filepath.Join(r.dir, sourcePath)
	if err := os.RemoveAll(folder); err != nil {
		return "", err
	}
	if err := os.CopyFS(folder, files); err != nil {
		return "", err
	}
	var output []byte
	for _, args := range [][]string{
		{"init", "--quiet", "--template=", "--initial-branch=main"},
		{"add", "--all"},
		{"-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "maintenance.auto=false", "commit", "--allow-empty", "--message=Deploy"},
		{"rev-parse", "HEAD"},
	} {
		command := exec.CommandContext(ctx, "git", args...)
		// The user's settings stay out, and so does a GIT_DIR that would point at another repository.
		command.Dir, command.Env = r.dir, []string{"GIT_CONFIG_GLOBAL=" + os.DevNull, "GIT_CONFIG_NOSYSTEM=true"}
		var err error
		if output, err = command.CombinedOutput(); err != nil {
			return "", fmt.Errorf("git %s: %w: %s", strings.Join(args, " "), err, output)
		}
	}
	return strings.TrimSpace(string(output)), nil
}
