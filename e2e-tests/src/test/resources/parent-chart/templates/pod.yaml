{{- $secret := printf "%s-etcd-user-traefik" .Release.Name -}}
apiVersion: v1
kind: Pod
metadata:
  name: traefik
spec:
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
    # Knows the cluster only from the user's Secret.
    - name: traefik
      image: localhost/traefik:local
      args:
        - --global.checknewversion=false
        - --entrypoints.web.address=:8000
        - --ping.manualrouting=true
        - --providers.etcd.endpoints=$(ADDRESS)
        - --providers.etcd.tls.ca=/credentials/ca.crt
        - --providers.etcd.tls.cert=/credentials/tls.crt
        - --providers.etcd.tls.key=/credentials/tls.key
      env:
        - {name: ADDRESS, valueFrom: {secretKeyRef: {name: {{ $secret }}, key: address}}}
      volumeMounts: [{name: credentials, mountPath: /credentials}]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    # The test writes routes from here, through the Service that has Bitnami's name.
    - name: etcdctl
      image: localhost/etcdctl:local
      args: [watch, --prefix, traefik]
      env:
        - {name: ETCDCTL_ENDPOINTS, value: "https://{{ .Release.Name }}-etcd:2379"}
        - {name: ETCDCTL_CACERT, value: /credentials/ca.crt}
        - {name: ETCDCTL_CERT, value: /credentials/tls.crt}
        - {name: ETCDCTL_KEY, value: /credentials/tls.key}
      volumeMounts: [{name: credentials, mountPath: /credentials}]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  volumes:
    - name: credentials
      secret:
        secretName: {{ $secret }}
