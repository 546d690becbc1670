# Coxswain's alerts: name this file under rule_files. The chart makes its PrometheusRule from it.
# They rely on the labels of scrape.yaml. Each has a test in deploy/monitoring/stories.yaml and a section in docs/monitoring.md.
groups:
  - name: coxswain-clusters
    rules:
      - alert: CoxswainNoLeader
        expr: max by (namespace, storecluster) (etcd_server_has_leader{job=~"coxswain-etcd/.+"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has no leader; clients can't read or write.
          description: Bring a majority of its members back. `kubectl coxswain status {{ $labels.storecluster }} -n {{ $labels.namespace }}` shows which members are down, and why.
          runbook: docs/monitoring.md#coxswainnoleader
          runbook_url: docs/monitoring.md#coxswainnoleader

      - alert: CoxswainMemberMissing
        # Pods that don't run are no targets, so the member list says how many there should be in this site.
        expr: |
          (max by (namespace, storecluster) (coxswain_site_members > 0)
            or max by (namespace, storecluster) (count by (namespace, storecluster, instance) (etcd_network_known_peers{job=~"coxswain-etcd/.+"})))
            - (sum by (namespace, storecluster) (etcd_server_has_leader{job=~"coxswain-etcd/.+"}) > 0)
            > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} is missing {{ $value }} of its members.
          description: The cluster is available, but tolerates fewer failures. `kubectl coxswain status {{ $labels.storecluster }} -n {{ $labels.namespace }}` shows which members are down or partitioned.
          runbook: docs/monitoring.md#coxswainmembermissing
          runbook_url: docs/monitoring.md#coxswainmembermissing

      - alert: CoxswainClusterNotScraped
        expr: max by (namespace, storecluster) (up{job=~"coxswain-etcd/.+"}) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot scrape any member of StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }}, so its other alerts cannot fire.
          description: If `kubectl get stc {{ $labels.storecluster }} -n {{ $labels.namespace }}` shows it as available, add Prometheus to its spec.networkPolicy.clients.
          runbook: docs/monitoring.md#coxswainclusternotscraped
          runbook_url: docs/monitoring.md#coxswainclusternotscraped

      - alert: CoxswainMemberLagging
        # In time, not in entries: members are scraped at different moments.
        expr: |
          etcd_server_proposals_applied_total{job=~"coxswain-etcd/.+"}
            < on (job) group_left max by (job) (etcd_server_proposals_committed_total{job=~"coxswain-etcd/.+"} offset 2m)
          and etcd_server_has_leader{job=~"coxswain-etcd/.+"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Member {{ $labels.namespace }}/{{ $labels.instance }} is more than two minutes behind its cluster.
          description: Its clients wait or read stale values. Check its disk, CPU and network with `kubectl coxswain diagnose {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainmemberlagging
          runbook_url: docs/monitoring.md#coxswainmemberlagging

      - alert: CoxswainHarmfulFinding
        # CoxswainWritesRefused covers SpaceExceeded.
        expr: max by (namespace, storecluster, cause) (coxswain_finding{cause!="SpaceExceeded"}) >= 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has the harmful finding {{ $labels.cause }}.
          description: Run `kubectl coxswain diagnose {{ $labels.storecluster }} -n {{ $labels.namespace }}`, which names the member or link at fault and the fix.
          runbook: docs/monitoring.md#coxswainharmfulfinding
          runbook_url: docs/monitoring.md#coxswainharmfulfinding

      - alert: CoxswainMemberSick
        # The survivors of a lost quorum are sick too, which CoxswainNoLeader covers.
        expr: |
          max by (namespace, storecluster, instance) (coxswain_sick) == 1
          and on (namespace, storecluster) etcd_server_has_leader{job=~"coxswain-etcd/.+"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Member {{ $labels.namespace }}/{{ $labels.instance }} is running, but cannot serve requests.
          description: The cluster tolerates fewer failures. `kubectl coxswain diagnose {{ $labels.storecluster }} -n {{ $labels.namespace }}` names the cause.
          runbook: docs/monitoring.md#coxswainmembersick
          runbook_url: docs/monitoring.md#coxswainmembersick

      - alert: CoxswainLinkBroken
        expr: max by (namespace, storecluster, cause) (coxswain_health_finding{cause=~"BrokenLink|WrongMtu"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A link between members of StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has the finding {{ $labels.cause }}.
          description: Drains and rolling restarts may be blocked. `kubectl coxswain diagnose {{ $labels.storecluster }} -n {{ $labels.namespace }}` names the link.
          runbook: docs/monitoring.md#coxswainlinkbroken
          runbook_url: docs/monitoring.md#coxswainlinkbroken

      - alert: CoxswainWritesStalled
        expr: |
          max by (namespace, storecluster) (coxswain_health_finding{cause="WritesStalled"} == 1
            and on (job, instance) etcd_server_has_leader{job=~"coxswain-etcd/.+"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has a leader, but writes do not commit.
          description: Check the disks and the MTU of all members with `kubectl coxswain diagnose {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainwritesstalled
          runbook_url: docs/monitoring.md#coxswainwritesstalled

      - alert: CoxswainFrequentLeaderChanges
        expr: max by (namespace, storecluster) (increase(etcd_server_leader_changes_seen_total{job=~"coxswain-etcd/.+"}[15m])) >= 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has changed its leader {{ $value | printf "%.0f" }} times in 15 minutes.
          description: Writes stall during each election. Check for member restarts, and run `kubectl coxswain diagnose {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainfrequentleaderchanges
          runbook_url: docs/monitoring.md#coxswainfrequentleaderchanges

      - alert: CoxswainRequestsFailing
        # Excludes client errors, and streams, which end with an error whenever a client disconnects.
        expr: |
          sum by (namespace, storecluster) (rate(grpc_server_handled_total{job=~"coxswain-etcd/.+", grpc_type="unary", grpc_code=~"Unknown|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded"}[5m]))
            / sum by (namespace, storecluster) (rate(grpc_server_handled_total{job=~"coxswain-etcd/.+", grpc_type="unary"}[5m]))
            > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} is failing {{ $value | humanizePercentage }} of its requests.
          description: The dashboard panel "Failed requests" shows the gRPC codes. For ResourceExhausted, find the busiest client with `kubectl coxswain top {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainrequestsfailing
          runbook_url: docs/monitoring.md#coxswainrequestsfailing

      - alert: CoxswainWritesRefused
        expr: max by (namespace, storecluster) (etcd_debugging_server_alarms{job=~"coxswain-etcd/.+", alarm_type="NOSPACE"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} is out of space (NOSPACE) and rejects writes.
          description: Raise the quota, the volume size or the memory limit. `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}` shows which one is exhausted.
          runbook: docs/monitoring.md#coxswainwritesrefused
          runbook_url: docs/monitoring.md#coxswainwritesrefused

      - alert: CoxswainQuotaNearlyFull
        expr: max by (namespace, storecluster) (etcd_mvcc_db_total_size_in_bytes{job=~"coxswain-etcd/.+"} / etcd_server_quota_backend_bytes{job=~"coxswain-etcd/.+"}) > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has used {{ $value | humanizePercentage }} of its quota.
          description: Writes are rejected at 100 %. Raise spec.store.quota, shorten spec.store.compaction.retention, or delete keys.
          runbook: docs/monitoring.md#coxswainquotanearlyfull
          runbook_url: docs/monitoring.md#coxswainquotanearlyfull

      - alert: CoxswainKeyMemoryNearlyFull
        expr: max by (namespace, storecluster) (coxswain_memory_share_bytes{share="key_index"} / coxswain_memory_share_limit_bytes{share="key_index"}) > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Keys and leases of StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} use {{ $value | humanizePercentage }} of the memory reserved for them.
          description: New keys are rejected at 100 %. Raise spec.pod.resources.limits.memory, or delete keys.
          runbook: docs/monitoring.md#coxswainkeymemorynearlyfull
          runbook_url: docs/monitoring.md#coxswainkeymemorynearlyfull

      - alert: CoxswainTenantNearLimit
        expr: max by (namespace, storecluster, tenant, resource) (coxswain_tenant_usage / coxswain_tenant_limit) > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Tenant {{ $labels.tenant }} of StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has used {{ $value | humanizePercentage }} of its limit on {{ $labels.resource }}.
          description: In mode Enforce, its requests are rejected at 100 %. Raise the limit, or reduce the tenant's usage.
          runbook: docs/monitoring.md#coxswaintenantnearlimit
          runbook_url: docs/monitoring.md#coxswaintenantnearlimit

      - alert: CoxswainTenantRequestsRejected
        expr: sum by (namespace, storecluster, tenant, resource) (rate(coxswain_tenant_rejected_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} rejects requests of tenant {{ $labels.tenant }}, which is out of {{ $labels.resource }}.
          description: Raise the limit, or reduce the tenant's usage. `kubectl coxswain limits {{ $labels.storecluster }} -n {{ $labels.namespace }}` shows both.
          runbook: docs/monitoring.md#coxswaintenantrequestsrejected
          runbook_url: docs/monitoring.md#coxswaintenantrequestsrejected

      - alert: CoxswainDiskFillingUp
        # The WAL of a new member grows until it is first truncated.
        expr: predict_linear(coxswain_disk_free_bytes[1h], 4 * 3600) < 0 and coxswain_disk_free_bytes offset 1h
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The disk of member {{ $labels.namespace }}/{{ $labels.instance }} is predicted to be full within four hours.
          description: Raise spec.storage.size of StoreCluster {{ $labels.storecluster }}, or free space if the disk is shared.
          runbook: docs/monitoring.md#coxswaindiskfillingup
          runbook_url: docs/monitoring.md#coxswaindiskfillingup

      - alert: CoxswainDiskLow
        expr: max by (namespace, storecluster, instance) (coxswain_disk_low) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Member {{ $labels.namespace }}/{{ $labels.instance }} is short of disk space.
          description: It stops when its disk is full, and writes stop if too few other voters have space. Raise spec.storage.size of StoreCluster {{ $labels.storecluster }}, or free space if the disk is shared.
          runbook: docs/monitoring.md#coxswaindisklow
          runbook_url: docs/monitoring.md#coxswaindisklow

      - alert: CoxswainConnectionsNearlyUsedUp
        expr: coxswain_client_connections / coxswain_client_connections_limit > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Member {{ $labels.namespace }}/{{ $labels.instance }} is at {{ $value | humanizePercentage }} of its connection limit.
          description: Look for a client that leaks connections with `kubectl coxswain top {{ $labels.storecluster }} -n {{ $labels.namespace }}`, or raise the memory limit.
          runbook: docs/monitoring.md#coxswainconnectionsnearlyusedup
          runbook_url: docs/monitoring.md#coxswainconnectionsnearlyusedup

      - alert: CoxswainDataDamaged
        expr: max by (namespace, storecluster) (etcd_debugging_server_alarms{job=~"coxswain-etcd/.+", alarm_type="CORRUPT"} or coxswain_state_damaged > 0 or coxswain_damaged_snapshots_total) > 0
        labels: {severity: critical}
        annotations:
          summary: A member of StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has corrupt data.
          description: Follow the runbook before you replace a member or delete a PVC. The member that a CORRUPT alarm names can be the only intact one.
          runbook: docs/monitoring.md#coxswaindatadamaged
          runbook_url: docs/monitoring.md#coxswaindatadamaged

      - alert: CoxswainCertificateExpiring
        expr: min by (namespace, storecluster, for) (coxswain_certificate_expires_timestamp_seconds) - time() < 7 * 24 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The certificate that StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} presents to {{ $labels.for }} expires in {{ $value | humanizeDuration }}.
          description: The certificate was not renewed. Check spec.paused and the condition CertificatesReady in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswaincertificateexpiring
          runbook_url: docs/monitoring.md#coxswaincertificateexpiring

  - name: coxswain-backups
    rules:
      - alert: CoxswainBackupBehind
        expr: time() - coxswain_backup_restorable_until_timestamp_seconds > 180 and coxswain_backup_shipping == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The backup of StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} is more than three minutes behind.
          description: The condition BackupReady in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}` gives the cause.
          runbook: docs/monitoring.md#coxswainbackupbehind
          runbook_url: docs/monitoring.md#coxswainbackupbehind

      - alert: CoxswainSnapshotOverdue
        expr: time() > coxswain_backup_next_snapshot_timestamp_seconds and coxswain_backup_paused == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A scheduled snapshot of StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} is an hour overdue.
          description: The condition BackupReady in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}` gives the cause.
          runbook: docs/monitoring.md#coxswainsnapshotoverdue
          runbook_url: docs/monitoring.md#coxswainsnapshotoverdue

      - alert: CoxswainBackupNotReady
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_condition{condition="BackupReady", status="False"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has failing backups.
          description: A backup agent may be down. Check the condition BackupReady in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainbackupnotready
          runbook_url: docs/monitoring.md#coxswainbackupnotready

  - name: coxswain-standbys
    rules:
      - alert: CoxswainStandbyLagging
        expr: max by (namespace, storecluster) (coxswain_standby_lag_seconds) > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The standby {{ $labels.namespace }}/{{ $labels.storecluster }} is {{ $value | humanizeDuration }} behind its primary.
          description: A forced promotion would lose the writes of that time. The condition ReplicationHealthy in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}` gives the cause.
          runbook: docs/monitoring.md#coxswainstandbylagging
          runbook_url: docs/monitoring.md#coxswainstandbylagging

      - alert: CoxswainPrimaryNotFenced
        expr: max by (namespace, storecluster) (coxswain_standby_must_fence) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} was promoted by force, and the previous primary may still accept writes.
          description: Keep clients away from the previous primary. It is fenced as soon as it can be reached.
          runbook: docs/monitoring.md#coxswainprimarynotfenced
          runbook_url: docs/monitoring.md#coxswainprimarynotfenced

      - alert: CoxswainTwoPrimaries
        expr: max by (namespace, storecluster) (coxswain_standby_two_primaries) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} and the other cluster of its pair both accept writes.
          description: Their data diverges. Choose the cluster to keep, and fence the other one.
          runbook: docs/monitoring.md#coxswaintwoprimaries
          runbook_url: docs/monitoring.md#coxswaintwoprimaries

      - alert: CoxswainCopiedCertificateExpiring
        expr: min by (namespace, storecluster) (coxswain_standby_certificate_expires_timestamp_seconds) - time() < 30 * 24 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A certificate between StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} and the other cluster of its pair expires in {{ $value | humanizeDuration }}.
          description: Replication and fencing need it. Copy it again with `kubectl coxswain standby-credentials`.
          runbook: docs/monitoring.md#coxswaincopiedcertificateexpiring
          runbook_url: docs/monitoring.md#coxswaincopiedcertificateexpiring

      - alert: CoxswainTakeoverBlocked
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_condition{condition="TakeoverReady", status="False"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} is in a pair whose standby could not take over.
          description: Check the condition TakeoverReady in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswaintakeoverblocked
          runbook_url: docs/monitoring.md#coxswaintakeoverblocked

      - alert: CoxswainReplicationFailing
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_condition{condition="ReplicationHealthy", status="False"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has failing replication.
          description: A replicator may be down. Check the condition ReplicationHealthy in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainreplicationfailing
          runbook_url: docs/monitoring.md#coxswainreplicationfailing

  - name: coxswain-sites
    rules:
      - alert: CoxswainSitesUnhealthy
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_condition{condition="SitesHealthy", status="False"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has a problem with its other sites.
          description: A site may be lost. Check the condition SitesHealthy in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainsitesunhealthy
          runbook_url: docs/monitoring.md#coxswainsitesunhealthy

  - name: coxswain-operator
    rules:
      - alert: CoxswainOperatorDown
        expr: |
          (count by (namespace, release) (up{job="coxswain-operator"}) unless max by (namespace, release) (coxswain_operator_leader) == 1)
          or absent(up{job="coxswain-operator"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: No Coxswain operator is active. Clusters keep serving, but repairs, spec changes and certificate renewals have stopped.
          description: Run `kubectl get pods -A -l app.kubernetes.io/name=coxswain-operator`, and check the pod's logs.
          runbook: docs/monitoring.md#coxswainoperatordown
          runbook_url: docs/monitoring.md#coxswainoperatordown

      - alert: CoxswainTransportNotChosen
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_spec_incomplete{reason="TransportNotChosen"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has neither spec.tls nor spec.plaintext.
          description: If it runs, anyone who can reach it has access to all keys. Check the condition SpecAccepted in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswaintransportnotchosen
          runbook_url: docs/monitoring.md#coxswaintransportnotchosen

      - alert: CoxswainAuthMissingFromSpec
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_spec_incomplete{reason="AuthKept"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} has users, but no spec.auth.
          description: The users stay as they are. Check the condition AuthReady in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainauthmissingfromspec
          runbook_url: docs/monitoring.md#coxswainauthmissingfromspec

      - alert: CoxswainClustersUnavailable
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_condition{condition="Available", status="False"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} is unavailable.
          description: Run `kubectl coxswain status {{ $labels.storecluster }} -n {{ $labels.namespace }}`.
          runbook: docs/monitoring.md#coxswainclustersunavailable
          runbook_url: docs/monitoring.md#coxswainclustersunavailable

      - alert: CoxswainClustersStalled
        expr: max by (namespace, storecluster) (label_replace(coxswain_operator_cluster_condition{condition="Stalled", status="True"}, "namespace", "$1", "storecluster_namespace", "(.*)"))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: StoreCluster {{ $labels.namespace }}/{{ $labels.storecluster }} needs manual action.
          description: The condition Stalled in `kubectl describe stc {{ $labels.storecluster }} -n {{ $labels.namespace }}` says what to do.
          runbook: docs/monitoring.md#coxswainclustersstalled
          runbook_url: docs/monitoring.md#coxswainclustersstalled

      - alert: CoxswainReconcilesFailing
        expr: sum by (namespace, release) (rate(coxswain_operator_reconcile_duration_seconds_count{result="failure"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Reconciles of operator {{ $labels.namespace }}/{{ $labels.release }} keep failing.
          description: The API server is probably rejecting requests or timing out. The operator's logs name the StoreCluster and the error.
          runbook: docs/monitoring.md#coxswainreconcilesfailing
          runbook_url: docs/monitoring.md#coxswainreconcilesfailing
