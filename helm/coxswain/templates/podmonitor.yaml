{{- if .Values.podMonitor.enabled }}
{{- $watched := include "coxswain.watchNamespaces" . }}
{{- range (.Files.Get "monitoring/scrape.yaml" | fromYaml).scrape_configs }}
{{- $label := splitList "=" (first (first .kubernetes_sd_configs).selectors).label }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "coxswain.fullname" $ }}-{{ trimPrefix "coxswain-" .job_name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "coxswain.labels" $ | nindent 4 }}
    {{- with $.Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- if eq .job_name "coxswain-operator" }}
  selector:
    matchLabels:
      {{- include "coxswain.selectorLabels" $ | nindent 6 }}
  {{- else }}
  # Only what this release serves: no member is scraped twice where there are several.
  namespaceSelector: {{ ternary (dict "matchNames" (splitList "," $watched)) (dict "any" true) (ne $watched "") | toJson }}
  selector:
    matchLabels: {{ dict (first $label) (last $label) | toJson }}
  {{- end }}
  podMetricsEndpoints:
    # The first of the relabelings chooses the port.
    - path: /metrics
      relabelings:
        {{- toYaml .relabel_configs | replace "source_labels:" "sourceLabels:" | replace "target_label:" "targetLabel:" | nindent 8 }}
{{- end }}
{{- end }}
