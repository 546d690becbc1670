{{- if .Values.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "coxswain.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "coxswain.labels" . | nindent 4 }}
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    - name: coxswain-backups
      rules:
        - alert: CoxswainBackupBehind
          expr: time() - coxswain_backup_restorable_until_timestamp_seconds > 180 and coxswain_backup_shipping == 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The last minutes of a StoreCluster can't be restored. Its condition BackupReady says why.
        - alert: CoxswainSnapshotOverdue
          expr: time() > coxswain_backup_next_snapshot_timestamp_seconds and coxswain_backup_paused == 0
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: A scheduled snapshot is an hour late. The condition BackupReady of its StoreCluster says why.
        - alert: CoxswainBackupNotReady
          expr: max(coxswain_operator_clusters{condition="BackupReady",status="False"}) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A StoreCluster is not backed up as its spec asks; perhaps its agent does not run. Its condition BackupReady says why.
{{- end }}
