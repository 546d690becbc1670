package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.HashRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.etcd.MemberRemoveRequest;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.RealEtcd;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class RestoredClusterStress {
  /// More megabytes than a squeezed member has of heap.
  private static final int VALUES = 120;

  /// How many snapshots and hashes a member computes at once.
  private static final int EXPORTS_MAX = 4;

  @TempDir Path directory;

  @Test
  void aStateLargerThanMemoryIsSavedRestoredAndPassedOnToANewMember() throws Exception {
    ProcessCluster cluster =
        new ProcessCluster(
            directory, List.of("a", "b", "c"), List.of("--strict-reconfig-check=false"));
    cluster.members().forEach(MemberProcess::squeeze);
    try {
      MemberProcess first = cluster.member("a");
      startAloneAndFill(cluster, first);
      HashKVResponse saved = first.hash(0);
      Path snapshot = save(first);
      aCrowdThatReadsNothingIsTurnedAway(first);
      first.kill();
      assertThat(first.restore(snapshot)).as("over its data").isOne();
      first.wipe();

      for (MemberProcess member : cluster.members()) {
        assertThat(member.restore(snapshot, "--bump-revision=0")).as(member.log()).isZero();
      }
      cluster.start();
      assertThat(first.put("next", "1")).isEqualTo(saved.getHashRevision() + 1);
      replace(cluster, cluster.member("c"));
      for (MemberProcess member : cluster.members()) {
        member.await("it has caught up", () -> member.pairs("next", "o").size() == 1);
        assertThat(member.hash(saved.getHashRevision()).getHash()).isEqualTo(saved.getHash());
      }
      first.await(
          "all have one Hash",
          () ->
              cluster.members().stream().map(RestoredClusterStress::wholeHash).distinct().count()
                  == 1);
      int before = wholeHash(first);
      var _ = first.lease().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build());
      assertThat(wholeHash(first)).isNotEqualTo(before);
    } finally {
      cluster.close();
    }
  }

  @Test
  void etcdServesASnapshotLargerThanTheMembersMemory() throws Exception {
    RealEtcd.program();
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      MemberProcess member = cluster.member("a");
      member.squeeze();
      startAloneAndFill(cluster, member);
      RealEtcd.requireServed(Files.readAllBytes(save(member)));
    }
  }

  private static void startAloneAndFill(ProcessCluster cluster, MemberProcess member)
      throws Exception {
    member.start("--initial-cluster=" + cluster.listOf(List.of(member.name())));
    member.awaitLeader();
    for (int i = 0; i < VALUES; i++) {
      var _ = member.put("k" + i, "v".repeat(1 << 20));
    }
  }

  private static int wholeHash(MemberProcess member) {
    return member.maintenance().hash(HashRequest.getDefaultInstance()).getHash();
  }

  private Path save(MemberProcess member) throws IOException {
    return SavedSnapshot.of(member.maintenance().getChannel(), directory.resolve("snapshot.db"));
  }

  private static void aCrowdThatReadsNothingIsTurnedAway(MemberProcess member)
      throws InterruptedException {
    ManagedChannel crowd = member.connectCrowd();
    try {
      var stub = MaintenanceGrpc.newBlockingStub(crowd);
      SnapshotRequest request = SnapshotRequest.getDefaultInstance();
      // Calls on a new channel can overtake each other, so only a response shows that one is
      // running.
      for (int i = 0; i < EXPORTS_MAX; i++) {
        member.await("to begin a snapshot", () -> stub.snapshot(request).hasNext());
      }
      assertThat(Stream.generate(() -> stub.snapshot(request)).limit(300).toList())
          .allSatisfy(
              call -> assertThatThrownBy(call::hasNext).hasMessageContaining("too many requests"));
      assertThatThrownBy(() -> stub.hash(HashRequest.getDefaultInstance()))
          .hasMessageContaining("too many requests");
      assertThat(member.put("meanwhile", "1")).isPositive();
    } finally {
      crowd.shutdownNow();
    }
    member.await(
        "its places are free again",
        () -> member.maintenance().hash(HashRequest.getDefaultInstance()).hasHeader());
  }

  /// No log holds what was restored: the new member has to be sent the state.
  private static void replace(ProcessCluster cluster, MemberProcess member) throws Exception {
    MemberProcess asked = cluster.member("a");
    long id = member.status().getHeader().getMemberId();
    member.stop();
    member.wipe();
    asked.await("the others go on", () -> asked.put("alone", "1") > 0);
    var _ = asked.cluster().memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
    var _ =
        asked
            .cluster()
            .memberAdd(
                MemberAddRequest.newBuilder().addPeerURLs(cluster.peerUrl(member.name())).build());
    member.start("--initial-cluster-state=existing");
    member.awaitLeader();
  }
}
