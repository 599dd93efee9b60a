package history

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/pflag"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/metrics/prometheus"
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
	cli.OneFileVar(flags, &f.file, "prometheus-config", "YAML file with more settings for --prometheus, such as oauth2, sigv4 or params, in the format of an endpoint in the operator's configuration.")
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
	if err := f.useFiles(endpoint); err != nil {
		return nil, err
	}
	settings := &endpoint.HTTPClientConfig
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

// useFiles applies the flags for the token and the certificate authority.
func (f *Connection) useFiles(endpoint *prometheus.Endpoint) error {
	settings := &endpoint.HTTPClientConfig
	if f.tokenFile != "" {
		file, text, err := fileOrText(f.tokenFile)
		if err != nil {
			return fmt.Errorf("--prometheus-token-file: %w", err)
		}
		settings.BearerTokenFile = file
		endpoint.SetBearerToken(text)
	}
	if f.caFile != "" {
		file, text, err := fileOrText(f.caFile)
		if err != nil {
			return fmt.Errorf("--prometheus-ca-file: %w", err)
		}
		settings.TLSConfig.CAFile, settings.TLSConfig.CA = file, text
	}
	return nil
}

// fileOrText returns the text of a pipe, which can be read only once. It leaves a regular file to the client, which
// notices when a token is renewed.
func fileOrText(path string) (file, text string, err error) {
	if info, err := os.Stat(path); err != nil || info.Mode().IsRegular() {
		return path, "", err
	}
	content, err := yamlinput.ReadFile(path)
	return "", strings.TrimSpace(string(content)), err
}

// readEndpoint returns the defaults if the path is empty.
func readEndpoint(path string) (*prometheus.Endpoint, error) {
	endpoint := prometheus.DefaultEndpoint()
	if path == "" {
		return endpoint, nil
	}
	data, err := yamlinput.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if err := yamlinput.Decode(data, endpoint); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	endpoint.SetDirectory(filepath.Dir(path))
	return endpoint, nil
}
