---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: autoscalers.autoscale.example.com
spec:
  group: autoscale.example.com
  names:
    categories:
    - autoscaling
    kind: AutoScaler
    listKind: AutoScalerList
    plural: autoscalers
    shortNames:
    - asc
    singular: autoscaler
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.targetRef.name
      name: Target
      type: string
    - jsonPath: .spec.minReplicas
      name: Min
      type: integer
    - jsonPath: .spec.maxReplicas
      name: Max
      type: integer
    - jsonPath: .status.targetReplicas
      name: Replicas
      type: integer
    - jsonPath: .status.recommendedReplicas
      name: Recommended
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.conditions[?(@.type=="ScalingLimited")].reason
      name: Limited
      type: string
    - jsonPath: .status.load
      name: Load
      type: string
    - jsonPath: .status.desiredReplicas
      name: Desired
      priority: 1
      type: integer
    - jsonPath: .status.shadow.replicas
      name: Shadow
      priority: 1
      type: integer
    - jsonPath: .status.lastDecision.minReplicas
      name: Min-Now
      priority: 1
      type: integer
    - jsonPath: .status.lastDecision.maxReplicas
      name: Max-Now
      priority: 1
      type: integer
    - jsonPath: .status.conditions[?(@.type=="MetricsAvailable")].reason
      name: Metrics
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: AutoScaler scales a Deployment of its namespace by CPU, memory
          or other metrics, and by schedules.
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
            description: spec is the desired behavior.
            properties:
              behavior:
                description: behavior limits how fast the replica count changes. A
                  metric can have its own.
                properties:
                  scaleDown:
                    description: scaleDown has the policies of an HPA for removing
                      replicas. They override scaleDownMaxStep.
                    properties:
                      policies:
                        description: |-
                          policies are the allowed changes, at most 16. Without them, the step fields or their
                          defaults apply.
                        items:
                          description: ScalingPolicy is a change that is allowed within
                            any period of the given length.
                          properties:
                            periodSeconds:
                              description: periodSeconds is the length of the period,
                                1 to 3600.
                              format: int32
                              maximum: 3600
                              minimum: 1
                              type: integer
                            type:
                              description: |-
                                type is Pods for a number of replicas, or Percent for a share of the count at the start of
                                the period.
                              enum:
                              - Pods
                              - Percent
                              type: string
                            value:
                              description: value is the size of the change, 1 to 100000.
                              format: int32
                              maximum: 100000
                              minimum: 1
                              type: integer
                          required:
                          - periodSeconds
                          - type
                          - value
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      selectPolicy:
                        description: |-
                          selectPolicy is Max to use the policy that allows the largest change, Min for the smallest,
                          or Disabled to make no change in this direction. Default: Max.
                        enum:
                        - Max
                        - Min
                        - Disabled
                        type: string
                    type: object
                  scaleDownMaxStep:
                    anyOf:
                    - type: integer
                    - type: string
                    description: |-
                      scaleDownMaxStep is the most that is removed per poll interval: a number of replicas, or
                      a percentage of the current count. Default: no limit.
                    maxLength: 5
                    pattern: ^[1-9][0-9]{0,3}%$
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of replicas from 1 to 100000, or a
                        percentage of them, as "100%"
                      rule: type(self) != int || self >= 1 && self <= 100000
                  scaleDownMinIntervalSeconds:
                    description: scaleDownMinIntervalSeconds is the minimum time between
                      two scale-downs, 0 to 86400.
                    format: int32
                    maximum: 86400
                    minimum: 0
                    type: integer
                  scaleDownStabilizationSeconds:
                    description: |-
                      scaleDownStabilizationSeconds is the length of the window whose highest recommendation
                      is used for scaling down, 0 to 86400. Default: the platform's, or 300.
                    format: int32
                    maximum: 86400
                    minimum: 0
                    type: integer
                  scaleUp:
                    description: |-
                      scaleUp has the policies of an HPA for adding replicas. They override scaleUpMaxStep and
                      scaleUpRate.
                    properties:
                      policies:
                        description: |-
                          policies are the allowed changes, at most 16. Without them, the step fields or their
                          defaults apply.
                        items:
                          description: ScalingPolicy is a change that is allowed within
                            any period of the given length.
                          properties:
                            periodSeconds:
                              description: periodSeconds is the length of the period,
                                1 to 3600.
                              format: int32
                              maximum: 3600
                              minimum: 1
                              type: integer
                            type:
                              description: |-
                                type is Pods for a number of replicas, or Percent for a share of the count at the start of
                                the period.
                              enum:
                              - Pods
                              - Percent
                              type: string
                            value:
                              description: value is the size of the change, 1 to 100000.
                              format: int32
                              maximum: 100000
                              minimum: 1
                              type: integer
                          required:
                          - periodSeconds
                          - type
                          - value
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      selectPolicy:
                        description: |-
                          selectPolicy is Max to use the policy that allows the largest change, Min for the smallest,
                          or Disabled to make no change in this direction. Default: Max.
                        enum:
                        - Max
                        - Min
                        - Disabled
                        type: string
                    type: object
                  scaleUpMaxStep:
                    anyOf:
                    - type: integer
                    - type: string
                    description: |-
                      scaleUpMaxStep is the most that is added per poll interval: a number of replicas, as 4,
                      or a percentage of the current count, as "100%". With scaleUpRate, the larger limit
                      applies.
                    maxLength: 5
                    pattern: ^[1-9][0-9]{0,3}%$
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of replicas from 1 to 100000, or a
                        percentage of them, as "100%"
                      rule: type(self) != int || self >= 1 && self <= 100000
                  scaleUpRate:
                    description: |-
                      scaleUpRate is the most that is added in any period of the given length. With
                      scaleUpMaxStep, the larger limit applies.
                    properties:
                      maxReplicas:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          maxReplicas is the most that is added in a period: a number of replicas, or a
                          percentage of the count at its start.
                        maxLength: 5
                        pattern: ^[1-9][0-9]{0,3}%$
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: must be a number of replicas from 1 to 100000,
                            or a percentage of them, as "100%"
                          rule: type(self) != int || self >= 1 && self <= 100000
                      periodSeconds:
                        description: periodSeconds is the length of the period, 1
                          to 3600.
                        format: int32
                        maximum: 3600
                        minimum: 1
                        type: integer
                    required:
                    - maxReplicas
                    - periodSeconds
                    type: object
                  scaleUpStabilizationSeconds:
                    description: |-
                      scaleUpStabilizationSeconds is the length of the window whose lowest recommendation is
                      used for scaling up, 0 to 3600. A shorter peak adds no replicas. Default: the
                      platform's, or 0.
                    format: int32
                    maximum: 3600
                    minimum: 0
                    type: integer
                  toleranceDown:
                    description: |-
                      toleranceDown is the share by which the load may be below the capacity of the current
                      replicas before replicas are removed. It has the format of toleranceUp.
                    maxLength: 8
                    pattern: ^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be a share from 0 to 1 with at most 6 digits after
                        the point, as "0.1"; a trailing m divides by 1000, so "100m"
                        is 0.1
                      rule: self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')
                  toleranceUp:
                    description: |-
                      toleranceUp is the share by which the load may exceed the capacity of the current
                      replicas before replicas are added, 0 to 1. A decimal string, as "0.1"; a trailing m
                      divides by 1000 ("100m" is 0.1). Default: the platform's, or 0.1.
                    maxLength: 8
                    pattern: ^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be a share from 0 to 1 with at most 6 digits after
                        the point, as "0.1"; a trailing m divides by 1000, so "100m"
                        is 0.1
                      rule: self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')
                type: object
              claimPolicy:
                description: |-
                  claimPolicy applies if another AutoScaler, an HPA or another replica manager scales the
                  Deployment. Reject: this AutoScaler is refused. Wait: it is created, and takes over when
                  the other one is deleted. Default: the platform's, or Reject.
                enum:
                - Reject
                - Wait
                type: string
              dryRun:
                description: |-
                  dryRun only computes recommendations. It is allowed while another autoscaler scales the
                  Deployment. status.shadow is the replica count that the Deployment would have.
                type: boolean
              fallback:
                description: |-
                  fallback raises the replica count if no metric has been usable for a long time. Without
                  it the count stays, but not below minReplicas.
                properties:
                  afterSeconds:
                    description: afterSeconds is how long no metric must have been
                      usable, 15 to 86400.
                    format: int32
                    maximum: 86400
                    minimum: 15
                    type: integer
                  floorReplicas:
                    description: floorReplicas is the new replica count if the current
                      one is lower. At most maxReplicas.
                    format: int32
                    maximum: 100000
                    minimum: 1
                    type: integer
                required:
                - afterSeconds
                - floorReplicas
                type: object
              forecast:
                description: forecast adds replicas before the load grows, if it has
                  a daily pattern.
                properties:
                  mode:
                    description: |-
                      mode is Observe, Scale or "Off", which needs its quotes. Observe shows in status.forecast how many
                      replicas the forecast asks for. Scale also adds them, within maxReplicas and the steps.
                    enum:
                    - "Off"
                    - Observe
                    - Scale
                    type: string
                  timeZone:
                    description: |-
                      timeZone is the IANA name of the time zone of your users, such as "Europe/Berlin", for days on
                      which its clocks are changed. Default: UTC.
                    maxLength: 64
                    type: string
                required:
                - mode
                type: object
              maxReplicas:
                description: |-
                  maxReplicas is the highest replica count. The operator's configuration limits it
                  (default: 1000).
                format: int32
                maximum: 100000
                minimum: 1
                type: integer
              metrics:
                description: |-
                  metrics to scale by. The highest recommendation is used. Without metrics, the replica count
                  is the minimum that the schedules set.
                items:
                  description: |-
                    MetricSpec is a metric to scale by: a MetricProfile with a target, or an entry of a
                    HorizontalPodAutoscaler's metrics with a name added.
                  properties:
                    behavior:
                      description: behavior replaces the whole spec.behavior for this
                        metric.
                      properties:
                        scaleDown:
                          description: scaleDown has the policies of an HPA for removing
                            replicas. They override scaleDownMaxStep.
                          properties:
                            policies:
                              description: |-
                                policies are the allowed changes, at most 16. Without them, the step fields or their
                                defaults apply.
                              items:
                                description: ScalingPolicy is a change that is allowed
                                  within any period of the given length.
                                properties:
                                  periodSeconds:
                                    description: periodSeconds is the length of the
                                      period, 1 to 3600.
                                    format: int32
                                    maximum: 3600
                                    minimum: 1
                                    type: integer
                                  type:
                                    description: |-
                                      type is Pods for a number of replicas, or Percent for a share of the count at the start of
                                      the period.
                                    enum:
                                    - Pods
                                    - Percent
                                    type: string
                                  value:
                                    description: value is the size of the change,
                                      1 to 100000.
                                    format: int32
                                    maximum: 100000
                                    minimum: 1
                                    type: integer
                                required:
                                - periodSeconds
                                - type
                                - value
                                type: object
                              maxItems: 16
                              type: array
                              x-kubernetes-list-type: atomic
                            selectPolicy:
                              description: |-
                                selectPolicy is Max to use the policy that allows the largest change, Min for the smallest,
                                or Disabled to make no change in this direction. Default: Max.
                              enum:
                              - Max
                              - Min
                              - Disabled
                              type: string
                          type: object
                        scaleDownMaxStep:
                          anyOf:
                          - type: integer
                          - type: string
                          description: |-
                            scaleDownMaxStep is the most that is removed per poll interval: a number of replicas, or
                            a percentage of the current count. Default: no limit.
                          maxLength: 5
                          pattern: ^[1-9][0-9]{0,3}%$
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                          - message: must be a number of replicas from 1 to 100000,
                              or a percentage of them, as "100%"
                            rule: type(self) != int || self >= 1 && self <= 100000
                        scaleDownMinIntervalSeconds:
                          description: scaleDownMinIntervalSeconds is the minimum
                            time between two scale-downs, 0 to 86400.
                          format: int32
                          maximum: 86400
                          minimum: 0
                          type: integer
                        scaleDownStabilizationSeconds:
                          description: |-
                            scaleDownStabilizationSeconds is the length of the window whose highest recommendation
                            is used for scaling down, 0 to 86400. Default: the platform's, or 300.
                          format: int32
                          maximum: 86400
                          minimum: 0
                          type: integer
                        scaleUp:
                          description: |-
                            scaleUp has the policies of an HPA for adding replicas. They override scaleUpMaxStep and
                            scaleUpRate.
                          properties:
                            policies:
                              description: |-
                                policies are the allowed changes, at most 16. Without them, the step fields or their
                                defaults apply.
                              items:
                                description: ScalingPolicy is a change that is allowed
                                  within any period of the given length.
                                properties:
                                  periodSeconds:
                                    description: periodSeconds is the length of the
                                      period, 1 to 3600.
                                    format: int32
                                    maximum: 3600
                                    minimum: 1
                                    type: integer
                                  type:
                                    description: |-
                                      type is Pods for a number of replicas, or Percent for a share of the count at the start of
                                      the period.
                                    enum:
                                    - Pods
                                    - Percent
                                    type: string
                                  value:
                                    description: value is the size of the change,
                                      1 to 100000.
                                    format: int32
                                    maximum: 100000
                                    minimum: 1
                                    type: integer
                                required:
                                - periodSeconds
                                - type
                                - value
                                type: object
                              maxItems: 16
                              type: array
                              x-kubernetes-list-type: atomic
                            selectPolicy:
                              description: |-
                                selectPolicy is Max to use the policy that allows the largest change, Min for the smallest,
                                or Disabled to make no change in this direction. Default: Max.
                              enum:
                              - Max
                              - Min
                              - Disabled
                              type: string
                          type: object
                        scaleUpMaxStep:
                          anyOf:
                          - type: integer
                          - type: string
                          description: |-
                            scaleUpMaxStep is the most that is added per poll interval: a number of replicas, as 4,
                            or a percentage of the current count, as "100%". With scaleUpRate, the larger limit
                            applies.
                          maxLength: 5
                          pattern: ^[1-9][0-9]{0,3}%$
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                          - message: must be a number of replicas from 1 to 100000,
                              or a percentage of them, as "100%"
                            rule: type(self) != int || self >= 1 && self <= 100000
                        scaleUpRate:
                          description: |-
                            scaleUpRate is the most that is added in any period of the given length. With
                            scaleUpMaxStep, the larger limit applies.
                          properties:
                            maxReplicas:
                              anyOf:
                              - type: integer
                              - type: string
                              description: |-
                                maxReplicas is the most that is added in a period: a number of replicas, or a
                                percentage of the count at its start.
                              maxLength: 5
                              pattern: ^[1-9][0-9]{0,3}%$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be a number of replicas from 1 to 100000,
                                  or a percentage of them, as "100%"
                                rule: type(self) != int || self >= 1 && self <= 100000
                            periodSeconds:
                              description: periodSeconds is the length of the period,
                                1 to 3600.
                              format: int32
                              maximum: 3600
                              minimum: 1
                              type: integer
                          required:
                          - maxReplicas
                          - periodSeconds
                          type: object
                        scaleUpStabilizationSeconds:
                          description: |-
                            scaleUpStabilizationSeconds is the length of the window whose lowest recommendation is
                            used for scaling up, 0 to 3600. A shorter peak adds no replicas. Default: the
                            platform's, or 0.
                          format: int32
                          maximum: 3600
                          minimum: 0
                          type: integer
                        toleranceDown:
                          description: |-
                            toleranceDown is the share by which the load may be below the capacity of the current
                            replicas before replicas are removed. It has the format of toleranceUp.
                          maxLength: 8
                          pattern: ^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$
                          type: string
                          x-kubernetes-validations:
                          - message: must be a share from 0 to 1 with at most 6 digits
                              after the point, as "0.1"; a trailing m divides by 1000,
                              so "100m" is 0.1
                            rule: self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')
                        toleranceUp:
                          description: |-
                            toleranceUp is the share by which the load may exceed the capacity of the current
                            replicas before replicas are added, 0 to 1. A decimal string, as "0.1"; a trailing m
                            divides by 1000 ("100m" is 0.1). Default: the platform's, or 0.1.
                          maxLength: 8
                          pattern: ^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$
                          type: string
                          x-kubernetes-validations:
                          - message: must be a share from 0 to 1 with at most 6 digits
                              after the point, as "0.1"; a trailing m divides by 1000,
                              so "100m" is 0.1
                            rule: self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')
                      type: object
                    containerResource:
                      description: containerResource is the CPU or memory usage of
                        one container of the pods.
                      properties:
                        container:
                          description: container is the name of a container or a native
                            sidecar.
                          pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          type: string
                        name:
                          description: name of the resource.
                          enum:
                          - cpu
                          - memory
                          type: string
                        target:
                          description: target is a Utilization or an AverageValue.
                          properties:
                            averageUtilization:
                              description: averageUtilization is the target for type
                                Utilization, as a percentage of the requests.
                              format: int32
                              minimum: 1
                              type: integer
                            averageValue:
                              description: averageValue is the target per pod for
                                type AverageValue.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                            type:
                              description: type selects the field that is used.
                              enum:
                              - Utilization
                              - Value
                              - AverageValue
                              type: string
                            value:
                              description: value is the target for type Value.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                          required:
                          - type
                          type: object
                          x-kubernetes-validations:
                          - message: 'set the field that type names: averageUtilization
                              for Utilization, value for Value, averageValue for AverageValue'
                            rule: 'self.type == ''Utilization'' ? has(self.averageUtilization)
                              : self.type == ''Value'' ? has(self.value) : has(self.averageValue)'
                      required:
                      - container
                      - name
                      - target
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be Utilization or AverageValue for a resource
                        rule: self.target.type != 'Value'
                    external:
                      description: external is a metric from the external metrics
                        API, which the platform must enable.
                      properties:
                        metric:
                          description: metric is the name and the selector of the
                            metric.
                          properties:
                            name:
                              description: name of the metric.
                              maxLength: 512
                              type: string
                            selector:
                              description: selector narrows the metric down by its
                                labels.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                          required:
                          - name
                          type: object
                        target:
                          description: target is a Value or an AverageValue.
                          properties:
                            averageUtilization:
                              description: averageUtilization is the target for type
                                Utilization, as a percentage of the requests.
                              format: int32
                              minimum: 1
                              type: integer
                            averageValue:
                              description: averageValue is the target per pod for
                                type AverageValue.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                            type:
                              description: type selects the field that is used.
                              enum:
                              - Utilization
                              - Value
                              - AverageValue
                              type: string
                            value:
                              description: value is the target for type Value.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                          required:
                          - type
                          type: object
                          x-kubernetes-validations:
                          - message: 'set the field that type names: averageUtilization
                              for Utilization, value for Value, averageValue for AverageValue'
                            rule: 'self.type == ''Utilization'' ? has(self.averageUtilization)
                              : self.type == ''Value'' ? has(self.value) : has(self.averageValue)'
                      required:
                      - metric
                      - target
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be Value or AverageValue, because only resources
                          have requests
                        rule: self.target.type != 'Utilization'
                    maxAgeSeconds:
                      description: |-
                        maxAgeSeconds is the age up to which a sample can scale down, 1 to 3600, but at least
                        until the next one is due. For a MetricProfile it is the age of the query's result; the
                        profile's freshness checks the age of the scraped data. Default: 60.
                      format: int32
                      maximum: 3600
                      minimum: 1
                      type: integer
                    metricProfileRef:
                      description: |-
                        metricProfileRef is the name of the MetricProfile with the query. It must allow this
                        namespace.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    name:
                      description: name of the metric, unique in this AutoScaler.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    object:
                      description: object is a metric of one object from the custom
                        metrics API, which the platform must enable.
                      properties:
                        describedObject:
                          description: describedObject is an object in the AutoScaler's
                            namespace.
                          properties:
                            apiVersion:
                              description: apiVersion of the object.
                              maxLength: 317
                              type: string
                            kind:
                              description: kind of the object. A Namespace is always
                                the AutoScaler's own.
                              maxLength: 63
                              type: string
                            name:
                              description: name of the object.
                              maxLength: 253
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        metric:
                          description: metric is the name and the selector of the
                            metric.
                          properties:
                            name:
                              description: name of the metric.
                              maxLength: 512
                              type: string
                            selector:
                              description: selector narrows the metric down by its
                                labels.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                          required:
                          - name
                          type: object
                        target:
                          description: target is a Value or an AverageValue.
                          properties:
                            averageUtilization:
                              description: averageUtilization is the target for type
                                Utilization, as a percentage of the requests.
                              format: int32
                              minimum: 1
                              type: integer
                            averageValue:
                              description: averageValue is the target per pod for
                                type AverageValue.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                            type:
                              description: type selects the field that is used.
                              enum:
                              - Utilization
                              - Value
                              - AverageValue
                              type: string
                            value:
                              description: value is the target for type Value.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                          required:
                          - type
                          type: object
                          x-kubernetes-validations:
                          - message: 'set the field that type names: averageUtilization
                              for Utilization, value for Value, averageValue for AverageValue'
                            rule: 'self.type == ''Utilization'' ? has(self.averageUtilization)
                              : self.type == ''Value'' ? has(self.value) : has(self.averageValue)'
                      required:
                      - describedObject
                      - metric
                      - target
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be Value or AverageValue, because only resources
                          have requests
                        rule: self.target.type != 'Utilization'
                    parameters:
                      additionalProperties:
                        type: string
                      description: |-
                        parameters are values for the parameters of the profile's query. At most 16, with 1 to
                        253 characters each.
                      maxProperties: 16
                      type: object
                      x-kubernetes-validations:
                      - message: a name has at most 63 characters, and a value 1 to
                          253
                        rule: self.all(k, size(k) <= 63 && size(self[k]) >= 1 && size(self[k])
                          <= 253)
                    pods:
                      description: pods is a metric of each pod from the custom metrics
                        API, which the platform must enable.
                      properties:
                        metric:
                          description: metric is the name and the selector of the
                            metric.
                          properties:
                            name:
                              description: name of the metric.
                              maxLength: 512
                              type: string
                            selector:
                              description: selector narrows the metric down by its
                                labels.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                          required:
                          - name
                          type: object
                        target:
                          description: target is an AverageValue.
                          properties:
                            averageUtilization:
                              description: averageUtilization is the target for type
                                Utilization, as a percentage of the requests.
                              format: int32
                              minimum: 1
                              type: integer
                            averageValue:
                              description: averageValue is the target per pod for
                                type AverageValue.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                            type:
                              description: type selects the field that is used.
                              enum:
                              - Utilization
                              - Value
                              - AverageValue
                              type: string
                            value:
                              description: value is the target for type Value.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                          required:
                          - type
                          type: object
                          x-kubernetes-validations:
                          - message: 'set the field that type names: averageUtilization
                              for Utilization, value for Value, averageValue for AverageValue'
                            rule: 'self.type == ''Utilization'' ? has(self.averageUtilization)
                              : self.type == ''Value'' ? has(self.value) : has(self.averageValue)'
                      required:
                      - metric
                      - target
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be AverageValue for a metric of pods
                        rule: self.target.type == 'AverageValue'
                    resource:
                      description: resource is the CPU or memory usage of the pods.
                        It needs metrics-server, but no Prometheus.
                      properties:
                        name:
                          description: name of the resource.
                          enum:
                          - cpu
                          - memory
                          type: string
                        target:
                          description: target is a Utilization or an AverageValue.
                          properties:
                            averageUtilization:
                              description: averageUtilization is the target for type
                                Utilization, as a percentage of the requests.
                              format: int32
                              minimum: 1
                              type: integer
                            averageValue:
                              description: averageValue is the target per pod for
                                type AverageValue.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                            type:
                              description: type selects the field that is used.
                              enum:
                              - Utilization
                              - Value
                              - AverageValue
                              type: string
                            value:
                              description: value is the target for type Value.
                              pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: must be above 0 and have at most 12 digits;
                                  use a suffix such as T or Ti for more
                                rule: type(self) != int || self >= 1 && self <= 999999999999
                          required:
                          - type
                          type: object
                          x-kubernetes-validations:
                          - message: 'set the field that type names: averageUtilization
                              for Utilization, value for Value, averageValue for AverageValue'
                            rule: 'self.type == ''Utilization'' ? has(self.averageUtilization)
                              : self.type == ''Value'' ? has(self.value) : has(self.averageValue)'
                      required:
                      - name
                      - target
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be Utilization or AverageValue for a resource
                        rule: self.target.type != 'Value'
                    targetPerReplica:
                      description: |-
                        targetPerReplica is the load that one ready replica can serve, in the unit of the
                        profile's query. It is a quantity above 0, for example 100, "0.5", 100m, 1k or 512Mi.
                      maxLength: 21
                      pattern: ^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: must be above 0 and have at most 12 digits; use a
                          suffix such as T or Ti for more
                        rule: type(self) != int || self >= 1 && self <= 999999999999
                    type:
                      description: type of the source. By default it follows from
                        the field that is set.
                      enum:
                      - Prometheus
                      - Resource
                      - ContainerResource
                      - Pods
                      - Object
                      - External
                      type: string
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: 'set exactly one source: metricProfileRef, resource,
                      containerResource, pods, object or external'
                    rule: '[has(self.metricProfileRef), has(self.resource), has(self.containerResource),
                      has(self.pods), has(self.object), has(self.external)].exists_one(set,
                      set)'
                  - fieldPath: .type
                    message: does not match the source that is set; correct it, or
                      leave it out
                    rule: '!has(self.type) || self.type == (has(self.resource) ? ''Resource''
                      : has(self.containerResource) ? ''ContainerResource'' : has(self.pods)
                      ? ''Pods'' : has(self.object) ? ''Object'' : has(self.external)
                      ? ''External'' : ''Prometheus'')'
                  - fieldPath: .targetPerReplica
                    message: is required with metricProfileRef, and allowed only there;
                      the other sources have their own target
                    rule: has(self.metricProfileRef) == has(self.targetPerReplica)
                  - fieldPath: .parameters
                    message: are for a metric with metricProfileRef; leave them out
                    rule: has(self.metricProfileRef) || !has(self.parameters)
                maxItems: 10
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              minReplicas:
                default: 1
                description: |-
                  minReplicas is the lowest replica count, at least 1. A Deployment that is scaled to 0
                  by hand stays at 0.
                format: int32
                maximum: 100000
                minimum: 1
                type: integer
              pauseReason:
                description: pauseReason is shown in the conditions during the pause;
                  at most 256 characters.
                maxLength: 256
                type: string
              paused:
                description: |-
                  paused stops all changes of the replica count, so that you can scale by hand. The
                  AutoScaler keeps its claim and still computes recommendations.
                type: boolean
              pausedUntil:
                description: |-
                  pausedUntil ends the pause at this time, as "2026-11-27T06:00:00Z". Without it the
                  pause lasts until paused is unset.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$
                type: string
              podWarmupSeconds:
                description: |-
                  podWarmupSeconds is how long a pod may take to start, 0 to 3600. During that time its usage
                  counts only while it is Ready, and only from samples taken after it became Ready. Default: 300.
                format: int32
                maximum: 3600
                minimum: 0
                type: integer
              pollIntervalSeconds:
                description: |-
                  pollIntervalSeconds is the time between two evaluations, 5 to 3600. Default: the
                  platform's, or 15.
                format: int32
                maximum: 3600
                minimum: 5
                type: integer
              schedules:
                description: |-
                  schedules change minReplicas and maxReplicas, or freeze the replica count, at given
                  times. At most 20.
                items:
                  description: |-
                    Schedule changes minReplicas and maxReplicas, or freezes the replica count, for some time
                    after each start. If several are in force, the highest minReplicas, the lowest maxReplicas and
                    the strongest freeze apply. A minReplicas above maxReplicas raises that.
                  properties:
                    durationSeconds:
                      description: durationSeconds is how long it stays in force,
                        60 to 604800 (7 days).
                      format: int32
                      maximum: 604800
                      minimum: 60
                      type: integer
                    freeze:
                      description: |-
                        freeze forbids changes of the replica count. ScaleDown: no replicas are removed. All:
                        the count stays.
                      enum:
                      - ScaleDown
                      - All
                      type: string
                    maxReplicas:
                      description: maxReplicas replaces spec.maxReplicas, and may
                        be higher.
                      format: int32
                      maximum: 100000
                      minimum: 1
                      type: integer
                    minReplicas:
                      description: |-
                        minReplicas applies if it is higher than spec.minReplicas. If it is higher than
                        spec.maxReplicas, it raises that too.
                      format: int32
                      maximum: 100000
                      minimum: 1
                      type: integer
                    name:
                      description: name of the schedule, unique in this AutoScaler.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    start:
                      description: |-
                        start is when it comes into force, as five cron fields: minute, hour, day of the month,
                        month and day of the week. "30 7 * * 1-5" is 7:30 on weekdays. At most 100 characters.
                      maxLength: 100
                      minLength: 1
                      type: string
                    timeZone:
                      description: 'timeZone of start, as "Europe/Berlin". Default:
                        UTC.'
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - durationSeconds
                  - name
                  - start
                  type: object
                  x-kubernetes-validations:
                  - message: set minReplicas, maxReplicas or freeze; without one of
                      them the schedule changes nothing
                    rule: has(self.minReplicas) || has(self.maxReplicas) || has(self.freeze)
                  - fieldPath: .maxReplicas
                    message: the schedule's maxReplicas must be at least its minReplicas
                    rule: '!has(self.minReplicas) || !has(self.maxReplicas) || self.maxReplicas
                      >= self.minReplicas'
                maxItems: 20
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              targetRef:
                description: targetRef is the apps/v1 Deployment to scale, in the
                  same namespace.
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
            required:
            - maxReplicas
            - targetRef
            type: object
            x-kubernetes-validations:
            - fieldPath: .maxReplicas
              message: maxReplicas must be at least minReplicas
              rule: self.maxReplicas >= self.minReplicas
            - fieldPath: .fallback.floorReplicas
              message: floorReplicas must be at most maxReplicas
              rule: '!has(self.fallback) || self.fallback.floorReplicas <= self.maxReplicas'
            - fieldPath: .metrics
              message: add at least one metric, or a schedule to scale by time alone
              rule: has(self.metrics) && size(self.metrics) > 0 || has(self.schedules)
                && size(self.schedules) > 0
          status:
            default:
              observedGeneration: 0
            description: status is the observed state and the last decision.
            properties:
              appliedReplicas:
                description: appliedReplicas is the last count that this AutoScaler
                  set.
                format: int32
                type: integer
              conditions:
                description: |-
                  conditions are Ready, Bound, TargetAvailable, MetricsAvailable, AbleToScale and
                  ScalingLimited; ScalingEffective with a metric of pods or an average; and ForecastUseful
                  with a forecast. docs/conditions.md explains their reasons.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              contention:
                description: |-
                  contention is the last change of the replica count by another writer. It was undone, and
                  is shown for 15 minutes.
                properties:
                  changes:
                    description: |-
                      changes is the number of changes in a row, each within 15 s after the last one was
                      undone.
                    format: int32
                    type: integer
                  from:
                    description: from is the count before the change.
                    format: int32
                    type: integer
                  manager:
                    description: manager is the field manager of the other writer,
                      if known.
                    maxLength: 1024
                    type: string
                  retryTime:
                    description: |-
                      retryTime is when the operator undoes the change: at once, or up to 15 seconds later if the
                      other writer repeats it.
                    format: date-time
                    type: string
                  time:
                    description: time of the last change.
                    format: date-time
                    type: string
                  to:
                    description: to is the count after the change.
                    format: int32
                    type: integer
                required:
                - changes
                - from
                - manager
                - retryTime
                - time
                - to
                type: object
              desiredReplicas:
                description: |-
                  desiredReplicas is the demand after bounds and stabilization, which is reached in steps.
                  Without a Deployment it is the count that the next one gets.
                format: int32
                type: integer
              forecast:
                description: forecast is the expected load, with spec.forecast.
                properties:
                  days:
                    description: |-
                      days is how many of the last 7 days the forecast is made of; 0 without a daily pattern, and if
                      fewer than 3 are known.
                    format: int32
                    type: integer
                  errorPercent:
                    description: errorPercent is the share of the forecast replicas
                      that were not needed, averaged over about a day.
                    format: int32
                    type: integer
                  lookaheadSeconds:
                    description: lookaheadSeconds is how long new pods took to be
                      ready, plus the delay of the metric.
                    format: int32
                    type: integer
                  reason:
                    description: reason is the growth of the load on the last days.
                    type: string
                  replicas:
                    description: replicas are needed when new pods are ready; 0 if
                      those for the current load are enough.
                    format: int32
                    type: integer
                  unneededSince:
                    description: unneededSince is the time since which errorPercent
                      has been above 80.
                    format: date-time
                    type: string
                required:
                - days
                - errorPercent
                - lookaheadSeconds
                - replicas
                type: object
              lastDecision:
                description: lastDecision has the value after each stage, and the
                  rule that limited it.
                properties:
                  current:
                    description: current is spec.replicas before the decision, or
                      the simulated count of a dry run.
                    format: int32
                    type: integer
                  freeze:
                    description: 'freeze in force: ScaleDown, All or empty.'
                    type: string
                  maxReplicas:
                    description: maxReplicas in force, schedules included.
                    format: int32
                    type: integer
                  metrics:
                    description: metrics in the order of the spec.
                    items:
                      description: MetricTrace has the value of a metric after each
                        stage.
                      properties:
                        bounded:
                          description: bounded is tolerated, limited to minReplicas
                            and maxReplicas.
                          format: int32
                          type: integer
                        forecast:
                          description: forecast is the floor that a forecast sets.
                            The other values are as without it.
                          format: int32
                          type: integer
                        limited:
                          description: limited is stabilized after the steps and the
                            minimum interval.
                          format: int32
                          type: integer
                        name:
                          description: name of the metric.
                          type: string
                        pods:
                          description: pods tells which pods were measured, for a
                            metric that has a value per pod.
                          properties:
                            measured:
                              description: measured is the number of pods whose usage
                                counted.
                              format: int32
                              type: integer
                            skipped:
                              description: skipped are the other pods, by reason.
                              items:
                                description: SkippedPods are pods whose usage did
                                  not count for the same reason.
                                properties:
                                  count:
                                    description: count is the number of these pods.
                                    format: int32
                                    type: integer
                                  names:
                                    description: names are those of the first three.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  reason:
                                    description: reason is Terminating, Pending, NeverReady,
                                      NoContainer, NoRequest, NoSample, StaleSample
                                      or WarmingUp.
                                    type: string
                                required:
                                - count
                                - reason
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - measured
                          type: object
                        raw:
                          description: raw is the number of replicas that the sample
                            needs.
                          format: int32
                          type: integer
                        reason:
                          description: reason for a validity other than Valid.
                          type: string
                        rule:
                          description: rule that changed the value last.
                          type: string
                        sampleTime:
                          description: sampleTime is when the sample arrived.
                          format: date-time
                          type: string
                        stabilized:
                          description: stabilized is bounded after the stabilization
                            windows.
                          format: int32
                          type: integer
                        target:
                          description: target is what value is compared with.
                          type: string
                        tolerated:
                          description: tolerated is raw, or current if that is within
                            the tolerance.
                          format: int32
                          type: integer
                        validity:
                          description: 'validity of its sample: Valid, ScaleUpOnly
                            or Invalid.'
                          type: string
                        value:
                          description: value is the load per replica, for example
                            "57%" or "120m". It is empty if the sample is invalid.
                          type: string
                      required:
                      - bounded
                      - limited
                      - name
                      - raw
                      - stabilized
                      - validity
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  minReplicas:
                    description: minReplicas in force, schedules included.
                    format: int32
                    type: integer
                  result:
                    description: result is the decided count.
                    format: int32
                    type: integer
                  rule:
                    description: rule because of which the result is not the recommendation,
                      if any.
                    type: string
                  schedules:
                    description: schedules in force, by name, in the order of the
                      spec.
                    items:
                      type: string
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                  time:
                    description: time of the decision.
                    format: date-time
                    type: string
                required:
                - current
                - result
                - time
                type: object
              lastScaleDownTime:
                description: lastScaleDownTime is when this AutoScaler last removed
                  replicas.
                format: date-time
                type: string
              lastSuccessfulScaleTime:
                description: lastSuccessfulScaleTime is when appliedReplicas was set.
                format: date-time
                type: string
              load:
                description: |-
                  load is each metric's value and target at the last decision, for example "57%/60%". While
                  the replica count stays the same, it is updated at most every 5 minutes.
                type: string
              observedGeneration:
                description: observedGeneration is the generation of the spec that
                  was evaluated last.
                format: int64
                type: integer
              readyReplicas:
                description: readyReplicas is the Deployment's status.readyReplicas.
                format: int32
                type: integer
              recommendedReplicas:
                description: |-
                  recommendedReplicas is what the metrics demand, without any limit. It can be above
                  maxReplicas.
                format: int32
                type: integer
              scaleDownPendingSince:
                description: |-
                  scaleDownPendingSince is since when fewer replicas are needed, while the operator has not
                  run for a whole scale-down window. So an operator that restarts often still scales down.
                format: date-time
                type: string
              shadow:
                description: shadow is the simulated replica count of a dry run.
                properties:
                  divergence:
                    description: divergence is replicas minus targetReplicas.
                    format: int32
                    type: integer
                  replicas:
                    description: replicas that the Deployment would have.
                    format: int32
                    type: integer
                  targetUID:
                    description: targetUID is the UID of the Deployment.
                    type: string
                  time:
                    description: time of the last change of replicas.
                    format: date-time
                    type: string
                required:
                - divergence
                - replicas
                - targetUID
                - time
                type: object
              targetReplicas:
                description: |-
                  targetReplicas is the Deployment's spec.replicas after the last evaluation
                  that changed this status.
                format: int32
                type: integer
              targetUID:
                description: targetUID is the UID of the Deployment.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
