package io.coxswain.tools.standby;

import io.coxswain.api.standby.EarlierIncarnation;
import io.coxswain.api.standby.StandbyStatus;
import java.util.Optional;

/// Recognizes a cluster across its quorum recoveries.
final class Incarnations {
  private Incarnations() {}

  /// The record of an incarnation, if a quorum recovery of this cluster has ended it.
  static Optional<EarlierIncarnation> findEnded(StandbyStatus cluster, long incarnation) {
    return cluster.getEarlierIncarnationsList().stream()
        .filter(earlier -> earlier.getIncarnation() == incarnation)
        .findFirst();
  }

  static boolean isCurrentOrEarlier(StandbyStatus cluster, long incarnation) {
    return cluster.getIncarnation() == incarnation || findEnded(cluster, incarnation).isPresent();
  }
}
