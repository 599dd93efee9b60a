package prometheus

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	apiv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"
)

// result is what one expression returned: points, or the reason why there are none. It
// never changes.
type result struct {
	endpoint string
	arrived  time.Time
	took     time.Duration

	// reason is empty where there is a result. The message then is a warning that data is
	// missing in it.
	reason, message string
	// detail is the server's own text, which only the operator's log may have.
	detail string

	// retryAfter is how long the server has asked not to be queried.
	retryAfter time.Duration

	// clockOffset is how far the server's clock is ahead, 0 where it is right.
	clockOffset time.Duration

	// count is the number of series.
	count int
	// targets has a point for each target. truncated: some were left out.
	targets   map[target]point
	truncated bool
	// pods takes the place of targets in the result of a per-pod query.
	pods *podResult
}

// target is the workload that a series is for, empty in a result for one target.
type target struct{ namespace, name string }

func (t target) String() string {
	if t == (target{}) {
		return ""
	}
	return t.namespace + "/" + t.name
}

// point is one series' sample, with the server's time.
type point struct {
	value float64
	at    time.Time
	kind  pointKind
	// lag is how much older than at the data of a pod is.
	lag time.Duration
	// values are those of a subquery.
	values []model.SamplePair
}

type pointKind uint8

const (
	_ pointKind = iota // a number
	// histogram is a native histogram, which is no number.
	histogram
	// duplicate stands for several series of one target.
	duplicate
)

// envelope is a response of the API. Results are decoded by hand: a decoder that fills Go
// structs leaves missing and null fields 0, and 0 is a load.
type envelope struct {
	Status    string          `json:"status"`
	ErrorType apiv1.ErrorType `json:"errorType"`
	Warnings  []string        `json:"warnings"`
	// IsPartial is how VictoriaMetrics marks an incomplete result.
	IsPartial bool `json:"isPartial"`
	Data      struct {
		ResultType string          `json:"resultType"`
		Result     json.RawMessage `json:"result"`
	} `json:"data"`
}

// series is one element of a vector.
type series struct {
	Metric    map[string]string  `json:"metric"`
	Value     json.RawMessage    `json:"value"`
	Values    []model.SamplePair `json:"values"`
	Histogram json.RawMessage    `json:"histogram"`
}

// decode reads a response. It never panics, and its cost is bounded by the body's size.
func decode(code int, body []byte, q *Query, subscribed func(target) bool) (*result, error) {
	var e envelope
	err := json.Unmarshal(body, &e)
	switch {
	case code/100 != 2, err == nil && e.Status == "error":
		return nil, statusError(code, e.ErrorType, explanation(body))
	case err != nil:
		return nil, malformed("the response is not the JSON of the Prometheus API")
	case e.Status != "success":
		return nil, malformed("the response has no status of the Prometheus API")
	}
	r := &result{}
	if e.Warnings = slices.DeleteFunc(e.Warnings, IsRemark); len(e.Warnings) > 0 {
		// Servers send warnings in no fixed order, and the message must be stable.
		r.message, r.detail = problemKind(slices.Min(e.Warnings)), detail(strings.Join(e.Warnings, "\n"))
	} else if e.IsPartial {
		r.message = "the response is partial"
	}
	switch kind := e.Data.ResultType; {
	case kind == model.ValVector.String() && !q.IsPast(), kind == model.ValMatrix.String() && q.IsPast():
		err = r.readVector(e.Data.Result, q, subscribed)
		return r, err
	case kind == model.ValScalar.String() && q.Series.single() && !q.isPerPod():
		p, err := readPoint(e.Data.Result)
		r.targets = map[target]point{{}: p}
		return r, err
	case kind == "":
		return nil, malformed("the response has no result type")
	}
	return nil, &queryError{reason: ReasonUnexpectedResultType, message: fmt.Sprintf("the result type is %.20q; the query must return an instant vector", e.Data.ResultType)}
}

// readVector reads one series after the other, so that of a large result only the points are kept.
func (r *result) readVector(raw json.RawMessage, q *Query, subscribed func(target) bool) error {
	list := json.NewDecoder(bytes.NewReader(raw))
	// A null is not the empty vector of a server that found nothing.
	if opening, err := list.Token(); err != nil || opening != json.Delim('[') {
		return malformed("the response does not contain a vector")
	}
	r.targets = map[target]point{}
	for ; list.More(); r.count++ {
		var s series
		if err := list.Decode(&s); err != nil {
			return malformed("the result is not a vector")
		}
		p, err := s.point()
		if err != nil {
			return err
		}
		if q.isPerPod() {
			p.lag = s.lag(p.at)
		}
		t, named := s.target(q)
		_, known := r.targets[t]
		switch {
		case !named:
		case known:
			r.targets[t] = point{kind: duplicate}
		case !q.isPerPod() && len(r.targets) >= cmp.Or(q.MaxSeries, DefaultMaxSeries) && !subscribed(t):
			r.truncated = true // one workload with many series cannot displace others
		default:
			r.targets[t] = p
		}
	}
	return nil
}

// target returns what a series is for. named is false if it lacks the labels that say so.
func (s *series) target(q *Query) (t target, named bool) {
	switch {
	case q.isPerPod():
		t = target{name: s.Metric[q.PodLabel]}
		return t, t.name != ""
	case q.Series.single():
		return target{}, true
	}
	t = target{s.Metric[q.Series.Namespace], s.Metric[q.Series.Target]}
	return t, t.namespace != "" && t.name != ""
}

func (s *series) point() (point, error) {
	// The float value of a native histogram reads 0, so it is never looked at.
	if !isAbsent(s.Histogram) {
		return point{kind: histogram}, nil
	}
	if s.Values != nil {
		return point{values: s.Values}, nil
	}
	return readPoint(s.Value)
}

// readPoint accepts [number, string]. Go decodes a shorter array, or a null in it, without
// an error and leaves the value 0.
func readPoint(raw json.RawMessage) (point, error) {
	var parts []json.RawMessage
	var text string
	if err := json.Unmarshal(raw, &parts); err != nil || len(parts) != 2 ||
		isAbsent(parts[0]) || isAbsent(parts[1]) || json.Unmarshal(parts[1], &text) != nil {
		return point{}, malformed("the sample is not a time and a value")
	}
	var at model.Time
	if err := at.UnmarshalJSON(parts[0]); err != nil {
		return point{}, malformed("the sample's time cannot be decoded")
	}
	value, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return point{}, malformed("the sample's value cannot be decoded as a number")
	}
	return point{value: value, at: at.Time()}, nil
}

func isAbsent(raw json.RawMessage) bool { return len(raw) == 0 || string(raw) == "null" }
