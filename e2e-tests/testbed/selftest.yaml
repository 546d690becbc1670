# What a StoreCluster will ask of Kubernetes, without a StoreCluster: see the script `selftest`.
apiVersion: v1
kind: Namespace
metadata:
  name: testbed-selftest
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: Service
metadata: {name: peers, namespace: testbed-selftest}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: pages}
  ports: [{port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: pages, namespace: testbed-selftest}
spec:
  selector: {app: pages}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pages, namespace: testbed-selftest}
spec:
  replicas: 3
  serviceName: peers
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: pages}}
  template:
    metadata: {labels: {app: pages}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: httpd
          image: busybox:stable
          command: [sh, -c, "hostname >/data/index.html && echo serving && exec httpd -f -p 8080 -h /data"]
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {cpu: 500m, memory: 64Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          readinessProbe:
            httpGet: {path: /, port: 8080}
            periodSeconds: 1
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 64Mi}}
