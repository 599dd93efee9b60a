package manifest

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// nonScalarKey returns the first key that is a list or a map. YAML allows these, but JSON does not.
func nonScalarKey(n *yaml.Node) *yaml.Node {
	for i, child := range n.Content {
		if n.Kind == yaml.MappingNode && i%2 == 0 && resolved(child).Kind != yaml.ScalarNode {
			return child
		}
		if found := nonScalarKey(child); found != nil {
			return found
		}
	}
	return nil
}

func itemsOf(root *yaml.Node) []*yaml.Node {
	if root == nil {
		return nil
	}
	if _, items := lookup(root, "items"); items != nil {
		return resolved(items).Content
	}
	return nil
}

func resolved(n *yaml.Node) *yaml.Node {
	if n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

// lookup returns a field's key and value. The last duplicate wins, and explicit keys override merged ones.
func lookup(n *yaml.Node, name string) (key, value *yaml.Node) {
	n = resolved(n)
	if n.Kind != yaml.MappingNode {
		return nil, nil
	}
	for i := len(n.Content) - 2; i >= 0; i -= 2 {
		if n.Content[i].Value == name {
			return n.Content[i], n.Content[i+1]
		}
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		if merged := resolved(n.Content[i+1]); n.Content[i].Tag == "!!merge" && merged.Kind == yaml.MappingNode {
			if key, value = lookup(merged, name); key != nil {
				return key, value
			}
		}
	}
	return nil, nil
}

// Find returns the position of a field such as spec.metrics[0].name, or of its closest existing parent.
func (d *Document) Find(path string) Position {
	if d.Origin != nil {
		return d.Origin.find(d, path)
	}
	at, _ := d.locate(path)
	return at
}

// locate also returns the field's value, or nil if the position is that of a parent.
func (d *Document) locate(path string) (Position, *yaml.Node) {
	at, n := d.Position, d.root()
	if n == nil {
		return at, nil
	}
	for path != "" {
		next, pos, rest := descend(n, path)
		if next == nil {
			return at, nil
		}
		at, n, path = d.text.position(pos), next, rest
	}
	return at, resolved(n)
}

// Text returns the value of a field as it is written, or "" if the field is missing or is not a scalar.
func (d *Document) Text(path string) string {
	if _, n := d.locate(path); n != nil {
		return n.Value
	}
	return ""
}

// descend follows one path element. It prefers the longest matching key, because keys may contain dots.
func descend(n *yaml.Node, path string) (next, pos *yaml.Node, rest string) {
	n = resolved(n)
	if inside, isIndex := strings.CutPrefix(path, "["); isIndex {
		name, rest, _ := strings.Cut(inside, "]")
		if n.Kind == yaml.SequenceNode {
			if i, err := strconv.Atoi(name); err == nil && i >= 0 && i < len(n.Content) {
				return n.Content[i], n.Content[i], rest
			}
			return nil, nil, ""
		}
		key, value := lookup(n, name)
		return value, key, rest
	}
	path = strings.TrimPrefix(path, ".")
	for end := len(path); end > 0; end = strings.LastIndexAny(path[:end], ".[") {
		if key, value := lookup(n, path[:end]); key != nil {
			return value, key, path[end:]
		}
	}
	return nil, nil, ""
}

// maxDuplicates limits the duplicate keys reported per document.
const maxDuplicates = 100

var errStop = errors.New("enough")

// findDuplicates does not follow aliases, because their anchors are checked already.
func (d *Document) findDuplicates(root *yaml.Node) []DuplicateKey {
	var all []DuplicateKey
	var path []string // joined only for duplicates, because keys may be long
	var walk func(n *yaml.Node) error
	walk = func(n *yaml.Node) error {
		seen := map[string]bool{}
		for i, child := range n.Content {
			part := ""
			switch {
			case n.Kind == yaml.SequenceNode:
				part = fmt.Sprintf("[%d]", i)
			case i%2 == 0 && child.Kind == yaml.ScalarNode && child.Tag != "!!merge":
				if seen[child.Value] {
					field := strings.Join(path, "") + "." + child.Value
					all = append(all, DuplicateKey{Position: d.text.position(child), Field: strings.TrimPrefix(field, "."), Key: child.Value})
				}
				if seen[child.Value] = true; len(all) == maxDuplicates {
					return errStop
				}
			case i%2 == 1 && len(child.Content) > 0:
				part = "." + n.Content[i-1].Value
			}
			if len(child.Content) == 0 {
				continue
			}
			path = append(path, part)
			if err := walk(child); err != nil {
				return err
			}
			path = path[:len(path)-1]
		}
		return nil
	}
	if root != nil {
		_ = walk(root) // only returns errStop
	}
	return all
}
