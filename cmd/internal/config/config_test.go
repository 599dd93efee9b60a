package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v2"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/webhook/rules"
)

const anEndpoint = "endpoints: [{name: main, url: 'http://prometheus:9090'}]\n"

func load(t *testing.T, content string) (*Config, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "config.yaml")
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return Load(path)
}

// joined replaces the line breaks in expressions.
func joined(managers []binding.ManagerConfig) []binding.ManagerConfig {
	var all []binding.ManagerConfig
	for _, m := range managers {
		m.Targets = strings.Join(strings.Fields(m.Targets), " ")
		all = append(all, m)
	}
	return all
}

func TestTheOperatorStartsWithTheChartsConfiguration(t *testing.T) {
	data, err := os.ReadFile(filepath.Join("..", "..", "..", "charts", "autoscale-operator", "values.yaml"))
	require.NoError(t, err)
	var values struct {
		Config map[string]any `yaml:"config"`
	}
	require.NoError(t, yaml.Unmarshal(data, &values))
	section, err := yaml.Marshal(values.Config)
	require.NoError(t, err)

	c, err := load(t, string(section))

	require.NoError(t, err)
	starts(t, c)
	assert.Equal(t, []string{"main"}, c.EndpointNames())
	c.Endpoints, c.Managers = nil, joined(c.Managers)
	want := Default()
	want.Managers, want.Rules = joined(want.Managers), []rules.Config{}
	want.TargetKinds = []workload.Kind{}
	assert.Equal(t, want, c, "the chart has the defaults of the program")
}

func TestEachSectionIsRead(t *testing.T) {
	c, err := load(t, anEndpoint+`
limits: {maxReplicas: 7}
managers: [{group: example.com, version: v1, resource: scalers, kind: Scaler, targets: '[object.spec.target]'}]
defaults:
  pollIntervalSeconds: 30
  claimPolicy: Wait
  behavior: {scaleUpMaxStep: 8, scaleDownMaxStep: 10%, scaleDownStabilizationSeconds: 0, toleranceUp: "0.2"}
claims: {requirePermission: true}
rules: [{name: a, action: Deny, expression: "true", message: m, messageExpression: "'m'", field: spec}]
`)
	require.NoError(t, err)
	assert.Equal(t, int32(7), c.Limits.MaxReplicas)
	assert.Equal(t, []binding.ManagerConfig{{Group: "example.com", Version: "v1", Resource: "scalers", Kind: "Scaler", Targets: "[object.spec.target]"}}, c.Managers)
	assert.Equal(t, v1alpha1.Defaults{PollIntervalSeconds: 30, ClaimPolicy: v1alpha1.ClaimWait, Behavior: v1alpha1.Behavior{
		ScaleUpMaxStep: new(intstr.FromInt32(8)), ScaleDownMaxStep: new(intstr.FromString("10%")), ScaleDownStabilizationSeconds: new(int32(0)), ToleranceUp: "0.2",
	}}, c.Defaults.Defaults)
	assert.True(t, c.Claims.RequirePermission)
	assert.Equal(t, []rules.Config{{Name: "a", Action: rules.Deny, Expression: "true", Message: "m", MessageExpression: "'m'", Field: "spec"}}, c.Rules)

	for section, want := range map[string][]binding.ManagerConfig{"managers:": binding.DefaultManagers(), "managers: []": {}} {
		c, err = load(t, anEndpoint+section)
		require.NoError(t, err)
		assert.Equal(t, want, c.Managers, section)
	}
}

func TestLoad(t *testing.T) {
	t.Run("needs no endpoint", func(t *testing.T) {
		for _, content := range []string{"", "endpoints: []", "# comment\n---\nendpoints: []\n---\n"} {
			c, err := load(t, content)
			require.NoError(t, err)
			assert.Empty(t, c.EndpointNames())
			starts(t, c)
		}
	})
	t.Run("enables each metrics API separately", func(t *testing.T) {
		for content, want := range map[string]v1alpha1.MetricsAPIs{
			"": {}, "metricsAPIs: {custom: true}": {Custom: true}, "metricsAPIs: {external: true}": {External: true},
		} {
			c, err := load(t, content)
			require.NoError(t, err)
			assert.Equal(t, want, c.MetricsAPIs, content)
		}
	})
}

func TestAMistakeIsNamedWithItsPlace(t *testing.T) {
	for name, tc := range map[string]struct{ content, want string }{
		"no YAML":                   {"endpoints: [", "line 1: did not find expected node content"},
		"an unknown field":          {anEndpoint + "limits: {maxReplica: 5}", "line 2: unknown field \"maxReplica\", which you have to rename or remove"},
		"two of them":               {anEndpoint + "limit: 1\nrule: []", "line 2: unknown field \"limit\", which you have to rename or remove; line 3: unknown field \"rule\", which you have to rename or remove"},
		"a field twice":             {anEndpoint + "managers: [{group: a, group: b}]", "line 2: field group already set"},
		"another type":              {anEndpoint + "managers: {group: example.com}", "managers: must be a list"},
		"a word for a number":       {"limits: {maxReplicas: many}", "limits.maxReplicas: must be a whole number"},
		"a map for a number":        {"limits: {maxReplicas: {a: 1}}", "limits.maxReplicas: must be a whole number"},
		"a number for a map":        {"limits: 5", "limits: must be a map"},
		"a huge number":             {"limits: {maxReplicas: 9999999999}", "limits.maxReplicas: the number is out of range"},
		"a word for a switch":       {"markPods: enabled", "markPods: must be true or false"},
		"a list for a secret":       {"endpoints: [{name: a}, {basic_auth: {password: [secret@]}}]", "endpoints[1].basic_auth.password: must be a string"},
		"a word for a default":      {"defaults: {pollIntervalSeconds: 30s}", "defaults.pollIntervalSeconds: must be a whole number"},
		"a list for the file":       {"- a", "config.yaml: must be a map"},
		"two documents":             {anEndpoint + "---\nlimits: {maxReplicas: 5}", "several YAML documents"},
		"a large file":              {strings.Repeat("# comment\n", 1<<19), "larger than 3 MiB"},
		"aliases of a long text":    {"defaults: {a: &a " + strings.Repeat("x", 1<<20) + ", b: [*a, *a, *a]}", "with its aliases expanded"},
		"a limit of 0":              {anEndpoint + "limits: {maxReplicas: 0}", "limits.maxReplicas: must be from 1 to 100000"},
		"a limit above the API's":   {anEndpoint + "limits: {maxReplicas: 100001}", "limits.maxReplicas: must be from 1 to 100000"},
		"an unknown default":        {anEndpoint + "defaults: {behavior: {scaleOut: 1}}", `unknown field "behavior.scaleOut"`},
		"an unknown selectPolicy":   {"defaults: {behavior: {scaleUp: {selectPolicy: max}}}", "defaults.behavior.scaleUp.selectPolicy: must be Max, Min or Disabled"},
		"a policy without a period": {"defaults: {behavior: {scaleDown: {policies: [{type: Pods, value: 1}]}}}", "defaults.behavior.scaleDown.policies[0].periodSeconds: must be from 1 to 3600"},
		"a default out of range":    {anEndpoint + "defaults: {pollIntervalSeconds: 4}", "defaults.pollIntervalSeconds: must be from 5 to 3600"},
		"a rate without a period":   {anEndpoint + "defaults: {behavior: {scaleUpRate: {maxReplicas: 5}}}", "defaults.behavior.scaleUpRate.periodSeconds: must be from 1 to 3600"},
		"a step of 0":               {anEndpoint + "defaults: {behavior: {scaleDownMaxStep: 0}}", "spec.behavior.scaleDownMaxStep: must be a number of replicas from 1 to 100000"},
		"an unknown policy":         {anEndpoint + "defaults: {claimPolicy: wait}", "defaults.claimPolicy: must be Reject or Wait"},
		"credentials in a URL":      {tokenURL("http://u:secret@x/t"), "endpoints[0].oauth2.token_url: must not have credentials"},
		"a query in a URL":          {tokenURL("http://x/t?key=secret"), "must not have a query or a fragment"},
		"a fragment in a URL":       {tokenURL("http://x/t#secret"), "must not have a query or a fragment"},
		"a URL that cannot be read": {tokenURL("http://a b:secret@x"), "is not a URL"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load(t, tc.content)
			require.ErrorContains(t, err, "config.yaml: ")
			assert.ErrorContains(t, err, tc.want)
			assert.NotContains(t, err.Error(), "\n")
			assert.NotContains(t, err.Error(), "secret@")
			assert.NotContains(t, err.Error(), "=secret")
		})
	}
	_, err := load(t, tokenURL("https://login.example.com:8443/v1:token"))
	assert.NoError(t, err)
}

func tokenURL(url string) string {
	return "endpoints: [{name: b, url: 'http://b', oauth2: {client_id: c, client_secret_file: f, token_url: '" + url + "'}}]"
}

func TestFilesAreRelativeToTheConfiguration(t *testing.T) {
	c, err := load(t, "endpoints: [{name: main, url: 'http://prometheus:9090', basic_auth: {username: u, password_file: secret}}]")
	require.NoError(t, err)
	assert.True(t, filepath.IsAbs(c.Endpoints[0].HTTPClientConfig.BasicAuth.PasswordFile))
}
