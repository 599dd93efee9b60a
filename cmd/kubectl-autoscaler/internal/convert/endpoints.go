package convert

import (
	"regexp"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// connection is what decides whose data a Prometheus trigger reads.
type connection struct {
	trigger, endpoint string
	tenant            tenant
	// login identifies the authenticationRef, because some servers derive the tenant from the credentials.
	login string
}

// tenant has the same value for equivalent spellings. It may hold secrets, so it is never printed.
type tenant struct{ address, namespace, parameters, headers string }

// serviceSuffix is the optional end of a Service's host name.
var serviceSuffix = regexp.MustCompile(`\.svc(?:\.cluster\.local\.?)?(:|/|$)`)

func newTenant(address, namespace, parameters, headers, orgID string) tenant {
	if orgID != "" {
		headers += ",X-Scope-OrgID=" + orgID
	}
	return tenant{
		address:    serviceSuffix.ReplaceAllString(address, "$1"),
		namespace:  namespace,
		parameters: sortPairs(parameters, func(key string) string { return key }),
		headers:    sortPairs(headers, strings.ToLower),
	}
}

// sortPairs turns "b=2, a=1" into "a=1,b=2".
func sortPairs(pairs string, normalizeKey func(string) string) string {
	var sorted []string
	for pair := range strings.SplitSeq(pairs, ",") {
		if key, value, _ := strings.Cut(strings.TrimSpace(pair), "="); key != "" {
			sorted = append(sorted, normalizeKey(key)+"="+value)
		}
	}
	slices.Sort(sorted)
	return strings.Join(sorted, ",")
}

func (d *Draft) loginOf(t *trigger) string {
	switch ref := t.AuthenticationRef; {
	case ref == nil:
		return ""
	case ref.Kind == "ClusterTriggerAuthentication":
		return ref.Name
	default:
		return d.AutoScaler.Namespace + "/" + ref.Name
	}
}

// endpointUse is a connection of a draft.
type endpointUse struct {
	connection
	draft *Draft
}

// noteSharedEndpoints finds the triggers that read different data under KEDA, but have one endpoint name in the drafts.
// It also compares across kustomizations and folders, because those often share a cluster.
func noteSharedEndpoints(drafts []*Draft) {
	var uses []*endpointUse
	for _, d := range drafts {
		for _, c := range d.connections {
			// A formula may leave a trigger out.
			if slices.ContainsFunc(d.Profiles, func(p *v1alpha1.MetricProfile) bool { return p.Spec.Endpoint == c.endpoint }) {
				uses = append(uses, &endpointUse{connection: c, draft: d})
			}
		}
	}
	const remedy = "give each its own entry in config.endpoints, and set spec.endpoint in their MetricProfiles."
	for _, u := range uses {
		if i := slices.IndexFunc(uses, u.conflictsInTenant); i >= 0 {
			u.draft.note(NeedsReview, "%s (trigger %s) queries another server or tenant under the same endpoint name, %q, so one draft would read the wrong load. If they run in one cluster, "+remedy,
				uses[i].draft.Source, uses[i].trigger, u.endpoint)
		} else if i := slices.IndexFunc(uses, u.conflictsInLogin); i >= 0 {
			u.draft.note(NeedsReview, "%s (trigger %s) may use other credentials under the same endpoint name, %q. If the credentials select the tenant, "+remedy,
				uses[i].draft.Source, uses[i].trigger, u.endpoint)
		}
	}
}

func (u *endpointUse) conflictsInTenant(other *endpointUse) bool {
	return u.tenant != other.tenant && u.sharesEndpointWith(other)
}

func (u *endpointUse) conflictsInLogin(other *endpointUse) bool {
	return u.login != other.login && u.sharesEndpointWith(other)
}

// sharesEndpointWith is false for two versions of one ScaledObject, which cannot be in the same cluster.
func (u *endpointUse) sharesEndpointWith(other *endpointUse) bool {
	key := u.draft.key()
	areVersions := u.draft != other.draft && key.namespace != "" && key == other.draft.key()
	return u.endpoint == other.endpoint && !areVersions
}
