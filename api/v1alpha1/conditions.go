package v1alpha1

// Condition types of an AutoScaler and their reasons. Each reason carries the
// sentence that is true when it is set.

// ConditionReady: the AutoScaler does what its spec asks for. It is False only if somebody must act,
// and has the reason of the condition that says why.
const (
	ConditionReady = "Ready"

	// ReasonManaging: the claim is held, metrics are usable, writes are allowed.
	ReasonManaging = "Managing"
	// ReasonIdle: there is no work, so the workload has no replicas. It is woken when there is work again.
	ReasonIdle = "Idle"
	// ReasonScaling: a new or changed AutoScaler has just changed the replica count.
	ReasonScaling = "Scaling"
	// ReasonInvalidSpec: the spec is invalid; nothing is evaluated until it changes.
	ReasonInvalidSpec = "InvalidSpec"
	// ReasonPaused: spec.paused is set and spec.pausedUntil has not passed. The AutoScaler
	// recommends but does not scale.
	ReasonPaused = "Paused"
	// ReasonDryRun: spec.dryRun is set; recommendations only.
	ReasonDryRun = "DryRun"
	// ReasonNotEvaluated: the evaluation ended before it came to this condition.
	ReasonNotEvaluated = "NotEvaluated"
)

// ConditionBound: this AutoScaler owns the workload's replica count.
const (
	ConditionBound = "Bound"

	// ReasonClaimHeld: the ScaleBinding names this AutoScaler and was confirmed.
	ReasonClaimHeld = "ClaimHeld"
	// ReasonManagersUnknown: the claim is held, but other replica managers of some kind
	// cannot be listed, for example because RBAC forbids it.
	ReasonManagersUnknown = "ManagersUnknown"
	// ReasonHeldByAnother: another AutoScaler owns the replica count.
	ReasonHeldByAnother = "HeldByAnother"
	// ReasonWaitingForRelease: another AutoScaler owns the replica count, or an HPA or
	// another replica manager scales the workload; this one takes over when that goes
	// (claimPolicy Wait).
	ReasonWaitingForRelease = "WaitingForRelease"
	// ReasonConflictingHPA: a HorizontalPodAutoscaler targets the workload.
	ReasonConflictingHPA = "ConflictingHPA"
	// ReasonConflictingManager: another registered replica manager targets the
	// Deployment, such as a KEDA ScaledObject.
	ReasonConflictingManager = "ConflictingManager"
)

// ConditionTargetAvailable: the workload exists and can be managed.
const (
	ConditionTargetAvailable = "TargetAvailable"

	// ReasonTargetFound: the workload exists.
	ReasonTargetFound = "TargetFound"
	// ReasonTargetNotFound: there is no such workload in the namespace.
	ReasonTargetNotFound = "TargetNotFound"
	// ReasonKindNotEnabled: the operator's configuration does not list the workload's kind.
	ReasonKindNotEnabled = "KindNotEnabled"
	// ReasonReplicasNotSet: the workload is a custom resource whose replica count is not set, so its scale
	// subresource cannot be read.
	ReasonReplicasNotSet = "ReplicasNotSet"
	// ReasonScaleNotServed: the workload exists, but the listed version of its CRD has no scale subresource.
	ReasonScaleNotServed = "ScaleNotServed"
	// ReasonTargetTerminating: the workload is being deleted.
	ReasonTargetTerminating = "TargetTerminating"
	// ReasonTargetAtZero: a person scaled the workload to 0; it is left
	// alone until somebody scales it to 1 or more.
	ReasonTargetAtZero = "TargetAtZero"
	// ReasonReplicaFailure: the workload cannot create all its pods, for example because of a
	// ResourceQuota.
	ReasonReplicaFailure = "ReplicaFailure"
)

// ConditionMetricsAvailable: every metric has a valid sample. Otherwise the reason is that of the first
// metric without one. Its source may have further reasons; see package metrics/prometheus.
const (
	ConditionMetricsAvailable = "MetricsAvailable"

	// ReasonSamplesValid: every metric's sample is valid.
	ReasonSamplesValid = "SamplesValid"
	// ReasonAwaitingSamples: at least one metric has not had its first sample yet.
	ReasonAwaitingSamples = "AwaitingSamples"
	// ReasonProfileNotFound: a metricProfileRef names no MetricProfile.
	ReasonProfileNotFound = "ProfileNotFound"
	// ReasonProfileForbidden: a MetricProfile does not allow this namespace.
	ReasonProfileForbidden = "ProfileForbidden"
	// ReasonProfileInvalid: a MetricProfile cannot be used.
	ReasonProfileInvalid = "ProfileInvalid"
	// ReasonParametersInvalid: the parameters of a metric are not what its MetricProfile
	// declares, or the profile is not for this kind of workload.
	ReasonParametersInvalid = "ParametersInvalid"
	// ReasonMetricsAPIDisabled: the platform has not enabled the metrics API that a metric needs.
	ReasonMetricsAPIDisabled = "MetricsAPIDisabled"
	// ReasonPodsForbidden: the operator is not allowed to watch pods. The condition is True if
	// every metric of pods has a total to fall back on.
	ReasonPodsForbidden = "PodsForbidden"
	// ReasonPodsUnavailable: the pods cannot be listed for another reason.
	ReasonPodsUnavailable = "PodsUnavailable"
	// ReasonInvalidSelector: the workload's selector is empty or invalid, so its pods are unknown.
	ReasonInvalidSelector = "InvalidSelector"
	// ReasonNoMeasuredPods: no pod is running with a usable sample.
	ReasonNoMeasuredPods = "NoMeasuredPods"
	// ReasonMissingRequest: the target is a percentage of a request that no pod has.
	ReasonMissingRequest = "MissingRequest"
	// ReasonContainerNotFound: no pod has the container that a metric names.
	ReasonContainerNotFound = "ContainerNotFound"
)

// ConditionScalingEffective: added replicas run and lower the load per replica. Only an AutoScaler with
// a metric of pods or an average has it, and any other while its pods do not come.
const (
	ConditionScalingEffective = "ScalingEffective"

	// ReasonNoProblemSeen: none of the problems below was seen.
	ReasonNoProblemSeen = "NoProblemSeen"
	// ReasonPodsPending: for more than two minutes, needed pods have had no room or have been unable to start.
	ReasonPodsPending = "PodsPending"
	// ReasonPodsNotReady: for more than two minutes, fewer pods have been Ready than the load needs, and the others
	// are not merely starting.
	ReasonPodsNotReady = "PodsNotReady"
	// ReasonBlockedByUnreadyPod: a StatefulSet with OrderedReady has waited for an unready pod for more than a
	// minute, and adds or removes no other.
	ReasonBlockedByUnreadyPod = "BlockedByUnreadyPod"
	// ReasonRolloutStalled: a rollout has stopped making progress, because its new pods fail or have no room.
	ReasonRolloutStalled = "RolloutStalled"
	// ReasonPodsAtCPULimit: most pods are at or near their CPU limit, so the recommendation is only a lower bound.
	ReasonPodsAtCPULimit = "PodsAtCPULimit"
	// ReasonMetricNotFalling: replicas were added, and a metric is as far above its target as before.
	ReasonMetricNotFalling = "MetricNotFalling"
)

// ConditionAbleToScale: the next write of the replica count is allowed and would
// succeed as far as is known.
const (
	ConditionAbleToScale = "AbleToScale"

	// ReasonScaleReady: the last write succeeded, or none was needed.
	ReasonScaleReady = "ScaleReady"
	// ReasonForbidden: the operator's account lacks a permission that it needs here.
	ReasonForbidden = "Forbidden"
	// ReasonScaleConflict: the workload changed between decision and write; the
	// decision was dropped.
	ReasonScaleConflict = "ScaleConflict"
	// ReasonScaleFailed: the write failed for another reason.
	ReasonScaleFailed = "ScaleFailed"
	// ReasonEvaluationFailed: a step before the write failed; it is tried again.
	ReasonEvaluationFailed = "EvaluationFailed"
	// ReasonContended: another writer changed the replica count recently. Its change was
	// undone.
	ReasonContended = "Contended"
	// ReasonNotBound: the AutoScaler does not own the replica count.
	ReasonNotBound = "NotBound"
)

// ConditionForecastUseful: the forecast adds replicas before the load grows. Only an AutoScaler with a
// forecast has it.
const (
	ConditionForecastUseful = "ForecastUseful"

	// ReasonDailyPattern: the load repeats daily.
	ReasonDailyPattern = "DailyPattern"
	// ReasonNoDailyPattern: the load does not repeat daily, or too few days are known.
	ReasonNoDailyPattern = "NoDailyPattern"
	// ReasonMostlyUnneeded: the forecast costs more than it helps, because most of the replicas that it
	// adds are not needed.
	ReasonMostlyUnneeded = "MostlyUnneeded"
	// ReasonNoHistory: no metric has a past load that a forecast could be made from.
	ReasonNoHistory = "NoHistory"
)

// ConditionScalingLimited: a rule keeps the result from being the recommendation. The reason is the
// rule of package scaling.
const (
	ConditionScalingLimited = "ScalingLimited"

	// ReasonNotLimited: the result of the decision is the recommendation.
	ReasonNotLimited = "NotLimited"
)
