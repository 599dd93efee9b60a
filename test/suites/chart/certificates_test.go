package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestServingCertificate(t *testing.T) {
	const issuer = "certificates.issuerRef.name=company"
	key := func(algorithm string, size int64) map[string]any {
		return map[string]any{"algorithm": algorithm, "size": size, "rotationPolicy": "Always"}
	}
	for name, tc := range map[string]struct {
		values, field string
		want          any
	}{
		"has no common name by default":            {issuer, "commonName", nil},
		"has a common name that looks like YAML":   {"certificates.commonName=*.svc: a", "commonName", "*.svc: a"},
		"has an ECDSA key by default":              {issuer, "privateKey", key("ECDSA", 256)},
		"has that key with the values of 0.6.2":    {"certificates.privateKey=null,certificates.commonName=null", "privateKey", key("ECDSA", 256)},
		"has the key that is set":                  {"certificates.privateKey.algorithm=RSA,certificates.privateKey.size=4096", "privateKey", key("RSA", 4096)},
		"leaves the size to cert-manager":          {"certificates.privateKey.algorithm=RSA", "privateKey", map[string]any{"algorithm": "RSA", "rotationPolicy": "Always"}},
		"is renewed by the life that it is given":  {issuer, "renewBefore", nil},
		"is renewed that way without a duration":   {issuer + ",certificates.duration=null", "renewBefore", nil},
		"keeps another time of renewal":            {issuer + ",certificates.renewBefore=240h", "renewBefore", "240h"},
		"is renewed that way with only a duration": {issuer + ",certificates.duration=8760h", "renewBefore", nil},
		"is renewed that way with 0.7.1's values":  {issuer + ",certificates.renewBefore=720h", "renewBefore", nil},
		"is renewed that way by our own CA":        {"", "renewBefore", nil},
	} {
		t.Run(name, func(t *testing.T) {
			certificate := find(t, render(t, tc.values), "Certificate", "autoscale-operator-serving")
			assert.Equal(t, tc.want, get(certificate.Object, []string{"spec", tc.field}))
		})
	}
}
