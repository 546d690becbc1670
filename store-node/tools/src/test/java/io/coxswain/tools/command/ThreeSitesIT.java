package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MoveLeaderRequest;
import io.coxswain.api.lock.LockGrpc;
import io.coxswain.api.lock.LockRequest;
import io.coxswain.harness.LinkRules;
import io.coxswain.harness.LinkRules.Rule;
import io.coxswain.harness.LinkRules.Way;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.StoreProcess;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two full members and a tie-breaker as processes, 40 ms apart. Each is named after its site.
@Timeout(600)
class ThreeSitesIT {
  private static final List<String> SITES = List.of("east", "west", "north");

  @TempDir Path directory;

  @Test
  void aTieBreakerKeepsTheQuorumButNeitherServesNorLeads() throws Exception {
    try (ProcessCluster cluster = start()) {
      MemberProcess east = cluster.member("east");
      MemberProcess north = cluster.member("north");
      east.await(
          "the distances between all sites",
          () -> {
            var sites =
                east.admin()
                    .describe(DescribeRequest.getDefaultInstance())
                    .getAssessment()
                    .getPlacement()
                    .getSitesList();
            return sites.size() == 3
                && sites.stream().allMatch(site -> site.getDistancesCount() == 2);
          });
      assertThat(diagnose(north))
          .contains(
              "the quorum survives the loss of any one site", "north: north (", "tie-breaker)")
          .containsPattern("round trips: north \\d\\d+ ms, west \\d\\d+ ms");
      requireNoClients(north);

      MemberProcess leader = awaitFullLeader(cluster);
      long term = leader.status().getRaftTerm();
      long id = north.status().getHeader().getMemberId();
      north.await(
          "an election of the tie-breaker",
          () -> {
            cluster
                .awaitLeadingMember()
                .maintenance()
                .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(id).build());
            return true;
          });
      leader = awaitFullLeader(cluster);
      assertThat(leader.status().getRaftTerm()).isGreaterThanOrEqualTo(term + 2);

      leader.put("before", "1");
      leader.kill();
      MemberProcess survivor = leader == east ? cluster.member("west") : east;
      survivor.await("a write without the leader's site", () -> survivor.put("after", "2") > 0);
      assertThat(survivor.pairs("a", "c")).containsOnlyKeys("before", "after");
    }
  }

  private ProcessCluster start() throws Exception {
    SequencedMap<String, Path> data = new LinkedHashMap<>();
    LinkRules links = new LinkRules();
    for (String from : SITES) {
      data.put(from, directory.resolve(from));
      SITES.forEach(
          to -> links.set(new Way(from, to), new Rule(false, Duration.ofMillis(20).toNanos(), 0)));
    }
    ProcessCluster cluster = new ProcessCluster(data, directory, List.of(), links);
    for (String site : SITES) {
      cluster
          .member(site)
          .start(
              "--site=" + site, "--site-role=" + (site.equals("north") ? "tie-breaker" : "full"));
    }
    return cluster;
  }

  private String diagnose(MemberProcess member) throws Exception {
    try (StoreProcess diagnose =
        new StoreProcess(
            "diagnose",
            directory.resolve("diagnose.log"),
            List.of("diagnose", "--endpoints=" + member.clientUrl()))) {
      diagnose.start();
      var _ = diagnose.awaitExit();
      return diagnose.log();
    }
  }

  private static void requireNoClients(MemberProcess tieBreaker) {
    assertThat(
            tieBreaker
                .cluster()
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembersList())
        .filteredOn(member -> member.getClientURLsCount() == 0)
        .extracting(Member::getName)
        .containsExactly("north");
    assertThatThrownBy(() -> tieBreaker.put("key", "value")).hasMessageContaining("tie-breaker");
    ManagedChannel channel = tieBreaker.connect();
    try {
      LockRequest lock =
          LockRequest.newBuilder().setName(ByteString.copyFromUtf8("lock")).setLease(1).build();
      assertThatThrownBy(() -> LockGrpc.newBlockingStub(channel).lock(lock))
          .hasMessageContaining("tie-breaker");
    } finally {
      channel.shutdownNow();
    }
  }

  private static MemberProcess awaitFullLeader(ProcessCluster cluster) throws InterruptedException {
    MemberProcess north = cluster.member("north");
    north.await(
        "a leader in a full site",
        () -> cluster.leader().filter(leader -> leader != north).isPresent());
    return cluster.awaitLeadingMember();
  }
}
