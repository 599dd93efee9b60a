// Package yamlinput keeps YAML within limits before another library expands it, and decodes configuration files.
package yamlinput

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"

	"go.yaml.in/yaml/v3"
)

// The limits of a document. They apply after its aliases are expanded.
const (
	// MaxBytes is the API server's limit for one object.
	MaxBytes = 3 << 20
	// MaxNodes exceeds the 200,000 of the largest real objects. A dense document of the same size has over a million.
	MaxNodes = 1 << 18
	// MaxDepth exceeds the 60 levels of a large CustomResourceDefinition.
	MaxDepth = 200
)

// maxTotalNodes limits the documents that a library holds at the same time.
const maxTotalNodes = 4 * MaxNodes

// The errors for a document that splitting it would cure.
var (
	ErrTooLarge     = fmt.Errorf("the document is larger than %d MiB", MaxBytes>>20)
	ErrTooManyNodes = fmt.Errorf("the document has more than %d keys, values and items", MaxNodes)
)

// Total counts the documents of several files.
type Total struct {
	Documents int
	nodes     int
}

// Check rejects a text that exceeds a limit. It leaves invalid YAML to the caller's parser.
func Check(text []byte) error { return new(Total).Add(text) }

// Add is like Check, and also limits the sum of all texts.
func (t *Total) Add(text []byte) error {
	// JSON has no aliases and is measured without nodes, so it may be larger, as an OpenAPI schema is.
	if json.Valid(text) {
		return t.add(sizeOfJSON(text))
	}
	if hasLargeDocument(text) {
		return ErrTooLarge
	}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	var document yaml.Node
	for decoder.Decode(&document) == nil {
		measured, err := sizeOfNode(&document)
		if err == nil {
			err = t.add(measured)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// separator ends a document wherever it stands, even within a scalar.
var separator = regexp.MustCompile(`\n---\s`)

// hasLargeDocument needs no parser, whose nodes take up to a hundred times the memory of the text.
func hasLargeDocument(text []byte) bool {
	for len(text) > MaxBytes {
		end := separator.FindIndex(text[:MaxBytes])
		if end == nil {
			return true
		}
		text = text[end[1]:]
	}
	return false
}

func (t *Total) add(document size) error {
	if err := document.check(); err != nil {
		return err
	}
	t.Documents++
	t.nodes += document.nodes
	if t.nodes > maxTotalNodes {
		return fmt.Errorf("the documents have more than %d keys, values and items in total", maxTotalNodes)
	}
	return nil
}

// CheckJSON rejects a JSON value that exceeds a limit.
func CheckJSON(text []byte) error { return sizeOfJSON(text).check() }

// CheckNode rejects a parsed document that exceeds a limit, such as one in which a few aliases expand to terabytes.
func CheckNode(root *yaml.Node) error {
	measured, err := sizeOfNode(root)
	if err != nil {
		return err
	}
	return measured.check()
}

// size measures a node with its aliases expanded.
type size struct{ bytes, nodes, depth int }

func (s size) check() error {
	switch {
	case s.bytes > MaxBytes:
		return fmt.Errorf("with its aliases expanded the document is larger than %d MiB", MaxBytes>>20)
	case s.nodes > MaxNodes:
		return ErrTooManyNodes
	case s.depth > MaxDepth:
		return fmt.Errorf("the document has more than %d levels of fields and items", MaxDepth)
	}
	return nil
}

func sizeOfNode(root *yaml.Node) (size, error) {
	return (&sizes{known: map[*yaml.Node]size{}}).of(root)
}

// sizeOfJSON stops as soon as a limit is exceeded. It is cheaper than building nodes.
func sizeOfJSON(text []byte) size {
	tokens := json.NewDecoder(bytes.NewReader(text))
	var total size
	for depth := 0; ; {
		token, err := tokens.Token()
		if err != nil || total.nodes > MaxNodes || total.depth > MaxDepth {
			return total
		}
		switch token {
		case json.Delim(']'), json.Delim('}'):
			depth--
			continue
		case json.Delim('['), json.Delim('{'):
			depth++
		}
		total.nodes++
		total.depth = max(total.depth, depth)
	}
}

// visiting marks an anchor that is being measured, to detect cycles.
var visiting = size{bytes: -1}

// sizes caches the sizes of anchored nodes.
type sizes struct{ known map[*yaml.Node]size }

func (s *sizes) of(n *yaml.Node) (size, error) {
	if n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	if n.Anchor != "" {
		switch known, found := s.known[n]; {
		case found && known == visiting:
			return size{}, fmt.Errorf("the anchor %q contains itself", n.Anchor)
		case found:
			return known, nil
		}
		s.known[n] = visiting
	}
	total := size{bytes: len(n.Value) + 1, nodes: 1}
	if n.Kind != yaml.ScalarNode {
		total.depth = 1
	}
	for _, child := range n.Content {
		more, err := s.of(child)
		if err != nil {
			return size{}, err
		}
		// Saturate just above the limit to avoid overflow.
		total.bytes = min(total.bytes+more.bytes, MaxBytes+1)
		total.nodes = min(total.nodes+more.nodes, MaxNodes+1)
		total.depth = max(total.depth, more.depth+1)
	}
	if n.Anchor != "" {
		s.known[n] = total
	}
	return total, nil
}
