package io.coxswain.operator.event;

import java.util.Arrays;
import java.util.stream.Collectors;

/// Why something is so, in one word. The same word stands in conditions, Events and logs;
/// `docs/conditions.md` is generated from here.
public enum Reason {
  QUORUM_HEALTHY(
      Where.AVAILABLE,
      "A leader is confirmed by a quorum and serves reads and writes.",
      "Nothing."),
  HIBERNATING(
      Where.RESTING,
      "spec.replicas is 0: all members are stopped, and their volumes are kept.",
      "kubectl scale stc NAME --replicas=3 wakes them."),
  BOOTSTRAPPING(
      Where.EARLY,
      "The first members are being started.",
      "Wait. If it lasts, look at the pods: kubectl get pods -l coxswain.dev/cluster=NAME."),
  QUORUM_LOST(
      Where.AVAILABLE,
      "Fewer members answer than a quorum needs; nothing is read or written.",
      "Bring the named members back. Do not delete volumes: they hold the only copies. If members"
          + " are gone for good: [quorum lost](runbooks/quorum-lost.md)."),
  NO_LEADER(
      Where.AVAILABLE_AND_DEGRADED,
      "A quorum answers, but no leader is confirmed.",
      "Wait for an election. If it lasts, look at HeartbeatHealthy and the network between"
          + " members."),
  UNREACHABLE(
      Where.AVAILABLE,
      "No member answers the operator although their pods are ready, so it can't tell.",
      "Check the network and policies between the operator and port 2379 of the members."),

  SPACE_EXCEEDED(
      Where.SPACE,
      "The store is full: reads, deletions and compactions work, other writes are refused with"
          + " NOSPACE.",
      "Raise store.quota or storage.size: writes go on by themselves once the data take less than"
          + " 80 % of the new quota. Or delete keys, compact, and run etcdctl alarm disarm. Where"
          + " the message says that keys fill the memory: [more memory](runbooks/more-memory.md)."),

  RECONCILED(Where.PROGRESSING, "Everything is as the spec wants it.", "Nothing."),
  SCALING_OUT(
      Where.PROGRESSING,
      "A member is being added: learner first, voter once it has caught up.",
      "Wait."),
  SCALING_IN(
      Where.PROGRESSING,
      "A member is being removed; if it led, the lead was moved away first.",
      "Wait."),
  REPLACING(
      Where.PROGRESSING,
      "A member that has lost its data, as its own last words say, or that a StoreTask names, is"
          + " replaced by a fresh one.",
      "Wait. If it lasts, the message says for what; look for what has harmed the volume."),
  MIGRATING_VOLUMES(
      Where.PROGRESSING_AND_VOLUMES,
      "storage asks for volumes that the present ones can't become: each member gets a new one and"
          + " copies the data anew, beside one member more.",
      "Wait. If it lasts, the message says for what."),
  VOLUME_TOO_SMALL(
      Where.PROGRESSING_AND_VOLUMES,
      "storage.size is too small for the data, so the present volumes stay.",
      "Raise storage.size, or delete keys and compact."),
  ROLLING_OUT(
      Where.PROGRESSING_AND_MEMBERS,
      "The members restart one after the other, because the spec was changed or somebody asked for"
          + " it.",
      "Wait. If a member does not come back, the message says why; the others stay as they are"
          + " until you correct the spec or set it back."),
  VERSION_REFUSED(
      Where.PROGRESSING_AND_SPEC,
      "The members can't be brought from their version to spec.version.",
      "Do what the message says; the members go on as they are."),
  TASK_IN_PROGRESS(
      Where.PROGRESSING,
      "What a StoreTask asks for is being done, or waits; the message says for what.",
      "Wait. kubectl get stt shows what comes of it; deleting the StoreTask ends it."),
  RECOVERING_QUORUM(
      Where.PROGRESSING_AND_EVENT,
      "A StoreTask gives up a quorum that is lost for good: one survivor goes on alone.",
      "Wait. Then see to DataLossPossible."),
  TUNING(Where.PROGRESSING, "New heartbeat and election timeouts are being set.", "Wait."),
  PLACING_LEADER(
      Where.PROGRESSING,
      "The lead moves to a member that suits better; the message says why.",
      "Wait."),
  CHANGING_TRANSPORT(
      Where.PROGRESSING,
      "Members change between http and https when they call each other, one after the other.",
      "Wait."),
  CHANGING_USERS(
      Where.PROGRESSING, "Users of the store are being made, changed or removed.", "Wait."),
  USER_EXISTS(
      Where.PROGRESSING_AND_AUTH,
      "The store has a user with a name of spec.auth.users, whom the operator has not made.",
      "Remove it (etcdctl user delete NAME), or choose another name."),
  CONFIGURING(Where.PROGRESSING, "A member is being told its quota and compaction.", "Wait."),
  WAITING_FOR_HEALTH(
      Where.PROGRESSING,
      "A change waits because it would put the quorum at risk now.",
      "Bring the named members back; the change then goes on by itself."),
  WAITING_FOR_STORE(
      Where.PROGRESSING,
      "The store or the API server did not take a change yet; the message has the answer.",
      "Wait; the operator asks again after growing pauses, and goes on with everything else. If it"
          + " lasts, do what the message says."),
  PASS_FAILED(
      Where.PROGRESSING,
      "The operator can't look after the cluster; the message says what keeps it from it. The other"
          + " conditions are as old as this one.",
      "Look for a missing right of the operator; else its log says more."),
  OBJECTS_REFUSED(
      Where.PROGRESSING,
      "The API server refuses an object that the cluster needs, such as a Service; the message has"
          + " its words.",
      "Look for a ResourceQuota, an admission webhook or a missing right of the operator."),
  DEADLINE_EXCEEDED(
      Where.PROGRESSING,
      "A new member did not come up in time and was taken out again; the message says why.",
      "Remove the cause; the operator tries again after a pause that grows up to an hour."),
  CLUSTER_CHANGED(
      Where.PROGRESSING,
      "The members belong to another cluster than before: a lost quorum was recovered, or data was"
          + " put back.",
      "If that is meant, type the command in the message. Volumes with data of the old cluster are"
          + " kept."),
  CHANGES_PAUSED(
      Where.PROGRESSING_AND_PAUSED,
      "spec.paused stops all changes; status stays current.",
      "Set spec.paused to false when you are done."),
  NOT_PAUSED(Where.PAUSED, "Changes are allowed.", "Nothing."),

  ALL_MEMBERS_HEALTHY(Where.DEGRADED, "Every member is ready and keeps up.", "Nothing."),
  MEMBERS_UNHEALTHY(
      Where.DEGRADED,
      "Some members are not ready or lag, but the quorum has members to spare.",
      "Look at the named pods."),
  PODS_HINDERED(
      Where.DEGRADED,
      "A pod can't be created, finds no node, or gets no image; the message has the words of"
          + " whoever keeps it from running.",
      "Do what the message asks for: a larger ResourceQuota, room on a node, an image that"
          + " exists."),
  MEMBER_ELSEWHERE(
      Where.DEGRADED,
      "A member is none of this cluster's pods. It counts in every quorum, and the operator never"
          + " changes it.",
      "If it isn't wanted: etcdctl member remove with the named id."),
  BELOW_QUORUM_MARGIN(
      Where.DEGRADED,
      "The loss of one more member would stop reads and writes.",
      "Bring the named members back before anything else."),
  SPACE_RUNNING_OUT(
      Where.DEGRADED,
      "The data take 80 % of the quota, or the keys 80 % of their memory; when all of it is taken,"
          + " writes are refused.",
      "Do what the message says: raise the named field, which is applied live, give the"
          + " members [more memory](runbooks/more-memory.md), or delete what is not needed."),

  HEARTBEATS_IN_TIME(Where.HEARTBEAT, "Heartbeats come well within their time.", "Nothing."),
  NOT_MEASURED(
      Where.HEARTBEAT,
      "There are too few measurements yet, or nobody leads.",
      "Wait a minute. If it lasts, see Available."),
  DAMAGED_BYTES(
      Where.FINDING,
      "Messages between two members arrive changed, and are refused.",
      "See [diagnosis](diagnosis.md#damagedbytes)."),
  ONE_WAY_PATH(
      Where.FINDING,
      "A member can't connect to another one that runs.",
      "See [diagnosis](diagnosis.md#onewaypath)."),
  SLOW_DISK(
      Where.FINDING,
      "A member's disk syncs slowly, or stalls again and again.",
      "See [diagnosis](diagnosis.md#slowdisk)."),
  CPU_STARVED(
      Where.FINDING,
      "A member is throttled, or waits for a processor.",
      "See [diagnosis](diagnosis.md#cpustarved)."),
  LONG_PAUSES(
      Where.FINDING,
      "A member stands still again and again.",
      "See [diagnosis](diagnosis.md#longpauses)."),
  PACKET_LOSS(
      Where.FINDING,
      "Packets between two members get lost.",
      "See [diagnosis](diagnosis.md#packetloss)."),
  NETWORK_SLOW(
      Where.FINDING,
      "The round trip between two members is long.",
      "See [diagnosis](diagnosis.md#networkslow)."),
  FLAPPING_MEMBER(
      Where.FINDING,
      "One member is behind nearly all campaigns.",
      "See [diagnosis](diagnosis.md#flappingmember)."),
  NETWORK_JITTER(
      Where.FINDING,
      "Some round trips between two members take much longer than usual.",
      "See [diagnosis](diagnosis.md#networkjitter)."),
  OVERLOADED(
      Where.FINDING,
      "Clients' requests wait long in a member's queues.",
      "See [diagnosis](diagnosis.md#overloaded)."),
  TIMING_TOO_TIGHT(
      Where.FINDING,
      "The leader is nearly out of touch with its quorum, for no reason that is measured.",
      "See [diagnosis](diagnosis.md#timingtootight)."),
  OTHER_FINDING(
      Where.FINDING,
      "Members that are newer than the operator have found something.",
      "Do what the message says."),
  FINDING_ENDED(Where.EVENT, "What the diagnosis had found is over.", "Nothing."),

  VOLUMES_BOUND(Where.VOLUMES, "Every member has its volume.", "Nothing."),
  VOLUMES_PENDING(
      Where.VOLUMES,
      "A member's volume is not bound.",
      "kubectl describe the named PersistentVolumeClaim; is there a storage class?"),
  RESIZING(Where.VOLUMES, "Volumes are growing to the wanted size.", "Wait."),
  RESIZE_REFUSED(
      Where.VOLUMES,
      "The API server refused to grow a volume.",
      "Use a storage class that allows expansion, or set storage.size back."),
  FOREIGN_VOLUME(
      Where.VOLUMES,
      "An earlier StoreCluster of this name has left its data on its volumes.",
      "To start with them, set storage.adoptExisting to true. If they are not needed, delete the"
          + " named PersistentVolumeClaims, or use another name."),

  VOLUME_KEPT(
      Where.PROGRESSING_AND_VOLUMES,
      "A volume stands in the way of a new member: it holds the data of one that was removed, and"
          + " is kept.",
      "Save what you need of it, then delete the named PersistentVolumeClaim; the member then"
          + " joins."),
  NOTHING_GIVEN_UP(
      Where.DATA_LOSS, "No quorum was recovered that nobody has seen to yet.", "Nothing."),
  QUORUM_RECOVERED(
      Where.DATA_LOSS,
      "A quorum was lost for good, and the cluster goes on from one survivor: writes that only the"
          + " others had are lost.",
      "Restart clients that cache what they read. Look at the others' volumes if something is"
          + " missed. Then type the command in the message."),
  SPEC_ACCEPTED(Where.SPEC, "The spec can be carried out.", "Nothing."),
  SPEC_INVALID(
      Where.PROGRESSING_AND_SPEC,
      "The spec breaks a rule that the API server did not check, mostly because the definition in"
          + " the cluster is older than the operator; nothing is changed until it is mended.",
      "Correct the named fields (kubectl edit stc NAME), and apply the definition that belongs to"
          + " the operator's version."),
  NAME_TAKEN(
      Where.SPEC,
      "An object with a name this cluster needs belongs to somebody else.",
      "Delete or rename the named object, or use another name for the cluster."),

  MEMBERS_SPREAD(Where.TOPOLOGY, "The loss of any one node leaves a quorum.", "Nothing."),
  PLACES_UNKNOWN(
      Where.TOPOLOGY, "No voter has a node now, or no leader is confirmed.", "See Available."),
  NODE_HOLDS_QUORUM(
      Where.TOPOLOGY,
      "So many voters are on one node that its loss would stop reads and writes.",
      "Add nodes, or make room on those there are; then delete one of the named pods. Volumes on a"
          + " node's own disk keep their member there."),
  ZONE_HOLDS_QUORUM(
      Where.TOPOLOGY,
      "So many voters are in one zone that its loss would stop reads and writes.",
      "Make room in the other zones; then delete one of the named pods. Volumes that belong to a"
          + " zone keep their member there."),
  CERTIFICATES_VALID(
      Where.CERTIFICATES, "Members, clients and the operator have valid certificates.", "Nothing."),
  CERTIFICATES_PENDING(
      Where.CERTIFICATES,
      "Certificates are being made.",
      "Wait. If it lasts, look at Progressing: the operator may lack the right to Secrets."),
  CERTIFICATE_NOT_ISSUED(
      Where.PROGRESSING_AND_CERTIFICATES,
      "cert-manager has not issued a certificate yet. Members keep the one that they have.",
      "Wait. If it lasts, see that cert-manager runs and that the issuer exists and is ready."),
  CERTIFICATE_UNUSABLE(
      Where.PROGRESSING_AND_CERTIFICATES,
      "A Secret that spec.tls names is missing, or its certificate would be refused. Members keep"
          + " the one that they have.",
      "Mend what the message names"
          + " ([requirements](security.md#certificates-from-cert-manager-or-of-your-own))."),
  CERTIFICATE_EXPIRING(
      Where.CERTIFICATES,
      "A certificate that the operator does not sign is about to expire.",
      "Put a renewed one into its Secret, or find out why cert-manager has not."),
  AUTHORITY_CHANGING(
      Where.CERTIFICATES,
      "A new authority is trusted, and members show its certificates once everybody has had the"
          + " time to hear of it.",
      "Have applications read their ca.crt again. If all have, shorten"
          + " spec.tls.authorityTrustDelay."),
  PLAINTEXT_ALLOWED(
      Where.CERTIFICATES,
      "There are valid certificates, and clients may also connect without TLS.",
      "Give all clients the Secret NAME-client-tls, then remove spec.tls.allowPlaintext."),
  NO_TLS(
      Where.CERTIFICATES,
      "The cluster has no TLS: whoever reaches port 2379 can read and write everything.",
      "Set spec.tls ([how](security.md)), unless nobody else can reach the members."),
  AUTH_ENABLED(
      Where.AUTH, "Every client needs a user, and may do what its roles allow.", "Nothing."),
  AUTH_PREPARED(
      Where.AUTH,
      "The users and their Secrets are there, and nobody is refused yet.",
      "When all clients use their Secrets, set spec.auth.enabled to true."),
  USERS_PENDING(
      Where.AUTH,
      "Users of the spec are still to be made; the message says what for.",
      "Wait. If it lasts, look at Progressing."),
  NO_AUTH(
      Where.AUTH,
      "There is no authentication: every client that can connect can read and write everything.",
      "Set spec.auth ([how](security.md)), unless all clients may do everything."),
  MEMBERS_UP_TO_DATE(Where.MEMBERS, "Every pod was made from the present spec.", "Nothing."),

  WAITING(Where.TASK, "Nothing was done for the StoreTask yet; the message says why.", "Wait."),
  RUNNING(Where.TASK, "The StoreTask was begun.", "Wait."),
  SUCCEEDED(Where.TASK, "What the StoreTask asks for is done.", "Nothing."),
  REJECTED(
      Where.TASK,
      "Nothing was done for the StoreTask, and nothing will be.",
      "Do what the message says, and create another one."),
  FAILED(
      Where.TASK,
      "The StoreTask was begun and not brought to its end; the message says how far it came.",
      "Do what the message says, and create another one if it is still wanted."),
  CLUSTER_CREATED(Where.EVENT, "The first members were started.", "Nothing."),
  CLUSTER_FORMED(Where.EVENT, "All first members have joined.", "Nothing."),
  MEMBER_ADDED(Where.EVENT, "A learner was added to the member list.", "Nothing."),
  MEMBER_PROMOTED(Where.EVENT, "A learner caught up and votes now.", "Nothing."),
  MEMBER_REMOVED(Where.EVENT, "A member was removed from the member list.", "Nothing."),
  MEMBER_RESTARTED(
      Where.EVENT, "A pod was made anew, so that a changed spec takes effect.", "Nothing."),
  TEMPLATE_CHANGED(
      Where.EVENT,
      "The StatefulSet makes its next pods from the present spec; the message says what was"
          + " changed, and by whom.",
      "Nothing."),
  LEADER_MOVED(Where.EVENT, "The lead was handed over; the message says why.", "Nothing."),
  TIMING_CHANGED(Where.EVENT, "New heartbeat and election timeouts were set.", "Nothing."),
  VOLUME_DELETED(
      Where.EVENT,
      "The volume of a removed member was deleted, or a claim that never got one.",
      "Nothing."),
  VOLUME_ADOPTED(
      Where.EVENT, "A volume of an earlier StoreCluster was taken over with its data.", "Nothing."),
  NO_BACKUP(Where.BACKUP, "spec.backup is not set.", "Set it: docs/backup.md."),
  BACKUP_CURRENT(
      Where.BACKUP,
      "A verified snapshot is stored, and with pointInTime all that is older than 15 s.",
      "Nothing."),
  BACKUP_PENDING(Where.BACKUP, "Backups have not begun yet.", "Wait."),
  BACKUP_PAUSED(Where.BACKUP, "spec.backup.paused is true.", "Remove it."),
  BACKUP_AGENT_DOWN(
      Where.BACKUP,
      "The pod that backs up does not answer.",
      "Give its pod what it lacks, such as a volume, a Secret or room. If it runs, let the operator"
          + " reach its port 2382."),
  BACKUP_STORAGE_FAILING(
      Where.BACKUP,
      "The storage is away, full, or refuses. Changes wait in the agent.",
      "Mend the storage or the Secret; it is tried again by itself."),
  BACKUP_FAILING(
      Where.BACKUP,
      "The members hand out nothing, or a snapshot failed its verification.",
      "See kubectl logs deployment/NAME-backup."),
  BACKUP_GAP(
      Where.BACKUP,
      "The members had dropped changes before the agent had them, or the key is new.",
      "Wait for the snapshot that is being taken."),
  BACKUP_BEHIND(
      Where.BACKUP,
      "Changes are stored more slowly than they come.",
      "Look at the way to the storage."),
  RESTORING(Where.RESTORE, "A backup is being restored.", "Wait; the message has the step."),
  RESTORE_FAILING(
      Where.PROGRESSING,
      "The restore has failed, and is tried again.",
      "Correct spec.restore, or what the message names. Deleting its StoreTask calls it off."),
  RESTORED(
      Where.DATA_LOSS, "A StoreTask has restored the cluster.", "Accept it, as the message says."),
  IMPORTING(
      Where.IMPORT, "The cluster follows an etcd.", "Switch over: docs/migrate-from-etcd.md."),
  ACT_FAILED(
      Where.EVENT,
      "A change could not be carried out; the message says why.",
      "The operator tries again; if it lasts, do what the message says.");

  /// Where a reason appears.
  private enum Where {
    AVAILABLE("Available"),
    AVAILABLE_AND_DEGRADED("Available, Degraded"),
    EARLY("Available, Progressing, Degraded, MembersUpToDate"),
    RESTING("Available, Progressing, Degraded"),
    PROGRESSING("Progressing"),
    PROGRESSING_AND_EVENT("Progressing, Event"),
    PROGRESSING_AND_PAUSED("Progressing, Paused"),
    PROGRESSING_AND_SPEC("Progressing, SpecAccepted"),
    PROGRESSING_AND_MEMBERS("Progressing, MembersUpToDate"),
    MEMBERS("MembersUpToDate"),
    PAUSED("Paused"),
    DEGRADED("Degraded"),
    HEARTBEAT("HeartbeatHealthy"),
    FINDING("HeartbeatHealthy, Event"),
    SPACE("Available, Degraded, HeartbeatHealthy, Event"),
    VOLUMES("VolumesReady"),
    TOPOLOGY("TopologyHealthy"),
    CERTIFICATES("CertificatesReady"),
    PROGRESSING_AND_CERTIFICATES("Progressing, CertificatesReady"),
    AUTH("AuthReady"),
    PROGRESSING_AND_AUTH("Progressing, AuthReady"),
    PROGRESSING_AND_VOLUMES("Progressing, VolumesReady"),
    DATA_LOSS("DataLossPossible"),
    BACKUP("BackupReady"),
    RESTORE("Available, Progressing, Event"),
    IMPORT("Available, Progressing"),
    SPEC("SpecAccepted"),
    TASK("Finished, Succeeded"),
    EVENT("Event");

    private final String word;

    Where(String word) {
      this.word = word;
    }
  }

  private final Where where;
  private final String meaning;
  private final String nextAction;

  Reason(Where where, String meaning, String nextAction) {
    this.where = where;
    this.meaning = meaning;
    this.nextAction = nextAction;
  }

  /// As conditions and Events spell it, such as `QuorumHealthy`.
  public String pascalCase() {
    return Arrays.stream(name().split("_", -1))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(java.util.Locale.ROOT))
        .collect(Collectors.joining());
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
    return where.word;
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
