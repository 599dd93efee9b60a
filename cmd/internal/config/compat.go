package config

import (
	"fmt"
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// renamedKeys are the snake_case keys of the first release, by the path of their section. Each has a
// camelCase successor.
var renamedKeys = map[string][]string{
	"limits":      {"max_replicas"},
	"claims":      {"require_permission"},
	"rules[]":     {"message_expression"},
	"endpoints[]": {"max_response_bytes", "max_concurrent_queries"},
	"defaults":    {"poll_interval_seconds", "claim_policy"},
	"defaults.behavior": {
		"scale_up_max_step", "scale_up_rate", "scale_up_stabilization_seconds", "scale_down_max_step",
		"scale_down_stabilization_seconds", "scale_down_min_interval_seconds", "tolerance_up", "tolerance_down",
	},
	"defaults.behavior.scaleUpRate": {"max_replicas", "period_seconds"},
}

// ignoredKeys have no successor in the configuration. The values say what to do instead.
var ignoredKeys = map[string]string{
	"defaults.max_age_seconds":           "set maxAgeSeconds on each metric",
	"endpoints[].max_queries_per_minute": "use maxConcurrentQueries",
}

// migrate rewrites the deprecated keys of a configuration file, and returns a warning for each. Without
// warnings the file is unchanged.
func migrate(data []byte) (migrated []byte, warnings []string, err error) {
	var document yamlv3.Node
	if yamlv3.Unmarshal(data, &document) != nil || len(document.Content) == 0 {
		return data, nil, nil //nolint:nilerr // the caller's decoder reports syntax errors
	}
	if warnings = migrateNode(document.Content[0], ""); len(warnings) == 0 {
		return data, nil, nil
	}
	migrated, err = yamlv3.Marshal(&document)
	slices.Sort(warnings)
	return migrated, slices.Compact(warnings), err
}

func migrateNode(node *yamlv3.Node, path string) (warnings []string) {
	if node.Kind == yamlv3.SequenceNode {
		for _, item := range node.Content {
			warnings = append(warnings, migrateNode(item, path+"[]")...)
		}
	}
	if node.Kind != yamlv3.MappingNode {
		return warnings
	}
	child := func(key string) string { return strings.TrimPrefix(path+"."+key, ".") }
	var kept []*yamlv3.Node
	for entry := range slices.Chunk(node.Content, 2) {
		key, value := entry[0], entry[1]
		if advice, ignored := ignoredKeys[child(key.Value)]; ignored {
			warnings = append(warnings, fmt.Sprintf("%s is deprecated and has no effect; %s", child(key.Value), advice))
			continue
		}
		if slices.Contains(renamedKeys[path], key.Value) {
			successor := camelCase(key.Value)
			if hasKey(node, successor) {
				warnings = append(warnings, fmt.Sprintf("%s is deprecated and has no effect, because %s is set", child(key.Value), successor))
				continue
			}
			warnings = append(warnings, fmt.Sprintf("%s is deprecated; use %s", child(key.Value), successor))
			if strings.HasPrefix(key.Value, "tolerance_") && value.Tag != "!!null" {
				value.Tag = "!!str" // The old keys accepted a number without quotes.
			}
			key.Value = successor
		}
		warnings = append(warnings, migrateNode(value, child(key.Value))...)
		kept = append(kept, key, value)
	}
	node.Content = kept
	return warnings
}

func hasKey(mapping *yamlv3.Node, key string) bool {
	for entry := range slices.Chunk(mapping.Content, 2) {
		if entry[0].Value == key {
			return true
		}
	}
	return false
}

func camelCase(snakeCase string) string {
	words := strings.Split(snakeCase, "_")
	for i := 1; i < len(words); i++ {
		words[i] = strings.ToUpper(words[i][:1]) + words[i][1:]
	}
	return strings.Join(words, "")
}
