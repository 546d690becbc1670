package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.RaftStatus;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberRemoveRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Quorum recovery on one of two voters, whose Raft log ends with the removal of the other.
@Timeout(300)
class UncommittedRemovalIT {
  private static final List<String> FLAGS =
      List.of("--strict-reconfig-check=false", "--election-timeout=5000");

  @ParameterizedTest
  @ValueSource(strings = {"--recover-quorum", "--force-new-cluster", "--quorum-survivors=%x=%s"})
  void theSurvivorServesAfterQuorumRecovery(String flag, @TempDir Path directory) throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b"), FLAGS)) {
      cluster.start();
      MemberProcess survivor = cluster.awaitLeadingMember();
      String name = survivor.equals(cluster.member("a")) ? "a" : "b";
      MemberProcess lost = cluster.member(name.equals("a") ? "b" : "a");
      long clusterId = survivor.status().getHeader().getClusterId();
      MemberRemoveRequest removal =
          MemberRemoveRequest.newBuilder().setID(lost.status().getHeader().getMemberId()).build();
      survivor.put("k", "acknowledged");
      lost.kill();
      survivor.await(
          "an uncommitted removal",
          () -> {
            assertThatThrownBy(() ->
                    survivor.cluster().withDeadlineAfter(1, TimeUnit.SECONDS).memberRemove(removal))
                .isInstanceOf(StatusRuntimeException.class);
            RaftStatus raft =
                survivor.admin().describe(DescribeRequest.getDefaultInstance()).getRaft();
            return raft.getPersistedIndex() > raft.getCommitIndex();
          });
      survivor.kill();

      survivor.start(flag.formatted(clusterId, name));
      survivor.awaitLeader();

      survivor.put("l", "new");
      assertThat(survivor.pairs("k", "m")).isEqualTo(Map.of("k", "acknowledged", "l", "new"));
      assertThat(
              survivor
                  .cluster()
                  .memberList(MemberListRequest.getDefaultInstance())
                  .getMembersList())
          .hasSize(1);
    }
  }
}
