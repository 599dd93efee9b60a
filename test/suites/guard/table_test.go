package guard

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// state is what a workload is doing when a request arrives.
type state struct {
	name  string
	count int32
	// binding is nil without an AutoScaler.
	binding *spec
	phase   v1alpha1.ScaleBindingPhase
	hpa     bool
	// label and namespaceLabel are the values of keepCountLabel.
	label, namespaceLabel string
	// These add other workloads to the ScaleGuards; see names_test.go.
	hasSimilarNames, isInSecondGuard bool
}

type spec = v1alpha1.ScaleBindingSpec

const closed = v1alpha1.GuardClosed

var (
	running      = state{name: "running at 5", count: 5, binding: &spec{Guard: closed}}
	idle         = state{name: "idle at 0", binding: &spec{Guard: closed, Idle: true}}
	woken        = state{name: "just woken to 5", count: 5, binding: &spec{Guard: closed, WokenAt: new(metav1.NewTime(time.Now()))}}
	ignoresZero  = state{name: "at 5, with `minReplicas: 0`", count: 5, binding: &spec{Guard: closed, IgnoreManifestZero: true}}
	stopped      = state{name: "stopped at 0", binding: &spec{Stopped: true}}
	paused       = state{name: "paused at 5", count: 5, binding: &spec{Pause: v1alpha1.PauseKeepCount}}
	pausedAtZero = state{name: "paused at 0", binding: &spec{Pause: v1alpha1.PauseKeepCount}}
	waiting      = state{name: "at 5, its AutoScaler waiting for an HPA", count: 5, binding: &spec{}, phase: v1alpha1.PhaseContended, hpa: true}
	keptForHPA   = state{name: "at 5, under an HPA with `keep-count`", count: 5, hpa: true, namespaceLabel: "true"}
	unmanaged    = state{name: "any other at 5", count: 5, namespaceLabel: "true"}

	pausedIgnoringZero = state{name: "paused at 5, with `minReplicas: 0`", count: 5, binding: &spec{Pause: v1alpha1.PauseKeepCount, IgnoreManifestZero: true}}
	listedAsIdle       = state{name: "woken before the guard has heard of it", count: 5, binding: idle.binding}
	listedAsRunning    = state{name: "stopped before the guard has heard of it", binding: running.binding}
	heldAndOptedOut    = state{name: "held, with keep-count false", count: 5, binding: running.binding, label: "false"}
	hpaWithoutLabel    = state{name: "under an HPA, without a label", count: 5, hpa: true}
	hpaOptedIn         = state{name: "under an HPA, with its own label", count: 5, hpa: true, label: "true"}
	hpaOptedOut        = state{name: "under an HPA, opted out", count: 5, hpa: true, label: "false", namespaceLabel: "true"}
	hpaAtZero          = state{name: "stopped under an HPA", hpa: true, label: "true"}
)

// The commands that messages end with.
const (
	scaleTo  = "kubectl -n {namespace} scale {resource}/web --replicas="
	pauseAt  = "kubectl autoscaler pause scaler -n {namespace} --for 2h --replicas "
	openAll  = "kubectl -n {namespace} delete scaleguards.autoscale.example.com --all"
	dryRunTo = `kubectl -n {namespace} patch autoscalers.autoscale.example.com scaler --field-manager=autoscaler-cli --type=merge -p '{"spec":{"dryRun":`
)

// The messages, word for word.
const (
	holds    = "AutoScaler scaler holds the replica count of {workload}"
	leaveOut = ". Leave {field} out of what you apply. "
	byHand   = "To scale by hand, pause it first: " + pauseAt
	toWake   = "To wake it by hand, run: " + scaleTo
	toUndo   = "If that is a mistake, leave {field} out of what you apply, as docs/tasks/remove-replicas.md describes. To restore the count after the update, run: " + scaleTo + "{old}"

	leaveOutSafely = ". Leave {field} out of what you apply, as docs/tasks/remove-replicas.md describes. "

	kept        = holds + ": it stays at {old}, and the rest was applied" + leaveOut + byHand + "{old}"
	keptBelow   = holds + ": it stays at {old}, and the rest was applied" + leaveOut + byHand + "{record}"
	keptIdle    = holds + ": it stays idle at 0, and the rest was applied" + leaveOut + toWake + "{record}"
	keptRunning = holds + ": it stays at {old}, and the rest was applied" + leaveOut + "If you meant to stop it until someone scales it up again, run: " + scaleTo + "0"
	keptPaused  = "The AutoScaler of {workload} is paused: the replica count stays at {old}, and the rest was applied" + leaveOut +
		"To change the count until the pause ends, run this with yours: " + scaleTo + "{old}"
	changes     = holds + ", which is {old} and would become {new}" + leaveOutSafely + byHand + "{old}"
	changesUp   = holds + ", which is {old} and would become {new}" + leaveOutSafely + byHand + "{new}"
	changesIdle = holds + ", which is idle at 0 and would become {new}" + leaveOutSafely + toWake + "{new}"
	stops       = "This update stops {workload}, and AutoScaler scaler does not start it again. " + toUndo
	interrupts  = "This update removes the pods of {workload}, but AutoScaler scaler starts new ones if there is work" + leaveOutSafely + "To keep it at 0 for now, run: " + pauseAt + "0"
	lowers      = "This update lowers the replica count of {workload} from {old} to {new} while its AutoScaler is paused or waiting. " + toUndo
	raises      = "This update raises the replica count of {workload} from {old} to {new} while its AutoScaler is paused or waiting. " + toUndo
	noScaling   = holds + ". " + byHand + "8 (without the plugin, see docs/manual-takeover.md). If the operator is down, run: " + openAll

	removeHPA     = "spec.scaleTargetRef: " + holds + ". To keep the AutoScaler, remove this HPA from what you apply. "
	handOver      = "To hand the workload over, first deploy the AutoScaler with dryRun: true. Nothing scales the workload between the two deploys. " + inEmergency
	inEmergency   = "Only in an emergency, run: " + dryRunTo + "true}}' (this can outlast later deploys). To undo it, run: " + dryRunTo + "null}}'"
	noNewHPA      = removeHPA + handOver
	noChartHPA    = removeHPA + "If this release uses a --post-renderer, repeat the upgrade with it. " + handOver
	tookOver      = "AutoScaler scaler took over {workload} from this {kind}, and stops scaling it now. "
	ifDown        = "If this is applied while the operator is down, nothing scales the workload until you run: " + openAll + " (the operator recreates them)"
	hpaIsBack     = tookOver + "Keep only one of the two in your manifests. " + ifDown
	managerIsBack = tookOver + "Remove the AutoScaler from your manifests, or see its status for how to keep it. " + ifDown
	rolloutIsBack = tookOver + "Point its spec.targetRef at the Rollout. " + ifDown
	keptHPACount  = "Leave {field} out of what you apply. An HPA or a ScaledObject scales {workload}: the replica count stays at {old}, and the rest was applied. " +
		"If that autoscaler is paused or this deploy removes it, run this after the deploy, with your count: " + scaleTo + "{old}"
	lowersHPACount = "An HPA or a ScaledObject scales {workload}, and this update lowers its count from {old}" + leaveOutSafely + "To restore the count, run: " + scaleTo + "{old}"
	secondHPA      = "HPA first already scales {workload}, and two HPAs of one workload both stop scaling. Keep only one. To list them, run: kubectl -n {namespace} get hpa"
)

// outcome is what is stored after a request, and what its sender is told.
type outcome struct {
	count              int32
	record             string
	warning, rejection string
}

func is(count int32) *outcome                      { return &outcome{count: count} }
func (o outcome) recorded(count string) *outcome   { o.record = count; return &o }
func (o outcome) warned(message string) *outcome   { o.warning = message; return &o }
func (o outcome) rejected(message string) *outcome { o.rejection = message; return &o }

// row has the outcomes from and before Kubernetes 1.36. The latter is nil for a row that is only about mutations.
type row struct {
	state        state
	request      request
	from, before *outcome
}

// documented are the rows of the manual.
var documented = []row{
	{running, deploy(noCount), is(5), is(5)},
	{running, deploy(2), is(5).warned(kept), is(2).warned(changes)},
	{running, deploy(8), is(5).recorded("8").warned(keptBelow), is(8).warned(changesUp)},
	{running, deploy(0), is(0).warned(stops), is(0).warned(stops)},
	{running, removeCount, is(5), is(1).warned(changes)},
	{running, scale(8), is(5).rejected(noScaling), is(5).rejected(noScaling)},
	{running, scale(0), is(0), is(0)},
	{idle, deploy(2), is(0).recorded("2").warned(keptIdle), is(2).warned(changesIdle)},
	{idle, scale(2), is(2), is(2)},
	{woken, deploy(0), is(5).warned(keptRunning), is(0).warned(interrupts)},
	{ignoresZero, deploy(0), is(5).warned(keptRunning), is(0).warned(interrupts)},
	{stopped, deploy(2), is(2), is(2)},
	{paused, deploy(2), is(5).warned(keptPaused), is(2).warned(lowers)},
	{paused, deploy(8), is(8).warned(raises), is(8).warned(raises)},
	{paused, deploy(0), is(0).warned(lowers), is(0).warned(lowers)},
	{paused, scale(2), is(2), is(2)},
	{pausedIgnoringZero, deploy(0), is(5).warned(keptPaused), is(0).warned(lowers)},
	{pausedAtZero, deploy(2), is(2).warned(raises), is(2).warned(raises)},
	{waiting, deploy(2), is(2).warned(lowers), is(2).warned(lowers)},
	{keptForHPA, deploy(2), is(5).warned(keptHPACount), is(2).warned(lowersHPACount)},
	{keptForHPA, deploy(8), is(8), is(8)},
	{keptForHPA, deploy(0), is(0), is(0)},
	{keptForHPA, scale(2), is(2), is(2)},
	{unmanaged, deploy(2), is(2), is(2)},
	{unmanaged, removeCount, is(5), is(1)},
}

// details are the rows that would only lengthen the manual.
var details = []row{
	{idle, deploy(noCount), is(0), is(0)},
	{idle, deploy(2).dryRun(), is(0).warned(strings.Replace(keptIdle, "{record}", "1", 1)), is(2).warned(changesIdle)},
	{idle, removeCount, is(0), is(1).warned(changesIdle)},
	{woken, scale(0), is(0), is(0)},
	{woken, deploy(8), is(5).recorded("8").warned(keptBelow), is(8).warned(changesUp)},
	{ignoresZero, scale(0), is(0), is(0)},
	{listedAsIdle, deploy(0), is(5).warned(keptRunning), is(0).warned(interrupts)},
	{listedAsRunning, deploy(2), is(2), is(2)},
	{paused, deploy(noCount), is(5), is(5)},
	{paused, scale(8), is(8), is(8)},
	{pausedIgnoringZero, deploy(2), is(5).warned(keptPaused), is(2).warned(lowers)},
	{pausedIgnoringZero, scale(0), is(0), is(0)},
	{heldAndOptedOut, deploy(2), is(5).warned(kept), is(2).warned(changes)},
	{running, deploy(2).byBreakGlass(), is(2), is(2)},
	{running, scale(8).byBreakGlass(), is(8), is(8)},
	{running, scale(8).byOperator(), is(8), is(8)},
	{running, scale(5), is(5), is(5)},

	// Repeated deploys, and the life of the record.
	{running, deploy(2).then(deploy(2)), is(5).warned(kept), is(2)},
	{running, deploy(8).then(deploy(8)), is(5).recorded("8").warned(keptBelow), is(8)},
	{running, deploy(8).then(deploy(9)), is(5).recorded("9").warned(keptBelow), nil},
	{running, deploy(8).then(deploy(2)), is(5).warned(kept), nil},
	{running, deploy(8).then(deploy(0)), is(0).warned(stops), nil},
	{running, deploy(8).then(deploy(noCount)).with(serverSide, clientSide), is(5), nil},
	{running, deploy(8).then(restart), is(5).recorded("8"), is(8)},
	{running, deploy(8).with(terraform), is(5).warned(kept), is(8).warned(changesUp)},
	{running, exported(2), is(5).warned(kept), nil},
	{running, exported(noCount), is(5), nil},
	{running, deploy(8).then(exported(8).dryRun()), is(5).recorded("8").warned(kept), nil},

	// A dry run shows no difference, except to Flux for a count that it has to send.
	{running, deploy(2).dryRun(), is(5).warned(kept), is(2).warned(changes)},
	{running, deploy(8).dryRun(), is(5).warned(kept), is(8).warned(changesUp)},
	{running, deploy(8).then(deploy(2).dryRun()), is(5).recorded("8").warned(kept), nil},
	{running, deploy(2).dryRun().with(flux, fluxHelm), is(5).warned(kept), nil},
	{running, deploy(8).dryRun().with(flux, fluxHelm), is(5).recorded("8").warned(keptBelow), nil},
	{running, deploy(8).then(deploy(9).dryRun()).with(flux, fluxHelm), is(5).recorded("9").warned(keptBelow), nil},
	{running, deploy(5).then(deploy(8).dryRun()).with(flux, fluxHelm), is(5).warned(kept), nil},

	{running, createHPA("new").with(helm3), is(5).rejected(noChartHPA), is(5).rejected(noChartHPA)},
	{idle, createHPA("new"), is(0).rejected(noNewHPA), is(0).rejected(noNewHPA)},

	{keptForHPA, deploy(noCount), is(5), is(5)},
	{keptForHPA, removeCount, is(5), is(1).warned(lowersHPACount)},
	{keptForHPA, deploy(2).then(deploy(2)), is(5).warned(keptHPACount), is(2)},
	{keptForHPA, createHPA("second"), is(5).warned(secondHPA), is(5).warned(secondHPA)},
	{keptForHPA, createHPA("first"), is(5), is(5)},
	{hpaWithoutLabel, deploy(2), is(2), is(2)},
	{hpaOptedIn, deploy(2), is(5).warned(keptHPACount), is(2).warned(lowersHPACount)},
	{hpaOptedIn, deploy(2).optingOut(), is(2), is(2)},
	{hpaOptedOut, deploy(2), is(2), is(2)},
	{hpaAtZero, deploy(2), is(2), is(2)},
}

// onePerPolicy are the rows for further kinds, whose policies come from the same templates.
var onePerPolicy = []row{
	always(running, scale(8), is(5).rejected(noScaling)),
	always(running, createHPA("new"), is(5).rejected(noNewHPA)),
	always(running, deploy(0).with(serverSide), is(0).warned(stops)),
	{running, deploy(2).with(serverSide), is(5).warned(kept), is(2).warned(changes)},
	{running, deploy(8).then(deploy(0)).with(serverSide), is(0).warned(stops), nil},
	{unmanaged, removeCount, is(5), nil},
	{keptForHPA, deploy(2).with(serverSide), is(5).warned(keptHPACount), is(2).warned(lowersHPACount)},
}

// always is a row with the same outcome on every version.
func always(s state, r request, want *outcome) row { return row{s, r, want, want} }

// The messages about other replica managers and the operator's own kinds.
const (
	noNewManager = holds + ", which this {kind} targets. To keep the AutoScaler, remove this {kind} from what you apply. " + handOver
	isReplaced   = holds + ", which this Rollout replaces. That AutoScaler stops scaling the Deployment; point its spec.targetRef at the Rollout if you have not yet. " +
		"The Rollout needs the Deployment's current count; see docs/tasks/workloads.md#move-a-deployment-to-a-rollout"
	onlyOperator = "only the operator writes a {kind}: it is derived from the AutoScalers of the namespace. Leave it out of what you apply. " +
		"To free a workload, remove its AutoScaler from your manifests. To set a count by hand, see docs/manual-takeover.md. " +
		"To find the AutoScaler, run: kubectl -n {namespace} get scalebindings"
)

func takenOverFrom(resource string) state {
	predecessor := &v1alpha1.ManagerReference{Resource: resource, Name: "old"}
	return state{name: "taken over from " + resource, count: 5, binding: &spec{Guard: closed, Predecessor: predecessor}}
}

var admitted, noHPA, noManager = is(5), is(5).rejected(noNewHPA), is(5).rejected(noNewManager)

// referenceRows are about the ways in which a replica manager can refer to a Deployment, or leave its count alone.
var referenceRows = []row{
	always(running, createHPA("new").spelled("Deployment", "deployment"), noHPA),
	always(running, createHPA("new").spelled("apps/v1", "extensions/v1beta1"), noHPA),
	always(running, createHPA("new").spelled("name: web", "name: we"), admitted),
	always(running, createHPA("new").spelled("name: web", "name: eb"), admitted),
	always(running, createHPA("new").spelled("apiVersion: ", "apiVersion: other."), admitted),
	always(takenOverFrom("hpa"), createHPA("ol"), noHPA),
	always(takenOverFrom("hpa"), kubectlAutoscale(hpaV2, "old"), noHPA),
	always(takenOverFrom("hpa"), kubectlAutoscale(hpaV1, "old"), noHPA),
	always(paused, kubectlAutoscale(hpaV2, "new"), admitted),
	always(takenOverFrom("hpa"), creation(scaledObject, "old"), noManager),
	always(running, creation(scaledObject, "new").spelled("apiVersion: apps/v1, kind: Deployment, ", ""), noManager),
	always(running, creation(watermark.plus("dryRun: true"), "dry-run"), admitted),
	always(running, creation(datadog.plus("applyPolicy: {mode: Preview}"), "preview"), admitted),
	always(running, creation(datadog.plus("applyPolicy: {scaleUp: {strategy: Disabled}, scaleDown: {strategy: Disabled}}"), "vertical"), admitted),
	always(running, creation(datadog.plus("applyPolicy: {scaleDown: {strategy: Disabled}}"), "only-up"), noManager),
	always(running, creation(rollout("never"), "alongside"), admitted),
	always(running, creation(rollout("progressively"), "gradual"), is(5).warned(isReplaced)),
	always(keptForHPA, creation(hpaV1, "second"), is(5).warned(secondHPA)),
	always(keptForHPA, newTarget(hpaV1), is(5).warned(secondHPA)),
	always(keptForHPA, newTarget(hpaV2), is(5).warned(secondHPA)),
	always(keptForHPA, newLabel(hpaV2), admitted),
}

// managerRows are the same for each kind of replica manager.
func managerRows() (rows []row) {
	for _, m := range []struct {
		kind     objectKind
		resource string
		// added is the outcome for one that newly targets a held workload, and returned the warning for a predecessor.
		added    *outcome
		returned string
	}{
		{hpaV1, "hpa", noHPA, hpaIsBack},
		{hpaV2, "hpa", noHPA, hpaIsBack},
		{scaledObject, "scaledobjects.keda.sh", noManager, managerIsBack},
		{watermark, "watermarkpodautoscalers.datadoghq.com", noManager, managerIsBack},
		{datadog, "datadogpodautoscalers.datadoghq.com", noManager, managerIsBack},
		{rollout("onsuccess"), "rollouts.argoproj.io", is(5).warned(isReplaced), rolloutIsBack},
	} {
		rows = append(rows,
			always(running, creation(m.kind, "new"), m.added),
			always(running, newTarget(m.kind), m.added),
			always(running, newLabel(m.kind), admitted),
			always(paused, creation(m.kind, "new"), admitted),
			always(takenOverFrom(m.resource), creation(m.kind, "old"), is(5).warned(m.returned)),
			always(takenOverFrom(m.resource), creation(m.kind, "new"), m.added),
		)
	}
	return rows
}

// ownKindRows are about ScaleBindings and ScaleGuards.
var ownKindRows = []row{
	always(unmanaged, creation(scaleBinding, "web"), is(5).rejected(onlyOperator)),
	always(unmanaged, creation(scaleBinding, "web").byBreakGlass(), is(5)),
	always(unmanaged, newEpoch(replace, "spec"), is(5).rejected(onlyOperator)),
	always(unmanaged, newEpoch(updateStatus, "status"), is(5).rejected(onlyOperator)),
	always(unmanaged, newEpoch(updateStatus, "status").byOperator(), is(5)),
	always(unmanaged, newLabel(scaleBinding), is(5)),
	always(unmanaged, creation(scaleGuard, "guard"), is(5).rejected(onlyOperator)),
	always(unmanaged, newTarget(scaleGuard), is(5).rejected(onlyOperator)),
}
