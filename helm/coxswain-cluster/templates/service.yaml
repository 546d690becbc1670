{{- if .Values.service.enabled -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "coxswain-cluster.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "coxswain-cluster.labels" . | nindent 4 }}
spec:
  selector:
    coxswain.dev/cluster: {{ include "coxswain-cluster.name" . | quote }}
  ports:
    - name: client
      port: {{ .Values.service.port }}
      targetPort: client
      # A service mesh that detects gRPC would retry a write that timed out.
      appProtocol: tcp
{{- end }}
