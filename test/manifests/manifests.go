// Package manifests is a corpus of objects that the operator must accept or reject.
// Each file is one case. Its leading comment explains the case and lists the expectations:
//
//	# given: deployment, profile         files in given/ to create first
//	# as: operator                       the sender; defaults to an administrator
//	# expect: spec.maxReplicas: message  a cause of the rejection; one line each
//	# refused: message                   the full message of a rejection without causes
//	# warn: message                      an admission warning
//
// In a message, … matches any text. The last document in a file is the object under test,
// and earlier documents are created first. Both the API server with the operator's webhooks
// and the CLI are tested against the corpus.
package manifests

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

//go:embed valid invalid given
var files embed.FS

// Namespace is used by all manifests. To isolate a case, replace it in Raw and in the expectations.
const Namespace = "production"

// Case is one file.
type Case struct {
	// Name of the file without its extension, such as "invalid/min-replicas-of-zero".
	Name string
	// Valid is true if the object must be accepted.
	Valid bool
	// Given lists the objects to create first, in order.
	Given []Document
	// Object is the object under test.
	Object Document
	// AsOperator sends the object as the operator instead of an administrator.
	AsOperator bool
	// Causes lists every expected cause of the rejection, in any order.
	Causes []Cause
	// Refused is the full message of a rejection without causes.
	Refused Text
	// Warnings lists every expected admission warning.
	Warnings []Text
}

// Document is one YAML document.
type Document struct {
	// Raw is the original text.
	Raw []byte
	// Object is the decoded document. Duplicate keys are not reported.
	Object *unstructured.Unstructured
}

// Cause is one reason for a rejection.
type Cause struct {
	// Field is the path of the field, as in spec.metrics[0].name.
	Field string
	// Message is the expected text.
	Message Text
}

// Text is an expected message in which … matches any text.
type Text string

// Matches reports whether the whole message matches.
func (t Text) Matches(message string) bool {
	parts := strings.Split(string(t), "…")
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return regexp.MustCompile("^(?s:" + strings.Join(parts, ".*") + ")$").MatchString(message)
}

// Load reads the corpus. The error lists every malformed case, such as an invalid manifest without
// expectations.
func Load() ([]Case, error) {
	var cases []Case
	var errs []error
	for _, folder := range []string{"invalid", "valid"} {
		entries, err := files.ReadDir(folder)
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			c, err := read(folder, entry.Name())
			if err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", path.Join(folder, entry.Name()), err))
				continue
			}
			cases = append(cases, *c)
		}
	}
	return cases, errors.Join(errs...)
}

func read(folder, name string) (*Case, error) {
	base, isYAML := strings.CutSuffix(name, ".yaml")
	if !isYAML {
		return nil, errors.New("is not a .yaml file")
	}
	data, err := files.ReadFile(path.Join(folder, name))
	if err != nil {
		return nil, err
	}
	return parse(folder, base, data)
}

func parse(folder, base string, data []byte) (*Case, error) {
	c := &Case{Name: folder + "/" + base, Valid: folder == "valid"}
	if err := c.readComment(data); err != nil {
		return nil, err
	}
	documents, err := split(data)
	if err != nil {
		return nil, err
	}
	if len(documents) == 0 {
		return nil, errors.New("has no object")
	}
	c.Given = append(c.Given, documents[:len(documents)-1]...)
	c.Object = documents[len(documents)-1]
	if err := c.validate(); err != nil {
		return nil, err
	}
	return c, nil
}

// validate rejects missing or contradictory expectations.
func (c *Case) validate() error {
	expected := len(c.Causes)
	if c.Refused != "" {
		expected++
	}
	switch {
	case c.Valid && expected > 0:
		return errors.New("is valid and expects a refusal")
	case !c.Valid && expected == 0:
		return errors.New("is invalid and expects nothing; add # expect: field: message")
	case !c.Valid && len(c.Warnings) > 0:
		return errors.New("is invalid and expects a warning")
	case c.Refused != "" && len(c.Causes) > 0:
		return errors.New("expects both causes and a rejection without causes")
	}
	return nil
}

// directive matches a machine-readable comment line. Unknown directives are treated as typos.
var directive = regexp.MustCompile(`^# ?([a-z-]+): ?(.*)$`)

func (c *Case) readComment(data []byte) error {
	for line := range strings.Lines(string(data)) {
		line = strings.TrimSuffix(line, "\n")
		if !strings.HasPrefix(line, "#") {
			return nil
		}
		found := directive.FindStringSubmatch(line)
		if found == nil {
			continue
		}
		if err := c.applyDirective(found[1], found[2]); err != nil {
			return fmt.Errorf("%q: %w", line, err)
		}
	}
	return nil
}

func (c *Case) applyDirective(word, text string) error {
	if text == "" {
		return errors.New("says nothing")
	}
	switch word {
	case "given":
		return c.addGiven(strings.Split(text, ", "))
	case "as":
		c.AsOperator = true
		if text != "operator" {
			return errors.New("only the operator can be set as the sender")
		}
	case "expect":
		field, message, found := strings.Cut(text, ": ")
		if !found {
			return errors.New("write field: message")
		}
		c.Causes = append(c.Causes, Cause{Field: field, Message: Text(message)})
	case "refused":
		c.Refused = Text(text)
	case "warn":
		c.Warnings = append(c.Warnings, Text(text))
	default:
		return errors.New("is no directive; given, as, expect, refused and warn are")
	}
	return nil
}

// addGiven loads files from given/.
func (c *Case) addGiven(names []string) error {
	for _, name := range names {
		data, err := files.ReadFile(path.Join("given", name+".yaml"))
		if err != nil {
			return err
		}
		documents, err := split(data)
		if err != nil {
			return err
		}
		c.Given = append(c.Given, documents...)
	}
	return nil
}

var separator = regexp.MustCompile(`(?m)^---$`)

func split(data []byte) ([]Document, error) {
	var documents []Document
	for _, raw := range separator.Split(string(data), -1) {
		d := Document{Raw: []byte(raw), Object: &unstructured.Unstructured{}}
		if err := yaml.Unmarshal(d.Raw, &d.Object.Object); err != nil {
			return nil, err
		}
		if len(bytes.TrimSpace(d.Raw)) == 0 || d.Object.Object == nil {
			continue // empty or only comments
		}
		if d.Object.GetKind() == "" || d.Object.GetAPIVersion() == "" {
			return nil, errors.New("a document has no apiVersion or kind")
		}
		documents = append(documents, d)
	}
	return documents, nil
}
