package kubemetrics

import (
	"net/http"
	"path"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/scaling"
)

const sixtyWaiting = `{"items": [{"value": "60"}]}`

func TestExternalMetricInUpperCase(t *testing.T) {
	for name, c := range map[string]struct {
		served string
		others http.HandlerFunc
		want   scaling.Validity
	}{
		"is found in lower case after a 404":         {"queuedepth", respondText(http.StatusNotFound, "{}"), scaling.Valid},
		"is found in lower case after an empty list": {"queuedepth", respondText(http.StatusOK, `{"items": []}`), scaling.Valid},
		"is still found as it is written":            {"QueueDepth", respondText(http.StatusNotFound, "{}"), scaling.Valid},
		"is not requested again when throttled":      {"queuedepth", respondText(http.StatusTooManyRequests, "{}"), scaling.Invalid},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				adapter := serving(externalAPI.group, "v1beta1", func(w http.ResponseWriter, r *http.Request) {
					if path.Base(r.URL.Path) == c.served {
						respondText(http.StatusOK, sixtyWaiting)(w, r)
						return
					}
					c.others(w, r)
				})
				assert.Equal(t, c.want, startEnv(t, knownKinds(), adapter).first(t, externalMetric("QueueDepth")).Validity)
			})
		})
	}
}

func TestHighMaxAgeDoesNotHideAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var isDown atomic.Bool
		e := startEnv(t, knownKinds(), func(w http.ResponseWriter, r *http.Request) {
			if isDown.Load() {
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
			respondText(http.StatusOK, sixtyWaiting)(w, r)
		})
		metric := externalMetric("queue")
		metric.MaxAgeSeconds = 300
		assert.Equal(t, scaling.Valid, e.first(t, metric).Validity)

		isDown.Store(true)
		pass(time.Minute)

		assert.Equal(t, scaling.Invalid, e.sample(t, "a").Validity)
	})
}
