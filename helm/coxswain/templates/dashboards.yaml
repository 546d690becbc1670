{{- if .Values.grafanaDashboards.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "coxswain.fullname" . }}-dashboards
  namespace: {{ default .Release.Namespace .Values.grafanaDashboards.namespace }}
  labels:
    {{- include "coxswain.labels" . | nindent 4 }}
    {{- with .Values.grafanaDashboards.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.grafanaDashboards.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  {{- (.Files.Glob "monitoring/*.json").AsConfig | nindent 2 }}
{{- end }}
