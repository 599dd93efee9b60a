package webhook

import (
	"context"
	"errors"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestSecondWaiter(t *testing.T) {
	const rejection = `AutoScaler "other" already waits for Deployment "web", and only one may`
	yielding := func(targetUID types.UID) *v1alpha1.ScaleBinding {
		b := bindingOf("other")
		b.Status.Phase = v1alpha1.PhaseContended
		b.Spec.TargetUID = targetUID
		return b
	}
	holder, other, hpa := stored("holder", 60), stored("other", 50), builders.HPA("ns", "old", "web")
	invalidHolder := stored("holder", 60)
	invalidHolder.Spec.Metrics = nil
	inLine := []client.Object{holder, bindingOf("holder"), other}
	waiting := func() *builders.AutoScaler {
		return builders.MakeAutoScaler("ns", "new").UID("new").ClaimPolicy(v1alpha1.ClaimWait)
	}
	validatorOf := func(t *testing.T, objects []client.Object, onlyCached ...client.Object) *AutoScalerValidator {
		t.Helper()
		live := with(objects, profile(), builders.Deployment("ns", "web", 2))
		return validator(t, store(t, with(live, onlyCached...)...), store(t, live...))
	}

	for name, objects := range map[string][]client.Object{
		"a holder":                       inLine,
		"a holder that is younger":       {stored("holder", 10), bindingOf("holder"), other},
		"a holder that is invalid":       {invalidHolder, bindingOf("holder"), other},
		"the next owner":                 {holder, freeBinding("gone"), other},
		"an HPA":                         {hpa, other, yielding("")},
		"an HPA, and has no binding yet": {hpa, other},
	} {
		t.Run("is rejected while another one waits for "+name, func(t *testing.T) {
			for _, ctx := range []context.Context{request(t), request(t, dryRun)} {
				_, err := validatorOf(t, objects).ValidateCreate(ctx, waiting().Obj())

				require.True(t, apierrors.IsInvalid(err), "%v", err)
				assert.ErrorContains(t, err, rejection)
				assert.NotContains(t, err.Error(), `"holder"`)
			}
		})
	}

	for name, tc := range map[string]struct{ stored, onlyCached []client.Object }{
		"an owner whose HPA has returned": {stored: []client.Object{hpa, other, yielding("web")}},
		"a dry run":                       {stored: []client.Object{holder, bindingOf("holder"), shadow("other")}},
		"a waiter that was just deleted":  {[]client.Object{holder, bindingOf("holder")}, []client.Object{other}},
		"a waiter whose holder has gone":  {[]client.Object{other, bindingOf("holder")}, []client.Object{holder}},
	} {
		t.Run("does not count "+name, func(t *testing.T) {
			warnings, err := validatorOf(t, tc.stored, tc.onlyCached...).ValidateCreate(request(t), waiting().Obj())

			require.NoError(t, err)
			require.NotEmpty(t, warnings)
			assert.Contains(t, warnings[0], "this AutoScaler waits")
		})
	}

	for name, old := range map[string]*v1alpha1.AutoScaler{
		"ends its dry run":   waiting().DryRun().Obj(),
		"changes its target": waiting().Target("api").Obj(),
	} {
		t.Run("is rejected when it "+name, func(t *testing.T) {
			_, err := validatorOf(t, with(inLine, old)).ValidateUpdate(request(t), old, waiting().Obj())
			assert.ErrorContains(t, err, rejection)
		})
	}

	t.Run("can be edited if it is stored", func(t *testing.T) {
		old := waiting().Obj()
		_, err := validatorOf(t, with(inLine, old)).ValidateUpdate(request(t), old, waiting().Bounds(3, 9).Obj())
		assert.NoError(t, err)
	})

	t.Run("may be a dry run", func(t *testing.T) {
		_, err := validatorOf(t, inLine).ValidateCreate(request(t), waiting().DryRun().Obj())
		assert.NoError(t, err)
	})

	t.Run("is told of the holder if it does not wait", func(t *testing.T) {
		_, err := validatorOf(t, inLine).ValidateCreate(request(t), waiting().ClaimPolicy(v1alpha1.ClaimReject).Obj())
		require.ErrorContains(t, err, `AutoScaler "holder" already scales`)
		assert.NotContains(t, err.Error(), `"other"`)
	})

	t.Run("is not admitted if the first one cannot be read", func(t *testing.T) {
		objects := with(inLine, profile())
		live := interceptor.NewClient(store(t, objects...), interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, options ...client.GetOption) error {
				if key.Name == other.Name {
					return errors.New("down")
				}
				return c.Get(ctx, key, obj, options...)
			},
		})

		_, err := validator(t, store(t, objects...), live).ValidateCreate(log.IntoContext(request(t), logr.Discard()), waiting().Obj())

		assert.True(t, apierrors.IsInternalError(err), "%v", err)
	})
}

func TestStopWarning(t *testing.T) {
	for name, tc := range map[string]struct {
		others []client.Object
		want   string
	}{
		"names the waiter that takes over": {[]client.Object{stored("second", 20), stored("first", 30)}, `the waiting AutoScaler "first" takes over`},
		"names no dry run":                 {[]client.Object{shadow("first")}, "to keep it scaling, remove dryRun"},
	} {
		t.Run(name, func(t *testing.T) {
			owner, dry := stored("web", 60), stored("web", 60)
			dry.Spec.DryRun = true
			c := store(t, with(tc.others, profile(), deployment(2), owner, bindingOf("web"))...)

			warnings, err := validator(t, c, c).ValidateUpdate(request(t), owner, dry)

			require.NoError(t, err)
			require.Len(t, warnings, 1)
			assert.Contains(t, warnings[0], tc.want)
		})
	}
}
