package days

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	podutil "k8s.io/kubernetes/pkg/api/v1/pod"
	appsdefaults "k8s.io/kubernetes/pkg/apis/apps/v1"
	hpadefaults "k8s.io/kubernetes/pkg/apis/autoscaling/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// firstUID is counted down. A ReplicaSet removes pods of similar age in the order of their UIDs, so the youngest goes first.
const firstUID = 999999

func (r *request) decodeInto(object runtime.Object) error {
	if r.Header.Get("Content-Type") == runtime.ContentTypeProtobuf {
		return runtime.DecodeInto(codecs.UniversalDeserializer(), r.body, object)
	}
	return json.Unmarshal(r.body, object)
}

func (r *request) object() (client.Object, error) {
	object, err := scheme.New(r.store.kind)
	if err != nil {
		return nil, err
	}
	return object.(client.Object), r.decodeInto(object)
}

func (s *apiServer) create(r *request) (runtime.Object, error) {
	object, err := r.object()
	if err != nil {
		return nil, err
	}
	if r.store.objects[object.GetName()] != nil {
		return nil, apierrors.NewAlreadyExists(r.groupResource(), object.GetName())
	}
	switch o := object.(type) {
	case *corev1.Pod:
		if err := s.admitPod(); err != nil {
			return nil, apierrors.NewForbidden(r.groupResource(), cmp.Or(o.Name, o.GenerateName), err)
		}
		o.Namespace, o.Status.Phase = namespace, corev1.PodPending
	case *appsv1.Deployment:
		appsdefaults.SetDefaults_Deployment(o)
	case *appsv1.StatefulSet:
		appsdefaults.SetDefaults_StatefulSet(o)
	case *appsv1.ControllerRevision:
		o.Namespace = namespace
	case *autoscalingv2.HorizontalPodAutoscaler:
		hpadefaults.SetDefaults_HorizontalPodAutoscaler(o)
	case *v1alpha1.AutoScaler:
		v1alpha1.Default(o, v1alpha1.Defaults{})
	}
	r.store.created++
	object.SetName(cmp.Or(object.GetName(), fmt.Sprintf("%s%05d", object.GetGenerateName(), r.store.created)))
	object.SetUID(types.UID(fmt.Sprint(firstUID-r.store.created, "-", r.resource)))
	object.SetGeneration(1)
	object.SetCreationTimestamp(metav1.Now().Rfc3339Copy())
	return r.store.put(object), nil
}

func (s *apiServer) admitPod() error {
	var used int32
	for _, pod := range s.stores["pods"].objects {
		if !podutil.IsPodTerminal(pod.(*corev1.Pod)) {
			used++
		}
	}
	switch quota := s.trouble.Quota; {
	case s.trouble.RejectsPods:
		return errors.New("violates the cluster's policy")
	case quota > 0 && used >= quota:
		return fmt.Errorf("exceeded quota: pods, requested: pods=1, used: pods=%d, limited: pods=%d", used, quota)
	}
	return nil
}

// checkPreconditions ignores what is empty.
func (r *request) checkPreconditions(stored client.Object, uid types.UID, version string) error {
	if uid != "" && uid != stored.GetUID() || version != "" && version != stored.GetResourceVersion() {
		return apierrors.NewConflict(r.groupResource(), r.name, errors.New("the object has been modified"))
	}
	return nil
}

func (r *request) patch(stored client.Object) (runtime.Object, error) {
	if r.Header.Get("Content-Type") != string(types.MergePatchType) {
		return nil, errUnknownRequest
	}
	before, err := json.Marshal(stored)
	if err != nil {
		return nil, err
	}
	if r.body, err = jsonpatch.MergePatch(before, r.body); err != nil {
		return nil, err
	}
	return r.update(stored)
}

// update writes either the status or the rest. Like the real one, it stores nothing if nothing changes.
func (r *request) update(stored client.Object) (runtime.Object, error) {
	next, err := r.object()
	if err != nil {
		return nil, err
	}
	if err := r.checkPreconditions(stored, next.GetUID(), next.GetResourceVersion()); err != nil {
		return nil, err
	}
	next.SetManagedFields(stored.GetManagedFields())
	next.SetGeneration(stored.GetGeneration())
	written, kept := "Spec", "Status"
	if r.subresource == "status" {
		written, kept = kept, written
	}
	if !part(next, written).IsValid() {
		return r.store.put(next), nil
	}
	if field := part(next, kept); field.IsValid() {
		field.Set(part(stored, kept))
	}
	differs := func(name string) bool {
		return !equality.Semantic.DeepEqual(part(next, name).Interface(), part(stored, name).Interface())
	}
	isChanged := differs(written) || r.resource == "deployments" && !maps.Equal(next.GetAnnotations(), stored.GetAnnotations())
	if !isChanged && !differs("ObjectMeta") {
		return stored, nil
	}
	if isChanged && r.subresource == "" {
		next.SetGeneration(stored.GetGeneration() + 1)
	}
	return r.store.put(next), nil
}

func part(object client.Object, name string) reflect.Value {
	return reflect.ValueOf(object).Elem().FieldByName(name)
}

// delete gives a running pod its grace period, and removes anything else at once.
func (r *request) delete(stored client.Object) (runtime.Object, error) {
	var options metav1.DeleteOptions
	if err := r.decodeInto(&options); err != nil {
		return nil, err
	}
	if p := options.Preconditions; p != nil {
		if err := r.checkPreconditions(stored, *cmp.Or(p.UID, new(types.UID)), *cmp.Or(p.ResourceVersion, new(string))); err != nil {
			return nil, err
		}
	}
	pod, isPod := clone(stored).(*corev1.Pod)
	if !isPod || pod.Spec.NodeName == "" || podutil.IsPodTerminal(pod) {
		return r.store.remove(stored), nil
	}
	switch grace := cmp.Or(options.GracePeriodSeconds, pod.Spec.TerminationGracePeriodSeconds); {
	case *grace == 0:
		return r.store.remove(stored), nil
	case pod.DeletionTimestamp == nil:
		pod.DeletionGracePeriodSeconds = grace
		pod.DeletionTimestamp = new(metav1.Unix(time.Now().Unix()+*grace, 0))
		return r.store.put(pod), nil
	}
	return stored, nil
}

func (r *request) bind(stored client.Object) (runtime.Object, error) {
	var binding corev1.Binding
	if err := r.decodeInto(&binding); err != nil {
		return nil, err
	}
	pod := clone(stored).(*corev1.Pod)
	if pod.UID != binding.UID || pod.Spec.NodeName != "" {
		return nil, apierrors.NewConflict(r.groupResource(), r.name, errors.New("the pod has a node, or has been replaced"))
	}
	pod.Spec.NodeName = binding.Target.Name
	podutil.UpdatePodCondition(&pod.Status, &corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionTrue})
	r.store.put(pod)
	return success, nil
}

func scaleFields(workload client.Object) (desired *int32, actual int32, selector *metav1.LabelSelector) {
	if d, ok := workload.(*appsv1.Deployment); ok {
		return d.Spec.Replicas, d.Status.Replicas, d.Spec.Selector
	}
	s := workload.(*appsv1.StatefulSet)
	return s.Spec.Replicas, s.Status.Replicas, s.Spec.Selector
}

func scaleOf(workload client.Object) *autoscalingv1.Scale {
	desired, actual, selector := scaleFields(workload)
	return &autoscalingv1.Scale{
		TypeMeta:   metav1.TypeMeta{APIVersion: "autoscaling/v1", Kind: "Scale"},
		ObjectMeta: metav1.ObjectMeta{Name: workload.GetName(), Namespace: namespace, UID: workload.GetUID(), ResourceVersion: workload.GetResourceVersion()},
		Spec:       autoscalingv1.ScaleSpec{Replicas: *desired},
		Status:     autoscalingv1.ScaleStatus{Replicas: actual, Selector: metav1.FormatLabelSelector(selector)},
	}
}

// scale also records the writer in managedFields. Nobody owns a count of 0, because a Scale omits it.
func (r *request) scale(stored client.Object) (runtime.Object, error) {
	var sent autoscalingv1.Scale
	if err := r.decodeInto(&sent); err != nil {
		return nil, err
	}
	if err := r.checkPreconditions(stored, sent.UID, sent.ResourceVersion); err != nil {
		return nil, err
	}
	next := clone(stored)
	desired, _, _ := scaleFields(next)
	if *desired == sent.Spec.Replicas {
		return scaleOf(stored), nil
	}
	*desired = sent.Spec.Replicas
	next.SetGeneration(stored.GetGeneration() + 1)
	next.SetManagedFields(nil)
	if *desired > 0 {
		next.SetManagedFields([]metav1.ManagedFieldsEntry{{
			Manager: r.query.Get("fieldManager"), Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "apps/v1", Subresource: "scale",
			FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
		}})
	}
	return scaleOf(r.store.put(next)), nil
}
