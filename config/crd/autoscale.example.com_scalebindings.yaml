---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    helm.sh/resource-policy: keep
  name: scalebindings.autoscale.example.com
spec:
  group: autoscale.example.com
  names:
    categories:
    - autoscaling
    kind: ScaleBinding
    listKind: ScaleBindingList
    plural: scalebindings
    shortNames:
    - sb
    singular: scalebinding
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.targetRef.name
      name: Target
      type: string
    - jsonPath: .spec.ownerRef.name
      name: Owner
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .spec.guard
      name: Guard
      type: string
    - jsonPath: .spec.epoch
      name: Epoch
      type: integer
    - jsonPath: .spec.claimedBy
      name: Claimed-By
      type: string
    - jsonPath: .spec.targetUID
      name: Target-UID
      priority: 1
      type: string
    - jsonPath: .spec.ownerUID
      name: Owner-UID
      priority: 1
      type: string
    - jsonPath: .status.transitions[0].reason
      name: Why
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.idle
      name: Idle
      priority: 1
      type: boolean
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ScaleBinding records the owner of a workload's replica count. It is named after the workload, so there
          can be only one: "web" for a Deployment, and for example "web.statefulset.apps" for another kind. Only
          the operator writes it.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec records who owns the replica count.
            properties:
              claimedAt:
                description: |-
                  claimedAt is when the claim was made. For a grace period after that, the claim is valid even if
                  its owner has not been stored yet.
                format: date-time
                type: string
              claimedBy:
                description: claimedBy is the user who created the owner.
                maxLength: 1024
                type: string
              epoch:
                description: |-
                  epoch increases by one whenever the owner changes. The owner checks it immediately before each
                  change to the replica count.
                format: int64
                maximum: 9007199254740991
                minimum: 0
                type: integer
              guard:
                description: |-
                  guard is Closed while the API server keeps others from changing the replica count. It is Open,
                  the default, while the operator is not managing the count, for example during a pause.
                enum:
                - Open
                - Closed
                type: string
              idle:
                description: |-
                  idle means that a replica count of 0 was set by an AutoScaler, which may wake the workload again.
                  It is recorded before the count is set to 0, and survives a change of the owner.
                type: boolean
              ignoreManifestZero:
                description: 'ignoreManifestZero means that the owner has minReplicas:
                  0, so the guard keeps a deploy from stopping the workload.'
                type: boolean
              ownerRef:
                description: ownerRef is the AutoScaler that owns the replica count.
                properties:
                  name:
                    description: name is the name of the AutoScaler.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              ownerUID:
                description: ownerUID is the UID of the owning AutoScaler. It is empty
                  if the binding is free.
                type: string
              pause:
                description: pause is set while the owner is paused. The guard then
                  keeps deploys from lowering the count.
                enum:
                - Warn
                - KeepCount
                type: string
              predecessor:
                description: |-
                  predecessor is the HorizontalPodAutoscaler or other replica manager that an AutoScaler replaced.
                  The guard allows it to be recreated, so that the takeover can be rolled back.
                properties:
                  name:
                    description: name is the name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                  resource:
                    description: |-
                      resource is "hpa", or the plural name and group of a registered manager, such as
                      "scaledobjects.keda.sh".
                    maxLength: 317
                    minLength: 1
                    type: string
                required:
                - name
                - resource
                type: object
              stopped:
                description: |-
                  stopped means that a replica count of 0 was set by a person, so that no AutoScaler takes it for idle.
                  It survives a change of the owner.
                type: boolean
              targetRef:
                description: targetRef identifies the workload.
                properties:
                  apiVersion:
                    description: apiVersion is the API group and version of the workload.
                      Defaults to apps/v1.
                    maxLength: 317
                    pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?v[0-9][a-z0-9]*$
                    type: string
                  kind:
                    description: |-
                      kind is the kind of the workload. Defaults to Deployment. The platform must list any other kind in
                      the operator's targetKinds.
                    maxLength: 63
                    pattern: ^[A-Za-z][A-Za-z0-9]*$
                    type: string
                  name:
                    description: name is the name of the workload.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: targetRef cannot change
                  rule: self == oldSelf
                - fieldPath: .kind
                  message: is required with an apiVersion other than apps/v1
                  rule: has(self.kind) || !has(self.apiVersion) || self.apiVersion
                    == 'apps/v1'
              targetUID:
                description: targetUID is the UID of the workload for which the owner
                  was confirmed.
                type: string
              wakeReplicas:
                description: |-
                  wakeReplicas is the count that an idle workload gets if its owner is deleted or stops scaling it. It
                  is not set while the owner is paused.
                format: int32
                minimum: 0
                type: integer
              wokenAt:
                description: |-
                  wokenAt is when the operator woke the workload. For a minute, the first update to 0 is taken for a deploy
                  tool's outdated copy of the idle count, and is no stop.
                format: date-time
                type: string
            required:
            - epoch
            - targetRef
            type: object
            x-kubernetes-validations:
            - message: ownerRef and ownerUID are set together
              rule: has(self.ownerUID) == has(self.ownerRef)
            - message: epoch must not decrease
              rule: self.epoch >= oldSelf.epoch
          status:
            description: status is the state of the ownership and its history.
            properties:
              epoch:
                description: epoch is the epoch that phase refers to. If it is lower
                  than spec.epoch, the phase is outdated.
                format: int64
                type: integer
              phase:
                description: phase is the state of the claim.
                enum:
                - Free
                - Pending
                - Held
                - Orphaned
                - Contended
                type: string
              transitions:
                description: transitions lists the most recent changes, newest first.
                items:
                  description: BindingTransition is one change of a binding.
                  properties:
                    by:
                      description: by is the user who caused the change.
                      type: string
                    epoch:
                      description: epoch is the epoch after the change.
                      format: int64
                      type: integer
                    owner:
                      description: owner is the owner after the change. It is empty
                        if the binding became free.
                      type: string
                    phase:
                      description: phase is the phase after the change.
                      enum:
                      - Free
                      - Pending
                      - Held
                      - Orphaned
                      - Contended
                      type: string
                    reason:
                      description: reason explains the change.
                      type: string
                    time:
                      description: time is when the change was made.
                      format: date-time
                      type: string
                  required:
                  - epoch
                  - phase
                  - reason
                  - time
                  type: object
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: metadata.name must equal spec.targetRef.name
          rule: has(self.spec.targetRef.kind) || self.metadata.name == self.spec.targetRef.name
    served: true
    storage: true
    subresources:
      status: {}
