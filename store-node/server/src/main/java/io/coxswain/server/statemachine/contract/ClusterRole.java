package io.coxswain.server.statemachine.contract;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;

/// The cluster's role, which says whether it is the source of truth for its data. In every role
/// except `PRIMARY`, the cluster rejects writes, linearizable reads and keep-alives, and its leases
/// do not expire.
public enum ClusterRole {
  PRIMARY(""),
  IMPORTING(
      "this cluster is importing and may be behind its source; use the source, or a serializable"
          + " read"),
  STANDBY(
      "this cluster is a standby and may be behind its primary; use the primary, or a serializable"
          + " read"),
  FENCED("this cluster is fenced because its standby was promoted; use the new primary");

  private final String advice;

  ClusterRole(String advice) {
    this.advice = advice;
  }

  public boolean isPrimary() {
    return this == PRIMARY;
  }

  /// @throws RequestFailed `NOT_CAPABLE`, with advice for the user, unless this role is `PRIMARY`
  public void requirePrimary() {
    if (!isPrimary()) {
      throw RequestFailed.withAdvice(WireError.NOT_CAPABLE, advice);
    }
  }
}
