package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.Link;
import io.coxswain.api.etcd.MoveLeaderRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Somebody repairs one member with a snapshot of its VM, or with a snapshot of the cluster.
@Timeout(300)
class RevertedMemberIT {
  @TempDir Path directory;

  /// A new leader does not know what this member has acknowledged, so only the memory of its peers can tell.
  @Test
  void aMemberThatIsRevertedWhileTheLeaderChangesStopsAndStaysOut() throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(directory, List.of("a", "b", "c"), List.of())) {
      cluster.start();
      MemberProcess victim = cluster.member("a");
      MemberProcess other = cluster.member("b");
      victim.stop();
      Path copy = directory.resolve("copy");
      copy(victim.data(), copy);
      victim.start();
      victim.reconnect();
      victim.awaitLeader();
      var _ = victim.put("later", "1");
      awaitProbes(victim, other);
      victim.kill();
      replaceLeader(cluster, victim);

      MoreFiles.deleteRecursively(victim.data(), RecursiveDeleteOption.ALLOW_INSECURE);
      Files.move(copy, victim.data());
      requireRefused(victim, "was reverted to an older copy");
      assertThat(other.pairs("later", "latez")).containsEntry("later", "1");

      cluster.members().forEach(MemberProcess::kill);
      requireRefused(victim, "remembers that it had Raft log entry");
    }
  }

  @Test
  void aMemberThatIsRestoredBesideItsRunningClusterStops() throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(directory, List.of("a", "b", "c"), List.of())) {
      cluster.start();
      MemberProcess victim = cluster.member("a");
      var _ = victim.put("key", "1");
      Path snapshot =
          SavedSnapshot.of(victim.maintenance().getChannel(), directory.resolve("saved.db"));
      victim.kill();
      victim.wipe();
      assertThat(victim.restore(snapshot)).isZero();

      requireRefused(victim, "cannot join its running cluster");
    }
  }

  private static void replaceLeader(ProcessCluster cluster, MemberProcess down)
      throws InterruptedException {
    MemberProcess leader = cluster.awaitLeadingMember();
    long next =
        cluster
            .memberThat(member -> member != down && member != leader)
            .status()
            .getHeader()
            .getMemberId();
    var _ =
        leader.maintenance().moveLeader(MoveLeaderRequest.newBuilder().setTargetID(next).build());
  }

  /// Returns when `peer` has received a probe that `member` sent after this call began.
  private static void awaitProbes(MemberProcess member, MemberProcess peer)
      throws InterruptedException {
    long id = peer.status().getHeader().getMemberId();
    long before = echoes(member, id);
    member.await("echoes", () -> echoes(member, id) > before + 5);
  }

  private static long echoes(MemberProcess member, long peer) {
    return member.admin().describe(DescribeRequest.getDefaultInstance()).getLinksList().stream()
        .filter(link -> link.getMemberId() == peer)
        .mapToLong(Link::getSamples)
        .sum();
  }

  private static void requireRefused(MemberProcess member, String cause) throws Exception {
    int earlier = member.log().length();
    member.start();
    assertThat(member.awaitExit()).isEqualTo(1);
    assertThat(member.log().substring(earlier)).contains(cause, "[DATA_REVERTED]");
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }
}
