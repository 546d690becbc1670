package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Campaign;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Analyzes the election campaigns that all members report.
final class Elections {
  private static final int FLAPS_MIN = 5;
  private static final double FLAPPING_SHARE = 0.9;

  /// A member that caused `campaigns` of the cluster's `ofAll` unplanned elections.
  record Flapping(long member, int campaigns, int ofAll) {}

  private Elections() {}

  /// Milliseconds since the last leader transfer.
  static long millisSinceLeaderTransfer(ClusterTelemetry cluster) {
    return cluster.members().values().stream()
        .flatMap(member -> member.getCampaignsList().stream())
        .filter(campaign -> campaign.getTrigger() == Campaign.Trigger.HAND_OVER)
        .mapToLong(Campaign::getAgeMillis)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /// Finds a member that keeps causing most of the unplanned elections. A successful campaign is
  /// blamed on the previous leader. A campaign that leaves the leader unchanged is blamed on the
  /// candidate.
  static Optional<Flapping> findFlappingMember(ClusterTelemetry cluster) {
    Map<Long, List<Long>> ages = new TreeMap<>();
    cluster
        .members()
        .forEach((id, member) -> {
          for (Campaign campaign : member.getCampaignsList()) {
            boolean won = campaign.getLeaderId() == id;
            if (isUnplanned(campaign)
                && (won || campaign.getLeaderId() == campaign.getPreviousLeaderId())) {
              ages.computeIfAbsent(
                      won ? campaign.getPreviousLeaderId() : id, _ -> new ArrayList<>())
                  .add(campaign.getAgeMillis());
            }
          }
        });
    int all = ages.values().stream().mapToInt(List::size).sum();
    return ages.entrySet().stream()
        .filter(one -> one.getValue().size() >= Math.max(FLAPS_MIN, FLAPPING_SHARE * all))
        .filter(one -> Recurrence.isOngoing(one.getValue().stream().sorted().toList()))
        .map(one -> new Flapping(one.getKey(), one.getValue().size(), all))
        .findFirst();
  }

  private static boolean isUnplanned(Campaign campaign) {
    return switch (campaign.getTrigger()) {
      case SILENT, OWN_PAUSE, LOST_QUORUM -> true;
      case RESTART, KILLED, HAND_OVER, UNRECOGNIZED -> false;
    };
  }
}
