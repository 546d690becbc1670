package io.coxswain.cli.report;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.PeerProgress;
import io.coxswain.api.admin.ProgressState;
import io.coxswain.api.admin.RaftRole;
import io.coxswain.api.admin.RaftStatus;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.cli.cluster.Members;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.client.report.SiteLayout;
import io.coxswain.operator.storeclient.HealthFindings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Members of release 0.3 and earlier do not report their health, so it is inferred from the leader's Raft progress.
final class LegacyMemberHealth {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final int POLLS_MIN = 10;
  private static final int POLLS_MAX = 50;
  private static final String REMEDY =
      "check the disks, and the firewall rules and MTU for the peer port"
          + " (docs/runbooks/sick-member.md)";

  private LegacyMemberHealth() {}

  /// Finds the voters of an older release that respond to the CLI but not to the leader.
  static List<Finding> findCutOffVoters(Facts facts) {
    List<Long> inactive =
        facts.leader().stream()
            .flatMap(leader -> voters(leader.getRaft()))
            .filter(peer -> !peer.getRecentlyActive())
            .map(PeerProgress::getMemberId)
            .toList();
    return facts
        .responses()
        .filter(one -> !one.hasHealth() && inactive.contains(one.getIdentity().getMemberId()))
        .map(one -> one.getIdentity().getName())
        .map(name ->
            newFinding(
                HealthFindings.MEMBER_CUT_OFF,
                name,
                name + " is running, but the leader does not hear it"))
        .toList();
  }

  /// Detects stalled replication if any member runs an older release. One response cannot
  /// distinguish entries in flight from stuck ones, so this polls the leader until the outstanding
  /// entries advance, for at most about two election timeouts.
  ///
  /// @param replies the replies in the order of `addresses`
  static List<Finding> detectStalls(
      Members members, List<Members.Address> addresses, List<Reply<DescribeResponse>> replies) {
    List<Optional<DescribeResponse>> responses = replies.stream().map(Reply::response).toList();
    Optional<DescribeResponse> freshest =
        responses.stream().flatMap(Optional::stream).max(Facts.BY_FRESHNESS);
    if (responses.stream().flatMap(Optional::stream).allMatch(DescribeResponse::hasHealth)) {
      return List.of();
    }
    Members.Address address = addresses.get(responses.indexOf(freshest));
    return detectStalls(
        freshest.orElseThrow(),
        () -> {
          Uninterruptibles.sleepUninterruptibly(POLL);
          return members.describe(List.of(address)).getFirst().response();
        });
  }

  static List<Finding> detectStalls(
      DescribeResponse first, Supplier<Optional<DescribeResponse>> poll) {
    long election = first.getTiming().getCurrent().getElectionNanos();
    int polls = Math.clamp(2 * election / POLL.toNanos(), POLLS_MIN, POLLS_MAX);
    List<Finding> stuck = stallsSince(first, first.getRaft());
    for (int i = 0; i < polls && !stuck.isEmpty(); i++) {
      Optional<DescribeResponse> next = poll.get();
      if (next.isEmpty()) {
        break;
      }
      stuck = stallsSince(first, next.get().getRaft());
    }
    return stuck;
  }

  private static List<Finding> stallsSince(DescribeResponse first, RaftStatus now) {
    RaftStatus before = first.getRaft();
    if (before.getRole() != RaftRole.RAFT_ROLE_LEADER) {
      return List.of();
    }
    String leader = first.getIdentity().getName();
    long committed = before.getCommitIndex();
    if (before.getLastIndex() > committed && now.getCommitIndex() == committed) {
      return List.of(
          newFinding(HealthFindings.WRITES_STALLED, "the cluster", "no entry is committed"),
          newFinding(
              HealthFindings.REPLICATION_STALLED,
              leader,
              "no quorum acknowledges the entries of the leader " + leader));
    }
    List<Finding> stuck = new ArrayList<>();
    if (now.getPersistedIndex() < committed
        && now.getPersistedIndex() == before.getPersistedIndex()) {
      stuck.add(
          newFinding(
              HealthFindings.SLOW_DISK, leader, leader + " does not persist committed entries"));
    }
    voters(before)
        .filter(peer -> peer.getRecentlyActive() && peer.getMatchIndex() < committed)
        .filter(peer -> voters(now).anyMatch(later -> hasNotAdvanced(peer, later)))
        .flatMap(peer ->
            first.getMembership().getMembersList().stream()
                .filter(member -> member.getID() == peer.getMemberId()))
        .map(SiteLayout::nameOf)
        .map(name ->
            newFinding(
                HealthFindings.REPLICATION_STALLED,
                name,
                name + " responds to heartbeats, but does not acknowledge committed entries"))
        .forEach(stuck::add);
    return stuck;
  }

  private static boolean hasNotAdvanced(PeerProgress before, PeerProgress now) {
    return now.getMemberId() == before.getMemberId()
        && now.getMatchIndex() == before.getMatchIndex()
        && now.getRecentlyActive()
        && now.getState() != ProgressState.PROGRESS_STATE_SNAPSHOT;
  }

  private static Stream<PeerProgress> voters(RaftStatus leader) {
    return leader.getProgressList().stream().filter(peer -> !peer.getLearner());
  }

  private static Finding newFinding(String cause, String culprit, String evidence) {
    return Finding.newBuilder()
        .setCause(cause)
        .setCulprit(culprit)
        .setHarmful(true)
        .setEvidence(evidence)
        .setRemedy(REMEDY)
        .build();
  }
}
