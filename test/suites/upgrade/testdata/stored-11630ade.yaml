# Recorded by TestUpgrade from the operator of 11630ade. Do not edit or regenerate.
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: holder
    namespace: case-48
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-48-0
      name: load
      targetPerReplica: "100"
    minReplicas: 1
    paused: true
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-04T15:12:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 4
      time: "2027-01-04T15:12:14Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: cafd593f-8c1e-40b8-8c8d-8d2f156a30c8
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-48
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Wait
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-48-0
      name: load
      targetPerReplica: "100"
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T15:12:14Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-04T15:12:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 4
      time: "2027-01-04T15:12:14Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: cafd593f-8c1e-40b8-8c8d-8d2f156a30c8
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-53
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - busyThreshold: 200m
      name: cpu-percent
      resource:
        name: cpu
        target:
          averageUtilization: 60
          type: Utilization
    - busyThreshold: 200Mi
      name: memory-percent
      resource:
        name: memory
        target:
          averageUtilization: 60
          type: Utilization
    - busyThreshold: 20
      name: cpu
      resource:
        name: cpu
        target:
          averageValue: 500m
          type: AverageValue
    - busyThreshold: 20
      name: memory
      resource:
        name: memory
        target:
          averageValue: 512Mi
          type: AverageValue
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    busy:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-04T15:12:15Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T15:12:15Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T15:12:15Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T15:12:15Z"
      message: 'metric "cpu-percent": metrics.k8s.io: the cluster does not serve this
        API; install metrics-server (MetricsAPINotFound); metric "memory-percent":
        metrics.k8s.io: the cluster does not serve this API; install metrics-server
        (MetricsAPINotFound); metric "cpu": metrics.k8s.io: the cluster does not serve
        this API; install metrics-server (MetricsAPINotFound); metric "memory": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T15:12:15Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T15:12:15Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T15:12:15Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 1
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 0
        limited: 0
        name: cpu-percent
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 60%
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: memory-percent
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 60%
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 500m
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: memory
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 512Mi
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 1
      rule: AllMetricsInvalid
      time: "2027-01-04T15:12:15Z"
    load: <unknown>/60%,<unknown>/60%,<unknown>/500m,<unknown>/512Mi
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: a1a3f3ef-ada9-4d98-a056-bb1ff9efe0cf
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-14
  spec:
    claimedAt: "2027-01-04T15:12:09Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web-w9j65
    ownerUID: 520f92e0-08c9-424a-bb13-44dc351e2254
    targetRef:
      name: web
    targetUID: 499cdc37-c2b6-4614-9954-a0dfbf27e334
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web-w9j65
      phase: Held
      reason: confirmed
      time: "2027-01-04T15:12:09Z"
    - by: admin
      epoch: 1
      owner: web-w9j65
      phase: Pending
      reason: claimed
      time: "2027-01-04T15:12:09Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-48
  spec:
    claimedAt: "2027-01-04T15:12:14Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: holder
    ownerUID: 703cd882-5688-41ba-b9cf-99ea7717ef70
    pause: Warn
    targetRef:
      name: web
    targetUID: cafd593f-8c1e-40b8-8c8d-8d2f156a30c8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-04T15:12:14Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-04T15:12:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-14
  spec:
    count: 1
    held: /web=web-w9j65/
