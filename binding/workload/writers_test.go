package workload_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestFieldManagers(t *testing.T) {
	ofStatus, withoutFields := builders.UpdatedBy("controller"), builders.UpdatedBy("empty")
	ofStatus[0].Subresource, withoutFields[0].FieldsV1 = "status", nil
	w := view(t, statefulSet, "{}")
	w.SetManagedFields(slices.Concat(builders.AppliedBy("helm"), builders.AppliedBy("flux"), builders.UpdatedBy("helm"), ofStatus, withoutFields))
	assert.Equal(t, []string{"flux", "helm"}, w.FieldManagers())
}

func TestSuppressedUpdate(t *testing.T) {
	for text, want := range map[string]bool{"8": true, "0": true, "": false, "-1": false, "many": false, "9999999999": false} {
		w := view(t, statefulSet, "metadata: {annotations: {autoscale.example.com/suppressed-replicas: '"+text+"'}}")
		_, _, found := w.SuppressedUpdate()
		assert.Equal(t, want, found, text)
		assert.Zero(t, w.Suppressed(), "no deploy owns the count")
	}
}
