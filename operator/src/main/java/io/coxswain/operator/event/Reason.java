package io.coxswain.operator.event;

import java.util.Arrays;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Collectors;

/// Why something is so, in one word. The same word stands in conditions, Events and logs. Its texts are in `reasons.properties`.
public enum Reason {
  QUORUM_HEALTHY(Where.AVAILABLE),
  HIBERNATING(Where.RESTING),
  BOOTSTRAPPING(Where.EARLY),
  QUORUM_LOST(Where.AVAILABLE),
  NO_LEADER(Where.AVAILABLE_AND_DEGRADED),
  UNREACHABLE(Where.AVAILABLE),
  SPACE_EXCEEDED(Where.SPACE),
  CORRUPT(Where.AVAILABLE_AND_DEGRADED),
  RECONCILED(Where.PROGRESSING),
  SCALING_OUT(Where.PROGRESSING),
  SCALING_IN(Where.PROGRESSING),
  REPLACING(Where.PROGRESSING),
  MIGRATING_VOLUMES(Where.PROGRESSING_AND_VOLUMES),
  VOLUME_TERMINATING(Where.PROGRESSING_AND_VOLUMES),
  VOLUME_TOO_SMALL(Where.PROGRESSING_AND_VOLUMES),
  ROLLING_OUT(Where.PROGRESSING_AND_MEMBERS),
  VERSION_REFUSED(Where.PROGRESSING_AND_SPEC),
  RAISING_FEATURE_LEVEL(Where.PROGRESSING),
  TASK_IN_PROGRESS(Where.PROGRESSING),
  RECOVERING_QUORUM(Where.PROGRESSING_AND_EVENT),
  TUNING(Where.PROGRESSING),
  PLACING_LEADER(Where.PROGRESSING),
  CHANGING_TRANSPORT(Where.PROGRESSING),
  CHANGING_USERS(Where.PROGRESSING),
  USER_EXISTS(Where.PROGRESSING_AND_AUTH),
  CHANGING_LIMITS(Where.PROGRESSING),
  LIMITS_CONFLICT(Where.PROGRESSING_AND_SPEC),
  LIMITS_PENDING(Where.SPEC),
  CONFIGURING(Where.PROGRESSING),
  WAITING_FOR_HEALTH(Where.PROGRESSING),
  WAITING_FOR_STORE(Where.PROGRESSING),
  PASS_FAILED(Where.PROGRESSING),
  OBJECTS_REFUSED(Where.PROGRESSING),
  DEADLINE_EXCEEDED(Where.PROGRESSING),
  CLUSTER_CHANGED(Where.PROGRESSING),
  CHANGES_PAUSED(Where.PROGRESSING_AND_PAUSED),
  NOT_PAUSED(Where.PAUSED),
  ALL_MEMBERS_HEALTHY(Where.DEGRADED),
  MEMBERS_UNHEALTHY(Where.AVAILABLE_AND_DEGRADED),
  MEMBERS_STARTING(Where.AVAILABLE_AND_DEGRADED),
  MEMBER_CRASH_LOOPING(Where.DEGRADED),
  FORMAT_TOO_NEW(Where.PROGRESSING_AND_DEGRADED),
  PODS_HINDERED(Where.DEGRADED),
  MEMBER_ELSEWHERE(Where.DEGRADED),
  BELOW_QUORUM_MARGIN(Where.DEGRADED),
  SPACE_RUNNING_OUT(Where.DEGRADED),
  HEARTBEATS_IN_TIME(Where.HEARTBEAT),
  NOT_MEASURED(Where.HEARTBEAT),
  DAMAGED_BYTES,
  ONE_WAY_PATH,
  SLOW_DISK,
  CPU_STARVED,
  LONG_PAUSES,
  PACKET_LOSS,
  NETWORK_SLOW,
  FLAPPING_MEMBER,
  NETWORK_JITTER,
  OVERLOADED,
  UNKNOWN_DELAY,
  TIMING_TOO_TIGHT,
  OTHER_FINDING(Where.FINDING),
  FINDING_ENDED(Where.EVENT),
  VOLUMES_BOUND(Where.VOLUMES),
  VOLUMES_PENDING(Where.VOLUMES),
  RESIZING(Where.PROGRESSING_AND_VOLUMES),
  RESIZE_REFUSED(Where.VOLUMES),
  FOREIGN_VOLUME(Where.VOLUMES),
  VOLUME_KEPT(Where.PROGRESSING_AND_VOLUMES),
  NOTHING_GIVEN_UP(Where.DATA_LOSS),
  QUORUM_RECOVERED(Where.DATA_LOSS),
  SPEC_ACCEPTED(Where.SPEC),
  SPEC_INVALID(Where.PROGRESSING_AND_SPEC),
  FIELDS_PRUNED(Where.PROGRESSING_AND_SPEC),
  NAME_TAKEN(Where.SPEC),
  MEMBERS_SPREAD(Where.TOPOLOGY),
  PLACES_UNKNOWN(Where.TOPOLOGY),
  NODE_HOLDS_QUORUM(Where.TOPOLOGY),
  ZONE_HOLDS_QUORUM(Where.TOPOLOGY),
  CERTIFICATES_VALID(Where.CERTIFICATES),
  CERTIFICATES_PENDING(Where.CERTIFICATES),
  CERTIFICATE_NOT_ISSUED(Where.PROGRESSING_AND_CERTIFICATES),
  CERTIFICATE_UNUSABLE(Where.PROGRESSING_AND_CERTIFICATES),
  CERTIFICATE_EXPIRING(Where.CERTIFICATES),
  AUTHORITY_CHANGING(Where.CERTIFICATES),
  PLAINTEXT_ALLOWED(Where.CERTIFICATES),
  NO_TLS(Where.CERTIFICATES),
  AUTH_ENABLED(Where.AUTH),
  AUTH_PREPARED(Where.AUTH),
  USERS_PENDING(Where.AUTH),
  NO_AUTH(Where.AUTH),
  MEMBERS_UP_TO_DATE(Where.MEMBERS),
  WAITING(Where.TASK),
  RUNNING(Where.TASK),
  SUCCEEDED(Where.TASK),
  REJECTED(Where.TASK),
  FAILED(Where.TASK),
  CLUSTER_CREATED(Where.EVENT),
  CLUSTER_FORMED(Where.EVENT),
  MEMBER_ADDED(Where.EVENT),
  MEMBER_PROMOTED(Where.EVENT),
  MEMBER_REMOVED(Where.EVENT),
  MEMBER_RESTARTED(Where.EVENT),
  TEMPLATE_CHANGED(Where.EVENT),
  LEADER_MOVED(Where.EVENT),
  TIMING_CHANGED(Where.EVENT),
  FEATURE_LEVEL_RAISED(Where.EVENT),
  VOLUME_DELETED(Where.EVENT),
  VOLUME_ADOPTED(Where.EVENT),
  NO_BACKUP(Where.BACKUP),
  BACKUP_CURRENT(Where.BACKUP),
  BACKUP_PENDING(Where.BACKUP),
  BACKUP_PAUSED(Where.BACKUP),
  BACKUP_AGENT_DOWN(Where.BACKUP),
  BACKUP_STORAGE_FAILING(Where.BACKUP),
  BACKUP_FAILING(Where.BACKUP),
  BACKUP_GAP(Where.BACKUP),
  BACKUP_BEHIND(Where.BACKUP),
  RESTORING(Where.RESTORE),
  RESTORE_FAILING(Where.PROGRESSING),
  RESTORED(Where.DATA_LOSS),
  IMPORTING(Where.IMPORT),
  STANDBY(Where.AVAILABLE),
  FENCED(Where.AVAILABLE_AND_REPLICATION),
  REPLICATOR_READY(Where.REPLICATION),
  REPLICATION_PENDING(Where.REPLICATION),
  REPLICATION_FAILING(Where.AVAILABLE_AND_REPLICATION),
  PRIMARY_NOT_FENCED(Where.REPLICATION),
  SITES_CONNECTED(Where.SITES),
  JOINING_SITES(Where.PROGRESSING_AND_SITES),
  WAITING_FOR_TURN(Where.PROGRESSING),
  SITE_UNREACHABLE(Where.SITES),
  NO_OWNER_SITE(Where.SITES),
  SITE_SPEC_DIFFERS(Where.SITES),
  SITE_GIVEN_UP(Where.AVAILABLE_PROGRESSING_AND_SITES),
  SITE_CANNOT_LEAVE(Where.PROGRESSING),
  SITE_HOLDS_QUORUM(Where.TOPOLOGY),
  ACT_FAILED(Where.EVENT);

  private final String pascalCase =
      Arrays.stream(name().split("_", -1))
          .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
          .collect(Collectors.joining());
  private final Where where;
  private final boolean diagnosed;

  Reason(Where where) {
    this.where = where;
    this.diagnosed = false;
  }

  /// A finding that has a section in `docs/diagnosis.md`.
  Reason() {
    this.where = Where.FINDING;
    this.diagnosed = true;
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
    return text("meaning");
  }

  /// What a person should do.
  public String nextAction() {
    return diagnosed
        ? "See [diagnosis](diagnosis.md#%s).".formatted(pascalCase.toLowerCase(Locale.ROOT))
        : text("action");
  }

  private String text(String kind) {
    return ResourceBundle.getBundle(Reason.class.getPackageName() + ".reasons", Locale.ROOT)
        .getString(name() + "." + kind);
  }
}
