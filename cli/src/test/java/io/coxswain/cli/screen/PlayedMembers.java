package io.coxswain.cli.screen;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.RaftRole;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.cli.cluster.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// What three members would say, of which the second leads. A member's id is its ordinal and one.
final class PlayedMembers {
  private static final int LEADER = 1;

  final List<Finding> findings = new ArrayList<>();
  final List<Integer> silent = new ArrayList<>();
  int supportedLevel = 1;

  List<Reply<DescribeResponse>> replies() {
    return IntStream.range(0, 3)
        .mapToObj(ordinal ->
            silent.contains(ordinal)
                ? Reply.<DescribeResponse>failed("config-" + ordinal, "the request timed out")
                : new Reply<>("config-" + ordinal, Optional.of(of(ordinal)), "", Optional.empty()))
        .toList();
  }

  DescribeResponse of(int ordinal) {
    DescribeResponse.Builder member = DescribeResponse.newBuilder();
    member
        .getIdentityBuilder()
        .setClusterId(0xc0)
        .setMemberId(ordinal + 1L)
        .setName("config-" + ordinal)
        .setVersion("0.1.0")
        .setFeatureLevel(supportedLevel)
        .setUptimeNanos(Duration.ofHours(5).toNanos());
    member
        .getRaftBuilder()
        .setTerm(4)
        .setLeaderId(LEADER + 1)
        .setPersistedIndex(1000)
        .setRole(ordinal == LEADER ? RaftRole.RAFT_ROLE_LEADER : RaftRole.RAFT_ROLE_FOLLOWER);
    member
        .getTimingBuilder()
        .getCurrentBuilder()
        .setHeartbeatNanos(100_000_000)
        .setElectionNanos(1_000_000_000);
    member
        .getSpaceBuilder()
        .setUsedBytes(100 << 20)
        .setDiskFreeBytes(800 << 20)
        .getSettingsBuilder()
        .setQuotaBytes(400 << 20);
    member.getTelemetryBuilder().getDiskBuilder().setRecentMillis(2);
    member.getAssessmentBuilder().addAllFindings(findings);
    for (int other = 0; other < 3; other++) {
      member
          .getMembershipBuilder()
          .addMembersBuilder()
          .setID(other + 1L)
          .setName("config-" + other);
      if (other != ordinal) {
        member
            .getTelemetryBuilder()
            .addLinksBuilder()
            .setMemberId(other + 1L)
            .setConnected(!silent.contains(other))
            .setRoundTripMillis(0.4);
        member
            .getRaftBuilder()
            .addProgressBuilder()
            .setMemberId(other + 1L)
            .setMatchIndex(1000 - 10L * other)
            .setRecentlyActive(!silent.contains(other));
      }
    }
    return member.build();
  }
}
