//go:build integration && release

package makefile

import (
	"archive/zip"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Go generates the zones that a binary embeds from this archive. The test downloads the pinned toolchain.
func TestTimeZonesOfThePinnedGo(t *testing.T) {
	command := exec.CommandContext(t.Context(), "go", "env", "GOROOT")
	command.Env = append(os.Environ(), "GOTOOLCHAIN="+pinnedGo(t))
	command.Stderr = t.Output()
	goroot, err := command.Output()
	require.NoError(t, err)
	zones, err := zip.OpenReader(filepath.Join(strings.TrimSpace(string(goroot)), "lib", "time", "zoneinfo.zip"))
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, zones.Close()) })

	noon := time.Date(2027, time.January, 5, 12, 0, 0, 0, time.UTC)
	for name, want := range map[string]string{"America/Vancouver": "05:00", "America/Edmonton": "06:00", "Africa/Casablanca": "12:00"} {
		t.Run("have the rules of 2026 for "+name, func(t *testing.T) {
			data, err := fs.ReadFile(zones, name)
			require.NoError(t, err)
			zone, err := time.LoadLocationFromTZData(name, data)
			require.NoError(t, err)
			assert.Equal(t, want, noon.In(zone).Format("15:04"))
		})
	}
}
