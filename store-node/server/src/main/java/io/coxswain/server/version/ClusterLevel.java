package io.coxswain.server.version;

import io.coxswain.api.standby.EarlierIncarnation;
import java.util.List;
import java.util.stream.Stream;

/// The replicated feature level, and the identity of the cluster's history.
///
/// @param incarnation tells apart the histories of clusters with the same flags; 0 at the lowest level
/// @param earlier the incarnations that quorum recoveries have ended, oldest first
public record ClusterLevel(FeatureLevel level, long incarnation, List<EarlierIncarnation> earlier) {
  public static final ClusterLevel INITIAL = new ClusterLevel(FeatureLevel.LOWEST, 0, List.of());

  public ClusterLevel {
    earlier = List.copyOf(earlier);
  }

  /// The result of a level entry. The level never falls, and an existing incarnation ID stays.
  public ClusterLevel raisedTo(FeatureLevel next, long drawn) {
    return level.isBelow(next)
        ? new ClusterLevel(next, incarnation == 0 ? drawn : incarnation, earlier)
        : this;
  }

  /// The result of a quorum recovery that kept the data up to a revision.
  public ClusterLevel recoveredAs(long drawn, long revision) {
    EarlierIncarnation ended =
        EarlierIncarnation.newBuilder().setIncarnation(incarnation).setRevision(revision).build();
    return new ClusterLevel(
        level, drawn, Stream.concat(earlier.stream(), Stream.of(ended)).toList());
  }
}
