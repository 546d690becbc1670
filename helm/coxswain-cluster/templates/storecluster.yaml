{{- include "coxswain-cluster.check" . -}}
apiVersion: coxswain.dev/v1alpha1
kind: StoreCluster
metadata:
  name: {{ include "coxswain-cluster.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge (include "coxswain-cluster.labels" . | fromYaml) .Values.labels | toYaml | nindent 4 }}
  {{- with merge (ternary (dict "helm.sh/resource-policy" "keep") dict .Values.keep) .Values.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- include "coxswain-cluster.spec" . | nindent 2 }}
