package convert_test

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEndpointInUse(t *testing.T) {
	const caution = `  - Do not change an endpoint that is in use: if "main" is in use with other settings, add another and pass --endpoint\. `
	for setting, want := range map[string]string{
		"":                               "The chart value config.endpoints",
		"customHeaders: X-Scope-OrgID=a": "has customHeaders",
		"cortexOrgID: a":                 "has a cortexOrgID",
		"namespace: a":                   "has a namespace",
		"queryParameters: tenant=a":      "has queryParameters",
		"authModes: basic":               "has credentials",
	} {
		t.Run("is protected first by the note with "+want, func(t *testing.T) {
			_, report, code := run(t, keda(prometheusTrigger("", "sum(jobs)", "ignoreNullValues: 'false', "+setting)))
			require.Zero(t, code, report)
			assert.Regexp(t, caution+".*"+want, report)
			assertReview(t, report)
		})
	}
}

func TestSharedEndpoint(t *testing.T) {
	const otherServer, otherLogin = "another server or tenant", "other credentials"
	with := func(settings string) string {
		return prometheusTrigger("", "sum(jobs)", "ignoreNullValues: 'false', "+settings)
	}
	at := func(host string) string { return strings.Replace(with(""), "prometheus:9090", host, 1) }
	login := func(ref string) string { return "authenticationRef: {" + ref + "}, " + with("authModes: basic") }
	in := func(namespace string, triggers ...string) string {
		return "---" + withMetadata(keda(triggers...), "{name: web, namespace: "+namespace+"}")
	}

	for name, tc := range map[string]struct{ east, west, want string }{
		"servers":                {at("a"), at("b"), otherServer},
		"paths":                  {at("a/select/1"), at("a/select/2"), otherServer},
		"users in the address":   {at("a:secret@a"), at("b:secret@a"), otherServer},
		"headers":                {with("customHeaders: X-Scope-OrgID=secret-a"), with("customHeaders: X-Scope-OrgID=secret-b"), otherServer},
		"cortexOrgIDs":           {with("cortexOrgID: secret"), with(""), otherServer},
		"namespaces":             {with("namespace: a"), with("namespace: b"), otherServer},
		"parameters":             {with("queryParameters: tenant=secret-a"), with("queryParameters: tenant=secret-b"), otherServer},
		"TriggerAuthentications": {login("name: login"), login("name: login"), otherLogin},
	} {
		t.Run("asks to review both drafts for different "+name, func(t *testing.T) {
			out, report, code := run(t, in("east", tc.east)+in("west", tc.west))
			require.Zero(t, code, report)
			assertReview(t, report, "east/web.*"+tc.want, "west/web.*"+tc.want)
			assert.Contains(t, report, "To review: 2")
			assert.Equal(t, 2, strings.Count(out, "endpoint: main\n"))
			assert.NotContains(t, out+report, "secret")
		})
	}
	shared := login("name: login, kind: ClusterTriggerAuthentication")
	for name, tc := range map[string]struct{ east, west string }{
		"two names of one Service":       {at("a.monitoring:9090/"), at("a.monitoring.svc.cluster.local:9090")},
		"headers in another order":       {with("customHeaders: 'A=1,B=2'"), with("customHeaders: 'b=2, a=1'")},
		"two ways to name one tenant":    {with("cortexOrgID: a"), with("customHeaders: X-Scope-OrgID=a")},
		"a ClusterTriggerAuthentication": {shared, shared},
		"a draft without queries":        {at("a"), cpuOnly},
	} {
		t.Run("needs no review for "+name, func(t *testing.T) {
			_, report, code := run(t, in("east", tc.east)+in("west", tc.west))
			require.Zero(t, code, report)
			assertReview(t, report)
		})
	}
	t.Run("compares each endpoint of a draft", func(t *testing.T) {
		_, report, _ := run(t, in("east", at("a"), at("b"))+in("west", at("a"), at("c")))
		assertReview(t, report, `east/web.*"main-2"`, `west/web.*"main-2"`)
	})
	t.Run("compares the credentials of one ScaledObject's triggers", func(t *testing.T) {
		_, report, _ := run(t, in("east", login("name: a"), login("name: b")))
		assertReview(t, report, "prometheus-0.*"+otherLogin, "prometheus-1.*"+otherLogin)
	})
	for name, tc := range map[string]struct {
		namespace string
		want      []string
	}{
		"compares kustomizations that can share a cluster": {"west", []string{otherServer, otherServer}},
		"does not compare versions of one ScaledObject":    {"east", nil},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			require.NoError(t, os.CopyFS(dir, fstest.MapFS{
				"a/kustomization.yaml": {Data: []byte("resources: [web.yaml]")},
				"a/web.yaml":           {Data: []byte(in("east", at("a")))},
				"b/kustomization.yaml": {Data: []byte("resources: [web.yaml]")},
				"b/web.yaml":           {Data: []byte(in(tc.namespace, at("b")))},
			}))
			_, report, code := execute(t, "", "-R", "-f", dir)
			require.Zero(t, code, report)
			assertReview(t, report, tc.want...)
		})
	}
}
