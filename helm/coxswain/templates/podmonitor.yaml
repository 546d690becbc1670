{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "coxswain.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "coxswain.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "coxswain.selectorLabels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "coxswain.fullname" . }}-backups
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "coxswain.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector: {any: true}
  selector:
    matchLabels: {app.kubernetes.io/component: backup}
    matchExpressions: [{key: coxswain.dev/helper-of, operator: Exists}]
  podTargetLabels: [coxswain.dev/helper-of]
  podMetricsEndpoints:
    - port: metrics
{{- end }}
