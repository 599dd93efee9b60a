package kubepods

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/ptr"
)

// requestTimeout is how long the API server may take to return a list or to open a watch. It is the
// server's own default, which does not help if a request is stuck on its way there.
const requestTimeout = time.Minute

// watchWithDeadline opens a watch within requestTimeout. The watch ends that long after the server should
// have ended it, so that the reflector replaces one that has gone silent.
func watchWithDeadline(ctx context.Context, pods corev1client.PodInterface, o metav1.ListOptions) (watch.Interface, error) {
	lifetime := time.Duration(ptr.Deref(o.TimeoutSeconds, 0))*time.Second + requestTimeout
	watching, stop := context.WithTimeout(ctx, lifetime)
	opening, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	keepWatching := context.AfterFunc(opening, stop)

	opened, err := pods.Watch(watching, o)
	if !keepWatching() && ctx.Err() == nil {
		err = fmt.Errorf("the API server did not open the watch within %s", requestTimeout)
	}
	if opened != nil {
		context.AfterFunc(watching, opened.Stop)
	}
	if err != nil {
		stop()
		return nil, err
	}
	return boundedWatch{opened, stop}, nil
}

// boundedWatch releases the deadline of a watch when it is stopped.
type boundedWatch struct {
	watch.Interface
	release context.CancelFunc
}

// Stop ends the watch and releases its deadline.
func (w boundedWatch) Stop() {
	w.Interface.Stop()
	w.release()
}
