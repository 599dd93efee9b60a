package prometheus

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"

	"github.com/prometheus/common/config"
	"github.com/prometheus/prometheus/storage/remote/azuread"
	"github.com/prometheus/sigv4"
	"golang.org/x/oauth2"
	"golang.org/x/oauth2/google"
)

// CloudCredentials are those of a cloud provider's Prometheus service. The keys are those of
// remote_write in Prometheus' own configuration. At most one of them is set.
type CloudCredentials struct {
	SigV4     *SigV4     `yaml:"sigv4,omitempty"`
	AzureAD   *AzureAD   `yaml:"azuread,omitempty"`
	GoogleIAM *GoogleIAM `yaml:"google_iam,omitempty"`
}

// The types of their libraries validate while they are read. These are validated with the endpoint,
// so that an error names the field.
type (
	// SigV4 is the configuration of AWS Signature Version 4.
	SigV4 sigv4.SigV4Config
	// AzureAD is the configuration of Microsoft Entra ID.
	AzureAD azuread.AzureADConfig
)

// GoogleIAM are the credentials that Google's libraries find in the pod by default.
type GoogleIAM struct {
	// CredentialsFile is the key of a service account. It takes the place of the default.
	CredentialsFile string `yaml:"credentials_file,omitempty"`
}

// azureScopes are for queries. The library's own default is for remote_write.
var azureScopes = map[string]string{
	azuread.AzurePublic:     "https://prometheus.monitor.azure.com/.default",
	azuread.AzureGovernment: "https://prometheus.monitor.azure.us/.default",
	azuread.AzureChina:      "https://prometheus.monitor.azure.cn/.default",
}

// googleScope lets a token read metrics.
const googleScope = "https://www.googleapis.com/auth/monitoring.read"

// SetDirectory makes relative file names relative to a directory.
func (c *CloudCredentials) SetDirectory(dir string) {
	for _, f := range c.fileFields() {
		*f = config.JoinDir(dir, *f)
	}
}

func (c *CloudCredentials) fileFields() []*string {
	var files []*string
	if a := c.AzureAD; a != nil && a.Certificate != nil {
		files = append(files, &a.Certificate.CertificatePath, &a.Certificate.CertificateKeyPath)
	}
	if a := c.AzureAD; a != nil && a.WorkloadIdentity != nil {
		files = append(files, &a.WorkloadIdentity.TokenFilePath)
	}
	if c.GoogleIAM != nil {
		files = append(files, &c.GoogleIAM.CredentialsFile)
	}
	return files
}

// validate returns every fault, each with its field. It sets the defaults of azuread.
func (c *CloudCredentials) validate(h *config.HTTPClientConfig) error {
	var errs []error
	var used []string
	if c.SigV4 != nil {
		used = append(used, "sigv4")
		if err := (*sigv4.SigV4Config)(c.SigV4).Validate(); err != nil {
			errs = append(errs, fmt.Errorf("sigv4: %w", err))
		}
	}
	if c.AzureAD != nil {
		used = append(used, "azuread")
		if err := (*azuread.AzureADConfig)(c.AzureAD).Validate(); err != nil {
			errs = append(errs, fmt.Errorf("azuread: %w", err))
		}
		c.AzureAD.Scope = cmp.Or(c.AzureAD.Scope, azureScopes[c.AzureAD.Cloud])
	}
	if c.GoogleIAM != nil {
		used = append(used, "google_iam")
	}
	if len(used) > 0 && (h.BasicAuth != nil || h.Authorization != nil || h.OAuth2 != nil) {
		used = append(used, "basic_auth, authorization or oauth2")
	}
	if len(used) > 1 {
		errs = append(errs, fmt.Errorf("%s: an endpoint can have only one kind of credentials; remove it or %s", used[0], used[1]))
	}
	return errors.Join(errs...)
}

func (c *CloudCredentials) authorizer() authorizer {
	switch {
	case c.SigV4 != nil:
		return func(next http.RoundTripper) (http.RoundTripper, error) {
			return sigv4.NewSigV4RoundTripper((*sigv4.SigV4Config)(c.SigV4), next)
		}
	case c.AzureAD != nil:
		return func(next http.RoundTripper) (http.RoundTripper, error) {
			return azuread.NewAzureADRoundTripper((*azuread.AzureADConfig)(c.AzureAD), next)
		}
	case c.GoogleIAM != nil:
		return c.GoogleIAM.authorize
	}
	return nil
}

// keyFiles names the files that the provider's library reads only once. A name is empty if it is not set.
func (c *CloudCredentials) keyFiles() []string {
	switch {
	case c.SigV4 != nil:
		return []string{os.Getenv("AWS_SHARED_CREDENTIALS_FILE")}
	case c.AzureAD != nil && c.AzureAD.Certificate != nil:
		return []string{c.AzureAD.Certificate.CertificatePath, c.AzureAD.Certificate.CertificateKeyPath}
	case c.GoogleIAM != nil:
		return []string{cmp.Or(c.GoogleIAM.CredentialsFile, os.Getenv("GOOGLE_APPLICATION_CREDENTIALS"))}
	}
	return nil
}

func (g *GoogleIAM) authorize(next http.RoundTripper) (http.RoundTripper, error) {
	//nolint:forbidigo // the credentials outlive every request
	ctx := context.WithValue(context.Background(), oauth2.HTTPClient, &http.Client{Timeout: tokenTimeout})
	credentials, err := g.credentials(ctx)
	if err != nil {
		return nil, err
	}
	return &oauth2.Transport{Source: credentials.TokenSource, Base: next}, nil
}

func (g *GoogleIAM) credentials(ctx context.Context) (*google.Credentials, error) {
	if g.CredentialsFile == "" {
		return google.FindDefaultCredentials(ctx, googleScope)
	}
	key, err := os.ReadFile(g.CredentialsFile)
	if err != nil {
		return nil, err
	}
	return google.CredentialsFromJSONWithType(ctx, key, google.ServiceAccount, googleScope)
}
