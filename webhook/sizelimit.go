package webhook

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync"

	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/webhook/internal/pause"
)

const (
	// maxBodyBytes is the limit for an AdmissionReview. A typical one has about 10 KiB.
	maxBodyBytes = 1 << 20
	// maxReviewBytes is more than an API server sends, which is two objects of up to 3 MiB.
	maxReviewBytes = 7 << 20
)

// sizeLimit denies requests above maxBodyBytes. The API server would count an HTTP error as a failure of the webhook.
type sizeLimit struct {
	// oversized is held while such a request is in memory.
	oversized sync.Mutex
}

func (l *sizeLimit) serve(w http.ResponseWriter, r *http.Request, next http.Handler) {
	var body bytes.Buffer
	_, err := body.ReadFrom(io.LimitReader(r.Body, maxBodyBytes+1))
	if err != nil {
		http.Error(w, "the request cannot be read", http.StatusBadRequest)
		return
	}
	if body.Len() > maxBodyBytes {
		l.oversized.Lock()
		defer l.oversized.Unlock()
		var review admissionv1.AdmissionReview
		_, err := body.ReadFrom(http.MaxBytesReader(w, r.Body, maxReviewBytes-maxBodyBytes))
		if err != nil || json.Unmarshal(body.Bytes(), &review) != nil || review.Request == nil {
			http.Error(w, "the request is too large, or is not an AdmissionReview", http.StatusBadRequest)
			return
		}
		if enlargesSpec(review.Request) {
			w.Header().Set("Content-Type", "application/json")
			if err := json.NewEncoder(w).Encode(denialForSize(&review, body.Len())); err != nil {
				log.FromContext(r.Context()).Error(err, "the denial of a large request cannot be sent")
			}
			return
		}
	}
	r.Body = io.NopCloser(&body)
	next.ServeHTTP(w, r)
}

// enlargesSpec is false for the updates that a large stored object still needs: a pause, a resume, an unchanged
// manifest, and making it smaller.
func enlargesSpec(req *admissionv1.AdmissionRequest) bool {
	old, object := decodeRaw(req.OldObject.Raw), decodeRaw(req.Object.Raw)
	if old == nil || object == nil {
		return true
	}
	return len(object.specJSON) > len(old.specJSON) && !pause.IsOnlyChange(old.spec, object.spec)
}

func denialForSize(review *admissionv1.AdmissionReview, size int) *admissionv1.AdmissionReview {
	req := review.Request
	status := apierrors.NewRequestEntityTooLargeError(fmt.Sprintf(
		"the request for %s %q has %d bytes, including any stored version, and the limit is %d (1 MiB); shorten its annotations or its spec",
		req.Kind.Kind, req.Name, size, maxBodyBytes)).Status()
	return &admissionv1.AdmissionReview{TypeMeta: review.TypeMeta, Response: &admissionv1.AdmissionResponse{UID: req.UID, Result: &status}}
}
