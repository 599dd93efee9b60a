---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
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
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ScaleBinding names the owner of a Deployment's replica count. It has the Deployment's name, so
          that there can be only one. Only the operator writes it.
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
            description: spec is the ownership.
            properties:
              claimedAt:
                description: |-
                  claimedAt is when the claim was made. During a grace period after that, it is valid even
                  if the owner is not stored yet.
                format: date-time
                type: string
              claimedBy:
                description: claimedBy is the user who created the owner.
                maxLength: 1024
                type: string
              epoch:
                description: |-
                  epoch increases by one with each change of the owner. The owner checks it right before
                  each change of the replica count.
                format: int64
                maximum: 9007199254740991
                minimum: 0
                type: integer
              guard:
                description: |-
                  guard is Closed while the API server refuses changes of the replica count by others. It is
                  Open, the default, while the operator does not change the count either, as during a pause.
                enum:
                - Open
                - Closed
                type: string
              ownerRef:
                description: ownerRef is the AutoScaler that owns the replica count.
                properties:
                  name:
                    description: name of the AutoScaler.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              ownerUID:
                description: ownerUID is the UID of that AutoScaler; empty if the
                  binding is free.
                type: string
              predecessor:
                description: |-
                  predecessor is the HorizontalPodAutoscaler or other replica manager from which an AutoScaler
                  took over. The guard admits it again, so that the takeover can be rolled back.
                properties:
                  name:
                    description: name of the object.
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
              targetRef:
                description: targetRef is the Deployment.
                properties:
                  apiVersion:
                    description: apiVersion may be given as in an HPA's scaleTargetRef.
                    enum:
                    - apps/v1
                    type: string
                  kind:
                    description: kind may be given as in an HPA's scaleTargetRef.
                      Only Deployments can be scaled.
                    enum:
                    - Deployment
                    type: string
                  name:
                    description: name of the Deployment.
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
              targetUID:
                description: targetUID is the UID of the Deployment for which the
                  owner was confirmed.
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
                description: epoch of the phase. If it is lower than spec.epoch, the
                  phase is outdated.
                format: int64
                type: integer
              phase:
                description: phase of the ownership.
                enum:
                - Free
                - Pending
                - Held
                - Orphaned
                - Contended
                type: string
              transitions:
                description: transitions are the last changes, the newest first.
                items:
                  description: BindingTransition is one change of a binding.
                  properties:
                    by:
                      description: by is the user who caused the change.
                      type: string
                    epoch:
                      description: epoch after the change.
                      format: int64
                      type: integer
                    owner:
                      description: owner after the change; empty if free.
                      type: string
                    phase:
                      description: phase after the change.
                      enum:
                      - Free
                      - Pending
                      - Held
                      - Orphaned
                      - Contended
                      type: string
                    reason:
                      description: reason for the change.
                      type: string
                    time:
                      description: time of the change.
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
          rule: self.metadata.name == self.spec.targetRef.name
    served: true
    storage: true
    subresources:
      status: {}
