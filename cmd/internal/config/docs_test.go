package config

import (
	"cmp"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/webhook"
	"example.com/platform/autoscale-operator/webhook/rules"
)

func docs(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", name))
	require.NoError(t, err)
	return string(text)
}

var yamlBlock = regexp.MustCompile("(?s)\n```yaml\n(.*?)\n```\n")

// examples are the sections of the configuration that a page shows.
func examples(t *testing.T, name string) (sections []string) {
	t.Helper()
	for _, block := range yamlBlock.FindAllStringSubmatch(docs(t, name), -1) {
		sections = append(sections, block[1])
	}
	return sections
}

// starts expects that the operator would start with a configuration.
func starts(t *testing.T, c *Config) {
	t.Helper()
	for i := range c.Endpoints {
		// Whether the files that it names are there is the next question.
		require.NoError(t, c.Endpoints[i].Validate())
	}
	_, err := binding.NewManagers(binding.ManagersOptions{Registered: c.Managers})
	require.NoError(t, err)
	_, err = rules.New(c.Rules, c.Defaults.Defaults)
	require.NoError(t, err)
}

func TestTheOperatorStartsWithEveryDocumentedConfiguration(t *testing.T) {
	seen := map[string]bool{}
	for _, page := range []string{"reference/configuration.md", "tasks/platform-rules.md"} {
		for _, section := range examples(t, page) {
			name, _, _ := strings.Cut(section, ":")
			seen[name] = true
			if name != "endpoints" {
				section += "\n" + anEndpoint
			}
			c, err := load(t, section)
			require.NoError(t, err, section)
			starts(t, c)
		}
	}
	assert.Equal(t, map[string]bool{"endpoints": true, "metricsAPIs": true, "markPods": true, "managers": true, "defaults": true, "claims": true, "rules": true, "targetKinds": true}, seen)
}

func TestTheDocumentedRoleGrantsTheVerbThatAdmissionAsksFor(t *testing.T) {
	assert.Contains(t, docs(t, "concepts/security.md"), "verbs: ["+webhook.VerbClaim+"]")
}

// keys gives every key that a part of the configuration may have. Of types that are
// not ours, which have manuals of their own, it gives no more than their own key.
func keys(of reflect.Type) []string {
	foreign := []reflect.Type{reflect.TypeFor[prometheus.SigV4](), reflect.TypeFor[prometheus.AzureAD]()}
	if of = element(of); of.Kind() != reflect.Struct || slices.Contains(foreign, of) {
		return nil
	}
	var all []string
	for f := range of.Fields() {
		name, options, _ := strings.Cut(cmp.Or(f.Tag.Get("yaml"), f.Tag.Get("json")), ",")
		if !f.IsExported() || name == "-" {
			continue
		}
		path := element(f.Type).PkgPath() // a struct without a name has none
		ours := path == "" || strings.HasPrefix(path, "example.com/platform/autoscale-operator/")
		if ours {
			all = append(all, keys(f.Type)...)
		}
		if options != "inline" && !f.Anonymous {
			all = append(all, name)
		}
	}
	return all
}

// element of pointers and lists.
func element(of reflect.Type) reflect.Type {
	for of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
		of = of.Elem()
	}
	return of
}

func TestEveryKeyOfTheConfigurationIsDocumented(t *testing.T) {
	all := keys(reflect.TypeFor[Config]())
	for _, key := range []string{"endpoints", "url", "sigv4", "scaleDownMaxStep", "targets", "messageExpression"} {
		require.Contains(t, all, key)
	}
	text := docs(t, "reference/configuration.md") + docs(t, "tasks/platform-rules.md")
	require.NotContains(t, all, "", "every field has a key")
	missing := slices.DeleteFunc(all, func(key string) bool { return strings.Contains(text, "`"+key+"`") })
	assert.Empty(t, missing, "the docs do not name them")
}

func TestDocumentedTenantHeader(t *testing.T) {
	c, err := load(t, examples(t, "reference/configuration.md")[0])
	require.NoError(t, err)
	i := slices.IndexFunc(c.Endpoints, func(e prometheus.Endpoint) bool { return e.HTTPClientConfig.HTTPHeaders != nil })
	require.NotEqual(t, -1, i, "no endpoint has headers")
	assert.Equal(t, []string{"shop"}, c.Endpoints[i].HTTPClientConfig.HTTPHeaders.Headers["X-Scope-OrgID"].Values)
}
