package prometheus

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/prometheus/util/strutil"
)

// MaxTemplateBytes is the greatest length of a query template.
const MaxTemplateBytes = 4096

// Vars are the values of a template's placeholders.
type Vars struct {
	// Namespace replaces $namespace, and Target, the name of the workload, $target.
	Namespace, Target string
	// Parameters replace the placeholders of their names. Those called namespace or target
	// are ignored.
	Parameters map[string]string
}

// Render replaces the placeholders of a query template, each by a quoted PromQL string, so that
// no value can become part of the query's structure. Write namespace=$namespace, without
// quotes. A placeholder without a value is refused, because an empty matcher selects the series
// that lack the label.
func Render(template string, vars Vars) (string, error) {
	parts, err := splitTemplate(template, slices.Sorted(maps.Keys(vars.Parameters)))
	if err != nil {
		return "", err
	}
	values := map[string]string{}
	maps.Copy(values, vars.Parameters)
	values["namespace"], values["target"] = vars.Namespace, vars.Target
	var query strings.Builder
	for _, part := range parts {
		if part.kind != placeholder {
			query.WriteString(part.text)
			continue
		}
		value := values[part.text[1:]]
		if value == "" {
			return "", fmt.Errorf("query: no value for %s", part.text)
		}
		// In ASCII, because PromQL's lexer takes a U+FFFD for a broken character.
		query.WriteString(strconv.QuoteToASCII(value))
	}
	return query.String(), nil
}

type partKind uint8

const (
	code partKind = iota
	literal
	comment
	placeholder
)

// part is a piece of a template. The texts of all parts add up to the template.
type part struct {
	kind partKind
	text string
}

var (
	// token matches the next part by the lexical rules of PromQL: '…' and "…" with escapes
	// and no line breaks, `…` without escapes, # up to the end of the line, a placeholder,
	// or code.
	token = regexp.MustCompile(`^(?:'(?:\\[^\n]|[^'\\\n])*'|"(?:\\[^\n]|[^"\\\n])*"|\x60[^\x60]*\x60` +
		`|#[^\r\n]*|\$[A-Za-z_][A-Za-z0-9_]*|[^'"\x60#$]+)`)
	// quotedName finds what may be a placeholder in a literal, where '$' is otherwise an
	// ordinary character, such as the end in a regular expression.
	quotedName = regexp.MustCompile(`\$(?:\{\s*)?([A-Za-z_][A-Za-z0-9_]*)`)
	kinds      = map[byte]partKind{'$': placeholder, '#': comment, '"': literal, '\'': literal, '`': literal}
)

// splitTemplate divides a template into parts. It refuses unknown and misplaced placeholders.
func splitTemplate(template string, parameters []string) ([]part, error) {
	if strings.TrimSpace(template) == "" {
		return nil, errors.New("query: is empty")
	}
	if len(template) > MaxTemplateBytes {
		return nil, fmt.Errorf("query: is %d bytes long, more than %d", len(template), MaxTemplateBytes)
	}
	known := append([]string{"namespace", "target"}, parameters...)
	var parts []part
	before := "" // the code before, without the space and comments at its end
	for rest := template; rest != ""; {
		text := token.FindString(rest)
		if text == "" {
			return nil, fmt.Errorf("query: `%s` is neither a placeholder nor a complete string", shorten(rest, maxQuoted))
		}
		p := part{kinds[text[0]], text}
		if err := p.check(before, known); err != nil {
			return nil, fmt.Errorf("query: %w", err)
		}
		if code := strings.TrimSpace(text); p.kind != comment && code != "" {
			before = code
		}
		parts, rest = append(parts, p), rest[len(text):]
	}
	return parts, nil
}

func (p part) check(before string, known []string) error {
	isRegexp := strings.HasSuffix(before, "=~") || strings.HasSuffix(before, "!~")
	switch p.kind {
	case placeholder:
		if !slices.Contains(known, p.text[1:]) {
			return fmt.Errorf("unknown placeholder %s; there are $%s", shorten(p.text, maxQuoted), strings.Join(known, ", $"))
		}
		if isRegexp {
			return cannotBePartOf("a regular expression", p.text[1:])
		}
	case literal:
		value := unquote(p.text)
		for _, found := range quotedName.FindAllStringSubmatch(value, -1) {
			switch name := found[1]; {
			case !slices.Contains(known, name):
			case isRegexp:
				return cannotBePartOf("a regular expression", name)
			case strings.Trim(value, "${} ") != name:
				return cannotBePartOf("a longer string", name)
			default:
				return fmt.Errorf("placeholder $%[1]s is inside a string; remove the quotes, as in label=$%[1]s", name)
			}
		}
	case code, comment:
	}
	return nil
}

// cannotBePartOf advises another label, because the same one without the quotes, such as pod=$target, would be
// valid and match nothing.
func cannotBePartOf(whole, name string) error {
	label := name
	if name == "target" {
		label = "service"
	}
	return fmt.Errorf("placeholder $%[1]s cannot be part of %[2]s; use = or != on a label that has exactly this value, such as %[3]s=$%[1]s", name, whole, label)
}

// unquote returns the value of a literal. The parser refuses what cannot be unquoted.
func unquote(text string) string {
	if value, err := strutil.Unquote(text); err == nil {
		return value
	}
	return text
}
