package io.coxswain.operator.event;

import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import org.jspecify.annotations.Nullable;

/// Emits an Event when `status.standby.role` changes, whichever site or tool caused it.
public final class RoleEvents {
  private RoleEvents() {}

  /// Emits an Event if the role differs between the two statuses. Call it after the new status is
  /// written.
  public static void emit(
      EventWriter events,
      EventWriter.Subject subject,
      @Nullable StandbyStatus before,
      @Nullable StandbyStatus after) {
    Role earlier = before == null ? null : before.role();
    Role role = after == null ? null : after.role();
    if (earlier == null || role == null || role == earlier) {
      return;
    }
    switch (role) {
      case PRIMARY ->
          events.emitNormal(
              subject, Reason.CLUSTER_PROMOTED, "this cluster is the primary, and accepts writes");
      case STANDBY ->
          events.emitNormal(
              subject, Reason.CLUSTER_DEMOTED, "this cluster is the standby, and rejects writes");
      case FENCED ->
          events.emitWarning(
              subject,
              Reason.CLUSTER_FENCED,
              "this cluster is fenced, and rejects writes",
              "role",
              1);
    }
  }
}
