package audit

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// State classifies the ownership of a workload's replica count.
type State string

// The states, the most urgent first.
const (
	// Contested means that it has several owners, or another writer overrides its AutoScaler.
	Contested State = "contested"
	// Unowned means that no autoscaler manages it.
	Unowned State = "unowned"
	// Unknown means that no owner was found, but some kinds could not be listed.
	Unknown State = "unknown"
	// Pending means that an AutoScaler has claimed it, but cannot scale it yet.
	Pending State = "pending"
	// Managed means that one other replica manager, such as an HPA, owns it.
	Managed State = "managed"
	// Held means that an AutoScaler owns it.
	Held State = "held"
)

var states = []State{Contested, Unowned, Unknown, Pending, Managed, Held}

// Entry is the audit result for one workload. Its JSON is stable.
type Entry struct {
	Namespace  string `json:"namespace"`
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Name       string `json:"name"`
	// Deployment is the name of a Deployment, and empty for other kinds.
	Deployment string `json:"deployment,omitempty"`
	// Replicas is 0 if ReplicasUnknown is set, which happens only for custom resources.
	Replicas        int32 `json:"replicas"`
	ReplicasUnknown bool  `json:"replicasUnknown,omitempty"`
	Ready           int32 `json:"readyReplicas"`
	State           State `json:"state"`
	// A held workload at 0 is Idle if its AutoScaler will wake it, and Stopped otherwise.
	Idle    bool `json:"idle,omitempty"`
	Stopped bool `json:"stopped,omitempty"`
	// Controller is the object that controls the workload, as Kind/name. It does not count as an owner of the count.
	Controller string `json:"controller,omitempty"`
	// Why has the reasons for the state, and further notes.
	Why []string `json:"why,omitempty"`
	// Findings say why its owner cannot do its job. Their messages are also in Why.
	Findings []Finding `json:"findings,omitempty"`
	// Accepted are the findings that an annotation accepts.
	Accepted []Finding `json:"accepted,omitempty"`
	// HPACount says what becomes of a deploy that lowers the count of an HPA or a ScaledObject.
	HPACount guard.Effect `json:"hpaCount,omitempty"`
	// Binding is nil if no AutoScaler has claimed the workload.
	Binding *Binding `json:"binding,omitempty"`
	// Managers are the other replica managers that target it.
	Managers []Manager `json:"managers,omitempty"`
	// Writers are the field managers that own the replica count, the newest first.
	Writers []Writer `json:"writers,omitempty"`
	// LastForeignWrite is the latest write by another writer, according to managedFields and the AutoScaler's
	// status.
	LastForeignWrite *Writer `json:"lastForeignWrite,omitempty"`
}

// Binding summarizes a ScaleBinding.
type Binding struct {
	AutoScaler string                     `json:"autoscaler"`
	Phase      v1alpha1.ScaleBindingPhase `json:"phase"`
	Epoch      int64                      `json:"epoch"`
	// Guard is closed if the count is reserved for the AutoScaler, unless nothing enforces that. Protection says what the
	// API server enforces for a reserved count.
	Guard      v1alpha1.GuardState `json:"guard"`
	Protection guard.Protection    `json:"protection,omitzero"`
	// Waiting is true if the AutoScaler waits for another manager to be deleted.
	Waiting   bool         `json:"waiting,omitempty"`
	ClaimedBy string       `json:"claimedBy,omitempty"`
	ClaimedAt *metav1.Time `json:"claimedAt,omitempty"`
}

// Manager is another replica manager.
type Manager struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	// CreatedBy is the manager's controller, which would recreate it.
	CreatedBy string `json:"createdBy,omitempty"`
	// Paused is true for a ScaledObject that scales in neither direction.
	Paused bool `json:"paused,omitempty"`
}

func (m Manager) String() string { return m.Kind + "/" + m.Name }

func (m Manager) isCreatedBy(other Manager) bool {
	return m.CreatedBy == fmt.Sprintf("%s %q", other.Kind, other.Name)
}

// Writer is a field manager of the replica count. The API server records no time for writes to the scale
// subresource.
type Writer struct {
	Manager string    `json:"manager"`
	Time    time.Time `json:"time,omitzero"`
}

// target keeps only the fields of a workload that an entry needs, to save memory in large clusters.
type target struct {
	targetID
	apiVersion      string
	resource        schema.GroupResource
	uid             types.UID
	replicas, ready int32
	// noCount says why the replica count is unknown, if it is.
	noCount    string
	controller string
	writers    []Writer
	labels     labels.Set
	// document is the workload as the checks see it.
	document *manifest.Document
	applied  appliedCount
	// appliersWithoutCount are the writers whose manifest has no count.
	appliersWithoutCount []string
	// progressed is when its latest rollout last advanced.
	progressed time.Time
	// availabilityChanged is when its condition Available last changed, if it has one.
	availabilityChanged time.Time
}

func newTarget(w *workload.Workload, countErr error) *target {
	applied := readLastApplied(w)
	conditions := conditionsOf(w)
	t := &target{
		targetID: targetID{w.GetNamespace(), w.Key()}, apiVersion: w.Kind.APIVersion, resource: w.Kind.GroupResource(), uid: w.GetUID(),
		replicas: w.Replicas, ready: w.Ready, writers: writers(w),
		labels: w.GetLabels(), document: workloadDocument(w),
		progressed: lastProgress(w, conditions["Progressing"]), availabilityChanged: conditions["Available"].LastTransitionTime.Time,
		applied: applied.evidence(w), appliersWithoutCount: applied.appliersWithoutCount(w),
	}
	if countErr != nil {
		t.noCount = countErr.Error()
	} else if !w.HasReplicas {
		t.noCount = w.Kind.ReplicasField() + " is not set"
	}
	if owner := w.Controller(); owner != nil {
		t.controller = owner.Kind + "/" + owner.Name
	}
	return t
}

type facts struct {
	target      *target
	binding     *v1alpha1.ScaleBinding
	autoscalers []*v1alpha1.AutoScaler
	managers    []*manager
	// bindingsUnknown is true if the ScaleBindings could not be listed.
	bindingsUnknown bool
	// faults are the linter's findings for its autoscalers.
	faults []lint.Finding
	// missingRequests has the resources of a missing-request finding, even if that is accepted, or is left out because the
	// LimitRanges are unknown.
	missingRequests []string
	// These are the linter's verdict on the applied count.
	isCountHarmless, isCountAccepted bool
	// hpaCount is empty unless an HPA or a ScaledObject has the count.
	hpaCount guard.Effect
	// mayBeGuarded is true if the guard may have kept the count during the last deploy, whatever the labels say now.
	mayBeGuarded bool
	// outage is empty unless it is known that no operator runs for the namespace.
	outage string
	now    time.Time
}

func newEntry(f *facts) Entry {
	t := f.target
	e := Entry{
		Namespace: t.namespace, APIVersion: t.apiVersion, Kind: t.key.Kind(), Name: t.key.Name(),
		Replicas: t.replicas, ReplicasUnknown: t.noCount != "", Ready: t.ready, Controller: t.controller, Writers: t.writers, HPACount: f.hpaCount,
	}
	if t.key.IsDeployment() {
		e.Deployment = e.Name
	}
	for _, m := range f.managers {
		e.Managers = append(e.Managers, m.Manager)
	}
	if b := f.binding; b != nil && !b.Free() {
		e.Binding = &Binding{
			AutoScaler: ownerName(b), Phase: b.Phase(), Epoch: b.Spec.Epoch, Guard: v1alpha1.GuardOpen,
			Waiting: isWaiting(f), ClaimedBy: b.Spec.ClaimedBy, ClaimedAt: b.Spec.ClaimedAt,
		}
		if b.Closed() {
			e.Binding.Guard = v1alpha1.GuardClosed
		}
	}
	e.State, e.Why = state(f, &e)
	if e.State == Held && e.Replicas == 0 && !e.ReplicasUnknown {
		e.Idle, e.Stopped = f.binding.Spec.Idle, !f.binding.Spec.Idle
	}
	e.Why = slices.Concat(e.Why, targetNotes(t, &e), ownerNotes(f), managerNotes(f))
	e.addOutage(f)
	e.addHolderHealth(f)
	e.addFindings(f)
	e.LastForeignWrite = lastForeignWrite(f, &e)
	return e
}

func ownerName(b *v1alpha1.ScaleBinding) string {
	if b.Spec.OwnerRef == nil {
		return ""
	}
	return b.Spec.OwnerRef.Name
}

// state returns the state and its reasons. The other fields of e must be set.
func state(f *facts, e *Entry) (State, []string) {
	contested := conflicts(f, e)
	notes := nonOwnerNotes(f)
	switch {
	case len(contested) > 0:
		return Contested, append(contested, notes...)
	case e.Binding != nil && f.binding.Confirmed(f.target.uid):
		return Held, notes
	case e.Binding != nil && e.Binding.Waiting && len(e.Managers) > 0:
		return Managed, append([]string{fmt.Sprintf("AutoScaler %s is waiting", e.Binding.AutoScaler)}, notes...)
	case e.Binding != nil:
		return Pending, append([]string{fmt.Sprintf("AutoScaler %s has claimed it: %s", e.Binding.AutoScaler, e.Binding.Phase)}, notes...)
	case len(e.Managers) > 0:
		return Managed, notes
	}
	return Unowned, notes
}

// conflicts returns the reasons why a workload is contested.
func conflicts(f *facts, e *Entry) []string {
	var why []string
	managers := independent(e.Managers)
	switch {
	case e.Binding != nil && len(managers) > 0 && (len(managers) > 1 || !e.Binding.Waiting):
		target := "targets"
		if len(managers) > 1 {
			target = "target"
		}
		why = append(why, fmt.Sprintf("AutoScaler %s has claimed it, and %s %s it", e.Binding.AutoScaler, joinManagers(managers), target))
	case len(managers) > 1:
		why = append(why, joinManagers(managers)+" target it")
	}
	for _, a := range f.autoscalers {
		if c := a.Status.Contention; c != nil && e.Binding != nil && a.Name == e.Binding.AutoScaler {
			by := c.Manager
			if by == "" {
				by = "another writer"
			}
			why = append(why, fmt.Sprintf("%s changed it from %d to %d against AutoScaler %s (%d in a row)", by, c.From, c.To, a.Name, c.Changes))
		}
	}
	return why
}

// isWaiting reports whether the owner has claimPolicy Wait and its claim is not confirmed yet.
func isWaiting(f *facts) bool {
	return !f.binding.Confirmed(f.target.uid) && slices.ContainsFunc(f.autoscalers, func(a *v1alpha1.AutoScaler) bool {
		return a.UID == f.binding.Spec.OwnerUID && a.Spec.ClaimPolicy == v1alpha1.ClaimWait
	})
}

// nonOwnerNotes describes the AutoScalers that target the workload but do not hold it.
func nonOwnerNotes(f *facts) []string {
	var notes []string
	for _, a := range f.autoscalers {
		switch holds := f.binding != nil && f.binding.Spec.OwnerUID == a.UID; {
		case holds:
		case a.Spec.DryRun:
			notes = append(notes, fmt.Sprintf("AutoScaler %s is a dry run", a.Name))
		case f.bindingsUnknown:
			notes = append(notes, fmt.Sprintf("AutoScaler %s may hold it, but the ScaleBindings cannot be read", a.Name))
		case a.Spec.ClaimPolicy == v1alpha1.ClaimWait:
			notes = append(notes, fmt.Sprintf("AutoScaler %s is waiting", a.Name))
		default:
			notes = append(notes, fmt.Sprintf("AutoScaler %s does not hold it", a.Name))
		}
	}
	return notes
}

// ownerNotes says why the owner does not scale the workload, if that cannot be seen from the workload.
func ownerNotes(f *facts) []string {
	var notes []string
	for _, a := range f.autoscalers {
		if f.binding == nil || f.binding.Spec.OwnerUID != a.UID {
			continue
		}
		switch i := slices.IndexFunc(a.Status.Conditions, explainsInaction); {
		case i < 0:
		case a.Status.Conditions[i].Reason == v1alpha1.ReasonPaused:
			notes = append(notes, fmt.Sprintf("AutoScaler %s is paused", a.Name))
		default:
			notes = append(notes, "its kind is not in the operator's config.targetKinds")
		}
	}
	return notes
}

// explainsInaction selects the conditions that ownerNotes reports.
func explainsInaction(c metav1.Condition) bool {
	return c.Type == v1alpha1.ConditionAbleToScale && (c.Reason == v1alpha1.ReasonPaused || c.Reason == v1alpha1.ReasonKindNotEnabled)
}

// targetNotes describes the workload itself.
func targetNotes(t *target, e *Entry) []string {
	var notes []string
	switch {
	case e.Idle:
		notes = append(notes, "idle: its AutoScaler scaled it to 0")
	case e.Stopped:
		notes = append(notes, "stopped: someone scaled it to 0")
	case e.ReplicasUnknown:
		notes = append(notes, t.noCount)
	case e.Replicas == 0 && len(e.Managers) == 1 && e.Managers[0].Kind == binding.HPAKind && e.Managers[0].CreatedBy == "":
		notes = append(notes, "at 0: unless the HPA has scaled it there itself, it stays until you run kubectl scale")
	}
	if t.controller != "" {
		notes = append(notes, t.controller+" controls it and may set the count")
	}
	return notes
}

// independent drops managers created by another listed one, so a ScaledObject and its HPA count once.
func independent(all []Manager) []Manager {
	return slices.DeleteFunc(slices.Clone(all), func(m Manager) bool {
		return m.CreatedBy != "" && slices.ContainsFunc(all, m.isCreatedBy)
	})
}

// writers returns the field managers of the replica count, newest first.
func writers(of *workload.Workload) []Writer {
	var found []Writer
	for _, m := range of.Writers() {
		w := Writer{Manager: m.Manager}
		if m.Time != nil {
			w.Time = m.Time.UTC()
		}
		found = append(found, w)
	}
	slices.SortStableFunc(found, func(a, b Writer) int { return cmp.Or(b.Time.Compare(a.Time), cmp.Compare(a.Manager, b.Manager)) })
	return found
}

// isForeign reports whether a field manager has set the count, and does not act for its owner.
func isForeign(writer string, f *facts, e *Entry) bool {
	actsForOwner := e.State == Managed && slices.ContainsFunc(f.managers, func(m *manager) bool { return slices.Contains(m.controllers, writer) })
	return writer != binding.FieldManager && !actsForOwner && !slices.Contains(f.target.appliersWithoutCount, writer)
}

// lastForeignWrite also checks the AutoScaler's status, because a reverted write is no longer in managedFields.
func lastForeignWrite(f *facts, e *Entry) *Writer {
	var last *Writer
	for i := range e.Writers {
		if isForeign(e.Writers[i].Manager, f, e) {
			last = &e.Writers[i]
			break
		}
	}
	for _, a := range f.autoscalers {
		if c := a.Status.Contention; c != nil && (last == nil || c.Time.After(last.Time)) {
			last = &Writer{Manager: c.Manager, Time: c.Time.UTC()}
		}
	}
	return last
}
