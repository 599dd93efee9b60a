package env

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	flowcontrolv1 "k8s.io/api/flowcontrol/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/install"
)

// Account is the login of a service account. Unlike an administrator's, its requests share the priority level
// workload-low with the operator's.
type Account struct {
	Config     *rest.Config
	Kubeconfig string
}

// ServiceAccount creates an account that may read and write every object, but has no special verb such as claim.
func (e *Env) ServiceAccount(tb testing.TB, name string) Account {
	tb.Helper()
	named := metav1.ObjectMeta{Name: "test-" + name}
	for _, o := range []client.Object{
		&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}},
		&rbacv1.ClusterRole{ObjectMeta: named, Rules: []rbacv1.PolicyRule{{
			APIGroups: []string{"*"}, Resources: []string{"*"},
			Verbs: []string{"get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"},
		}}},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: named.Name},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: metav1.NamespaceDefault, Name: name}},
		},
	} {
		require.NoError(tb, e.Client.Create(tb.Context(), o))
	}
	account := Account{Kubeconfig: filepath.Join(tb.TempDir(), "kubeconfig")}
	var err error
	account.Config, err = install.Login(tb.Context(), e.Config, metav1.NamespaceDefault, name, account.Kubeconfig)
	require.NoError(tb, err)
	user := e.As(tb, account.Config)
	require.EventuallyWithT(tb, func(c *assert.CollectT) {
		assert.NoError(c, user.List(tb.Context(), &corev1.NamespaceList{}))
	}, time.Minute, 50*time.Millisecond, "the role takes effect")
	return account
}

// IdleSeats is about what the priority level workload-low has with SmallLimits, while it is idle.
const IdleSeats = 14

// PinSeats keeps that level at a few seats. Otherwise the API server gives it more within ten seconds of a burst.
// It needs SmallLimits, with which a share is about one seat. The result undoes it.
func (e *Env) PinSeats(tb testing.TB, seats int) (unpin func()) {
	tb.Helper()
	patch := func(text string) {
		level := &flowcontrolv1.PriorityLevelConfiguration{ObjectMeta: metav1.ObjectMeta{Name: "workload-low"}}
		require.NoError(tb, e.Client.Patch(tb.Context(), level, client.RawPatch(types.MergePatchType, []byte(text))))
	}
	patch(fmt.Sprintf(`{"metadata": {"annotations": {%q: "false"}},
		"spec": {"limited": {"nominalConcurrencyShares": %d, "lendablePercent": 0, "borrowingLimitPercent": 0}}}`,
		flowcontrolv1.AutoUpdateAnnotationKey, seats))
	return func() {
		patch(`{"spec": {"limited": {"nominalConcurrencyShares": 100, "lendablePercent": 90, "borrowingLimitPercent": null}}}`)
	}
}

// Rejections counts the responses with which the webhook makes a client's requests give way.
type Rejections struct{ gaveWay atomic.Int32 }

// CountRejections changes a configuration so that its clients count them, including those that they retry.
func CountRejections(config *rest.Config) *Rejections {
	r := &Rejections{}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return countingTransport{next, r} })
	return r
}

// GaveWay returns the count so far.
func (r *Rejections) GaveWay() int { return int(r.gaveWay.Load()) }

type countingTransport struct {
	next       http.RoundTripper
	rejections *Rejections
}

// RoundTrip implements http.RoundTripper.
func (t countingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if err != nil || response.StatusCode != http.StatusTooManyRequests {
		return response, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	if bytes.Contains(body, []byte("admission webhook")) {
		t.rejections.gaveWay.Add(1)
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	return response, nil
}
