package prometheus

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"

	"github.com/prometheus/common/config"
)

const (
	// DefaultMaxResponseBytes bounds a response. One sample has some hundred bytes.
	DefaultMaxResponseBytes = 1 << 20
	// defaultPerTargetBytes replaces it for a query for many targets or pods: about 150,000 series.
	defaultPerTargetBytes = 16 << 20
	// MaxMaxResponseBytes is the largest limit that an endpoint may set.
	MaxMaxResponseBytes = 64 << 20
	// DefaultMaxConcurrentQueries bounds the queries that run at the same time.
	DefaultMaxConcurrentQueries = 8
	// MaxMaxConcurrentQueries is the largest such limit that an endpoint may set.
	MaxMaxConcurrentQueries = 1000
)

// Endpoint is one Prometheus-compatible server in the operator's configuration. In YAML the HTTP
// client's fields (basic_auth, authorization, tls_config, http_headers, …) are on the same level
// as name and url, as in Prometheus' own files. Credential and certificate files are read again
// when they change.
type Endpoint struct {
	// Name is how metric profiles refer to the endpoint: a DNS label, unique.
	Name string `yaml:"name"`
	// URL is the address before /api/v1: http or https, with an optional path, without
	// credentials, query or fragment.
	URL string `yaml:"url"`
	// Params are added to the address of each query, such as latency_offset of VictoriaMetrics
	// and dedup of Thanos.
	Params url.Values `yaml:"params,omitempty"`
	// MaxResponseBytes bounds the body of a response. 0 is DefaultMaxResponseBytes.
	MaxResponseBytes int64 `yaml:"maxResponseBytes,omitempty"`
	// MaxConcurrentQueries bounds the queries that run at the same time. 0 is
	// DefaultMaxConcurrentQueries.
	MaxConcurrentQueries int `yaml:"maxConcurrentQueries,omitempty"`
	// HTTPClientConfig is authentication, TLS, proxy and headers. Redirects are followed within
	// the same scheme and host only.
	HTTPClientConfig config.HTTPClientConfig `yaml:",inline"`
	CloudCredentials `yaml:",inline"`
	// Transport, if set, replaces all of HTTPClientConfig but its headers. The kubectl plugin sets it to reach
	// a Service through the API server.
	Transport http.RoundTripper `yaml:"-"`
}

// DefaultEndpoint returns an endpoint with the defaults of Prometheus' HTTP client, and nothing else.
func DefaultEndpoint() *Endpoint { return &Endpoint{HTTPClientConfig: config.DefaultHTTPClientConfig} }

// SetBasicAuth takes the endpoint's credentials from those of a URL, unless they are nil.
func (e *Endpoint) SetBasicAuth(user *url.Userinfo) {
	if user != nil {
		password, _ := user.Password()
		e.HTTPClientConfig.BasicAuth = &config.BasicAuth{Username: user.Username(), Password: config.Secret(password)}
	}
}

// SetBearerToken sets a token that is not read from a file.
func (e *Endpoint) SetBearerToken(token string) {
	e.HTTPClientConfig.BearerToken = config.Secret(token)
}

// AddHeader adds a header to each request.
func (e *Endpoint) AddHeader(name, value string) {
	if e.HTTPClientConfig.HTTPHeaders == nil {
		e.HTTPClientConfig.HTTPHeaders = &config.Headers{}
	}
	headers := e.HTTPClientConfig.HTTPHeaders
	if headers.Headers == nil {
		headers.Headers = map[string]config.Header{}
	}
	header := headers.Headers[name]
	header.Values = append(header.Values, value)
	headers.Headers[name] = header
}

// UnmarshalYAML reads an endpoint over the defaults of Prometheus' HTTP client. NewClient
// validates all endpoints together.
func (e *Endpoint) UnmarshalYAML(unmarshal func(any) error) error {
	type plain Endpoint
	*e = *DefaultEndpoint()
	return unmarshal((*plain)(e))
}

// SetDirectory makes relative file names relative to the directory of the configuration file.
func (e *Endpoint) SetDirectory(dir string) {
	e.HTTPClientConfig.SetDirectory(dir)
	e.CloudCredentials.SetDirectory(dir)
}

var dnsLabel = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`)

// Validate returns every error of the endpoint, each with its field. It turns the deprecated
// bearer_token fields into authorization.
func (e *Endpoint) Validate() error {
	var errs []error
	refuse := func(wrong bool, format string, args ...any) {
		if wrong {
			errs = append(errs, fmt.Errorf(format, args...))
		}
	}
	refuse(!dnsLabel.MatchString(e.Name), "name: %q is not a DNS label: use up to 63 lower-case letters, digits and '-'", e.Name)
	err := validateURL(e.URL)
	refuse(err != nil, "url: %w", err)
	for _, own := range []string{"query", "time", "timeout"} {
		refuse(e.Params.Has(own), "params: %s is set by the operator for each query", own)
	}
	refuse(e.MaxResponseBytes < 0 || e.MaxResponseBytes > MaxMaxResponseBytes,
		"maxResponseBytes: %d is not between 1 and %d", e.MaxResponseBytes, MaxMaxResponseBytes)
	refuse(e.MaxConcurrentQueries < 0 || e.MaxConcurrentQueries > MaxMaxConcurrentQueries,
		"maxConcurrentQueries: %d is not between 1 and %d", e.MaxConcurrentQueries, MaxMaxConcurrentQueries)
	o := e.HTTPClientConfig.OAuth2
	refuse(o != nil && o.ClientSecretRef+o.ClientCertificateKeyRef != "", "oauth2: a secret cannot be a reference; name a file")
	return errors.Join(append(errs, e.HTTPClientConfig.Validate(), e.validate(&e.HTTPClientConfig))...)
}

// validateURL never repeats the URL, which may have a password.
func validateURL(raw string) error {
	u, err := url.Parse(raw)
	switch {
	case raw == "":
		return errors.New("is required")
	case err != nil:
		return errors.New("is not a URL")
	case u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "":
		return errors.New("must begin with http:// or https:// and a host")
	case u.User != nil:
		return errors.New("must not hold credentials: use basic_auth or authorization instead")
	case u.RawQuery != "" || u.ForceQuery || u.Fragment != "":
		return errors.New("must not have a query or a fragment (the part from '?' or '#')")
	}
	return nil
}

// validateEndpoints returns every error of every endpoint, with its index.
func validateEndpoints(endpoints []Endpoint) error {
	var errs []error
	seen := map[string]int{}
	for i := range endpoints {
		if err := endpoints[i].Validate(); err != nil {
			errs = append(errs, fmt.Errorf("endpoints[%d]: %w", i, err))
		}
		if first, ok := seen[endpoints[i].Name]; ok {
			errs = append(errs, fmt.Errorf("endpoints[%d]: name: %q is already used by endpoints[%d]", i, endpoints[i].Name, first))
		} else {
			seen[endpoints[i].Name] = i
		}
	}
	return errors.Join(errs...)
}
