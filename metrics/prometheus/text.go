package prometheus

import (
	"encoding/json"
	"regexp"
	"strings"
	"unicode/utf8"
)

const (
	// maxExcerpt is the greatest length of a parser's error in a message.
	maxExcerpt = 256
	// maxDetail is the greatest length of a server's text in the operator's log.
	maxDetail = 16 * maxExcerpt
	inLog     = " (the operator's log has the full text)"
)

var (
	// knownProblem has literals only, so a match cannot contain a name or a label.
	knownProblem = regexp.MustCompile(`parse error|error sending request|too many samples|found duplicate series for the match group|` +
		`multiple matches for labels|vector cannot contain metrics with the same labelset|No StoreAPIs matched for this query`)
	// promQLInfo also matches the prefix that Thanos adds in distributed mode.
	promQLInfo = regexp.MustCompile(`^(remote query warning \(.*?\): )?PromQL info: `)
	// secretValue matches a credential and in its first group the name before it.
	secretValue = regexp.MustCompile(`(?i)((?:authorization|passw\w*|pwd|secret|token|api.?key|cookie)["']?\s*[:=]\s*["']?(?:bearer |basic )?|bearer |basic )[^\s"',;]+`)
)

// IsRemark reports whether a warning in a response only remarks on the query, and says nothing about
// missing data. Newer servers send those as "infos", but Thanos and Prometheus 2.48 to 2.53 do not.
func IsRemark(warning string) bool { return promQLInfo.MatchString(warning) }

// explanation returns the text of an error response. Prometheus sends a string in "error", the gateways
// of cloud services an object with a message, and proxies plain text.
func explanation(body []byte) string {
	var plain struct {
		Error string `json:"error"`
	}
	var nested struct {
		Error struct {
			Message string `json:"message"`
		} `json:"error"`
	}
	switch {
	case json.Unmarshal(body, &plain) == nil && plain.Error != "":
		return plain.Error
	case json.Unmarshal(body, &nested) == nil && nested.Error.Message != "":
		return nested.Error.Message
	}
	return shorten(strings.ToValidUTF8(string(body[:min(len(body), maxDetail)]), ""), maxDetail)
}

// problemKind is what users may read of a server's text, which can quote other tenants' series.
func problemKind(text string) string {
	if kind := knownProblem.FindString(clip(text, maxDetail)); kind != "" {
		return kind + inLog
	}
	return "see the operator's log"
}

// detail is a server's text for the operator's log, without credentials.
func detail(text string) string {
	return secretValue.ReplaceAllString(clip(text, maxDetail), "${1}…")
}

// shorten puts a text on one line of at most n bytes.
func shorten(text string, n int) string {
	text = strings.Join(strings.Fields(text), " ")
	if len(text) > n {
		return clip(text, n-len("…")) + "…"
	}
	return text
}

// clip cuts a text to at most n bytes, between characters.
func clip(text string, n int) string {
	if len(text) <= n {
		return text
	}
	for n > 0 && !utf8.RuneStart(text[n]) {
		n--
	}
	return text[:n]
}
