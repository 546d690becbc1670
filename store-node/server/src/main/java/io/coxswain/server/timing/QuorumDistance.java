package io.coxswain.server.timing;

import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.quorum.Quorum;
import java.util.List;

/// The distance from a member to its quorum.
public final class QuorumDistance {
  private QuorumDistance() {}

  /// The usual round trip to the farthest of the nearest voters that are connected and make a quorum with this member; 0 if it needs none, or if there are too few.
  public static long roundTripNanos(ConfState conf, long memberId, List<LinkTelemetry> links) {
    int needed = Quorum.of(conf.voters().size()) - (conf.isVoter(memberId) ? 1 : 0);
    double[] nearest =
        links.stream()
            .filter(link ->
                conf.isVoter(link.getMemberId())
                    && link.getConnected()
                    && link.hasRoundTripMillis())
            .mapToDouble(LinkTelemetry::getRoundTripMillis)
            .sorted()
            .toArray();
    return needed == 0 || nearest.length < needed ? 0 : Math.round(nearest[needed - 1] * 1e6);
  }
}
