package prometheus

import (
	"cmp"
	"context"
	"crypto/sha256"
	"maps"
	"net"
	"net/http"
	"net/url"
	"os"
	"sync"
	"time"

	"github.com/prometheus/common/config"
)

const (
	userAgent = "autoscale-operator"
	// dialTimeout is shorter than the kernel's, which is some minutes.
	dialTimeout = 10 * time.Second
	// tokenTimeout is the greatest age of a connection to a token server.
	tokenTimeout = 10 * time.Second
	// grantJWT is the OAuth2 grant that needs a key and no secret.
	grantJWT = "urn:ietf:params:oauth:grant-type:jwt-bearer"
)

// newTransport returns the HTTP transport of an endpoint, with its parameters and credentials.
func newTransport(e *Endpoint) (http.RoundTripper, error) {
	if err := e.checkFiles(); err != nil {
		return nil, err
	}
	cfg := e.HTTPClientConfig
	if e.Transport != nil {
		headers := cmp.Or(cfg.HTTPHeaders, &config.Headers{})
		return &paramsTransport{next: config.NewHeadersRoundTripper(headers, e.Transport), params: e.Params}, nil
	}
	cfg.OAuth2 = nil
	base, err := config.NewRoundTripperFromConfig(cfg, e.Name,
		config.WithDialContextFunc((&net.Dialer{Timeout: dialTimeout}).DialContext), config.WithUserAgent(userAgent))
	if err != nil {
		return nil, err
	}
	if authorize := e.authorizer(); authorize != nil {
		base = &tokenTransport{authorize: authorize, keyFiles: e.keyFiles(), base: base, lock: make(chan struct{}, 1)}
	}
	return &paramsTransport{next: base, params: e.Params}, nil
}

// paramsTransport adds an endpoint's parameters to the address of each request.
type paramsTransport struct {
	next   http.RoundTripper
	params url.Values
}

// RoundTrip implements http.RoundTripper.
func (t *paramsTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	req = req.Clone(req.Context())
	query := req.URL.Query()
	maps.Copy(query, t.params)
	req.URL.RawQuery = query.Encode()
	return t.next.RoundTrip(req)
}

// authorizer adds credentials to the requests that go on to next.
type authorizer func(next http.RoundTripper) (http.RoundTripper, error)

func (e *Endpoint) authorizer() authorizer {
	if o := e.HTTPClientConfig.OAuth2; o != nil {
		return func(next http.RoundTripper) (http.RoundTripper, error) { return newOAuth2Transport(o, next), nil }
	}
	return e.CloudCredentials.authorizer()
}

func newOAuth2Transport(o *config.OAuth2, next http.RoundTripper) http.RoundTripper {
	text, file := o.ClientSecret, o.ClientSecretFile
	if o.GrantType == grantJWT {
		text, file = o.ClientCertificateKey, o.ClientCertificateKeyFile
	}
	var secret config.SecretReader = config.NewInlineSecret(string(text))
	if file != "" {
		secret = config.NewFileSecret(file)
	}
	return config.NewUserAgentRoundTripper(userAgent,
		config.NewOAuth2RoundTripper(secret, o, next, config.WithDialContextFunc(tokenDialer(tokenTimeout))))
}

// tokenDialer makes connections that end by themselves. The libraries wait for a token without a
// deadline.
func tokenDialer(lifetime time.Duration) config.DialContextFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := (&net.Dialer{Timeout: lifetime}).DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return conn, conn.SetDeadline(time.Now().Add(lifetime)) //nolint:forbidigo // the network has no other clock
	}
}

// tokenTransport lets one request at a time get its token, because the library for OAuth2 is not
// safe for concurrent use. The lock is free when the request goes on to the endpoint. A request
// returns when its context ends, also while a token server hangs.
type tokenTransport struct {
	authorize authorizer
	base      http.RoundTripper
	lock      chan struct{}
	// next is created with the first request: a failure must not stop the operator.
	next http.RoundTripper
	// keyFiles are read when next is created, so next is replaced when their digest changes.
	keyFiles  []string
	keyDigest [sha256.Size]byte
}

// authorizedKey is the key of the function in a request's context that is called with its token.
type authorizedKey struct{}

// RoundTrip implements http.RoundTripper.
func (t *tokenTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	ctx := req.Context()
	select {
	case t.lock <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	type answer struct {
		resp *http.Response
		err  error
	}
	answers := make(chan answer, 1)
	go func() {
		authorized := false
		unlock := sync.OnceFunc(func() { <-t.lock })
		resp, err := t.send(req.WithContext(context.WithValue(ctx, authorizedKey{}, func() { authorized = true; unlock() }))) //nolint:bodyclose // the caller closes it
		unlock()
		if err != nil && !authorized {
			err = &credentialsError{err}
		}
		answers <- answer{resp, err}
	}()
	select {
	case a := <-answers:
		return a.resp, a.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (t *tokenTransport) send(req *http.Request) (*http.Response, error) {
	if digest := digestOf(t.keyFiles); t.next == nil || digest != t.keyDigest {
		next, err := t.authorize(authorizedTransport{t.base})
		if err != nil {
			return nil, err
		}
		t.next = next
		t.keyDigest = digest
	}
	return t.next.RoundTrip(req)
}

// digestOf skips a file that cannot be read. The library that needs the file reports the error.
func digestOf(files []string) [sha256.Size]byte {
	var all []byte
	for _, name := range files {
		if content, err := os.ReadFile(name); err == nil { //nolint:gosec // a file that the administrator named
			all = append(all, content...)
		}
	}
	return sha256.Sum256(all)
}

// credentialsError is why a request has no credentials and was not sent.
type credentialsError struct{ error }

func (e *credentialsError) Unwrap() error { return e.error }

// authorizedTransport sends requests that have their token.
type authorizedTransport struct{ http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (t authorizedTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if authorized, ok := req.Context().Value(authorizedKey{}).(func()); ok {
		authorized()
	}
	return t.RoundTripper.RoundTrip(req)
}
