# The cluster of storecluster.yaml with backups, on a volume. That is enough to try them; to outlive Kubernetes they belong in S3 (docs/backup.md).
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: config-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: coxswain.dev/v1alpha1
kind: StoreCluster
metadata:
  name: config
spec:
  replicas: 3
  storage:
    size: 1Gi
  backup:
    storage:
      claimName: config-backups
