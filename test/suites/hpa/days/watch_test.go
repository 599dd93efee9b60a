package days

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/url"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const phaseField = "status.phase"

// filter is the selectors of a list or a watch.
type filter struct {
	labels labels.Selector
	fields fields.Selector
}

func parseFilter(query url.Values) (f filter, err error) {
	if f.labels, err = labels.Parse(query.Get("labelSelector")); err != nil {
		return f, err
	}
	if f.fields, err = fields.ParseSelector(query.Get("fieldSelector")); err != nil {
		return f, err
	}
	for _, r := range f.fields.Requirements() {
		if r.Field != metav1.ObjectNameField && r.Field != phaseField {
			return f, fmt.Errorf("cannot select by %s", r.Field)
		}
	}
	return f, nil
}

func (f filter) matches(object client.Object) bool {
	if object == nil {
		return false
	}
	values := fields.Set{metav1.ObjectNameField: object.GetName()}
	if pod, ok := object.(*corev1.Pod); ok {
		values[phaseField] = string(pod.Status.Phase)
	}
	return f.labels.Matches(labels.Set(object.GetLabels())) && f.fields.Matches(values)
}

// change is one write. before is nil for a new object.
type change struct {
	at            time.Time
	before, after client.Object
	isRemoval     bool
	// encoded caches after by media type.
	encoded map[string][]byte
}

func newChange(before, after client.Object, isRemoval bool) *change {
	return &change{at: time.Now(), before: before, after: after, isRemoval: isRemoval, encoded: map[string][]byte{}}
}

// eventType is empty if the change does not concern a watch.
func (c *change) eventType(f filter) watch.EventType {
	switch was, is := f.matches(c.before), !c.isRemoval && f.matches(c.after); {
	case was && is:
		return watch.Modified
	case was:
		return watch.Deleted
	case is:
		return watch.Added
	}
	return ""
}

// watchBody is the body of a watch's response.
type watchBody struct {
	*request
	server *apiServer
	ctx    context.Context
	cancel context.CancelFunc
	lag    time.Duration
	// next is the index of the next change.
	next   int
	unread bytes.Buffer
}

// watch replays all changes if the request names no version.
func (s *apiServer) watch(r *request, lag time.Duration) *watchBody {
	version, _ := strconv.Atoi(r.query.Get("resourceVersion"))
	w := &watchBody{request: r, server: s, lag: lag, next: max(0, version-1)}
	w.ctx, w.cancel = context.WithCancel(r.Context())
	return w
}

func (w *watchBody) Read(p []byte) (int, error) {
	for w.unread.Len() == 0 {
		w.server.mu.Lock()
		changes, changed := w.store.changes, w.store.changed
		w.server.mu.Unlock()
		if w.next == len(changes) {
			select {
			case <-changed:
				continue
			case <-w.ctx.Done():
				return 0, io.EOF
			}
		}
		c := changes[w.next]
		w.next++
		pass(max(0, w.lag-time.Since(c.at)) + w.latency/4)
		if err := w.send(c); err != nil {
			return 0, err
		}
	}
	return w.unread.Read(p)
}

func (w *watchBody) send(c *change) (err error) {
	w.server.mu.Lock()
	defer w.server.mu.Unlock()
	eventType, media, stream := c.eventType(w.filter), w.format.MediaType, w.format.StreamSerializer
	if eventType == "" {
		return nil
	}
	if c.encoded[media] == nil {
		if c.encoded[media], err = runtime.Encode(w.format.Serializer, c.after); err != nil {
			return err
		}
	}
	return stream.Encode(&metav1.WatchEvent{Type: string(eventType), Object: runtime.RawExtension{Raw: c.encoded[media]}}, stream.NewFrameWriter(&w.unread))
}

func (w *watchBody) Close() error {
	w.cancel()
	return nil
}
