package io.coxswain.operator.assess;

import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.user.Logins;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterMemory.CachedAuth;
import io.coxswain.operator.view.ClusterMemory.CaughtUp;
import io.coxswain.operator.view.ClusterMemory.HealthyPeriod;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.PodView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes the [ClusterMemory] for the next reconcile.
public final class MemoryUpdate {
  /// A learner needs at least this share of the leader's log to count as caught up.
  private static final double CAUGHT_UP_SHARE = 0.9;

  /// The most entries that a learner may lag and still count as caught up. On a long Raft log,
  /// [#CAUGHT_UP_SHARE] alone would allow a large lag.
  private static final long CAUGHT_UP_ENTRIES_MAX = 1000;

  private MemoryUpdate() {}

  /// Returns the view's memory, updated with this reconcile's observations and writes.
  ///
  /// @param applied the objects applied in this reconcile, with their new resourceVersions
  public static ClusterMemory of(ClusterView view, Map<ObjectView.Key, String> applied) {
    ClusterMemory before = view.memory();
    return new ClusterMemory(
        healthyPeriod(view),
        view.confirmedLeader().isEmpty(),
        unresponsiveSince(view),
        caughtUpLearner(view)
            .map(learner ->
                before
                    .caughtUp()
                    .filter(seen -> seen.member().equals(learner))
                    .orElseGet(() -> new CaughtUp(learner, view.upMillis()))),
        before.refused(),
        merge(before.applied(), applied),
        view.leader()
            .flatMap(leader ->
                leader.auth().map(auth -> new CachedAuth(leader.report().clusterId(), auth)))
            .or(before::auth),
        Logins.pendingCredentials(view),
        before.passwordChecks());
  }

  private static Optional<HealthyPeriod> healthyPeriod(ClusterView view) {
    boolean healthy =
        Health.of(view).filter(Health::allVotersHealthy).isPresent()
            && view.membersByPod().entrySet().stream()
                .allMatch(member -> member.getValue().learner() || view.isReady(member.getKey()));
    if (!healthy) {
      return Optional.empty();
    }
    Set<String> starts = view.voterIncarnations();
    return view.memory()
        .votersHealthy()
        .filter(before -> before.starts().equals(starts))
        .or(() -> Optional.of(new HealthyPeriod(starts, view.upMillis())));
  }

  private static Map<String, Long> unresponsiveSince(ClusterView view) {
    Map<String, Long> before = view.memory().silentSinceMillis();
    Stream<String> pods =
        view.pods().values().stream()
            .filter(pod -> view.report(pod.name()).isEmpty())
            .map(PodView::uid);
    Stream<String> learners =
        view.confirmedLeader().stream()
            .flatMap(leader -> leader.report().raft().progress().stream())
            .filter(peer -> peer.learner() && !peer.recentlyActive())
            .map(peer -> peer.memberId().toString());
    return Stream.concat(pods, learners)
        .collect(Collectors.toMap(uid -> uid, uid -> before.getOrDefault(uid, view.upMillis())));
  }

  private static Map<ObjectView.Key, String> merge(
      Map<ObjectView.Key, String> before, Map<ObjectView.Key, String> now) {
    Map<ObjectView.Key, String> both = new HashMap<>(before);
    both.putAll(now);
    return both;
  }

  /// The learner that is currently caught up with the leader, even if it has only just caught up.
  public static Optional<MemberId> caughtUpLearner(ClusterView view) {
    return view.confirmedLeader()
        .map(leader -> leader.report().raft())
        .flatMap(raft ->
            raft.progress().stream()
                .filter(MemberReport.Progress::learner)
                .filter(MemberReport.Progress::recentlyActive)
                .filter(peer -> isCaughtUp(peer.matchIndex(), raft.lastIndex()))
                .map(MemberReport.Progress::memberId)
                .findFirst());
  }

  private static boolean isCaughtUp(long matchIndex, long lastIndex) {
    return matchIndex >= CAUGHT_UP_SHARE * lastIndex
        && lastIndex - matchIndex <= CAUGHT_UP_ENTRIES_MAX;
  }
}
