package history

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/pflag"
	"go.yaml.in/yaml/v2"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/scaling/prometheus"
)

// Connection has the flags that say how to connect to the server that --prometheus names.
type Connection struct {
	file, tokenFile, caFile string
	headers                 []string
}

// AddFlags registers the flags.
func (f *Connection) AddFlags(flags *pflag.FlagSet) {
	flags.StringVar(&f.tokenFile, "prometheus-token-file", "", "File with a bearer token for --prometheus.")
	flags.StringVar(&f.caFile, "prometheus-ca-file", "", "File with the CA certificate to trust for --prometheus.")
	flags.StringArrayVar(&f.headers, "prometheus-header", nil, "HTTP header for --prometheus, such as 'X-Scope-OrgID: shop'. Can be repeated.")
	flags.StringVar(&f.file, "prometheus-config", "", "YAML file with more settings for --prometheus, such as oauth2, sigv4 or params, in the format of an endpoint in the operator's configuration.")
}

// Server returns the server at an address, which may contain a user name and a password.
func (f *Connection) Server(address string) (*series.Server, error) {
	u, err := url.Parse(address)
	switch {
	case err != nil:
		return nil, errors.New("--prometheus: invalid URL; use the form http://localhost:9090")
	case u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || u.RawQuery != "" || u.Fragment != "":
		return nil, fmt.Errorf("--prometheus: %s: a URL such as http://localhost:9090 is expected", u.Redacted())
	}
	endpoint, err := f.endpoint()
	if err != nil {
		return nil, err
	}
	endpoint.SetBasicAuth(u.User)
	u.User = nil
	return newServer(endpoint, strings.TrimSuffix(u.String(), "/"))
}

// ServerThrough returns a server that is reached through a transport with credentials of its own.
func (f *Connection) ServerThrough(transport http.RoundTripper, address string) (*series.Server, error) {
	if f.tokenFile != "" || f.caFile != "" {
		return nil, errors.New("--prometheus-token-file and --prometheus-ca-file need a URL in --prometheus, because the API server passes no credentials on to a Service; use kubectl port-forward")
	}
	endpoint, err := f.endpoint()
	if err != nil {
		return nil, err
	}
	endpoint.Transport = transport
	return newServer(endpoint, address)
}

func newServer(endpoint *prometheus.Endpoint, address string) (*series.Server, error) {
	endpoint.Name, endpoint.URL = "prometheus", address
	server, err := series.NewServer(endpoint)
	if err != nil {
		return nil, fmt.Errorf("--prometheus: %w", err)
	}
	return server, nil
}

// endpoint returns the settings of the file, overridden by the other flags.
func (f *Connection) endpoint() (*prometheus.Endpoint, error) {
	endpoint, err := readEndpoint(f.file)
	if err != nil {
		return nil, fmt.Errorf("--prometheus-config: %w", err)
	}
	if f.tokenFile != "" {
		if _, err := os.Stat(f.tokenFile); err != nil { // reading it would drain a pipe
			return nil, fmt.Errorf("--prometheus-token-file: %w", err)
		}
	}
	settings := &endpoint.HTTPClientConfig
	settings.BearerTokenFile = cmp.Or(f.tokenFile, settings.BearerTokenFile)
	settings.TLSConfig.CAFile = cmp.Or(f.caFile, settings.TLSConfig.CAFile)
	if settings.ProxyURL.URL == nil {
		settings.ProxyFromEnvironment = true
	}
	for _, header := range f.headers {
		name, value, found := strings.Cut(header, ":")
		if !found || strings.TrimSpace(name) == "" {
			// The text is not repeated, because it may be a secret.
			return nil, errors.New("--prometheus-header: a name, a colon and a value are expected, as in 'X-Scope-OrgID: shop'")
		}
		if strings.EqualFold(strings.TrimSpace(name), "Authorization") {
			return nil, errors.New("--prometheus-header: Authorization cannot be set directly; pass a token with --prometheus-token-file, or other credentials with --prometheus-config")
		}
		endpoint.AddHeader(strings.TrimSpace(name), strings.TrimSpace(value))
	}
	return endpoint, nil
}

// goTypeName matches the part of a YAML error that means nothing to a user.
var goTypeName = regexp.MustCompile(` in type \S+`)

// readEndpoint returns the defaults if the path is empty.
func readEndpoint(path string) (*prometheus.Endpoint, error) {
	endpoint := prometheus.DefaultEndpoint()
	if path == "" {
		return endpoint, nil
	}
	data, err := os.ReadFile(path) //nolint:gosec // the file that the user named
	if err != nil {
		return nil, err
	}
	if err := yaml.UnmarshalStrict(data, endpoint); err != nil {
		return nil, fmt.Errorf("%s: %s", path, goTypeName.ReplaceAllString(err.Error(), ""))
	}
	endpoint.SetDirectory(filepath.Dir(path))
	return endpoint, nil
}
