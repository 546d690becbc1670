package io.coxswain.operator.event;

import java.util.Arrays;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Collectors;

/// The reasons used in conditions, Events and logs. Their descriptions are in `reasons.properties`.
public enum Reason {
  QUORUM_HEALTHY(ReasonScope.AVAILABLE),
  HIBERNATING(ReasonScope.RESTING),
  BOOTSTRAPPING(ReasonScope.EARLY),
  QUORUM_LOST(ReasonScope.AVAILABLE),
  NO_LEADER(ReasonScope.AVAILABLE_AND_DEGRADED),
  UNREACHABLE(ReasonScope.AVAILABLE),
  SPACE_EXCEEDED(ReasonScope.OUTAGE_AND_FINDING),
  CORRUPT(ReasonScope.AVAILABLE_AND_DEGRADED),
  RECONCILED(ReasonScope.PROGRESSING),
  SCALING_OUT(ReasonScope.PROGRESSING),
  SCALING_IN(ReasonScope.PROGRESSING),
  REPLACING(ReasonScope.PROGRESSING),
  MIGRATING_VOLUMES(ReasonScope.PROGRESSING_AND_VOLUMES),
  VOLUME_TERMINATING(ReasonScope.PROGRESSING_AND_VOLUMES),
  VOLUME_TOO_SMALL(ReasonScope.PROGRESSING_AND_VOLUMES),
  ROLLING_OUT(ReasonScope.PROGRESSING_AND_MEMBERS),
  VERSION_REFUSED(ReasonScope.PROGRESSING_AND_SPEC),
  RAISING_FEATURE_LEVEL(ReasonScope.PROGRESSING),
  TASK_IN_PROGRESS(ReasonScope.PROGRESSING),
  RECOVERING_QUORUM(ReasonScope.PROGRESSING_AND_EVENT),
  TUNING(ReasonScope.PROGRESSING),
  PLACING_LEADER(ReasonScope.PROGRESSING),
  CHANGING_TRANSPORT(ReasonScope.PROGRESSING),
  CHANGING_USERS(ReasonScope.PROGRESSING),
  USER_EXISTS(ReasonScope.PROGRESSING_AND_AUTH),
  PASSWORD_SECRET_UNUSABLE(ReasonScope.PROGRESSING_AND_AUTH),
  REVOCATION_NOT_ENFORCED(ReasonScope.PROGRESSING),
  CHANGING_LIMITS(ReasonScope.PROGRESSING),
  LIMITS_CONFLICT(ReasonScope.PROGRESSING_AND_SPEC),
  LIMITS_PENDING(ReasonScope.SPEC),
  CONFIGURING(ReasonScope.PROGRESSING),
  WAITING_FOR_HEALTH(ReasonScope.PROGRESSING),
  WAITING_FOR_STORE(ReasonScope.PROGRESSING),
  PASS_FAILED(ReasonScope.PROGRESSING),
  OBJECTS_REFUSED(ReasonScope.PROGRESSING),
  DEADLINE_EXCEEDED(ReasonScope.PROGRESSING),
  CLUSTER_CHANGED(ReasonScope.PROGRESSING),
  CHANGES_PAUSED(ReasonScope.PROGRESSING_AND_PAUSED),
  NOT_PAUSED(ReasonScope.PAUSED),
  ALL_MEMBERS_HEALTHY(ReasonScope.DEGRADED),
  MEMBERS_UNHEALTHY(ReasonScope.AVAILABLE_AND_DEGRADED),
  MEMBERS_STARTING(ReasonScope.AVAILABLE_AND_DEGRADED),
  MEMBER_CRASH_LOOPING(ReasonScope.DEGRADED),
  FORMAT_TOO_NEW(ReasonScope.PROGRESSING_AND_DEGRADED),
  PODS_HINDERED(ReasonScope.DEGRADED),
  MEMBER_ELSEWHERE(ReasonScope.DEGRADED),
  BELOW_QUORUM_MARGIN(ReasonScope.DEGRADED),
  SPACE_RUNNING_OUT(ReasonScope.DEGRADED),
  HEARTBEATS_IN_TIME(ReasonScope.HEARTBEAT),
  NOT_MEASURED(ReasonScope.HEARTBEAT),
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
  CLOCK_DIFFERENCE(ReasonScope.EVENT),
  WRONG_MTU(ReasonScope.DEGRADED_AND_FINDING),
  BROKEN_LINK(ReasonScope.DEGRADED_AND_FINDING),
  DISK_FULL(ReasonScope.FINDING),
  MEMBER_CUT_OFF(ReasonScope.FINDING),
  REPLICATION_STALLED(ReasonScope.FINDING),
  APPLY_STALLED(ReasonScope.FINDING),
  MEMBER_UNREACHABLE(ReasonScope.FINDING),
  WRITES_STALLED(ReasonScope.OUTAGE_AND_FINDING),
  OTHER_FINDING(ReasonScope.FINDING),
  FINDING_ENDED(ReasonScope.EVENT),
  VOLUMES_BOUND(ReasonScope.VOLUMES),
  VOLUMES_PENDING(ReasonScope.VOLUMES),
  RESIZING(ReasonScope.PROGRESSING_AND_VOLUMES),
  RESIZE_REFUSED(ReasonScope.VOLUMES),
  FOREIGN_VOLUME(ReasonScope.VOLUMES),
  COPIED_VOLUME(ReasonScope.COPY),
  VOLUME_KEPT(ReasonScope.PROGRESSING_AND_VOLUMES),
  NOTHING_GIVEN_UP(ReasonScope.DATA_LOSS),
  QUORUM_RECOVERED(ReasonScope.DATA_LOSS),
  SPEC_ACCEPTED(ReasonScope.SPEC),
  SPEC_INVALID(ReasonScope.PROGRESSING_AND_SPEC),
  FIELDS_PRUNED(ReasonScope.PROGRESSING_AND_SPEC),
  NAME_TAKEN(ReasonScope.SPEC),
  TRANSPORT_NOT_CHOSEN(ReasonScope.PROGRESSING_SPEC_AND_EVENT),
  TLS_KEPT(ReasonScope.PROGRESSING_AND_SPEC),
  PLAINTEXT_REFUSED(ReasonScope.PROGRESSING_AND_SPEC),
  MEMBERS_SPREAD(ReasonScope.TOPOLOGY),
  PLACES_UNKNOWN(ReasonScope.TOPOLOGY),
  NODE_HOLDS_QUORUM(ReasonScope.TOPOLOGY),
  ZONE_HOLDS_QUORUM(ReasonScope.TOPOLOGY),
  CERTIFICATES_VALID(ReasonScope.CERTIFICATES),
  CERTIFICATES_PENDING(ReasonScope.CERTIFICATES),
  CERTIFICATE_NOT_ISSUED(ReasonScope.PROGRESSING_AND_CERTIFICATES),
  CERTIFICATE_UNUSABLE(ReasonScope.PROGRESSING_AND_CERTIFICATES),
  CERTIFICATE_EXPIRING(ReasonScope.CERTIFICATES),
  AUTHORITY_CHANGING(ReasonScope.CERTIFICATES),
  PLAINTEXT_ALLOWED(ReasonScope.CERTIFICATES),
  NO_TLS(ReasonScope.CERTIFICATES),
  AUTH_ENABLED(ReasonScope.AUTH),
  AUTH_PREPARED(ReasonScope.AUTH),
  USERS_PENDING(ReasonScope.AUTH),
  AUTH_KEPT(ReasonScope.AUTH_AND_EVENT),
  NO_AUTH(ReasonScope.AUTH),
  MEMBERS_UP_TO_DATE(ReasonScope.MEMBERS),
  WAITING(ReasonScope.TASK),
  RUNNING(ReasonScope.TASK),
  SUCCEEDED(ReasonScope.TASK),
  REJECTED(ReasonScope.TASK),
  FAILED(ReasonScope.TASK),
  CLUSTER_CREATED(ReasonScope.EVENT),
  CLUSTER_FORMED(ReasonScope.EVENT),
  MEMBER_ADDED(ReasonScope.EVENT),
  MEMBER_PROMOTED(ReasonScope.EVENT),
  MEMBER_REMOVED(ReasonScope.EVENT),
  MEMBER_RESTARTED(ReasonScope.EVENT),
  TEMPLATE_CHANGED(ReasonScope.EVENT),
  LEADER_MOVED(ReasonScope.EVENT),
  TIMING_CHANGED(ReasonScope.EVENT),
  FEATURE_LEVEL_RAISED(ReasonScope.EVENT),
  VOLUME_DELETED(ReasonScope.EVENT),
  VOLUME_ADOPTED(ReasonScope.EVENT),
  NO_BACKUP(ReasonScope.BACKUP),
  BACKUP_CURRENT(ReasonScope.BACKUP),
  BACKUP_PENDING(ReasonScope.BACKUP),
  BACKUP_PAUSED(ReasonScope.BACKUP),
  BACKUP_AGENT_DOWN(ReasonScope.BACKUP),
  BACKUP_STORAGE_FAILING(ReasonScope.BACKUP),
  BACKUP_FAILING(ReasonScope.BACKUP),
  BACKUP_GAP(ReasonScope.BACKUP),
  BACKUP_BEHIND(ReasonScope.BACKUP),
  RESTORING(ReasonScope.RESTORE),
  RESTORE_FAILING(ReasonScope.PROGRESSING),
  SEARCHING_BACKUPS(ReasonScope.PROGRESSING),
  BACKUP_SEARCH_FAILING(ReasonScope.PROGRESSING),
  EARLIER_BACKUPS_FOUND(ReasonScope.PROGRESSING),
  FIRST_SITE_NOT_CONFIRMED(ReasonScope.PROGRESSING),
  RESTORED(ReasonScope.DATA_LOSS),
  IMPORTING(ReasonScope.IMPORT),
  STANDBY(ReasonScope.AVAILABLE),
  FENCED(ReasonScope.AVAILABLE_AND_REPLICATION),
  REPLICATOR_READY(ReasonScope.REPLICATION),
  REPLICATION_PENDING(ReasonScope.REPLICATION),
  REPLICATION_FAILING(ReasonScope.AVAILABLE_AND_REPLICATION),
  PRIMARY_NOT_FENCED(ReasonScope.REPLICATION),
  USERS_INHERITED(ReasonScope.AUTH),
  CHECKING_REMOTE(ReasonScope.PROGRESSING_AND_REPLICATION),
  REMOTE_NOT_CHECKED(ReasonScope.PROGRESSING_AND_REPLICATION),
  REMOTE_HAS_DATA(ReasonScope.PROGRESSING_AND_REPLICATION),
  BOOTSTRAP_UNCHECKED(ReasonScope.REPLICATION),
  TWO_PRIMARIES(ReasonScope.REPLICATION),
  STANDBY_NOT_FOLLOWING(ReasonScope.REPLICATION),
  TAKEOVER_POSSIBLE(ReasonScope.TAKEOVER),
  TAKEOVER_UNKNOWN(ReasonScope.TAKEOVER),
  TAKEOVER_BLOCKED(ReasonScope.TAKEOVER),
  CLUSTER_PROMOTED(ReasonScope.EVENT),
  CLUSTER_DEMOTED(ReasonScope.EVENT),
  CLUSTER_FENCED(ReasonScope.EVENT),
  USER_DELETED(ReasonScope.EVENT),
  AUTH_STILL_OFF(ReasonScope.EVENT),
  AUTH_DISABLED(ReasonScope.EVENT),
  CA_CREATED(ReasonScope.EVENT),
  SITES_CONNECTED(ReasonScope.SITES),
  JOINING_SITES(ReasonScope.PROGRESSING_AND_SITES),
  WAITING_FOR_TURN(ReasonScope.PROGRESSING),
  SITE_UNREACHABLE(ReasonScope.SITES),
  NO_OWNER_SITE(ReasonScope.SITES),
  SITE_SPEC_DIFFERS(ReasonScope.SITES),
  SITE_VERSION_SKEW(ReasonScope.SITES),
  SITE_GIVEN_UP(ReasonScope.AVAILABLE_PROGRESSING_AND_SITES),
  SITE_CANNOT_LEAVE(ReasonScope.PROGRESSING),
  SITE_HOLDS_QUORUM(ReasonScope.TOPOLOGY),
  ACT_FAILED(ReasonScope.EVENT);

  private final String pascalCase =
      Arrays.stream(name().split("_", -1))
          .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
          .collect(Collectors.joining());
  private final ReasonScope scope;
  private final boolean diagnosed;

  Reason(ReasonScope scope) {
    this.scope = scope;
    this.diagnosed = false;
  }

  /// Creates a reason for a diagnosis finding that has a section in `docs/diagnosis.md`.
  Reason() {
    this.scope = ReasonScope.FINDING;
    this.diagnosed = true;
  }

  /// The name in conditions and Events, such as `QuorumHealthy`.
  public String pascalCase() {
    return pascalCase;
  }

  /// The reason for a cause reported by the members' diagnosis.
  public static Reason ofFinding(String cause) {
    return Arrays.stream(values())
        .filter(reason -> reason.pascalCase().equals(cause))
        .findFirst()
        .orElse(OTHER_FINDING);
  }

  /// The condition types that use this reason, or Event.
  public String scopeLabel() {
    return scope.label();
  }

  /// The explanation for the documentation.
  public String meaning() {
    return lookUpText("meaning");
  }

  /// The recommended action for the user.
  public String nextAction() {
    return diagnosed
        ? "See [diagnosis](diagnosis.md#%s).".formatted(pascalCase.toLowerCase(Locale.ROOT))
        : lookUpText("action");
  }

  private String lookUpText(String kind) {
    return ResourceBundle.getBundle(Reason.class.getPackageName() + ".reasons", Locale.ROOT)
        .getString(name() + "." + kind);
  }
}
