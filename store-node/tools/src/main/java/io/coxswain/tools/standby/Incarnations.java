package io.coxswain.tools.standby;

import io.coxswain.api.standby.EarlierIncarnation;
import io.coxswain.api.standby.StandbyStatus;
import java.util.Optional;

/// Recognizes a cluster across its quorum recoveries.
final class Incarnations {
  private Incarnations() {}

  /// The record of an incarnation, if a quorum recovery of this cluster has ended it.
  static Optional<EarlierIncarnation> ended(StandbyStatus cluster, long incarnation) {
    return cluster.getEarlierIncarnationsList().stream()
        .filter(earlier -> earlier.getIncarnation() == incarnation)
        .findFirst();
  }

  static boolean isOrWas(StandbyStatus cluster, long incarnation) {
    return cluster.getIncarnation() == incarnation || ended(cluster, incarnation).isPresent();
  }
}
