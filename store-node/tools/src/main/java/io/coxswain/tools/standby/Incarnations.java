package io.coxswain.tools.standby;

import io.coxswain.api.standby.EarlierIncarnation;
import io.coxswain.api.standby.StandbyStatus;
import java.util.Optional;

/// Matches incarnation IDs to a cluster, which gets a new ID with each quorum recovery.
final class Incarnations {
  private Incarnations() {}

  /// Looks up `incarnation` among those that the cluster had before its quorum recoveries.
  static Optional<EarlierIncarnation> findEarlier(StandbyStatus cluster, long incarnation) {
    return cluster.getEarlierIncarnationsList().stream()
        .filter(earlier -> earlier.getIncarnation() == incarnation)
        .findFirst();
  }

  static boolean isCurrentOrEarlier(StandbyStatus cluster, long incarnation) {
    return cluster.getIncarnation() == incarnation || findEarlier(cluster, incarnation).isPresent();
  }
}
