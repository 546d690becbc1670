package io.coxswain.server.base.version;

import io.coxswain.api.standby.EarlierIncarnation;
import java.util.List;
import java.util.stream.Stream;

/// The replicated feature level, and the incarnation ID that identifies the cluster's history.
///
/// @param incarnation a random ID that distinguishes clusters bootstrapped with the same flags; 0
///     at the lowest level
/// @param earlier the incarnations that quorum recoveries have ended, oldest first
public record ClusterLevel(FeatureLevel level, long incarnation, List<EarlierIncarnation> earlier) {
  public static final ClusterLevel INITIAL = new ClusterLevel(FeatureLevel.LOWEST, 0, List.of());

  public ClusterLevel {
    earlier = List.copyOf(earlier);
  }

  /// Returns the state after raising the level. The level never decreases, and an existing
  /// incarnation ID is kept.
  public ClusterLevel raisedTo(FeatureLevel next, long newIncarnation) {
    return level.isBelow(next)
        ? new ClusterLevel(next, incarnation == 0 ? newIncarnation : incarnation, earlier)
        : this;
  }

  /// Returns the state after a quorum recovery, which ends the current incarnation at `revision`.
  public ClusterLevel afterQuorumRecovery(long newIncarnation, long revision) {
    EarlierIncarnation ended =
        EarlierIncarnation.newBuilder().setIncarnation(incarnation).setRevision(revision).build();
    return new ClusterLevel(
        level, newIncarnation, Stream.concat(earlier.stream(), Stream.of(ended)).toList());
  }
}
