package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.server.storage.rocks.SilentCorruption;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@EndToEnd("The operator removes a member whose data differs, and keeps its volume.")
class DataDiffersTest {
  private static final String PAGE = "docs/runbooks/data-differs.md";
  private static final String SPEC =
      "replicas: 3\nstorage: {size: 1Gi}\nstore: {corruptionCheckInterval: 1m}";

  @Test
  void writesResumeWithoutAPersonAndTheRunbookBringsTheMemberBack() throws IOException {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, "config", SPEC)) {
      store.awaitSettled(3);
      assertThat(store.etcdctl("put", "k", "value").ok()).contains("OK");
      writeUntilFlushed(store.endpoints().getFirst());
      List<String> claims = store.claimUids();
      store.patch("{\"spec\":{\"replicas\":0}}");
      TestBed.type("kubectl wait pod config-0 config-1 config-2 --for=delete --timeout=5m");
      SilentCorruption.changeFirstValue(TestBed.dataDirectory(kubernetes, "data-config-1"));
      store.patch("{\"spec\":{\"replicas\":3}}");

      assertThat(store.awaitReason("Ready", "VolumeKept"))
          .contains("data-config-1", "only correct copy");
      store.await("Available", status -> StoreUnderTest.is(status, "Available", "True"));
      assertThat(store.claimUids()).containsExactlyInAnyOrderElementsOf(claims);

      Runbook.follow(PAGE, "## The operator has removed the member", Map.of());
      store.awaitSettled(3);
      assertThat(store.etcdctl("get", "k", "--print-value-only").ok().strip()).isEqualTo("value");
      assertThat(store.etcdctl("put", "k", "again").ok()).contains("OK");
    }
  }

  /// Only flushed data can be changed. A member flushes its state store every 10,000 entries.
  private static void writeUntilFlushed(String member) {
    ManagedChannel channel = NettyChannelBuilder.forTarget(member).usePlaintext().build();
    PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("filler")).build();
    try {
      for (int round = 0; round < 240; round++) {
        Stream.generate(() -> KVGrpc.newFutureStub(channel).put(put))
            .limit(50)
            .toList()
            .forEach(response -> assertThat(Futures.getUnchecked(response).hasHeader()).isTrue());
      }
    } finally {
      channel.shutdownNow();
    }
  }
}
