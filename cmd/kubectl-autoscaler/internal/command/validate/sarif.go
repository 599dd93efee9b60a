package validate

import (
	"io"
	"maps"
	"net/url"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// The parts of SARIF 2.1.0 that are used.
type (
	sarifLog struct {
		Schema  string     `json:"$schema"`
		Version string     `json:"version"`
		Runs    []sarifRun `json:"runs"`
	}
	sarifRun struct {
		Tool        sarifTool         `json:"tool"`
		Results     []sarifResult     `json:"results"`
		Invocations []sarifInvocation `json:"invocations"`
	}
	sarifInvocation struct {
		ExecutionSuccessful bool                `json:"executionSuccessful"`
		Notifications       []sarifNotification `json:"toolExecutionNotifications"`
	}
	sarifNotification struct {
		Level   check.Level `json:"level"`
		Message sarifText   `json:"message"`
	}
	sarifTool struct {
		Driver sarifDriver `json:"driver"`
	}
	sarifDriver struct {
		Name  string      `json:"name"`
		Rules []sarifRule `json:"rules"`
	}
	sarifRule struct {
		ID               string    `json:"id"`
		ShortDescription sarifText `json:"shortDescription"`
	}
	sarifText struct {
		Text string `json:"text"`
	}
	sarifResult struct {
		RuleID           string          `json:"ruleId"`
		Level            string          `json:"level"`
		Message          sarifText       `json:"message"`
		Locations        []sarifLocation `json:"locations"`
		RelatedLocations []sarifLocation `json:"relatedLocations,omitempty"`
		Properties       sarifProperties `json:"properties,omitzero"`
	}
	sarifProperties struct {
		Check lint.Check `json:"check"`
	}
	sarifLocation struct {
		PhysicalLocation sarifPhysical `json:"physicalLocation"`
	}
	sarifPhysical struct {
		ArtifactLocation sarifArtifact `json:"artifactLocation"`
		Region           *sarifRegion  `json:"region,omitempty"`
	}
	sarifArtifact struct {
		URI string `json:"uri"`
	}
	sarifRegion struct {
		StartLine   int `json:"startLine"`
		StartColumn int `json:"startColumn,omitempty"`
	}
)

var linkEscaper = strings.NewReplacer(`\`, `\\`, "[", `\[`, "]", `\]`)

// plainText keeps a name such as [text](target) from becoming a link. Other brackets are text already.
func plainText(text string) sarifText {
	if strings.Contains(text, "](") {
		text = linkEscaper.Replace(text)
	}
	return sarifText{text}
}

// invocation says what was not checked. As results, those would be alerts that no change can close.
func (o *options) invocation(r *check.Report) sarifInvocation {
	var all []sarifNotification
	for _, g := range gapsOf(r) {
		all = append(all, sarifNotification{check.LevelWarning, plainText(g.String())})
	}
	return sarifInvocation{ExecutionSuccessful: true, Notifications: append(all, sarifNotification{check.LevelNote, plainText(summary(r, o.shown(r)))})}
}

func (o *options) writeSARIF(out io.Writer, r *check.Report) error {
	run := sarifRun{Tool: sarifTool{sarifDriver{Name: "kubectl-autoscaler"}}, Results: []sarifResult{}, Invocations: []sarifInvocation{o.invocation(r)}}
	for _, rule := range slices.Sorted(maps.Keys(check.RuleDescriptions)) {
		run.Tool.Driver.Rules = append(run.Tool.Driver.Rules, sarifRule{string(rule), sarifText{check.RuleDescriptions[rule]}})
	}
	roots := checkouts{}
	for _, f := range o.shown(r) {
		text := f.Description() + checkSuffix(&f)
		if f.Object != "" {
			text = f.Object + ": " + text
		}
		result := sarifResult{RuleID: string(f.Rule), Level: string(f.Level), Message: plainText(text), Locations: []sarifLocation{roots.sarifLocation(f.Position)}}
		result.Properties.Check = f.Check
		if f.See != nil {
			result.RelatedLocations = []sarifLocation{roots.sarifLocation(*f.See)}
		}
		run.Results = append(run.Results, result)
	}
	return writeIndented(out, sarifLog{
		Schema: "https://json.schemastore.org/sarif-2.1.0.json", Version: "2.1.0", Runs: []sarifRun{run},
	})
}

func (c checkouts) sarifLocation(p manifest.Position) sarifLocation {
	l := sarifLocation{sarifPhysical{ArtifactLocation: sarifArtifact{(&url.URL{Path: c.relative(p.File)}).String()}}}
	if p.Line > 0 {
		l.PhysicalLocation.Region = &sarifRegion{p.Line, p.Column}
	}
	return l
}
