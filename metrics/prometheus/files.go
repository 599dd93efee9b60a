package prometheus

import (
	"fmt"
	"os"

	"github.com/prometheus/common/config"
)

// maxFileBytes is several times the size of a bundle of all public certificate authorities.
const maxFileBytes = 3 << 20

// checkFiles rejects the files that the libraries must not read, since they read without a limit and for each request.
// A missing file is no error, because a Secret may be mounted later.
func (e *Endpoint) checkFiles() error {
	for _, name := range e.files() {
		switch info, err := os.Stat(name); {
		case err != nil:
		case !info.Mode().IsRegular():
			return fmt.Errorf("%s is not a regular file; check the path", name)
		case info.Size() > maxFileBytes:
			return fmt.Errorf("%s is larger than %d MiB; check the path", name, maxFileBytes>>20)
		}
	}
	return nil
}

// files names the endpoint's credentials and certificates. A name is empty if it is not set.
func (e *Endpoint) files() []string {
	ofTLS := func(c *config.TLSConfig) []string { return []string{c.CAFile, c.CertFile, c.KeyFile} }
	c := &e.HTTPClientConfig
	names := append(ofTLS(&c.TLSConfig), c.BearerTokenFile)
	if a := c.Authorization; a != nil {
		names = append(names, a.CredentialsFile)
	}
	if b := c.BasicAuth; b != nil {
		names = append(names, b.UsernameFile, b.PasswordFile)
	}
	if o := c.OAuth2; o != nil {
		names = append(names, o.ClientSecretFile, o.ClientCertificateKeyFile)
		names = append(names, ofTLS(&o.TLSConfig)...)
	}
	if c.HTTPHeaders != nil {
		for _, header := range c.HTTPHeaders.Headers {
			names = append(names, header.Files...)
		}
	}
	for _, name := range e.fileFields() {
		names = append(names, *name)
	}
	return names
}
