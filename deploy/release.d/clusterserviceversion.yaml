# What an OLM bundle says in words; olm-bundle adds what the chart knows.
apiVersion: operators.coreos.com/v1alpha1
kind: ClusterServiceVersion
metadata:
  annotations:
    capabilities: Full Lifecycle
    categories: Database
    description: A replicated config store that speaks the etcd v3 API and tunes its own timeouts
spec:
  displayName: Coxswain
  description: |
    Coxswain runs a replicated key-value store for etcd's clients. It measures round trips, disks and pauses on every member,
    sets heartbeat and election timeouts from them, and names the member that is sick. The operator scales, upgrades,
    encrypts, backs up and restores it.
  keywords: [etcd, raft, key-value]
  maturity: alpha
  minKubeVersion: 1.29.0
  provider: {name: The Coxswain authors}
  installModes:
    - {type: OwnNamespace, supported: true}
    - {type: SingleNamespace, supported: true}
    - {type: MultiNamespace, supported: true}
    - {type: AllNamespaces, supported: true}
  customresourcedefinitions:
    owned:
      - {kind: StoreCluster, displayName: Store cluster, description: "The members of one store, with their volumes and services."}
      - {kind: StoreBackup, displayName: Store backup, description: One verified snapshot of a cluster.}
      - {kind: StoreTask, displayName: Store task, description: "One act on a cluster, such as moving the leader or a restore."}
