package io.coxswain.operator.assess;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.user.Logins;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterMemory.CaughtUp;
import io.coxswain.operator.view.ClusterMemory.SeenAuth;
import io.coxswain.operator.view.ClusterMemory.Steady;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.PodView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What to remember of a view until the next one.
public final class MemoryUpdate {
  /// A learner counts as caught up with at least this share of the leader's log ...
  private static final double CAUGHT_UP_SHARE = 0.9;

  /// ... and at most so many entries behind: a share alone means little on a long log.
  private static final long CAUGHT_UP_ENTRIES_MAX = 1000;

  private MemoryUpdate() {}

  /// Adds what the view shows, and what the pass has done since.
  ///
  /// @param applied the objects applied in this pass, with the resourceVersion they have now
  public static ClusterMemory of(ClusterView view, Map<ObjectView.Key, String> applied) {
    ClusterMemory before = view.memory();
    return new ClusterMemory(
        steady(view),
        view.confirmedLeader().isEmpty(),
        silent(view),
        caughtUp(view)
            .map(learner ->
                before
                    .caughtUp()
                    .filter(seen -> seen.member().equals(learner))
                    .orElseGet(() -> new CaughtUp(learner, view.upMillis()))),
        before.refused(),
        with(before.applied(), applied),
        view.leader()
            .flatMap(leader ->
                leader.auth().map(auth -> new SeenAuth(leader.report().clusterId(), auth)))
            .or(before::auth),
        Logins.toCome(view));
  }

  private static Optional<Steady> steady(ClusterView view) {
    boolean healthy =
        Health.of(view).filter(Health::complete).isPresent()
            && view.membersByPod().entrySet().stream()
                .allMatch(member -> member.getValue().learner() || view.isReady(member.getKey()));
    if (!healthy) {
      return Optional.empty();
    }
    Set<String> starts = view.voterStarts();
    return view.memory()
        .votersHealthy()
        .filter(before -> before.starts().equals(starts))
        .or(() -> Optional.of(new Steady(starts, view.upMillis())));
  }

  private static Map<String, Long> silent(ClusterView view) {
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

  private static Map<ObjectView.Key, String> with(
      Map<ObjectView.Key, String> before, Map<ObjectView.Key, String> now) {
    Map<ObjectView.Key, String> both = new HashMap<>(before);
    both.putAll(now);
    return both;
  }

  /// The learner that has caught up in this very view.
  public static Optional<MemberId> caughtUp(ClusterView view) {
    return view.confirmedLeader()
        .map(leader -> leader.report().raft())
        .flatMap(raft ->
            raft.progress().stream()
                .filter(MemberReport.Progress::learner)
                .filter(MemberReport.Progress::recentlyActive)
                .filter(peer -> keepsUp(peer.matchIndex(), raft.lastIndex()))
                .map(MemberReport.Progress::memberId)
                .findFirst());
  }

  private static boolean keepsUp(long match, long last) {
    return match >= CAUGHT_UP_SHARE * last && last - match <= CAUGHT_UP_ENTRIES_MAX;
  }
}
