package io.coxswain.server.cluster.timing;

import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.quorum.Quorum;
import java.util.List;

/// Computes the round-trip time from a member to its nearest quorum.
public final class QuorumDistance {
  private QuorumDistance() {}

  /// The round-trip time to the slowest voter in this member's nearest connected quorum. Returns 0
  /// if the member is a quorum by itself, or if too few voters are connected.
  public static long roundTripNanos(ConfState conf, long memberId, List<LinkTelemetry> links) {
    int needed = Quorum.sizeFor(conf.voters().size()) - (conf.isVoter(memberId) ? 1 : 0);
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
