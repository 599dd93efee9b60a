package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestDeprecatedFlags(t *testing.T) {
	stored := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "cert"}, Data: map[string][]byte{"tls.crt": []byte("from the API")}}
	cluster := fake.NewClientBuilder().WithObjects(stored).Build()
	dirWith := func(names ...string) string {
		dir := t.TempDir()
		for _, name := range names {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("from a file"), 0o600))
		}
		return "--webhook-cert-dir=" + dir
	}
	for name, tc := range map[string]struct {
		args     []string
		want     string
		wantErr  error
		warnings int
	}{
		"are not needed":                            {want: "from the API"},
		"serve the files of the directory":          {args: []string{dirWith("tls.crt", "tls.key"), "--certificates=provided"}, want: "from a file", warnings: 2},
		"serve the Secret if there are no files":    {args: []string{dirWith()}, want: "from the API", warnings: 1},
		"report a certificate file without its key": {args: []string{dirWith("tls.crt")}, wantErr: fs.ErrNotExist, warnings: 1},
		"serve the Secret that was self-managed": {
			args: []string{dirWith("tls.crt", "tls.key"), "--certificates=self-managed", "--webhook-service=webhook"}, want: "from the API", warnings: 3,
		},
	} {
		t.Run(name, func(t *testing.T) {
			o, err := parseOptions(append(tc.args, "--namespace=system"))
			require.NoError(t, err)
			assert.Len(t, o.deprecated.warnings(), tc.warnings)

			var secret corev1.Secret
			err = o.deprecated.certificateReader(cluster).Get(t.Context(), client.ObjectKeyFromObject(stored), &secret)
			require.ErrorIs(t, err, tc.wantErr)
			if err == nil {
				assert.Equal(t, tc.want, string(secret.Data["tls.crt"]))
			}
		})
	}
	t.Run("reject an unknown mode", func(t *testing.T) {
		_, err := parseOptions([]string{"--namespace=system", "--certificates=manual"})
		assert.ErrorContains(t, err, "must be provided or self-managed")
	})
}
