package io.coxswain.operator.event;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/// Why something is so, in one word. The same word stands in conditions, Events and logs;
/// `docs/conditions.md` is generated from here.
public enum Reason {
  QUORUM_HEALTHY(
      Where.AVAILABLE,
      "A quorum has confirmed the leader, and the cluster serves reads and writes.",
      "Nothing."),
  HIBERNATING(
      Where.RESTING,
      "spec.replicas is 0. All members are stopped and their PVCs are kept.",
      "To resume, restore spec.replicas. For three members: kubectl scale stc NAME --replicas=3."),
  BOOTSTRAPPING(
      Where.EARLY,
      "The initial members are starting.",
      "Wait. If this persists, check the pods: kubectl get pods -l coxswain.dev/cluster=NAME."),
  QUORUM_LOST(
      Where.AVAILABLE,
      "Too few members respond to form a quorum. Writes and linearizable reads fail.",
      "Bring the named members back. Do not delete PVCs: they hold the only copies of the data. If"
          + " members are permanently lost, run kubectl coxswain recover NAME (see"
          + " [the runbook](runbooks/quorum-lost.md))."),
  NO_LEADER(
      Where.AVAILABLE_AND_DEGRADED,
      "A quorum of members responds, but there is no confirmed leader.",
      "Wait for the election. If this persists, check HeartbeatHealthy and the network between the"
          + " members."),
  UNREACHABLE(
      Where.AVAILABLE,
      "The pods are ready, but no member responds to the operator, so availability is unknown.",
      "Check the network and the NetworkPolicies between the operator and port 2379 of the"
          + " members."),

  SPACE_EXCEEDED(
      Where.SPACE,
      "The NOSPACE alarm is active. Reads, deletes and compactions work; other writes are"
          + " rejected.",
      "Raise the fields that the message names: writes resume when the data uses less than 80%"
          + " of the new quota. Or delete keys, compact, and run etcdctl alarm disarm. If the"
          + " message says that the keys have filled their memory, add memory (see"
          + " [the runbook](runbooks/more-memory.md))."),
  CORRUPT(
      Where.AVAILABLE_AND_DEGRADED,
      "The CORRUPT alarm is active: a member's data differs. Writes fail, and no pod is ready.",
      "[Replace the member and disarm the alarm](monitoring.md#coxswaindatadamaged)."),

  RECONCILED(Where.PROGRESSING, "The cluster matches its spec.", "Nothing."),
  SCALING_OUT(
      Where.PROGRESSING,
      "A member is joining as a learner. It becomes a voter when it has caught up.",
      "Wait."),
  SCALING_IN(
      Where.PROGRESSING,
      "A member is being removed. If it is the leader, leadership is transferred first.",
      "Wait."),
  REPLACING(
      Where.PROGRESSING,
      "A member is being replaced because it has lost its data or its volume, or because a"
          + " StoreTask requested it.",
      "Wait. If this persists, the message says what blocks the replacement. Find out what damaged"
          + " the volume."),
  MIGRATING_VOLUMES(
      Where.PROGRESSING_AND_VOLUMES,
      "The existing volumes cannot be changed to match the spec. An extra member joins temporarily,"
          + " and each member in turn rejoins with a new volume.",
      "Wait. If this persists, the message says what blocks the migration."),
  VOLUME_TERMINATING(
      Where.PROGRESSING_AND_VOLUMES,
      "A member's PVC was deleted and exists only until its pod is gone. The operator does not"
          + " restart that pod, and moves the data to a new volume.",
      "Do not delete the pod or drain its node. If this persists, see the"
          + " [runbook](runbooks/pvc-deleted.md)."),
  VOLUME_TOO_SMALL(
      Where.PROGRESSING_AND_VOLUMES,
      "spec.storage.size is too small for the data, so the existing volumes are kept.",
      "Raise spec.storage.size, or delete keys and compact."),
  ROLLING_OUT(
      Where.PROGRESSING_AND_MEMBERS,
      "A rolling restart is in progress, after a spec change or on request.",
      "Wait. If a member does not come back, the message says why. The other members are not"
          + " restarted until you fix or revert the spec."),
  VERSION_REFUSED(
      Where.PROGRESSING_AND_SPEC,
      "The members cannot go to the version in spec.version or spec.image.tag: it skips a release,"
          + " or it cannot read their data. See [upgrade](upgrade.md#version-skew).",
      "Set the version as the message says. The members keep running their current version."),
  RAISING_FEATURE_LEVEL(
      Where.PROGRESSING, "The soak time is over, and the feature level is being raised.", "Wait."),
  TASK_IN_PROGRESS(
      Where.PROGRESSING,
      "A StoreTask is running or waiting. The message has the details.",
      "Wait. kubectl get stt shows the result. To cancel the task, delete it."),
  RECOVERING_QUORUM(
      Where.PROGRESSING_AND_EVENT,
      "A StoreTask is recovering a permanently lost quorum from one surviving member.",
      "Wait, then check DataLossPossible."),
  TUNING(
      Where.PROGRESSING,
      "The heartbeat interval, the election timeout or their tuning policy is being changed.",
      "Wait."),
  PLACING_LEADER(
      Where.PROGRESSING,
      "Leadership is being transferred to a more suitable member. The message says why.",
      "Wait."),
  CHANGING_TRANSPORT(
      Where.PROGRESSING,
      "The peer URLs are changing between http and https, one member at a time.",
      "Wait."),
  CHANGING_USERS(Where.PROGRESSING, "Users are being created, updated or deleted.", "Wait."),
  USER_EXISTS(
      Where.PROGRESSING_AND_AUTH,
      "A user in spec.auth.users already exists in the store and was not created by the operator.",
      "Delete the user (etcdctl user delete NAME), or choose another name."),
  CHANGING_LIMITS(Where.PROGRESSING, "Limits of users or prefixes are being changed.", "Wait."),
  LIMITS_CONFLICT(
      Where.PROGRESSING_AND_SPEC,
      "Two tenants have the same prefix or user. The named entries keep their previous limits, and"
          + " all other work continues.",
      "Remove one of the two. See docs/tenants.md."),
  LIMITS_PENDING(
      Where.SPEC,
      "The spec is valid, but its limits wait for feature level 2 or for the end of an import.",
      "Finish the upgrade or the import. The operator then applies the limits."),
  CONFIGURING(
      Where.PROGRESSING, "A member's quota and compaction settings are being updated.", "Wait."),
  WAITING_FOR_HEALTH(
      Where.PROGRESSING,
      "A change is on hold because it would put the quorum at risk.",
      "Bring the named members back. The change then continues automatically."),
  WAITING_FOR_STORE(
      Where.PROGRESSING,
      "A member or the API server has not accepted a change yet. The message has the response.",
      "Wait: the operator retries with backoff and continues with other work. If this persists, fix"
          + " the cause in the message."),
  PASS_FAILED(
      Where.PROGRESSING,
      "The operator cannot reconcile the cluster. The message says why. The other conditions are"
          + " stale.",
      "Check the operator's RBAC permissions and logs."),
  OBJECTS_REFUSED(
      Where.PROGRESSING,
      "The API server rejects an object that the cluster needs, such as a Service. The message has"
          + " the error.",
      "Check ResourceQuotas, admission webhooks and the operator's RBAC permissions."),
  DEADLINE_EXCEEDED(
      Where.PROGRESSING,
      "A new member did not join in time and was removed. The message says why.",
      "Fix the cause. The operator retries with a backoff of up to one hour."),
  CLUSTER_CHANGED(
      Where.PROGRESSING,
      "The members report a different cluster ID, after a manual quorum recovery or restore.",
      "If this is intended, run the command in the message. PVCs with data of the old cluster are"
          + " kept."),
  CHANGES_PAUSED(
      Where.PROGRESSING_AND_PAUSED,
      "spec.paused is true. The operator changes nothing, but still updates the status.",
      "To resume, set spec.paused to false."),
  NOT_PAUSED(Where.PAUSED, "Reconciliation is not paused.", "Nothing."),

  ALL_MEMBERS_HEALTHY(Where.DEGRADED, "Every member is ready and caught up.", "Nothing."),
  MEMBERS_UNHEALTHY(
      Where.DEGRADED,
      "Some members are not ready or are lagging. The cluster still has a quorum.",
      "Check the named pods and their logs."),
  MEMBERS_STARTING(
      Where.AVAILABLE_AND_DEGRADED,
      "Pods are being recreated without errors, as in a rolling restart, a drain or a resume.",
      "Wait. After three minutes, or at the first error, this is reported as a fault."),
  MEMBER_CRASH_LOOPING(
      Where.DEGRADED,
      "A member's container keeps exiting. The message has its termination message.",
      "Fix the cause in the message. See [troubleshooting](troubleshooting.md)."),
  FORMAT_TOO_NEW(
      Where.PROGRESSING_AND_DEGRADED,
      "A member exits because a newer version wrote its data. The data is intact, and the operator"
          + " does not replace the member.",
      "Set spec.version and spec.image to the newer version again. Do not delete the PVC."),
  PODS_HINDERED(
      Where.DEGRADED,
      "A pod cannot be created, scheduled or started, for example because its image cannot be"
          + " pulled. The message has the error from Kubernetes.",
      "Fix the cause in the message: raise the ResourceQuota, add node capacity or correct the"
          + " image."),
  MEMBER_ELSEWHERE(
      Where.DEGRADED,
      "A member is not one of this cluster's pods. A voter of this kind counts toward the quorum."
          + " The operator does not manage it.",
      "If the member is not wanted, run etcdctl member remove with the ID in the message."),
  BELOW_QUORUM_MARGIN(
      Where.DEGRADED,
      "The cluster loses its quorum if one more member fails.",
      "Bring the named members back before you change anything else."),
  SPACE_RUNNING_OUT(
      Where.DEGRADED,
      "The data uses 80% of the quota, or the keys use 80% of their memory. At 100%, writes are"
          + " rejected.",
      "Raise the field that the message names (no restart is needed), add memory (see"
          + " [the runbook](runbooks/more-memory.md)), or delete keys."),

  HEARTBEATS_IN_TIME(
      Where.HEARTBEAT, "Heartbeats arrive well within the election timeout.", "Nothing."),
  NOT_MEASURED(
      Where.HEARTBEAT,
      "There are too few measurements, or there is no leader.",
      "Wait a minute. If this persists, check Available."),
  DAMAGED_BYTES("Messages between two members are corrupted in transit and rejected."),
  ONE_WAY_PATH("A member cannot connect to another running member."),
  SLOW_DISK("A member's disk has slow fsyncs or stalls repeatedly."),
  CPU_STARVED("A member is CPU-throttled or is waiting for CPU."),
  LONG_PAUSES("A member's process pauses repeatedly."),
  PACKET_LOSS("There is packet loss between two members."),
  NETWORK_SLOW("The round-trip time between two members is high."),
  FLAPPING_MEMBER("One member starts nearly all elections."),
  NETWORK_JITTER("The round-trip time between two members varies widely."),
  OVERLOADED("Client requests wait a long time in a member's queues."),
  UNKNOWN_DELAY(
      "Messages between two members are repeatedly late, and no measurement shows where."),
  TIMING_TOO_TIGHT(
      "The leader comes close to losing contact with its quorum, and no measurement explains why."),
  OTHER_FINDING(
      Where.FINDING,
      "Members that are newer than the operator report a finding that it does not know.",
      "Follow the message."),
  FINDING_ENDED(Where.EVENT, "A finding of the diagnosis has cleared.", "Nothing."),

  VOLUMES_BOUND(Where.VOLUMES, "The PVCs of all members are bound.", "Nothing."),
  VOLUMES_PENDING(
      Where.VOLUMES,
      "A member's PVC is not bound.",
      "Run kubectl describe pvc, and check that the StorageClass exists."),
  RESIZING(
      Where.PROGRESSING_AND_VOLUMES,
      "Volumes are being expanded to spec.storage.size.",
      "Wait, or revert spec.storage.size."),
  RESIZE_REFUSED(
      Where.VOLUMES,
      "The API server rejected a volume expansion.",
      "Use a StorageClass that allows volume expansion, or revert spec.storage.size."),
  FOREIGN_VOLUME(
      Where.VOLUMES,
      "An earlier StoreCluster with the same name left PVCs or other objects behind.",
      "To reuse them, set spec.storage.adoptExisting to true. Otherwise delete the named objects,"
          + " or use another cluster name."),

  VOLUME_KEPT(
      Where.PROGRESSING_AND_VOLUMES,
      "A new member cannot join because its PVC still holds the data of a removed member.",
      "Save any data that you need, then delete the named PVC. The member then joins."),
  NOTHING_GIVEN_UP(
      Where.DATA_LOSS,
      "No quorum recovery or in-place restore awaits acknowledgement.",
      "Nothing."),
  QUORUM_RECOVERED(
      Where.DATA_LOSS,
      "The cluster was recovered from one surviving member after it lost its quorum. Writes that"
          + " only the other members had are lost.",
      "Restart clients that cache data. If writes are missing, inspect the other members' volumes."
          + " Then run the command in the message to acknowledge the recovery."),
  SPEC_ACCEPTED(Where.SPEC, "The spec is valid.", "Nothing."),
  SPEC_INVALID(
      Where.PROGRESSING_AND_SPEC,
      "The spec breaks a rule that the API server did not enforce, usually because the installed"
          + " CRD is older than the operator. The operator makes no changes until the spec is"
          + " fixed. An invalid backup.schedule is the exception: it stops no other work.",
      "Fix the named fields (kubectl edit stc NAME), and apply the CRDs of the operator's"
          + " version."),
  NAME_TAKEN(
      Where.SPEC,
      "An object with a name that the cluster needs already exists and belongs to something else.",
      "Use another cluster name or namespace, or find out who owns the named object."),

  MEMBERS_SPREAD(
      Where.TOPOLOGY,
      "The quorum survives the loss of any one node, and of any one zone if the zones are known."
          + " Also reported for a one-member cluster.",
      "Nothing."),
  PLACES_UNKNOWN(
      Where.TOPOLOGY,
      "No voter is scheduled on a node, or there is no confirmed leader.",
      "Check Available."),
  NODE_HOLDS_QUORUM(
      Where.TOPOLOGY,
      "The cluster would lose its quorum with one node.",
      "Add nodes or free up capacity, then delete one of the named pods. A local volume pins its"
          + " member to its node."),
  ZONE_HOLDS_QUORUM(
      Where.TOPOLOGY,
      "The cluster would lose its quorum with one zone.",
      "Provide capacity in three zones, then delete one of the named pods. A zonal volume pins its"
          + " member to its zone. With fewer zones, the cluster works but depends on the named"
          + " zone."),
  CERTIFICATES_VALID(
      Where.CERTIFICATES, "Members, clients and the operator have valid certificates.", "Nothing."),
  CERTIFICATES_PENDING(
      Where.CERTIFICATES,
      "Certificates are being issued.",
      "Wait. If this persists, check Progressing: the operator may lack RBAC permissions for"
          + " Secrets."),
  CERTIFICATE_NOT_ISSUED(
      Where.PROGRESSING_AND_CERTIFICATES,
      "cert-manager has not issued a certificate yet. The members keep their current one.",
      "Wait. If this persists, check that cert-manager is running and that the issuer exists and is"
          + " ready."),
  CERTIFICATE_UNUSABLE(
      Where.PROGRESSING_AND_CERTIFICATES,
      "A Secret named in spec.tls is missing, or its certificate is invalid. The members keep their"
          + " current one.",
      "Fix the problem in the message. See the [certificate requirements](security.md)."),
  CERTIFICATE_EXPIRING(
      Where.CERTIFICATES,
      "A certificate has expired, or is about to expire and is not being renewed.",
      "Unset spec.paused, put a renewed certificate into its Secret, or check cert-manager."),
  AUTHORITY_CHANGING(
      Where.CERTIFICATES,
      "A CA rotation is in progress. The new CA is trusted, and the members present its"
          + " certificates after spec.tls.authorityTrustDelay.",
      "Make applications reload ca.crt. When all have, you can shorten"
          + " spec.tls.authorityTrustDelay."),
  PLAINTEXT_ALLOWED(
      Where.CERTIFICATES,
      "The certificates are valid, but clients may also connect without TLS.",
      "Give all clients the Secret NAME-client-tls, then remove spec.tls.allowPlaintext."),
  NO_TLS(
      Where.CERTIFICATES,
      "TLS is off. Traffic is not encrypted, and anyone who can reach port 2379 can connect.",
      "Unless only trusted clients can reach the members, set spec.tls.allowPlaintext to true,"
          + " switch the clients to TLS, then remove spec.tls.allowPlaintext (see"
          + " [security](security.md))."),
  AUTH_ENABLED(
      Where.AUTH,
      "Authentication is enabled. Each client needs a user and is limited to that user's roles.",
      "Nothing."),
  AUTH_PREPARED(
      Where.AUTH,
      "The users and their Secrets exist, but authentication is not enabled yet.",
      "When all clients use their Secrets, set spec.auth.enabled to true."),
  USERS_PENDING(
      Where.AUTH,
      "Users in the spec are not set up yet. The message lists what is pending.",
      "Wait. If this persists, check Progressing."),
  NO_AUTH(
      Where.AUTH,
      "Authentication is off. Every client that can connect can read and write all keys.",
      "Without TLS, first set spec.tls.allowPlaintext to true. Then set spec.auth.enabled to false,"
          + " add users and give clients their Secrets, then set spec.auth.enabled to true (see"
          + " [security](security.md))."),
  MEMBERS_UP_TO_DATE(Where.MEMBERS, "Every pod matches the current spec.", "Nothing."),

  WAITING(Where.TASK, "The StoreTask has not started. The message says why.", "Wait."),
  RUNNING(Where.TASK, "The StoreTask is running.", "Wait."),
  SUCCEEDED(Where.TASK, "The StoreTask has succeeded.", "Nothing."),
  REJECTED(
      Where.TASK,
      "The StoreTask was rejected and changed nothing.",
      "Fix the cause in the message, and create a new StoreTask."),
  FAILED(
      Where.TASK,
      "The StoreTask started but did not complete. The message says how far it got.",
      "Fix the cause in the message, and create a new StoreTask if you still need it."),
  CLUSTER_CREATED(Where.EVENT, "The operator created the StatefulSet.", "Nothing."),
  CLUSTER_FORMED(Where.EVENT, "All initial members have joined.", "Nothing."),
  MEMBER_ADDED(Where.EVENT, "A learner was added to the member list.", "Nothing."),
  MEMBER_PROMOTED(Where.EVENT, "A learner caught up and was promoted to voter.", "Nothing."),
  MEMBER_REMOVED(Where.EVENT, "A member was removed from the member list.", "Nothing."),
  MEMBER_RESTARTED(
      Where.EVENT,
      "A member's pod was evicted or deleted so that the StatefulSet recreates it.",
      "Nothing."),
  TEMPLATE_CHANGED(
      Where.EVENT, "The StatefulSet's pod template was updated. The message says why.", "Nothing."),
  LEADER_MOVED(Where.EVENT, "Leadership was transferred. The message says why.", "Nothing."),
  TIMING_CHANGED(
      Where.EVENT, "The heartbeat interval and the election timeout were changed.", "Nothing."),
  FEATURE_LEVEL_RAISED(
      Where.EVENT, "The [feature level](upgrade.md#feature-levels) was raised.", "Nothing."),
  VOLUME_DELETED(
      Where.EVENT,
      "The PVC of a removed member, or a PVC that was never bound, was deleted.",
      "Nothing."),
  VOLUME_ADOPTED(
      Where.EVENT, "A PVC of an earlier StoreCluster was adopted with its data.", "Nothing."),
  NO_BACKUP(Where.BACKUP, "spec.backup is not set.", "Set spec.backup (see [backup](backup.md))."),
  BACKUP_CURRENT(
      Where.BACKUP,
      "A verified snapshot is stored. With point-in-time recovery, so are all changes older than 15"
          + " s.",
      "Nothing."),
  BACKUP_PENDING(Where.BACKUP, "Backups have not started yet.", "Wait."),
  BACKUP_PAUSED(
      Where.BACKUP, "spec.backup.paused is true.", "To resume backups, remove spec.backup.paused."),
  BACKUP_AGENT_DOWN(
      Where.BACKUP,
      "The backup agent does not respond.",
      "Check whether its pod lacks a volume, a Secret or node capacity, or was OOM-killed. If the"
          + " pod is running, allow the operator to reach its port 2382."),
  BACKUP_STORAGE_FAILING(
      Where.BACKUP,
      "The backup storage is unreachable, full or denies access. The agent buffers changes.",
      "Fix the storage or its credentials Secret. The agent retries automatically."),
  BACKUP_FAILING(
      Where.BACKUP,
      "The agent cannot read from the members, or a snapshot failed verification.",
      "See kubectl logs deployment/NAME-backup."),
  BACKUP_GAP(
      Where.BACKUP,
      "The change log has a gap: the members discarded changes before the agent read them, or the"
          + " encryption key changed.",
      "Wait for the snapshot in progress."),
  BACKUP_BEHIND(
      Where.BACKUP,
      "Changes are uploaded more slowly than they are written.",
      "Check the network path to the backup storage."),
  RESTORING(
      Where.RESTORE, "A backup is being restored.", "Wait. The message shows the current step."),
  RESTORE_FAILING(
      Where.PROGRESSING,
      "The restore failed and is being retried.",
      "Fix spec.restore or the cause in the message. To cancel an in-place restore, delete its"
          + " StoreTask."),
  RESTORED(
      Where.DATA_LOSS,
      "A StoreTask restored the cluster in place. Writes after the restore point are not in the"
          + " restored data.",
      "Run the command in the message to acknowledge the restore."),
  IMPORTING(
      Where.IMPORT,
      "The cluster is replicating from an etcd cluster and rejects writes.",
      "Switch over when you are ready (see [migrate from etcd](migrate-from-etcd.md))."),
  ACT_FAILED(
      Where.EVENT,
      "A step failed. The message says why.",
      "The operator retries. If this persists, fix the cause in the message.");

  private final String pascalCase =
      Arrays.stream(name().split("_", -1))
          .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
          .collect(Collectors.joining());
  private final Where where;
  private final String meaning;
  private final String nextAction;

  Reason(Where where, String meaning, String nextAction) {
    this.where = where;
    this.meaning = meaning;
    this.nextAction = nextAction;
  }

  /// A finding that has a section in `docs/diagnosis.md`.
  Reason(String meaning) {
    this.where = Where.FINDING;
    this.meaning = meaning;
    this.nextAction =
        "See [diagnosis](diagnosis.md#%s)."
            .formatted(name().replace("_", "").toLowerCase(Locale.ROOT));
  }

  /// As conditions and Events spell it, such as `QuorumHealthy`.
  public String pascalCase() {
    return pascalCase;
  }

  /// For a cause that the members' diagnosis names.
  public static Reason ofFinding(String cause) {
    return Arrays.stream(values())
        .filter(reason -> reason.pascalCase().equals(cause))
        .findFirst()
        .orElse(OTHER_FINDING);
  }

  /// The condition types that use it, or Event.
  public String where() {
    return where.word();
  }

  /// What is so.
  public String meaning() {
    return meaning;
  }

  /// What a person should do.
  public String nextAction() {
    return nextAction;
  }
}
