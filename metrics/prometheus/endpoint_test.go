package prometheus

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"go.yaml.in/yaml/v2"
)

func TestFaultsInAnEndpointsOwnSettingsAreNamed(t *testing.T) {
	for name, tc := range map[string]struct{ settings, want string }{
		"a parameter of the operator's": {"params: {query: [up]}", "params: query is set by the operator"},
		"a role that is missing":        {"sigv4: {external_id: a}", "sigv4: external_id can only be used with role_arn"},
		"an identity that is missing":   {"azuread: {}", "azuread: must provide an Azure Managed Identity"},
		"two providers":                 {"sigv4: {region: a}\ngoogle_iam: {}", "sigv4: an endpoint can have only one kind of credentials; remove it or google_iam"},
		"a provider and a password":     {"google_iam: {}\nbasic_auth: {username: a}", "google_iam: an endpoint can have only one kind of credentials; remove it or basic_auth"},
	} {
		t.Run(name, func(t *testing.T) {
			var e Endpoint
			err := yaml.UnmarshalStrict([]byte("name: main\nurl: http://prometheus\n"+tc.settings), &e)
			if err == nil {
				err = e.Validate()
			}
			assert.ErrorContains(t, err, tc.want)
		})
	}
}
