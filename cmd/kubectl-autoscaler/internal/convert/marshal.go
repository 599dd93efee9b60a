package convert

import (
	"encoding/json"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"
)

// DocumentSeparator stands between two manifests.
const DocumentSeparator = "---\n"

// Manifests returns the draft as YAML documents, its profiles first.
func (d *Draft) Manifests() ([]string, error) {
	var documents []string
	for _, p := range d.Profiles {
		text, err := Marshal(p)
		if err != nil {
			return nil, err
		}
		documents = append(documents, text)
	}
	text, err := Marshal(d.AutoScaler)
	return append(documents, d.resourceComment()+d.reviewComments()+text), err
}

// reviewComments repeats the notes that change behavior, so that the reviewer of the manifest sees them.
func (d *Draft) reviewComments() string {
	const width = 110
	var comments strings.Builder
	for _, n := range d.Notes {
		if n.Kind != NeedsReview {
			continue
		}
		text := n.Text
		if sources := d.SourcesOf(n); len(sources) < 1+len(d.Copies) {
			text = "For " + strings.Join(sources, " and ") + ": " + text
		}
		line := "# Review:"
		for word := range strings.SplitSeq(text, " ") {
			if len(line)+len(word) >= width {
				comments.WriteString(line + "\n")
				line = "#  "
			}
			line += " " + word
		}
		comments.WriteString(line + "\n")
	}
	return comments.String()
}

// Marshal returns an object as a YAML manifest, without its status.
func Marshal(object runtime.Object) (string, error) {
	data, err := json.Marshal(object)
	if err != nil {
		return "", err
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(data, &fields); err != nil {
		return "", err
	}
	delete(fields, "status")
	text, err := yaml.Marshal(fields)
	return string(text), err
}
