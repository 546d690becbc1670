{{- include "coxswain-cluster.check" . -}}
{{- $annotations := deepCopy .Values.annotations -}}
{{- if .Values.keep -}}
  {{- $_ := set $annotations "helm.sh/resource-policy" "keep" -}}
  {{- /* Argo CD prunes an object despite Helm's annotation. */ -}}
  {{- $options := get $annotations "argocd.argoproj.io/sync-options" -}}
  {{- if not (contains "Prune=" $options) -}}
    {{- $_ := set $annotations "argocd.argoproj.io/sync-options" (list $options "Prune=false" | compact | join ",") -}}
  {{- end -}}
{{- end -}}
{{- /* Helm does not print the notes of a subchart, so the manifest has the warnings too. */ -}}
{{- range include "coxswain-cluster.warnings" . | splitList "\n" | compact -}}
# {{ . }}
{{ end -}}
apiVersion: coxswain.dev/v1alpha1
kind: StoreCluster
metadata:
  name: {{ include "coxswain-cluster.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge (include "coxswain-cluster.labels" . | fromYaml) .Values.labels | toYaml | nindent 4 }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- include "coxswain-cluster.spec" . | nindent 2 }}
