package main

import (
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPush(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	program := build(t, "amd64")
	t.Run("makes the image available under the digest that it returns", func(t *testing.T) {
		server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
		defer server.Close()
		repository := server.Listener.Addr().String() + "/platform/shop"
		digest, err := push(repository+":v1", nil, []string{program})
		require.NoError(t, err)
		reference, err := name.NewDigest(repository + "@" + digest.String())
		require.NoError(t, err)
		image, err := remote.Image(reference, remote.WithPlatform(v1.Platform{OS: "linux", Architecture: "amd64"}))
		require.NoError(t, err)
		headers, _ := filesOf(t, image)
		assert.Contains(t, headers, "shop")
	})
	t.Run("says to log in if the registry rejects it", func(t *testing.T) {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
		defer server.Close()
		_, err := push(server.Listener.Addr().String()+"/shop:v1", nil, []string{program})
		assert.ErrorContains(t, err, "logged in")
	})
}
