// Command chartschema writes the chart's values.schema.json and the table of values in its
// README, from values.yaml with its comments and from schema.yaml. Run it in the repository's root.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/yaml"
)

// The table of values is between these lines of the README.
const (
	tableBegin = "<!-- values: begin -->\n"
	tableEnd   = "<!-- values: end -->\n"
)

func main() {
	if err := generate(); err != nil {
		fmt.Fprintln(os.Stderr, "generate the chart's schema and table of values:", err)
		os.Exit(1)
	}
}

func generate() error {
	constraints, err := os.ReadFile(filepath.Join("hack", "chartschema", "schema.yaml"))
	if err != nil {
		return err
	}
	chart := filepath.Join("charts", "autoscale-operator")
	values, err := os.ReadFile(filepath.Join(chart, "values.yaml"))
	if err != nil {
		return err
	}
	schema, table, err := describe(values, constraints)
	if err != nil {
		return err
	}
	readmeFile := filepath.Join(chart, "README.md")
	readme, err := os.ReadFile(readmeFile)
	if err != nil {
		return err
	}
	before, rest, found := strings.Cut(string(readme), tableBegin)
	_, after, foundEnd := strings.Cut(rest, tableEnd)
	if !found || !foundEnd {
		return fmt.Errorf("%s lacks %q or %q", readmeFile, tableBegin, tableEnd)
	}
	if err := os.WriteFile(readmeFile, []byte(before+tableBegin+table+tableEnd+after), 0o644); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(chart, "values.schema.json"), schema, 0o644)
}

// describe returns the schema with the comments of values.yaml as descriptions, and the
// table.
func describe(values, constraints []byte) (schema []byte, table string, err error) {
	var document yamlv3.Node
	if err := yamlv3.Unmarshal(values, &document); err != nil {
		return nil, "", err
	}
	var s map[string]any
	if err := yaml.UnmarshalStrict(constraints, &s); err != nil {
		return nil, "", err
	}
	closeObjects(s)
	definitions, _ := s["definitions"].(map[string]any)
	allowNulls(s, definitions, document.Content[0])
	var rows strings.Builder
	rows.WriteString("| value | default | meaning |\n|---|---|---|\n")
	if err := describeKeys(&rows, s, document.Content[0], ""); err != nil {
		return nil, "", err
	}
	schema, err = json.MarshalIndent(s, "", "  ")
	return append(schema, '\n'), rows.String(), err
}

// describeKeys adds a row for each key of a section, and for the keys below it if they have
// comments of their own.
func describeKeys(rows *strings.Builder, schema map[string]any, section *yamlv3.Node, prefix string) error {
	properties, _ := schema["properties"].(map[string]any)
	for i := 0; i < len(section.Content); i += 2 {
		key, value := section.Content[i], section.Content[i+1]
		name := prefix + key.Value
		meaning := strings.ReplaceAll(strings.TrimPrefix(key.HeadComment, "# "), "\n# ", " ")
		isSection := false
		if value.Kind == yamlv3.MappingNode {
			for j := 0; j < len(value.Content); j += 2 {
				isSection = isSection || value.Content[j].HeadComment != ""
			}
		}
		property, found := properties[key.Value].(map[string]any)
		if !found {
			return fmt.Errorf("schema.yaml lacks %s of values.yaml", name)
		}
		cell := strings.ReplaceAll(meaning, "|", `\|`)
		switch {
		case meaning == "" && !isSection:
			return fmt.Errorf("values.yaml has no comment above %s", name)
		case isSection && meaning != "":
			fmt.Fprintf(rows, "| **`%s`** | | %s |\n", name, cell)
		case !isSection:
			fmt.Fprintf(rows, "| `%s` | %s | %s |\n", name, defaultOf(value), cell)
		}
		if isSection {
			if err := describeKeys(rows, property, value, name+"."); err != nil {
				return err
			}
		}
		if meaning == "" {
			continue
		}
		// Draft 7 ignores the siblings of a $ref.
		if ref, ok := property["$ref"]; ok {
			delete(property, "$ref")
			property["allOf"] = []any{map[string]any{"$ref": ref}}
		}
		property["description"] = meaning
	}
	return nil
}

// allowNulls lets the keys of a section be null, unless they are required. Helm removes a null before it checks the
// schema only if it replaces a default, and the next upgrade with --reuse-values no longer has that default.
func allowNulls(schema, definitions map[string]any, section *yamlv3.Node) {
	properties, _ := schema["properties"].(map[string]any)
	required, _ := schema["required"].([]any)
	for i := 0; i < len(section.Content); i += 2 {
		key, value := section.Content[i].Value, section.Content[i+1]
		property, found := properties[key].(map[string]any)
		if !found {
			continue
		}
		if ref, ok := property["$ref"].(string); ok {
			property, _ = definitions[strings.TrimPrefix(ref, "#/definitions/")].(map[string]any)
		}
		if !slices.Contains(required, any(key)) {
			allowNull(property)
		}
		if value.Kind == yamlv3.MappingNode {
			allowNulls(property, definitions, value)
		}
	}
}

func allowNull(schema map[string]any) {
	switch types := schema["type"].(type) {
	case string:
		schema["type"] = []any{types, "null"}
	case []any:
		if !slices.Contains(types, "null") {
			schema["type"] = append(types, "null")
		}
	}
	if values, ok := schema["enum"].([]any); ok && !slices.Contains(values, nil) {
		schema["enum"] = append(values, nil)
	}
}

// defaultOf formats a default value for the table.
func defaultOf(value *yamlv3.Node) string {
	var v any
	err := value.Decode(&v)
	text, jsonErr := json.Marshal(v)
	switch {
	case err != nil || jsonErr != nil || len(text) > 80:
		return "see values.yaml"
	case v == nil || string(text) == `""` || string(text) == "[]" || string(text) == "{}":
		return "none"
	}
	return "`" + strings.ReplaceAll(string(text), "|", `\|`) + "`"
}

// closeObjects sets additionalProperties to false on objects that list their properties.
func closeObjects(schema any) {
	switch s := schema.(type) {
	case map[string]any:
		if _, listed := s["properties"].(map[string]any); listed && s["type"] == "object" && s["additionalProperties"] == nil {
			s["additionalProperties"] = false
		}
		for _, nested := range s {
			closeObjects(nested)
		}
	case []any:
		for _, nested := range s {
			closeObjects(nested)
		}
	}
}
