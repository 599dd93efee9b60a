package handover

import (
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
)

// steps has the parts of the next steps that depend on the drafts.
type steps struct {
	namespace, name, binding string
	// old is the kind and the name of the source.
	old string
	// apply has the lines that deploy the draft, and replayed the arguments with which replay finds it.
	apply, replayed string
}

const applyFile = "       kubectl apply -f draft.yaml"

func stepsFor(d *convert.Draft) steps {
	s := steps{
		namespace: d.AutoScaler.Namespace,
		name:      d.DeployedName(),
		binding:   workload.KeyOf(d.AutoScaler.Spec.TargetRef).BindingName(),
		old:       strings.Replace(d.Source.Reference(), "/", " ", 1),
		apply:     applyFile,
		replayed:  "-f draft.yaml",
	}
	if d.Kustomization != "" {
		folder := cli.Escape(shellWord(filepath.Dir(d.Kustomization)))
		s.apply = fmt.Sprintf("     Kustomize renames it, so put it next to %s, and add it to the resources there.\n       kubectl apply -k %s", cli.Escape(d.Kustomization), folder)
		s.replayed = fmt.Sprintf("-f %s autoscaler/%s", folder, s.name)
	}
	return s
}

func stepsForSeveral(drafts []*convert.Draft) steps {
	s := steps{namespace: "NAMESPACE", name: "NAME", binding: "BINDING", old: "KIND NAME", apply: applyFile, replayed: "-f draft.yaml"}
	if slices.ContainsFunc(drafts, func(d *convert.Draft) bool { return d.Kustomization != "" }) {
		s.apply += "\n     If its comment names a kustomization, add it to the resources there instead. The comment also has its NAME.\n       kubectl apply -k FOLDER"
	}
	return s
}

var plainWord = regexp.MustCompile(`^[\w./-]+$`)

// shellWord quotes a path if a shell would split or expand it.
func shellWord(path string) string {
	if plainWord.MatchString(path) {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}

// write changes the AutoScaler through its manifest, because the next apply would undo a patch.
func (s steps) write(w io.Writer) {
	kubectl := "kubectl"
	if s.namespace != "" {
		kubectl += " -n " + s.namespace
	}
	fmt.Fprintf(w, `Next steps. The old autoscaler keeps scaling until step 3, and each step can be undone:

  1. Apply the draft, which is a dry run, and compare it with the old autoscaler (docs/tasks/migration.md).
%[5]s
       %[1]s get autoscaler %[2]s -o wide
     To try it on recorded load first:
       kubectl autoscaler replay %[6]s --load load.json --compare hpa

  2. Do not continue until the metrics are valid. Without them, the AutoScaler only holds the count.
       %[1]s wait autoscaler/%[2]s --for=condition=MetricsAvailable --timeout=60s
     Set dryRun: false in the manifest and apply it again. The AutoScaler then waits for its turn.

  3. Remove the old autoscaler from your manifests and delete it. The AutoScaler takes over.
     The dry run could not show what depends on that object: an adapter may stop collecting a metric
     that no HPA names, and tools that edit it, such as downscalers and Flagger, no longer find it.
       %[1]s delete %[4]s
       %[1]s wait autoscaler/%[2]s --for=condition=Bound --timeout=60s

  4. Ten minutes later, check that the metrics are still valid. If they are not, the count is frozen.
       %[1]s wait autoscaler/%[2]s --for=condition=MetricsAvailable --timeout=60s

To roll back, set dryRun: true in the manifest and apply it. Wait until the guard is open, recreate the old
autoscaler, and delete the AutoScaler.
       %[1]s wait scalebinding/%[3]s --for=jsonpath='{.spec.guard}'=Open --timeout=60s

If a manifest or chart sets the replica count of the workload, see docs/tasks/gitops.md.
`, kubectl, s.name, s.binding, s.old, s.apply, s.replayed)
}
