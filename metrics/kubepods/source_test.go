package kubepods

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/internal/paging"
)

func TestSource(t *testing.T) {
	t.Run("logs nothing if it is stopped while a watch opens", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			var lines []string
			logger := funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{})
			ctx, cancel := context.WithCancel(logr.NewContext(t.Context(), logger))
			s := &server{}
			s.stuck.watches = 1
			pods := &source{pods: s, lister: paging.NewLister(), store: newStore(), clock: clock.RealClock{}}
			go toolscache.NewReflector(pods.listerWatcher(), &corev1.Pod{}, pods.store, 0).RunWithContext(ctx)
			synctest.Wait()
			assert.Zero(t, s.stuck.watches, "the watch has been requested")

			cancel()
			synctest.Wait()

			assert.Empty(t, lines)
		})
	})
}
