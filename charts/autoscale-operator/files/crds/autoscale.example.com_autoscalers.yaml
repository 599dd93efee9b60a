---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    helm.sh/resource-policy: keep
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
    - jsonPath: .spec.targetRef.kind
      name: Kind
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: AutoScaler scales a workload in its namespace based on CPU, memory,
          other metrics or schedules.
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
                  metric can override it with its own.
                properties:
                  scaleDown:
                    description: scaleDown holds HPA-style policies for removing replicas.
                      They override scaleDownMaxStep.
                    properties:
                      policies:
                        description: |-
                          policies lists the allowed changes, at most 16. If it is empty, the step fields or their defaults
                          apply.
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
                                type is Pods for a number of replicas, or Percent for a percentage of the count at the start of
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
                          selectPolicy chooses among the policies. Max uses the one that allows the largest change, and Min
                          the one that allows the smallest. Disabled turns off scaling in this direction, except to bring
                          the count within minReplicas and maxReplicas. Defaults to Max.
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
                      scaleDownMaxStep limits how many replicas are removed per poll interval. It is a number or a
                      percentage of the current count. Defaults to the platform's setting, or no limit.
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
                      scaleDownStabilizationSeconds is the length of the scale-down window, 0 to 86400. A scale-down
                      uses the highest recommendation in the window. Defaults to the platform's setting, or 300.
                    format: int32
                    maximum: 86400
                    minimum: 0
                    type: integer
                  scaleUp:
                    description: |-
                      scaleUp holds HPA-style policies for adding replicas. They override scaleUpMaxStep and
                      scaleUpRate.
                    properties:
                      policies:
                        description: |-
                          policies lists the allowed changes, at most 16. If it is empty, the step fields or their defaults
                          apply.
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
                                type is Pods for a number of replicas, or Percent for a percentage of the count at the start of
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
                          selectPolicy chooses among the policies. Max uses the one that allows the largest change, and Min
                          the one that allows the smallest. Disabled turns off scaling in this direction, except to bring
                          the count within minReplicas and maxReplicas. Defaults to Max.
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
                      scaleUpMaxStep limits how many replicas are added per poll interval. It is a number, for example
                      4, or a percentage of the current count, for example "100%". If scaleUpRate is also set, the
                      larger limit applies.
                    maxLength: 5
                    pattern: ^[1-9][0-9]{0,3}%$
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of replicas from 1 to 100000, or a
                        percentage of them, as "100%"
                      rule: type(self) != int || self >= 1 && self <= 100000
                  scaleUpRate:
                    description: |-
                      scaleUpRate limits how many replicas are added in any period of the given length. If
                      scaleUpMaxStep is also set, the larger limit applies.
                    properties:
                      maxReplicas:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          maxReplicas limits how many replicas are added in one period. It is a number or a percentage of
                          the count at the start of the period.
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
                      scaleUpStabilizationSeconds is the length of the scale-up window, 0 to 3600. A scale-up uses the
                      lowest recommendation in the window, so a shorter peak adds no replicas. Defaults to the
                      platform's setting, or 0.
                    format: int32
                    maximum: 3600
                    minimum: 0
                    type: integer
                  toleranceDown:
                    description: |-
                      toleranceDown is the fraction by which the load may fall below the capacity of the current
                      replicas before replicas are removed. It has the same format as toleranceUp. Defaults to the
                      platform's setting, or 0.1.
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
                      toleranceUp is the fraction by which the load may exceed the capacity of the current replicas
                      before replicas are added, 0 to 1. It is a decimal string, for example "0.1". The suffix m
                      divides by 1000, so "100m" is also 0.1. Defaults to the platform's setting, or 0.1.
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
                  claimPolicy determines what happens if another AutoScaler, an HPA or another replica manager
                  already scales the workload. With Reject, this AutoScaler is rejected. With Wait, it is created
                  and takes over when the other one is deleted. Only one AutoScaler may wait. Defaults to
                  the platform's setting, or Reject.
                enum:
                - Reject
                - Wait
                type: string
              dryRun:
                description: |-
                  dryRun makes the AutoScaler compute recommendations without scaling. A dry run can run alongside
                  another autoscaler. status.shadow shows the replica count that the workload would have.
                type: boolean
              fallback:
                description: |-
                  fallback raises the replica count if no metric has been usable for a long time. Without a
                  fallback, the count is held, and is raised only if it is below minReplicas.
                properties:
                  afterSeconds:
                    description: |-
                      afterSeconds is how long all metrics must have been unusable before the fallback applies, 15 to
                      86400.
                    format: int32
                    maximum: 86400
                    minimum: 15
                    type: integer
                  floorReplicas:
                    description: |-
                      floorReplicas is the count to which a lower replica count is raised. It cannot exceed
                      maxReplicas.
                    format: int32
                    maximum: 100000
                    minimum: 1
                    type: integer
                required:
                - afterSeconds
                - floorReplicas
                type: object
              forecast:
                description: forecast adds replicas ahead of a rise in load, if the
                  load has a daily pattern.
                properties:
                  mode:
                    description: |-
                      mode is Observe, Scale or "Off", which must be quoted in YAML. Observe reports in status.forecast
                      how many replicas the forecast calls for. Scale also adds them, within maxReplicas and the step
                      limits.
                    enum:
                    - "Off"
                    - Observe
                    - Scale
                    type: string
                  timeZone:
                    description: |-
                      timeZone is the IANA name of your users' time zone, for example "Europe/Berlin". It matters only
                      around daylight saving changes. Defaults to UTC.
                    maxLength: 64
                    type: string
                required:
                - mode
                type: object
              maxBusyWaitSeconds:
                description: |-
                  maxBusyWaitSeconds is how long a scale-down waits for busy pods before it removes them, 0 to 172800
                  (48 hours). The time does not run while only the lack of config.markPods keeps an idle pod from going
                  first. With 0, a scale-down never waits. It needs a metric with a busyThreshold. Defaults to 7200.
                format: int32
                maximum: 172800
                minimum: 0
                type: integer
              maxReplicas:
                description: |-
                  maxReplicas is the upper limit for the replica count. It cannot exceed the limit in the
                  operator's configuration, which is 1000 by default.
                format: int32
                maximum: 100000
                minimum: 1
                type: integer
              metrics:
                description: |-
                  metrics are the metrics to scale on. The highest recommendation is used. Without metrics, the
                  replica count follows the minimum that the schedules set.
                items:
                  description: |-
                    MetricSpec is a metric to scale on. It is either a MetricProfile with a target, or an entry from
                    a HorizontalPodAutoscaler's metrics with a name added.
                  properties:
                    activationThreshold:
                      description: |-
                        activationThreshold is the value above which there is work, for an AutoScaler with minReplicas: 0.
                        It is a quantity in the unit of the metric, for example 0 or 10. The metric must be measured outside
                        the pods, like the length of a queue.
                      maxLength: 21
                      pattern: ^(0|[1-9][0-9]{0,11})(\.[0-9]{1,6})?([mkMGT]|[KMGT]i)?$
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: must be 0 or more and have at most 12 digits; use
                          a suffix such as T or Ti for more
                        rule: type(self) != int || self >= 0 && self <= 999999999999
                    behavior:
                      description: behavior replaces all of spec.behavior for this
                        metric.
                      properties:
                        scaleDown:
                          description: scaleDown holds HPA-style policies for removing
                            replicas. They override scaleDownMaxStep.
                          properties:
                            policies:
                              description: |-
                                policies lists the allowed changes, at most 16. If it is empty, the step fields or their defaults
                                apply.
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
                                      type is Pods for a number of replicas, or Percent for a percentage of the count at the start of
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
                                selectPolicy chooses among the policies. Max uses the one that allows the largest change, and Min
                                the one that allows the smallest. Disabled turns off scaling in this direction, except to bring
                                the count within minReplicas and maxReplicas. Defaults to Max.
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
                            scaleDownMaxStep limits how many replicas are removed per poll interval. It is a number or a
                            percentage of the current count. Defaults to the platform's setting, or no limit.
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
                            scaleDownStabilizationSeconds is the length of the scale-down window, 0 to 86400. A scale-down
                            uses the highest recommendation in the window. Defaults to the platform's setting, or 300.
                          format: int32
                          maximum: 86400
                          minimum: 0
                          type: integer
                        scaleUp:
                          description: |-
                            scaleUp holds HPA-style policies for adding replicas. They override scaleUpMaxStep and
                            scaleUpRate.
                          properties:
                            policies:
                              description: |-
                                policies lists the allowed changes, at most 16. If it is empty, the step fields or their defaults
                                apply.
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
                                      type is Pods for a number of replicas, or Percent for a percentage of the count at the start of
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
                                selectPolicy chooses among the policies. Max uses the one that allows the largest change, and Min
                                the one that allows the smallest. Disabled turns off scaling in this direction, except to bring
                                the count within minReplicas and maxReplicas. Defaults to Max.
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
                            scaleUpMaxStep limits how many replicas are added per poll interval. It is a number, for example
                            4, or a percentage of the current count, for example "100%". If scaleUpRate is also set, the
                            larger limit applies.
                          maxLength: 5
                          pattern: ^[1-9][0-9]{0,3}%$
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                          - message: must be a number of replicas from 1 to 100000,
                              or a percentage of them, as "100%"
                            rule: type(self) != int || self >= 1 && self <= 100000
                        scaleUpRate:
                          description: |-
                            scaleUpRate limits how many replicas are added in any period of the given length. If
                            scaleUpMaxStep is also set, the larger limit applies.
                          properties:
                            maxReplicas:
                              anyOf:
                              - type: integer
                              - type: string
                              description: |-
                                maxReplicas limits how many replicas are added in one period. It is a number or a percentage of
                                the count at the start of the period.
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
                            scaleUpStabilizationSeconds is the length of the scale-up window, 0 to 3600. A scale-up uses the
                            lowest recommendation in the window, so a shorter peak adds no replicas. Defaults to the
                            platform's setting, or 0.
                          format: int32
                          maximum: 3600
                          minimum: 0
                          type: integer
                        toleranceDown:
                          description: |-
                            toleranceDown is the fraction by which the load may fall below the capacity of the current
                            replicas before replicas are removed. It has the same format as toleranceUp. Defaults to the
                            platform's setting, or 0.1.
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
                            toleranceUp is the fraction by which the load may exceed the capacity of the current replicas
                            before replicas are added, 0 to 1. It is a decimal string, for example "0.1". The suffix m
                            divides by 1000, so "100m" is also 0.1. Defaults to the platform's setting, or 0.1.
                          maxLength: 8
                          pattern: ^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$
                          type: string
                          x-kubernetes-validations:
                          - message: must be a share from 0 to 1 with at most 6 digits
                              after the point, as "0.1"; a trailing m divides by 1000,
                              so "100m" is 0.1
                            rule: self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')
                      type: object
                    busyThreshold:
                      description: |-
                        busyThreshold is the value above which a pod is busy, so that a scale-down spares it. The metric must
                        have a value for each pod. The threshold is a quantity in the unit of the target, which is a percentage
                        of the request for Utilization. A metric with a busyThreshold may omit its target. It then asks for no
                        replicas, and the threshold is in the metric's own unit, for example 200m for CPU.
                      maxLength: 21
                      pattern: ^(0|[1-9][0-9]{0,11})(\.[0-9]{1,6})?([mkMGT]|[KMGT]i)?$
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: must be 0 or more and have at most 12 digits; use
                          a suffix such as T or Ti for more
                        rule: type(self) != int || self >= 0 && self <= 999999999999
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
                          description: name is the name of the resource.
                          enum:
                          - cpu
                          - memory
                          type: string
                        target:
                          description: |-
                            target is the target value. Its type must be Utilization or AverageValue. It is required unless the
                            metric has a busyThreshold.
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
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be Utilization or AverageValue for a resource
                        rule: '!has(self.target) || self.target.type != ''Value'''
                    external:
                      description: external is a metric from the external metrics
                        API, which the platform must enable.
                      properties:
                        metric:
                          description: metric identifies the metric by name and selector.
                          properties:
                            name:
                              description: name is the name of the metric.
                              maxLength: 512
                              type: string
                            selector:
                              description: selector selects the metric's series by
                                label.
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
                          description: target is the target value. Its type must be
                            Value or AverageValue.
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
                        maxAgeSeconds is the maximum age of a sample that can cause a scale-down, 1 to 3600. A sample
                        always counts at least until the next one is due. For a MetricProfile, this is the age of the
                        query's result; the profile's freshness checks the age of the scraped data. Defaults to 60.
                      format: int32
                      maximum: 3600
                      minimum: 1
                      type: integer
                    metricProfileRef:
                      description: |-
                        metricProfileRef is the name of the MetricProfile that defines the query. The profile must allow
                        this namespace.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    name:
                      description: name identifies the metric. It must be unique within
                        the AutoScaler.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    object:
                      description: |-
                        object is a metric that describes one object. It comes from the custom metrics API, which the
                        platform must enable.
                      properties:
                        describedObject:
                          description: describedObject is an object in the AutoScaler's
                            namespace.
                          properties:
                            apiVersion:
                              description: apiVersion is the API version of the object.
                              maxLength: 317
                              type: string
                            kind:
                              description: |-
                                kind is the kind of the object. The kind Namespace always refers to the AutoScaler's own
                                namespace.
                              maxLength: 63
                              type: string
                            name:
                              description: name is the name of the object.
                              maxLength: 253
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        metric:
                          description: metric identifies the metric by name and selector.
                          properties:
                            name:
                              description: name is the name of the metric.
                              maxLength: 512
                              type: string
                            selector:
                              description: selector selects the metric's series by
                                label.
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
                          description: target is the target value. Its type must be
                            Value or AverageValue.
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
                        parameters supplies values for the parameters of the profile's query. At most 16 are allowed,
                        each with 1 to 253 characters.
                      maxProperties: 16
                      type: object
                      x-kubernetes-validations:
                      - message: a name has at most 63 characters, and a value 1 to
                          253
                        rule: self.all(k, size(k) <= 63 && size(self[k]) >= 1 && size(self[k])
                          <= 253)
                    pods:
                      description: pods is a per-pod metric from the custom metrics
                        API, which the platform must enable.
                      properties:
                        metric:
                          description: metric identifies the metric by name and selector.
                          properties:
                            name:
                              description: name is the name of the metric.
                              maxLength: 512
                              type: string
                            selector:
                              description: selector selects the metric's series by
                                label.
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
                          description: |-
                            target is the target value. Its type must be AverageValue. It is required unless the metric has a
                            busyThreshold.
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
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be AverageValue for a metric of pods
                        rule: '!has(self.target) || self.target.type == ''AverageValue'''
                    resource:
                      description: resource is the CPU or memory usage of the pods.
                        It needs metrics-server, but no Prometheus.
                      properties:
                        name:
                          description: name is the name of the resource.
                          enum:
                          - cpu
                          - memory
                          type: string
                        target:
                          description: |-
                            target is the target value. Its type must be Utilization or AverageValue. It is required unless the
                            metric has a busyThreshold.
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
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .target.type
                        message: must be Utilization or AverageValue for a resource
                        rule: '!has(self.target) || self.target.type != ''Value'''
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
                      description: |-
                        type is the type of the metric source. By default it is inferred from the source field that is
                        set.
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
                    message: is required with metricProfileRef, unless the metric
                      has a busyThreshold; leave it out for the other sources, which
                      have their own target
                    rule: has(self.metricProfileRef) == has(self.targetPerReplica)
                      || has(self.metricProfileRef) && has(self.busyThreshold)
                  - fieldPath: .resource.target
                    message: set a target; only a metric with a busyThreshold can
                      do without
                    reason: FieldValueRequired
                    rule: '!has(self.resource) || has(self.resource.target) || has(self.busyThreshold)'
                  - fieldPath: .containerResource.target
                    message: set a target; only a metric with a busyThreshold can
                      do without
                    reason: FieldValueRequired
                    rule: '!has(self.containerResource) || has(self.containerResource.target)
                      || has(self.busyThreshold)'
                  - fieldPath: .pods.target
                    message: set a target; only a metric with a busyThreshold can
                      do without
                    reason: FieldValueRequired
                    rule: '!has(self.pods) || has(self.pods.target) || has(self.busyThreshold)'
                  - fieldPath: .busyThreshold
                    message: this metric is measured outside the pods, so it cannot
                      tell which of them are busy; move busyThreshold to a per-pod
                      metric, such as CPU or the jobs in progress
                    rule: '!has(self.busyThreshold) || !has(self.object) && !has(self.external)'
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
                  minReplicas is the lower limit for the replica count. With 0, an idle workload is scaled to zero,
                  which needs a metric with an activationThreshold, or schedules. kubectl scale --replicas=0 stops
                  the workload until someone scales it up. So does a deploy with replicas: 0, unless this is 0.
                format: int32
                maximum: 100000
                minimum: 0
                type: integer
              pauseKeepsCount:
                description: pauseKeepsCount has no effect. Every pause keeps deploys
                  from lowering the replica count.
                type: boolean
              pauseReason:
                description: pauseReason is a note of at most 256 characters that
                  the conditions show during the pause.
                maxLength: 256
                type: string
              paused:
                description: |-
                  paused stops the AutoScaler from changing the replica count, so that you can scale manually. The
                  AutoScaler keeps its claim and still computes recommendations. From Kubernetes 1.36, a deploy cannot
                  lower the count during the pause, except that its 0 is treated as without a pause.
                type: boolean
              pausedUntil:
                description: |-
                  pausedUntil is when the pause ends, for example "2026-11-27T06:00:00Z". If it is not set, the
                  pause lasts until paused is unset.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$
                type: string
              podSettlingSeconds:
                description: |-
                  podSettlingSeconds is how long a new pod's usage stays inflated after it has become Ready, as a JVM's
                  CPU does, 0 to 3600. During that time the pod counts for no more than the settled pods in any per-pod
                  metric, or for the target if there are none. Defaults to 0.
                format: int32
                maximum: 3600
                minimum: 0
                type: integer
              podWarmupSeconds:
                description: |-
                  podWarmupSeconds is how long a pod may take to start, 0 to 3600. During that time its CPU and memory
                  count only while it is Ready, and only in samples taken after it became Ready. Defaults to 300. If it
                  is set, the same applies to other per-pod metrics, which otherwise can add replicas at once. A pod
                  that takes longer than this, and than a minute, counts as failing.
                format: int32
                maximum: 3600
                minimum: 0
                type: integer
              pollIntervalSeconds:
                description: |-
                  pollIntervalSeconds is the time between evaluations, 5 to 3600. Defaults to the platform's
                  setting, or 15.
                format: int32
                maximum: 3600
                minimum: 5
                type: integer
              scaleToZero:
                description: 'scaleToZero has optional settings for an AutoScaler
                  with minReplicas: 0.'
                properties:
                  cooldownSeconds:
                    description: |-
                      cooldownSeconds is how long every metric must have been inactive before the workload is scaled to
                      0, at most 86400. Defaults to the scale-down window.
                    format: int32
                    maximum: 86400
                    minimum: 0
                    type: integer
                  ignoreManifestZero:
                    description: 'ignoreManifestZero has no effect. With minReplicas:
                      0, a deploy with replicas: 0 does not stop the workload.'
                    type: boolean
                  minActiveReplicas:
                    description: |-
                      minActiveReplicas is the lower limit for the replica count while the workload is not idle.
                      Defaults to 1.
                    format: int32
                    maximum: 100000
                    minimum: 1
                    type: integer
                  startIdle:
                    description: 'startIdle has no effect. With minReplicas: 0, a
                      workload that is at 0 at the takeover counts as idle.'
                    type: boolean
                type: object
              schedules:
                description: |-
                  schedules change minReplicas and maxReplicas, or freeze the replica count, at set times. At most
                  20 are allowed.
                items:
                  description: |-
                    Schedule changes minReplicas and maxReplicas, or freezes the replica count, for a recurring
                    period or a single event. If several schedules are active, the highest minReplicas, the lowest
                    maxReplicas and the strongest freeze apply. If the minimum is then above the maximum, the minimum
                    wins.
                  properties:
                    durationSeconds:
                      description: |-
                        durationSeconds is how long the schedule stays active, 60 to 604800 (7 days). When the clocks go back,
                        it lasts that much longer.
                      format: int32
                      maximum: 604800
                      minimum: 60
                      type: integer
                    freeze:
                      description: |-
                        freeze prevents changes to the replica count. ScaleDown prevents scale-downs, and All prevents
                        scaling in both directions.
                      enum:
                      - ScaleDown
                      - All
                      type: string
                    maxReplicas:
                      description: maxReplicas replaces spec.maxReplicas. It may be
                        higher or lower.
                      format: int32
                      maximum: 100000
                      minimum: 1
                      type: integer
                    minReplicas:
                      description: |-
                        minReplicas replaces spec.minReplicas if it is higher. If it is higher than spec.maxReplicas, it
                        raises the maximum too.
                      format: int32
                      maximum: 100000
                      minimum: 1
                      type: integer
                    name:
                      description: name identifies the schedule. It must be unique
                        within the AutoScaler.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    start:
                      description: |-
                        start is when the schedule becomes active, as five cron fields: minute, hour, day of the month,
                        month and day of the week. For example, "30 7 * * 1-5" is 7:30 on weekdays. For a single event,
                        it is a date and time such as "2027-11-26T08:00". It can have at most 100 characters.
                      maxLength: 100
                      minLength: 1
                      type: string
                    timeZone:
                      description: timeZone is the time zone of start, for example
                        "Europe/Berlin". Defaults to UTC.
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
                description: targetRef is the workload to scale, in the same namespace.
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
                - fieldPath: .kind
                  message: is required with an apiVersion other than apps/v1
                  rule: has(self.kind) || !has(self.apiVersion) || self.apiVersion
                    == 'apps/v1'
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
            - fieldPath: .scaleToZero
              message: 'needs minReplicas: 0; set that, or leave this out'
              rule: '!has(self.scaleToZero) || self.minReplicas == 0'
            - fieldPath: .scaleToZero.minActiveReplicas
              message: minActiveReplicas must be at most maxReplicas
              rule: '!has(self.scaleToZero) || !has(self.scaleToZero.minActiveReplicas)
                || self.scaleToZero.minActiveReplicas <= self.maxReplicas'
            - fieldPath: .maxBusyWaitSeconds
              message: no metric tells which pods are busy; set busyThreshold on a
                per-pod metric, or leave this out
              rule: '!has(self.maxBusyWaitSeconds) || has(self.metrics) && self.metrics.exists(m,
                has(m.busyThreshold))'
          status:
            default:
              observedGeneration: 0
            description: status is the observed state and the last decision.
            properties:
              appliedReplicas:
                description: appliedReplicas is the last replica count that this AutoScaler
                  set.
                format: int32
                type: integer
              busy:
                description: |-
                  busy describes the busy pods, and the scale-down that waits for them. It is set only if a metric has a
                  busyThreshold. While the replica count stays the same, it can be up to 5 minutes old.
                properties:
                  aboveMaxSince:
                    description: |-
                      aboveMaxSince is when busy pods began to keep the count above maxReplicas. Removing pods does not restart
                      this wait, but a pause does.
                    format: date-time
                    type: string
                  count:
                    description: count is the number of busy pods.
                    format: int32
                    type: integer
                  deadline:
                    description: |-
                      deadline is when busy pods are removed at the latest. It is set while they hold up a scale-down,
                      unless that is only because pods cannot be marked.
                    format: date-time
                    type: string
                  expiredDownTo:
                    description: expiredDownTo is the count that was desired when
                      the deadline passed. The steps down to it do not wait again.
                    format: int32
                    type: integer
                  names:
                    description: names are the names of the first ten busy pods.
                    items:
                      type: string
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  orderBrokenTime:
                    description: |-
                      orderBrokenTime is when a scale-down removed a busy pod that it should have spared. For maxBusyWaitSeconds
                      after that, the workload shrinks only while no pod is busy.
                    format: date-time
                    type: string
                  unmeasured:
                    description: unmeasured is how many of them count as busy only
                      because they have no fresh sample.
                    format: int32
                    type: integer
                  waitingSince:
                    description: |-
                      waitingSince is when the scale-down began to wait. The wait starts again whenever pods are removed
                      before the deadline.
                    format: date-time
                    type: string
                required:
                - count
                type: object
              compensatedFrom:
                description: |-
                  compensatedFrom is the replica count before the operator raised it to make up for a failing rollout. If the
                  added pods find no room, the count can return to it without a scale-down window.
                format: int32
                type: integer
              conditions:
                description: |-
                  conditions describe the state of the AutoScaler. Ready, Bound, TargetAvailable, MetricsAvailable,
                  AbleToScale and ScalingLimited are always present. ScalingEffective is present with a per-pod
                  metric, an average or missing pods, and ForecastUseful with a forecast. See docs/conditions.md for their
                  reasons.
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
                  contention describes the last time that another writer changed the replica count. The operator
                  reverts such a change and reports it here for 15 minutes.
                properties:
                  changes:
                    description: |-
                      changes is the number of consecutive changes, each made within 15 seconds after the previous one
                      was reverted.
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
                      retryTime is when the operator restores a lowered count: immediately, or up to 15 seconds later if the
                      other writer keeps repeating the change. A higher count can stay for one scale-down window.
                    format: date-time
                    type: string
                  time:
                    description: time is when the last change was made.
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
                  desiredReplicas is the recommendation after bounds and stabilization. The replica count moves
                  toward it in steps. While the workload is missing, it is the count that the workload gets
                  when it is recreated.
                format: int32
                type: integer
              forecast:
                description: forecast describes the expected load. It is set only
                  if spec.forecast is enabled.
                properties:
                  days:
                    description: |-
                      days is how many of the last 7 days the forecast is based on. It is 0 if the load has no daily
                      pattern or fewer than 3 days are known.
                    format: int32
                    type: integer
                  errorPercent:
                    description: |-
                      errorPercent is the percentage of the replicas added by the forecast that were not needed,
                      averaged over about a day.
                    format: int32
                    type: integer
                  lookaheadSeconds:
                    description: |-
                      lookaheadSeconds is how far the forecast looks ahead: the time that new pods took to become
                      ready, plus the delay of the metric.
                    format: int32
                    type: integer
                  reason:
                    description: reason describes how the load grew at this time on
                      previous days.
                    type: string
                  replicas:
                    description: |-
                      replicas is the number of replicas expected to be needed by the time new pods are ready. It is 0
                      if the replicas for the current load are enough.
                    format: int32
                    type: integer
                  unneededSince:
                    description: unneededSince is when errorPercent rose above 80.
                    format: date-time
                    type: string
                required:
                - days
                - errorPercent
                - lookaheadSeconds
                - replicas
                type: object
              idle:
                description: |-
                  idle means that the workload has no replicas because there is no work, and is woken when there is.
                  It is not set for a workload that someone stopped by scaling it to 0.
                type: boolean
              lastDecision:
                description: |-
                  lastDecision shows the replica count after each stage of the last decision, and the rule that
                  limited the result.
                properties:
                  current:
                    description: current is spec.replicas before the decision, or
                      the simulated count of a dry run.
                    format: int32
                    type: integer
                  freeze:
                    description: 'freeze is the active freeze: ScaleDown, All or empty.'
                    type: string
                  maxReplicas:
                    description: maxReplicas is the effective maximum, taking schedules
                      into account.
                    format: int32
                    type: integer
                  metrics:
                    description: metrics has one entry for each metric, in the order
                      of the spec.
                    items:
                      description: MetricTrace shows the replica count that one metric
                        calls for after each stage.
                      properties:
                        bounded:
                          description: bounded is the tolerated count, limited to
                            the range from minReplicas to maxReplicas.
                          format: int32
                          type: integer
                        failing:
                          description: failing is the reason why the metric's latest
                            queries have failed, while its last valid sample still
                            counts.
                          type: string
                        forecast:
                          description: forecast is the floor that the forecast sets.
                            The other values do not include the forecast.
                          format: int32
                          type: integer
                        limited:
                          description: limited is the stabilized count after the step
                            limits and the minimum interval are applied.
                          format: int32
                          type: integer
                        name:
                          description: name is the name of the metric.
                          type: string
                        pods:
                          description: pods reports which pods were measured. It is
                            set only for a per-pod metric.
                          properties:
                            measured:
                              description: measured is the number of pods whose usage
                                was counted.
                              format: int32
                              type: integer
                            skipped:
                              description: skipped lists the other pods, grouped by
                                reason.
                              items:
                                description: SkippedPods is a group of pods whose
                                  usage was not counted, all for the same reason.
                                properties:
                                  count:
                                    description: count is the number of pods in the
                                      group.
                                    format: int32
                                    type: integer
                                  names:
                                    description: names are the names of the first
                                      three pods.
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
                            calls for.
                          format: int32
                          type: integer
                        reason:
                          description: reason explains a validity other than Valid.
                          type: string
                        rule:
                          description: rule is the last rule that changed the count.
                          type: string
                        sampleTime:
                          description: sampleTime is when the sample arrived.
                          format: date-time
                          type: string
                        stabilized:
                          description: stabilized is the bounded count after the stabilization
                            windows are applied.
                          format: int32
                          type: integer
                        target:
                          description: target is the load per replica that value is
                            compared with.
                          type: string
                        tolerated:
                          description: tolerated is the current replica count if the
                            demand is within the tolerance, and raw otherwise.
                          format: int32
                          type: integer
                        validity:
                          description: 'validity is the validity of the metric''s
                            sample: Valid, ScaleUpOnly or Invalid.'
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
                    description: minReplicas is the effective minimum, taking schedules
                      into account.
                    format: int32
                    type: integer
                  result:
                    description: result is the replica count that was decided.
                    format: int32
                    type: integer
                  rule:
                    description: rule is the rule that limited the result. It is empty
                      if the result equals the recommendation.
                    type: string
                  schedules:
                    description: schedules are the names of the active schedules,
                      in the order of the spec.
                    items:
                      type: string
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                  time:
                    description: time is when the decision was made.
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
              lastScaleUp:
                description: |-
                  lastScaleUp is the last write with which this AutoScaler added replicas. kubectl autoscaler explain
                  shows how long their pods took to become ready.
                properties:
                  from:
                    description: from is the count before the write.
                    format: int32
                    type: integer
                  time:
                    description: time is when the write was made.
                    format: date-time
                    type: string
                  to:
                    description: to is the count after the write.
                    format: int32
                    type: integer
                required:
                - from
                - time
                - to
                type: object
              lastSuccessfulScaleTime:
                description: lastSuccessfulScaleTime is when appliedReplicas was set.
                format: date-time
                type: string
              load:
                description: |-
                  load is each metric's value and target at the last decision, for example "57%/60%". While
                  the replica count stays the same, a large change shows within a minute, and a small one can take several.
                type: string
              observedGeneration:
                description: observedGeneration is the most recent generation of the
                  spec that the operator has evaluated.
                format: int64
                type: integer
              readyReplicas:
                description: readyReplicas is the number of the workload's pods that
                  are ready.
                format: int32
                type: integer
              recommendedReplicas:
                description: |-
                  recommendedReplicas is the number of replicas that the metrics call for, before any limit is
                  applied. It can exceed maxReplicas.
                format: int32
                type: integer
              scaleDownPendingSince:
                description: |-
                  scaleDownPendingSince is when the demand fell below the replica count. It is recorded until the
                  operator has run for a whole scale-down window, so that an operator that restarts often can still
                  scale down.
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
                    description: replicas is the replica count that the workload would
                      have.
                    format: int32
                    type: integer
                  targetUID:
                    description: targetUID is the UID of the workload.
                    type: string
                  time:
                    description: time is when replicas last changed.
                    format: date-time
                    type: string
                required:
                - divergence
                - replicas
                - targetUID
                - time
                type: object
              targetReplicas:
                description: targetReplicas is the workload's replica count as of
                  the last evaluation that changed this status.
                format: int32
                type: integer
              targetUID:
                description: targetUID is the UID of the workload.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
