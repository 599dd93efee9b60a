package report

import (
	"bufio"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
)

type csvWriter struct {
	csv    *csv.Writer
	opts   *Options
	record []string
}

// NewCSV returns a Writer that prints one CSV line per decision.
func NewCSV(w io.Writer, s *Options) Writer {
	c := &csvWriter{csv: csv.NewWriter(w), opts: s}
	header := []string{"time", "autoscaler", "seconds", "before", "replicas", "ready", "recommended", "desired", "needed", "underProvisionedSeconds", "loadUnknownSeconds", "min", "max", "rule", "schedules"}
	for _, m := range s.Metrics {
		header = append(header, m.Name, m.Name+":invalid")
		if m.Clearance > 0 {
			header = append(header, m.Name+":arrivals")
		}
	}
	_ = c.csv.Write(header) // the next write returns any error again
	return c
}

// Moment implements Writer.
func (c *csvWriter) Moment(*simulate.Moment) {}

// Step writes a line.
func (c *csvWriter) Step(s *simulate.Step) error {
	needed := ""
	if s.Known {
		needed = count(s.Needed)
	}
	c.record = append(c.record[:0], timestamp(s.At), c.opts.Keys[s.Of], formatFloat(s.For.Seconds()),
		count(s.Before), count(s.Replicas), count(s.Ready), recommended(s), count(s.Desired), needed,
		formatFloat(s.Under.Seconds()), formatFloat(s.Unknown.Seconds()), count(s.Min), count(s.Max), s.Rule, strings.Join(s.Schedules, " "))
	for i := range s.Load {
		l, text, invalid := &s.Load[i], "", ""
		if !l.Absent {
			text = formatFloat(l.Value)
		}
		if i < len(s.Invalid) {
			invalid = s.Invalid[i]
		}
		c.record = append(c.record, text, invalid)
		if c.opts.Metrics[i].Clearance > 0 {
			c.record = append(c.record, formatFloat(l.Arrivals))
		}
	}
	return c.csv.Write(c.record)
}

// Close flushes the output.
func (c *csvWriter) Close([]simulate.Summary) error {
	c.csv.Flush()
	return c.csv.Error()
}

func count(n int32) string { return strconv.Itoa(int(n)) }

// formatFloat uses an exponent only for very large or small numbers, like encoding/json.
func formatFloat(v float64) string {
	if abs := math.Abs(v); abs >= 1e21 || abs < 1e-6 && abs > 0 {
		return strconv.FormatFloat(v, 'e', -1, 64)
	}
	return strconv.FormatFloat(v, 'f', -1, 64)
}

func recommended(s *simulate.Step) string {
	if s.NoUsableMetric {
		return ""
	}
	return count(s.Recommended)
}

func finite(v float64) *float64 {
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return nil
	}
	return &v
}

type jsonWriter struct {
	w       *bufio.Writer
	opts    *Options
	started bool
}

// NewJSON returns a Writer that prints one JSON object per decision, and then the summaries and the verdict.
func NewJSON(w io.Writer, s *Options) Writer { return &jsonWriter{w: bufio.NewWriter(w), opts: s} }

type jsonStep struct {
	Autoscaler  string              `json:"autoscaler"`
	Time        time.Time           `json:"time"`
	Seconds     float64             `json:"seconds"`
	Before      int32               `json:"before"`
	Replicas    int32               `json:"replicas"`
	Ready       int32               `json:"ready"`
	Recommended *int32              `json:"recommended"`
	Desired     int32               `json:"desired"`
	Needed      *int32              `json:"needed"`
	Under       float64             `json:"underProvisionedSeconds"`
	Unknown     float64             `json:"loadUnknownSeconds"`
	Min         int32               `json:"min"`
	Max         int32               `json:"max"`
	Rule        string              `json:"rule,omitempty"`
	Schedules   []string            `json:"schedules,omitempty"`
	Load        map[string]*float64 `json:"load"`
	Arrivals    map[string]*float64 `json:"arrivals,omitempty"`
	Invalid     map[string]string   `json:"invalid,omitempty"`
}

// Moment implements Writer.
func (d *jsonWriter) Moment(*simulate.Moment) {}

// Step writes a step of the document.
func (d *jsonWriter) Step(s *simulate.Step) error {
	p := jsonStep{
		Autoscaler: d.opts.Keys[s.Of], Time: s.At.UTC(), Seconds: s.For.Seconds(),
		Before: s.Before, Replicas: s.Replicas, Ready: s.Ready, Desired: s.Desired,
		Under: s.Under.Seconds(), Unknown: s.Unknown.Seconds(),
		Min: s.Min, Max: s.Max, Rule: s.Rule, Schedules: s.Schedules, Load: make(map[string]*float64, len(s.Load)),
	}
	if !s.NoUsableMetric {
		p.Recommended = new(s.Recommended)
	}
	if s.Known {
		p.Needed = new(s.Needed)
	}
	for i, l := range s.Load {
		m := &d.opts.Metrics[i]
		p.Load[m.Name] = nil
		if !l.Absent {
			p.Load[m.Name] = finite(l.Value)
		}
		if m.Clearance > 0 {
			if p.Arrivals == nil {
				p.Arrivals = map[string]*float64{}
			}
			p.Arrivals[m.Name] = finite(l.Arrivals)
		}
		if i < len(s.Invalid) && s.Invalid[i] != "" {
			if p.Invalid == nil {
				p.Invalid = map[string]string{}
			}
			p.Invalid[m.Name] = s.Invalid[i]
		}
	}
	line, err := json.Marshal(&p)
	if err != nil {
		return err
	}
	separator := ",\n"
	if !d.started {
		d.started, separator = true, "{\"polls\":[\n"
	}
	_, _ = d.w.WriteString(separator) // the next write returns any error again
	_, err = d.w.Write(line)
	return err
}

type jsonSummary struct {
	Autoscaler       string             `json:"autoscaler"`
	PlayedSeconds    float64            `json:"playedSeconds"`
	ReplicaHours     float64            `json:"replicaHours"`
	NeededHours      float64            `json:"neededReplicaHours"`
	ExcessHours      float64            `json:"excessReplicaHours"`
	MissingHours     float64            `json:"missingReplicaHours"`
	Mean             float64            `json:"meanReplicas"`
	Lowest           int32              `json:"lowestReplicas"`
	Highest          int32              `json:"highestReplicas"`
	UnderSeconds     float64            `json:"underProvisionedSeconds"`
	Worst            *shortfall         `json:"worstShortfall"`
	UnknownSeconds   float64            `json:"loadUnknownSeconds"`
	Ups              int                `json:"ups"`
	Downs            int                `json:"downs"`
	Flaps            int                `json:"flaps"`
	LimitedBySeconds map[string]float64 `json:"limitedBySeconds"`
}

type shortfall struct {
	Time    time.Time `json:"time"`
	Needed  int32     `json:"needed"`
	Ready   int32     `json:"ready"`
	Missing int32     `json:"missing"`
}

// Close writes the summaries, and ends the document.
func (d *jsonWriter) Close(summaries []simulate.Summary) error {
	hour := time.Hour.Seconds()
	totals := make([]jsonSummary, len(summaries))
	for i := range summaries {
		s := &summaries[i]
		totals[i] = jsonSummary{
			Autoscaler: d.opts.Keys[i], PlayedSeconds: s.Played.Seconds(), ReplicaHours: s.ReplicaHours(),
			NeededHours: s.NeededSeconds / hour, ExcessHours: s.ExcessSeconds / hour, MissingHours: s.MissingSeconds / hour,
			Mean: s.Mean(), Lowest: s.Lowest, Highest: s.Highest, UnderSeconds: s.Under.Seconds(), UnknownSeconds: s.Unknown.Seconds(),
			Ups: s.Ups, Downs: s.Downs, Flaps: s.Flaps, LimitedBySeconds: map[string]float64{},
		}
		if missing := s.Worst.Missing(); missing > 0 {
			totals[i].Worst = &shortfall{Time: s.Worst.At.UTC(), Needed: s.Worst.Needed, Ready: s.Worst.Ready, Missing: missing}
		}
		for rule, limited := range s.Limited {
			totals[i].LimitedBySeconds[rule] = limited.Seconds()
		}
	}
	if !d.started {
		_, _ = d.w.WriteString("{\"polls\":[") // as above
	}
	_, _ = d.w.WriteString("\n],\n\"summaries\":")
	text, err := json.Marshal(totals)
	if err != nil {
		return err
	}
	sentence, err := json.Marshal(headline(d.opts, summaries))
	if err != nil {
		return err
	}
	fmt.Fprintf(d.w, "%s,\n\"verdict\":%s}\n", text, sentence) // Flush returns any error again
	return d.w.Flush()
}
