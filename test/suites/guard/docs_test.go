package guard

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "rewrite the table in the manual")

func TestTableInTheManual(t *testing.T) {
	const path, header = "../../../docs/concepts/guard.md", "| the workload is | request | from Kubernetes 1.36 | before 1.36 |\n"
	var table strings.Builder
	table.WriteString(header + "|---|---|---|---|\n")
	for i, r := range documented {
		name := r.state.name + " "
		if i > 0 && documented[i-1].state == r.state {
			name = ""
		}
		fmt.Fprintf(&table, "| %s| %s | %s | %s |\n", name, r.request.name, r.from.describe(r.state), r.before.describe(r.state))
	}
	page, err := os.ReadFile(path)
	require.NoError(t, err)
	stored := regexp.MustCompile(regexp.QuoteMeta(header) + `(\|.*\n)*`)
	if *update {
		page = stored.ReplaceAllLiteral(page, []byte(table.String()))
		require.NoError(t, os.WriteFile(path, page, 0o600))
	}
	assert.Equal(t, table.String(), string(stored.Find(page)), "run make generate")
}

func (o outcome) describe(before state) string {
	text := fmt.Sprintf("stays %d", o.count)
	switch {
	case o.rejection != "":
		return "rejected"
	case o.warning == changes, o.warning == changesUp, o.warning == changesIdle, o.warning == interrupts:
		text = fmt.Sprintf("**%d** until restored", o.count)
	case o.count != before.count:
		text = fmt.Sprintf("**%d**", o.count)
	}
	if o.record != "" {
		text += ", " + o.record + " is recorded"
	}
	if o.warning != "" {
		text += ", warning"
	}
	return text
}
