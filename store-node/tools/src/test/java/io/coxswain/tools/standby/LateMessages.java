package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.apply.LoggedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// Keeps the changes that were sent to each site, whether they arrived or not, and delivers them
/// again at any later time, to whichever cluster runs in that site by then.
final class LateMessages {
  private final List<Message> sent = new ArrayList<>();

  /// The number of promotions of each cluster, counted without its log positions.
  private final Map<LoggedState, Integer> promotions = new HashMap<>();

  /// @param consent whether a person had asked to fence or to unfence the recipient
  /// @param recipient the recipient's incarnation ID and number of promotions when it was sent
  record Message(int site, StandbyChange change, boolean consent, List<Long> recipient) {}

  void record(int site, LoggedState cluster, StandbyChange change, boolean consent)
      throws IOException {
    sent.add(new Message(site, change, consent, identify(cluster)));
  }

  void countPromotion(LoggedState cluster) {
    promotions.merge(cluster, 1, Integer::sum);
  }

  /// Chooses a kind of change first, so that the many replays do not crowd out the others.
  Optional<Message> choose(int site, FeatureLevel level, Random random) {
    List<Message> candidates =
        sent.stream()
            .filter(message -> message.site() == site && isConditional(message.change(), level))
            .toList();
    List<StandbyChange.ChangeCase> kinds =
        candidates.stream().map(message -> message.change().getChangeCase()).distinct().toList();
    if (kinds.isEmpty()) {
      return Optional.empty();
    }
    StandbyChange.ChangeCase kind = kinds.get(random.nextInt(kinds.size()));
    List<Message> ofKind =
        candidates.stream().filter(message -> message.change().getChangeCase() == kind).toList();
    return Optional.of(ofKind.get(random.nextInt(ofKind.size())));
  }

  /// Whether a cluster at this level recognizes a late change. `docs/standby.md` warns of the others.
  private static boolean isConditional(StandbyChange change, FeatureLevel level) {
    return change.hasReplay()
        || change.hasPromote()
        || !level.isBelow(change.hasFence() ? FeatureLevel.THREE : FeatureLevel.FOUR);
  }

  /// Requires that a decision about a cluster has no effect after a promotion or a recovery of that
  /// cluster, or on another one. A replay and a planned promotion decide nothing.
  void deliver(Message message, UnreliableCluster cluster) throws IOException {
    StandbyChange change = message.change();
    boolean outdated = !message.recipient().equals(identify(cluster.state));
    StandbyStatus before = cluster.state.describe();
    StandbyStatus after = cluster.applyChange(change.toBuilder());
    if (outdated && !change.hasReplay() && !change.hasPromote()) {
      assertThat(after).as("the status after a late %s", change.getChangeCase()).isEqualTo(before);
    }
  }

  private List<Long> identify(LoggedState cluster) throws IOException {
    return List.of(cluster.describe().getIncarnation(), (long) promotions.getOrDefault(cluster, 0));
  }
}
