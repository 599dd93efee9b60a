package manifests

// exemptions maps a reason to the messages that no manifest can cause for that reason. Each is given by a
// fragment that no other such message has.
var exemptions = map[string][]string{
	// These texts are not part of an admission response.
	"a pattern or a query, not a message": {
		"unknown function|expected type range vector",
		"count by (%s) (count by (%s)",
	},
	"only logged, or a response to a probe": {
		"the owner of the replica count changed after the decision",
		"reviewing whether %q may take over ScaleBinding",
		"the webhook server has not been started yet",
		"the validation of an AutoScaler panicked",
	},
	"only in a status, or in the plugin's output": {
		"delete it first (kubectl",
		"with restoreToOriginalReplicaCount off, delete",
		"with restoreToOriginalReplicaCount off, %s",
		"Kubernetes' metrics APIs keep no history",
		"it has no target, so it asks for no replicas",
		"the number of pods in the average is not known",
	},
	"only from an operator without endpoints, and the suite's has one": {"the operator has no endpoints"},
	"an error in the operator's config.targetKinds": {
		"must be a group and a version, for example apps/v1",
		"must be a kind as in a manifest",
		"has no replica count; remove the entry",
		"must be the plural name in lower case",
		"must be the CRD's subresources.scale.specReplicasPath",
	},

	// An earlier check prevents these.
	"the schema rejects such an object first": {
		"query: is %d bytes long",
		"spec: a number is out of its range",
		"does not match the CRD's schema",
		"selectPolicy: must be Max, Min or Disabled",
		"type: must be Pods or Percent",
		"value must be at least 1, and periodSeconds",
		"averageUtilization: must be at least 1",
		"type: must be Utilization, Value or AverageValue",
		"spec.metrics: add at least one metric",
	},
	"the guard and the schema reject such a binding": {"ScaleBinding %q is invalid"},
	"a name is never empty":                          {"query: no value for %s"},

	// These need another configuration or cluster than that of the corpus.
	"only Deployments are enabled": {
		"the ScaleBinding of %s would be named",
		"rename one of the two workloads",
		"the cluster does not serve %s of %s yet",
		"so every scale-down deletes volumes",
		"the AutoScaler does nothing until that is set",
		"the operator cannot choose which pods a %s removes",
	},
	"claims.requirePermission is off": {
		"needs the verb %q on scalebindings",
		"was held by another AutoScaler",
		"is or was held by AutoScaler",
		"is awaited by AutoScaler",
	},
	"the operator watches all namespaces": {
		"add it to the operator's watchNamespaces",
		"the operator for %s has no endpoint",
	},
	"the cluster has no CRDs of other autoscalers": {
		"this AutoScaler waits, because",
		"change it so that it no longer scales this workload",
		"point spec.targetRef at the Rollout",
		"make sure that restoreToOriginalReplicaCount is off",
		"VerticalPodAutoscaler %q changes",
	},
	"the garbage collector removes an object without its owner": {
		"Flagger keeps %s at 0 between releases",
		"is controlled by %s %q",
		"turn off autoscaling in",
	},

	// A case cannot express these.
	"only for an update": {
		"to keep it scaling, remove dryRun",
		"and the waiting AutoScaler",
		"can no longer use this profile",
	},
	"only while several claims are pending": {
		"was created earlier and will scale",
		"is being created for",
		"if that fails, try again in a minute",
		"to take over when it is gone",
	},
	"a manifest does not set a workload's status": {
		"a rollout that is waiting for new pods",
	},
	"a warning alongside a rejection, which a case cannot expect": {"must not have a percent sign"},
	"only for a request that is broken, or larger than 1 MiB": {
		"the request cannot be read",
		"or is not an AdmissionReview",
		"including any stored version, and the limit is",
	},
	"only while the operator's own requests fail": {"the operator could not read other objects"},
	"a 429 while the API server is overloaded":    {"the API server has no capacity left"},
}
