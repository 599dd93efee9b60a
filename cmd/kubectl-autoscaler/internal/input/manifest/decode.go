package manifest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"weak"

	yamlnode "go.yaml.in/yaml/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kjson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
)

// decode adds the objects of one document. Values come from kubectl's YAML library. The node parser only
// supplies positions, because it reads values such as yes and 017 differently.
func (s *Source) decode(set *Set, file string, c chunk) {
	if values, isJSON := jsonValues(c); isJSON {
		for _, v := range values {
			if set.skipFile {
				return
			}
			v.from.file = file
			if err := yamlinput.CheckJSON(v.text); err != nil {
				set.addOversized(Position{File: file, Line: v.from.line + 1, Column: v.from.column + 1}, err)
				continue
			}
			// JSON allows tabs as whitespace, but YAML does not.
			text := &sourceText{offset: v.from, yaml: bytes.ReplaceAll(v.text, []byte("\t"), []byte(" ")), json: v.text}
			s.addJSON(set, text, text.nodes())
		}
		return
	}
	from := offset{file: file, line: c.line - 1}
	root, err := parse(c.text)
	switch {
	case errors.Is(err, io.EOF): // nothing, or comments only
		return
	case err != nil:
		set.addError(from.syntaxError(err, c.text))
		return
	}
	if err := yamlinput.CheckNode(root); err != nil {
		set.addOversized(from.position(root), err)
		return
	}
	if key := nonScalarKey(root); key != nil {
		set.addError(from.position(key), "invalid YAML for Kubernetes: keys must be strings; render templates first")
		return
	}
	text, err := yaml.YAMLToJSON(c.text)
	if err != nil {
		set.addError(from.syntaxError(err, c.text))
		return
	}
	s.addJSON(set, &sourceText{offset: from, yaml: bytes.Clone(c.text), json: text, root: weak.Make(root)}, root)
}

// parse returns the root node, or io.EOF for an empty document.
func parse(text []byte) (*yamlnode.Node, error) {
	var document, more yamlnode.Node
	decoder := yamlnode.NewDecoder(bytes.NewReader(text))
	if err := decoder.Decode(&document); err != nil {
		return nil, err
	}
	switch err := decoder.Decode(&more); {
	case err == nil:
		return nil, fmt.Errorf("line %d: another document begins; separate documents with a line of ---", more.Line)
	case !errors.Is(err, io.EOF):
		return nil, err
	}
	return document.Content[0], nil
}

// yamlErrorPattern matches errors of the YAML packages. The line is relative to the document.
var yamlErrorPattern = regexp.MustCompile(`(?s)^(?:yaml: )?(?:unmarshal errors:\s*)?line (\d+): (.*)$`)

func (o offset) syntaxError(err error, text []byte) (Position, string) {
	at, message := Position{File: o.file, Line: o.line + 1, Column: 1}, strings.TrimPrefix(err.Error(), "yaml: ")
	if m := yamlErrorPattern.FindStringSubmatch(err.Error()); m != nil {
		line, err := strconv.Atoi(m[1])
		if err == nil {
			at.Line, message = o.line+line, m[2]
		}
	}
	message = "invalid YAML: " + strings.Join(strings.Fields(message), " ")
	if tab := firstTabbedLine(text); tab > 0 {
		message += fmt.Sprintf("; line %d is indented by a tab, but YAML requires spaces", o.line+tab)
	}
	return at, message
}

// firstTabbedLine returns the first line that is indented by a tab, or 0.
func firstTabbedLine(text []byte) int {
	number := 0
	for line := range bytes.Lines(text) {
		number++
		if bytes.HasPrefix(bytes.TrimLeft(line, " "), []byte("\t")) {
			return number
		}
	}
	return 0
}

type jsonValue struct {
	text []byte
	from offset
}

// jsonValues splits a stream of JSON values, such as the output of jq -c.
func jsonValues(c chunk) (values []jsonValue, isJSON bool) {
	if !bytes.HasPrefix(bytes.TrimSpace(c.text), []byte("{")) {
		return nil, false
	}
	decoder := json.NewDecoder(bytes.NewReader(c.text))
	from, counted := offset{line: c.line - 1}, 0
	for {
		var raw json.RawMessage
		err := decoder.Decode(&raw)
		switch {
		case errors.Is(err, io.EOF):
			return values, true
		case err != nil:
			return nil, false
		}
		begin := int(decoder.InputOffset()) - len(raw)
		between := c.text[counted:begin]
		counted = begin
		from.line += bytes.Count(between, []byte("\n"))
		from.column += len(between)
		if last := bytes.LastIndexByte(between, '\n'); last >= 0 {
			from.column = len(between) - 1 - last
		}
		values = append(values, jsonValue{text: raw, from: from})
	}
}

// addJSON adds an object or the items of a list. root supplies positions and may be nil.
func (s *Source) addJSON(set *Set, text *sourceText, root *yamlnode.Node) {
	at := Position{File: text.file, Line: text.line + 1, Column: text.column + 1}
	if root != nil {
		at = text.position(root)
	}
	var value any
	if err := kjson.Unmarshal(text.json, &value); err != nil {
		set.addError(at, "this cannot be decoded: "+err.Error())
		return
	}
	if value != nil {
		s.add(set, value, root, &Document{Position: at, Folder: set.folder, text: text})
	}
}

func (s *Source) add(set *Set, value any, root *yamlnode.Node, d *Document) {
	object, _ := value.(map[string]any)
	kind, _ := object["kind"].(string)
	apiVersion, _ := object["apiVersion"].(string)
	items, hasItems := object["items"].([]any)
	switch {
	case object == nil:
		s.addNonObject(set, d.Position, apiVersion, kind, "expected a map with apiVersion and kind")
		return
	case kind == "" || apiVersion == "":
		s.addNonObject(set, d.Position, apiVersion, kind, "it has no "+firstOf(apiVersion, "apiVersion", "kind")+", or it is not a string")
		return
	}
	set.objects++
	switch {
	case hasItems && strings.HasSuffix(kind, "List"):
		s.addItems(set, items, itemsOf(root), d, metav1.TypeMeta{APIVersion: apiVersion, Kind: kind})
	case s.admit(set, d.Position, apiVersion, kind):
		d.Object = &unstructured.Unstructured{}
		d.Object.SetAPIVersion(apiVersion)
		d.Object.SetKind(kind)
		d.Duplicates = d.findDuplicates(root)
		set.Documents = append(set.Documents, d)
	}
}

func (s *Source) addItems(set *Set, items []any, nodes []*yamlnode.Node, parent *Document, list metav1.TypeMeta) {
	for i, item := range items {
		if set.skipFile {
			return
		}
		// Items of typed lists have no kind. Infer it, as kubectl does.
		if fields, ok := item.(map[string]any); ok && list.Kind != "List" && fields["kind"] == nil && fields["apiVersion"] == nil {
			fields["kind"], fields["apiVersion"] = strings.TrimSuffix(list.Kind, "List"), list.APIVersion
		}
		var node *yamlnode.Node
		d := *parent
		d.items = append(slices.Clone(parent.items), i)
		if i < len(nodes) {
			node = nodes[i]
			d.Position = d.text.position(node)
		}
		s.add(set, item, node, &d)
	}
}

// addNonObject reports a document that is valid YAML, unless it is a file such as Helm values that may be skipped.
func (s *Source) addNonObject(set *Set, at Position, apiVersion, kind, why string) {
	if set.forgives == nil || s.Ours(apiVersion, kind) {
		set.add(ReadError{Position: at, Message: "not a Kubernetes object: " + why, IsNotAnObject: true})
	}
}

// firstOf returns first if value is empty, and second otherwise.
func firstOf(value, first, second string) string {
	if value == "" {
		return first
	}
	return second
}
