package convert

import (
	"cmp"
	"math"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// prometheusQuery translates a trigger of type prometheus.
func (d *Draft) prometheusQuery(t *trigger, defaultThreshold string) *triggerQuery {
	a := d.AutoScaler
	q := &triggerQuery{trigger: t, target: t.takeTarget("threshold", defaultThreshold)}
	q.activation = d.takeActivation(t, "activationThreshold")
	q.profile.Query = withPlaceholders(t.takeRequired("query"), a.Namespace, a.Spec.TargetRef.Name)
	q.profile.Endpoint = d.endpointFor(t)
	q.profile.TimeoutSeconds = d.timeoutSeconds(t)
	isExplicit := t.Metadata["ignoreNullValues"] != ""
	switch ignoresNull := t.takeBool("ignoreNullValues", true); {
	case !ignoresNull:
		q.empty = emptyFails
	case isExplicit:
		q.empty = emptyZero
	default:
		q.empty = emptyZeroByDefault
	}
	return q
}

// timeoutSeconds returns 0 if the trigger has no timeout, which is a duration or a number of milliseconds.
func (d *Draft) timeoutSeconds(t *trigger) int32 {
	const maxSeconds = 60
	text := cmp.Or(t.take("timeout"), "0")
	timeout, err := time.ParseDuration(text)
	if err != nil {
		timeout, err = time.ParseDuration(text + "ms")
	}
	if err != nil || timeout < 0 {
		t.reject("timeout", text, "a duration or a number of milliseconds")
	}
	if timeout > maxSeconds*time.Second {
		d.note(NeedsReview, "The timeout of trigger %s is lowered to %d s, the most that a MetricProfile allows.", t.id, maxSeconds)
	}
	return int32(min(math.Ceil(timeout.Seconds()), maxSeconds))
}

// keepEndpoint begins each note that asks for a setting of an endpoint. The command cannot see who else uses it,
// and their AutoScalers would read the wrong load.
const keepEndpoint = "Do not change an endpoint that is in use: if %[1]q is in use with other settings, add another and pass --endpoint. "

// endpointFor returns the name of the trigger's endpoint, and notes how to configure it. Triggers that query
// different servers or tenants get different endpoints.
func (d *Draft) endpointFor(t *trigger) string {
	address := strings.TrimRight(t.take("serverAddress"), "/")
	namespace, parameters, headers, orgID := t.take("namespace"), t.take("queryParameters"), t.take("customHeaders"), t.take("cortexOrgID")
	server := strings.Join([]string{address, namespace, parameters, headers, orgID}, "\n")
	if !slices.Contains(d.servers, server) {
		d.servers = append(d.servers, server)
	}
	endpoint := d.Endpoint
	if i := slices.Index(d.servers, server); i > 0 {
		endpoint = withSuffix(endpoint, "-"+strconv.Itoa(i+1))
	}
	d.connections = append(d.connections, connection{
		trigger: t.id, endpoint: endpoint, tenant: newTenant(address, namespace, parameters, headers, orgID), login: d.loginOf(t),
	})
	d.note(Prerequisite, keepEndpoint+"The chart value config.endpoints needs the draft's endpoint %[1]q for the serverAddress %[2]s. If yours has another name, pass that.", endpoint, redactAddress(address))
	configure := func(isSet bool, what, where string) {
		if isSet {
			d.note(Prerequisite, keepEndpoint+"Trigger %[2]s has %[3]s. Set %[4]s in the draft's endpoint.", endpoint, t.id, what, where)
		}
	}
	configure(namespace != "", "a namespace", "params: {namespace: ["+namespace+"]}")
	configure(parameters != "", "queryParameters ("+keysOf(parameters)+")", "them as params")
	configure(headers != "", "customHeaders ("+keysOf(headers)+")", "them as http_headers: {NAME: {values: [VALUE]}}, or {NAME: {files: [FILE]}} for credentials,")
	configure(orgID != "", "a cortexOrgID", "it as http_headers: {X-Scope-OrgID: {values: [VALUE]}}")
	configure(t.takeBool("unsafeSsl", false), "unsafeSsl", "tls_config.insecure_skip_verify")
	credentials := t.takeCredentials("authModes", "authMode", "awsRegion", "identityOwner", "cloud", "azureManagedPrometheusResourceURL", "credentials")
	configure(len(credentials) > 0, "credentials ("+strings.Join(credentials, ", ")+")", "the same credentials")
	return endpoint
}

// keysOf returns the keys of "a=1,b=2". The values may be secrets.
func keysOf(pairs string) string {
	var keys []string
	for pair := range strings.SplitSeq(pairs, ",") {
		if key, _, found := strings.Cut(pair, "="); found {
			keys = append(keys, strings.TrimSpace(key))
		}
	}
	return strings.Join(keys, ", ")
}

// redactAddress strips credentials and query parameters.
func redactAddress(given string) string {
	u, err := url.Parse(given)
	if err != nil || u.Host == "" {
		return "of the trigger"
	}
	return (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}).String()
}

const promQLString = `"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|` + "`[^`]*`"

// equalityMatcher also matches other strings and comments, so that their content is not taken for a matcher.
var equalityMatcher = regexp.MustCompile(`(([a-zA-Z_]\w*)\s*=\s*)(` + promQLString + `)|` + promQLString + `|#.*`)

// withPlaceholders replaces the values of matchers that name the namespace or the workload with $namespace
// and $target. The rendered query stays the same. The workload's name stays if a selector with it has no namespace,
// because admission rejects $target there.
func withPlaceholders(query, namespace, target string) string {
	template := replaceNames(query, namespace, target)
	if _, isUnscoped := prometheus.UnscopedSelector(template, nil); isUnscoped {
		return replaceNames(query, namespace, "")
	}
	return template
}

func replaceNames(query, namespace, target string) string {
	return equalityMatcher.ReplaceAllStringFunc(query, func(match string) string {
		groups := equalityMatcher.FindStringSubmatch(match)
		prefix, label, quoted := groups[1], groups[2], groups[3]
		if len(quoted) <= len(`""`) {
			return match
		}
		switch value := quoted[1 : len(quoted)-1]; {
		case strings.HasSuffix(label, "namespace") && value == namespace:
			return prefix + "$namespace"
		case !strings.HasSuffix(label, "namespace") && value == target:
			return prefix + "$target"
		}
		return match
	})
}
