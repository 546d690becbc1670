# What COXSWAIN_TESTBED_STRICT=1 adds to the cluster. steps/strict.sh fills in the CA bundle.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: slow-resize
provisioner: coxswain.dev/local-volumes
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
# The chart and the operator recognize OpenShift by this API group. Nothing uses the kind.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: securitycontextconstraints.security.openshift.io
spec:
  group: security.openshift.io
  scope: Cluster
  names: {kind: SecurityContextConstraints, plural: securitycontextconstraints}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: strict
webhooks:
  - name: strict.testbed.coxswain.dev
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 30
    clientConfig: {url: "https://127.0.0.1:9443/", caBundle: CA_BUNDLE}
    rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
    matchConditions:
      - name: coxswain
        expression: >-
          has(object.metadata.labels) && object.metadata.labels.exists(key,
          key in ['coxswain.dev/cluster', 'coxswain.dev/helper-of'] || object.metadata.labels[key] == 'coxswain-operator')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: assigned-ids
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
  matchConditions:
    - name: coxswain
      expression: >-
        has(object.metadata.labels) && object.metadata.labels.exists(key,
        key in ['coxswain.dev/cluster', 'coxswain.dev/helper-of'] || object.metadata.labels[key] == 'coxswain-operator')
  validations:
    - expression: object.spec.securityContext.runAsUser >= 1000000000 && object.spec.securityContext.fsGroup >= 1000000000
      message: runAsUser and fsGroup must be unset, or at least 1000000000
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: assigned-ids
spec:
  policyName: assigned-ids
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchExpressions: [{key: testbed.coxswain.dev/any-uid, operator: DoesNotExist}]
