package check

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// The dry run of another project's autoscaler fails the run only if the guard rejects it. A pipeline's account may have
// no access to its kind, and its schema and other policies are not ours to enforce.

// isForeignAutoscaler leaves out Argo's Rollout, which is a replica manager that the guard only warns about.
func (r *repository) isForeignAutoscaler(apiVersion, kind string) bool {
	gk := schema.FromAPIVersionAndKind(apiVersion, kind).GroupKind()
	if isOurs(apiVersion, kind) || gk == (schema.GroupKind{Group: "argoproj.io", Kind: "Rollout"}) {
		return false
	}
	return lint.IsAutoscaler(apiVersion, kind) || r.registered.Order(gk) >= 0
}

func (s *server) checkForeign(ctx context.Context, r *repository, d *manifest.Document) *item {
	i := &item{Document: d, object: d.Object.DeepCopy(), name: title(d.Object)}
	if err := s.dryRunForeign(ctx, r, i); err != nil {
		s.skip(i, err.Error())
	}
	return i
}

// dryRunForeign returns an error if it is unknown whether the guard admits the object.
func (s *server) dryRunForeign(ctx context.Context, r *repository, i *item) error {
	if err := checkSendable(i.Document); err != nil {
		return err
	}
	if i.object.GetNamespace() == "" {
		namespace, err := r.defaultNamespace()
		if err != nil {
			return err
		}
		i.object.SetNamespace(namespace)
		i.name = title(i.object)
	}
	_, err := s.apply(ctx, i.object)
	for _, warning := range s.warnings.messages {
		i.addFinding(LevelNote, RuleServer, "", warning)
	}
	if message, isRejected := guardRejection(err, i.Object.GroupVersionKind().Group); isRejected {
		i.addFinding(LevelError, RuleServer, "", message)
		return nil
	}
	return err
}

// checkSendable returns an error if a dry run of the document would say nothing about what is deployed.
func checkSendable(d *manifest.Document) error {
	switch {
	case d.IsUnused:
		return errors.New("no kustomization lists its file")
	case d.LacksPatches:
		return errors.New("its kustomization did not render")
	case manifest.ExtremeQuantity(d.Object.Object) != "":
		return errors.New("it has a number that is too large to parse as a quantity")
	}
	for _, field := range []string{"metadata.name", "spec.scaleTargetRef.kind", "spec.scaleTargetRef.name", "spec.targetRef.kind", "spec.targetRef.name"} {
		if variable := manifest.FindPlaceholder(d.Text(field)); variable != "" {
			return fmt.Errorf("%s contains the variable %s", field, variable)
		}
	}
	return nil
}

// denialPattern matches the API server's words around a policy's message.
var denialPattern = regexp.MustCompile(`(?s)ValidatingAdmissionPolicy '[^']+-guard-([^']+)' with binding '[^']+' denied request: (.*)`)

// guardRejection returns the message with which the guard has rejected an autoscaler of an API group. It goes by the
// policy's name, which ends with the resource in every version of the chart. The messages change, and a pipeline's
// account can rarely read the policies.
func guardRejection(err error, group string) (message string, isRejected bool) {
	if !isRefusal(err) {
		return "", false
	}
	match := denialPattern.FindStringSubmatch(err.Error())
	if match == nil {
		return "", false
	}
	resource := match[1]
	return match[2], resource == "horizontalpodautoscalers" || strings.HasSuffix(resource, "."+group)
}
