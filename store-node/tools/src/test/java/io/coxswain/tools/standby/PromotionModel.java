package io.coxswain.tools.standby;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.coxswain.api.standby.LogPosition;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.apply.LoggedState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks which promotions each cluster has heard of, without comparing log positions, and checks
/// every fence and forced promotion against that.
final class PromotionModel {
  private final Map<LoggedState, Knowledge> current = new HashMap<>();
  private final Map<LoggedState, Knowledge> flushed = new HashMap<>();

  /// The knowledge of each primary, by its incarnation and the index of its promotion.
  private final Map<List<Long>, Knowledge> primaries = new HashMap<>();

  private int epochs;

  /// @param parent the epoch that this one has directly replaced, or 0
  /// @param revision the successor's revision that the cluster has stored
  private record Knowledge(int epoch, int parent, Set<Integer> heardOf, long revision) {}

  void bootstrapped(LoggedState cluster) throws IOException {
    epochs++;
    current.put(cluster, new Knowledge(epochs, 0, Set.of(epochs), 0));
    register(cluster, cluster.describe());
  }

  void seeded(LoggedState standby, LoggedState primary) {
    current.put(standby, of(primary));
  }

  void flush(LoggedState cluster) throws IOException {
    cluster.flush();
    flushed.put(cluster, of(cluster));
  }

  void recover(LoggedState cluster, long incarnation) throws IOException {
    cluster.recoverAs(incarnation);
    current.put(cluster, requireNonNull(flushed.get(cluster)));
    register(cluster, cluster.describe());
    flush(cluster);
  }

  boolean hasReplaced(LoggedState successor, LoggedState other) {
    return successor.role().isPrimary() && of(successor).parent() == of(other).epoch();
  }

  /// @param byConsent whether a person has asked to fence or to unfence the cluster
  UnreliableCluster.Observer observer(LoggedState cluster, boolean byConsent) {
    return (before, change, after) -> {
      if (before.getState().equals(after.getState())) {
        return;
      }
      if (change.hasPromote() || change.hasForce()) {
        assertThat(byConsent || !PairTable.isFenced(before)).as("consent to unfence").isTrue();
        promoted(cluster, after);
      } else if (change.hasAttach()) {
        LogPosition start = change.getAttach().getStart();
        current.put(cluster, primary(start.getIncarnation(), start.getIndex()));
      } else if (change.hasFence()) {
        fenced(cluster, before, change.getFence(), byConsent);
      }
    };
  }

  private void promoted(LoggedState cluster, StandbyStatus after) {
    Knowledge old = of(cluster);
    if (after.getState().getPromotion().getForced()) {
      assertThat(after.getRevision())
          .as("the revision after unfencing")
          .isGreaterThanOrEqualTo(old.revision() + Promoter.BUMP_REVISION);
    }
    epochs++;
    current.put(
        cluster,
        new Knowledge(
            epochs, old.epoch(), Set.copyOf(Sets.union(old.heardOf(), Set.of(epochs))), 0));
    register(cluster, after);
  }

  private void fenced(
      LoggedState cluster, StandbyStatus before, StandbyChange.Fence fence, boolean byConsent) {
    Knowledge target = of(cluster);
    Knowledge successor = primary(fence.getSuccessor(), fence.getCause().getSuccessorEpoch());
    assertThat(target.heardOf())
        .as("the epochs that a fenced cluster knew")
        .matches(known -> byConsent || !known.contains(successor.epoch()));
    if (PairTable.isPrimary(before) && !byConsent) {
      assertThat(successor.heardOf())
          .as("the epochs that the successor knew")
          .contains(target.epoch());
    }
    boolean stored = cluster.level() != FeatureLevel.TWO;
    current.put(
        cluster,
        new Knowledge(
            stored ? successor.epoch() : 0,
            0,
            Set.copyOf(Sets.union(target.heardOf(), successor.heardOf())),
            stored ? fence.getCause().getSuccessorRevision() : 0));
  }

  private void register(LoggedState cluster, StandbyStatus status) {
    primaries.put(List.of(status.getIncarnation(), Epochs.lastPromotionIndex(status)), of(cluster));
  }

  private Knowledge primary(long incarnation, long index) {
    return requireNonNull(primaries.get(List.of(incarnation, index)));
  }

  private Knowledge of(LoggedState cluster) {
    return requireNonNull(current.get(cluster));
  }
}
