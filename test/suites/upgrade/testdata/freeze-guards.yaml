apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: freeze-guards}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [autoscale.example.com], apiVersions: ["*"], resources: [scaleguards], operations: [UPDATE, DELETE]}
  validations:
    - {expression: "false", message: the ScaleGuards are frozen}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: freeze-guards}
spec: {policyName: freeze-guards, validationActions: [Deny]}
