package certs

import (
	"crypto/x509"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestParse(t *testing.T) {
	ca, other := newAuthority(t, now), newAuthority(t, now)
	good, foreign := ca.issue(now), other.issue(now)
	intermediate := ca.intermediate(now.Add(time.Hour))
	chained := intermediate.issue(now)
	leafOnly := strings.TrimSuffix(string(chained["tls.crt"]), string(intermediate.chain))
	for name, tc := range map[string]struct {
		data map[string][]byte
		at   time.Time
		want string // Empty: it can be served.
	}{
		"a certificate with its CA":           {good, now, ""},
		"a certificate without a CA":          {with(good, "ca.crt", ""), now, ""},
		"one of two CAs, as in a rotation":    {with(good, "ca.crt", string(other.pem)+string(ca.pem)), now, ""},
		"a chain with an intermediate CA":     {chained, now, ""},
		"a chain with two intermediate CAs":   {intermediate.intermediate(now.Add(life)).issue(now), now, ""},
		"a chain that includes its root":      {with(chained, "tls.crt", string(chained["tls.crt"])+string(ca.pem)), now, ""},
		"an intermediate CA as ca.crt":        {with(chained, "tls.crt", leafOnly, "ca.crt", string(intermediate.chain)), now, ""},
		"a missing intermediate CA":           {with(chained, "tls.crt", leafOnly), now, "not a server certificate signed by a valid CA in ca.crt"},
		"an expired intermediate CA":          {chained, now.Add(2 * time.Hour), "not a server certificate signed by a valid CA in ca.crt"},
		"a chain to another root":             {with(chained, "ca.crt", string(other.pem)), now, "not a server certificate signed by a valid CA in ca.crt"},
		"no data":                             {nil, now, "failed to find any PEM data"},
		"half a certificate":                  {with(good, "tls.crt", string(good["tls.crt"][:100])), now, "failed to find any PEM data"},
		"the key of another certificate":      {with(good, "tls.key", string(foreign["tls.key"])), now, "private key does not match public key"},
		"the CA of another certificate":       {with(good, "ca.crt", string(other.pem)), now, "not a server certificate signed by a valid CA in ca.crt"},
		"a CA that has expired":               {newAuthority(t, now.Add(-caLife-time.Hour)).issue(now), now, "not a server certificate signed by a valid CA in ca.crt"},
		"a client's certificate":              {ca.issue(now, x509.ExtKeyUsageClientAuth), now, "not a server certificate signed by a valid CA in ca.crt"},
		"a CA that is not PEM":                {with(good, "ca.crt", "x"), now, "ca.crt: "},
		"a certificate that has expired":      {good, now.Add(life + time.Second), "expired at 2026-03-02T12:00:00Z and was not renewed"},
		"a certificate that is not valid yet": {good, now.Add(-time.Second), "not valid before 2026-03-01T12:00:00Z; check the clocks"},
	} {
		t.Run(name, func(t *testing.T) {
			certificate, err := parse(tc.data, tc.at)
			if tc.want == "" {
				assert.NoError(t, err)
				assert.NotNil(t, certificate)
				return
			}
			assert.ErrorContains(t, err, tc.want)
			assert.NotContains(t, err.Error(), "current time", "it does not change with every poll")
		})
	}
}
