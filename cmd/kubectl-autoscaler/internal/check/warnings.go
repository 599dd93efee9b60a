package check

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/webhook"
)

// missingProfile is the name of the warning about a MetricProfile that does not exist.
const missingProfile = "missing-profile"

// addWarnings parses warnings of the form "field: message [name]". A name can be that of a check.
func (i *item) addWarnings(rule Rule, warnings []string) {
	for _, w := range warnings {
		text, name := webhook.CutName(w)
		path, message, found := strings.Cut(text, ": ")
		if !found || strings.ContainsAny(path, " \"") {
			path, message = "", text
		}
		level := LevelWarning
		if webhook.IsAdvisory(w) {
			level = LevelNote
		}
		f := i.addFinding(level, rule, path, message)
		f.warning = name
		if slices.Contains(lint.Checks, lint.Check(name)) {
			f.Check = lint.Check(name)
		}
	}
}

// resourceOf returns the resource of a warning about a missing request. The files cannot always tell, because the
// MetricProfile that decides it may be only in the cluster.
func resourceOf(f *Finding) string {
	if strings.Contains(f.Message, string(corev1.ResourceMemory)) {
		return string(corev1.ResourceMemory)
	}
	return string(corev1.ResourceCPU)
}

// downgradeMissingProfiles turns the server's warning about a missing profile into a note if the files have the profile.
func (r *repository) downgradeMissingProfiles(i *item) {
	var a v1alpha1.AutoScaler
	if i.Kind != autoScalerKind || decode.Into(i.object.Object, &a) != nil {
		return
	}
	profileAt := map[string]string{}
	for n := range a.Spec.Metrics {
		profileAt[fmt.Sprintf("spec.metrics[%d].metricProfileRef", n)] = a.Spec.Metrics[n].MetricProfileRef
	}
	for n := range i.findings {
		f := &i.findings[n]
		name := profileAt[f.Field]
		if _, isGiven := r.allProfiles[name]; isGiven && f.Rule == RuleServer && f.warning == missingProfile {
			f.Level = LevelNote
			f.Message = fmt.Sprintf("the cluster has no MetricProfile %q yet; it is among the given files, and must be applied first", name)
		}
	}
}
