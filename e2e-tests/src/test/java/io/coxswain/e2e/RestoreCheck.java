package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Checks that the members of the soak's cluster, and a copy from its backups, have the same hash.
record RestoreCheck(KubernetesClient kubernetes, StoreUnderTest store, S3Server s3) {
  private static final String COPY = "copy";

  private record Hash(long revision, long compactRevision, int hash) {}

  /// Returns the revision that was compared.
  long run(String clusterId) {
    List<Hash> hashes =
        Await.until(
            "the members' hashes between two compactions",
            StoreUnderTest.PATIENCE,
            this::memberHashes,
            all -> all.stream().map(Hash::compactRevision).distinct().count() == 1);
    Hash expected = hashes.getLast();
    assertThat(hashes.subList(1, hashes.size())).as("the members' hashes").containsOnly(expected);
    String spec =
        """
        replicas: 1
        storage: {size: 1Gi}
        tls: {}
        auth: {}
        store: {compaction: {retention: "0"}}
        %s
        restore: {from: {storage: %s, clusterId: "%s"}, at: {revision: %d}, bumpRevision: 0}
        """
            .formatted(
                StoreUnderTest.LOW_CPU_POD,
                SoakCluster.backupStorage(s3),
                clusterId,
                expected.revision());
    try (StoreUnderTest copy = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, COPY, spec)) {
      copy.awaitSettled(1);
      assertThat(hash(COPY, copy.endpoints().getFirst(), expected.revision()))
          .as("the hash of the restored copy")
          .isEqualTo(expected);
    }
    return expected.revision();
  }

  /// The first hash is of an earlier revision, so that it shows the compaction before the others' revision.
  private List<Hash> memberHashes() {
    // The cluster can be Ready while the pod of a removed member is still terminating.
    List<String> members =
        Await.until(
            "three pods", StoreUnderTest.PATIENCE, store::endpoints, all -> all.size() == 3);
    Hash earlier = hash(SoakCluster.NAME, members.getFirst(), 0);
    long revision =
        Await.until(
                "a later revision",
                StoreUnderTest.PATIENCE,
                () -> hash(SoakCluster.NAME, members.getFirst(), 0),
                hash -> hash.revision() > earlier.revision())
            .revision();
    return Stream.concat(
            Stream.of(earlier),
            members.stream().map(member -> hash(SoakCluster.NAME, member, revision)))
        .toList();
  }

  /// Retries, because a member may not have applied the revision yet.
  private Hash hash(String cluster, String member, long revision) {
    ManagedChannel channel =
        SoakCluster.certificate(kubernetes, cluster, "operator-tls").connect(member);
    try {
      return Await.until(
              "the hash of %s at revision %d".formatted(member, revision),
              StoreUnderTest.PATIENCE,
              () -> tryHash(channel, revision),
              Optional::isPresent)
          .orElseThrow();
    } finally {
      channel.shutdownNow();
    }
  }

  private static Optional<Hash> tryHash(ManagedChannel channel, long revision) {
    try {
      HashKVResponse response =
          MaintenanceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(30, TimeUnit.SECONDS)
              .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
      return Optional.of(
          new Hash(response.getHashRevision(), response.getCompactRevision(), response.getHash()));
    } catch (StatusRuntimeException failed) {
      Reporter.sayTimed("HashKV failed: %s", failed);
      return Optional.empty();
    }
  }
}
