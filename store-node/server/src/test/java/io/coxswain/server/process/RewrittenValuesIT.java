package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.base.grpc.RawHeader;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One small transaction writes 30 MB again with `ignore_value`, which exceeds the memory for watchers.
@Timeout(300)
class RewrittenValuesIT {
  private static final int KEYS = 30;

  @TempDir Path directory;

  @Test
  void theQuotaCountsTheValues() throws Exception {
    try (ProcessCluster cluster = withQuota(45_000_000)) {
      MemberProcess member = fill(cluster);
      TxnRequest.Builder nested = TxnRequest.newBuilder();
      nested.addSuccessBuilder().setRequestTxn(rewrite(KEYS));

      assertThat(member.kv().txn(rewrite(1)).getSucceeded()).isTrue();
      assertThatThrownBy(() -> member.kv().txn(nested.build()))
          .hasMessageContaining(WireError.NO_SPACE.text());
      assertThat(member.status().getDbSize()).isLessThan(45_000_000);
    }
  }

  @Test
  void onlyClientsThatJoinFragmentsGetThem() throws Exception {
    try (ProcessCluster cluster = withQuota(100_000_000)) {
      MemberProcess member = fill(cluster);
      long revision = member.kv().txn(rewrite(KEYS)).getHeader().getRevision();
      WatchCreateRequest all =
          WatchCreateRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8("k"))
              .setRangeEnd(ByteString.copyFromUtf8("l"))
              .setStartRevision(revision)
              .build();
      Metadata goClient = new Metadata();
      goClient.put(RawHeader.CLIENT_API_VERSION, "3.6".getBytes(UTF_8));

      assertThat(eventsPerResponse(member, all, new Metadata())).containsExactly(KEYS);

      WatchCreateRequest asking = all.toBuilder().setFragment(true).build();
      for (List<Integer> fragments :
          List.of(
              eventsPerResponse(member, asking, new Metadata()),
              eventsPerResponse(member, all, goClient))) {
        assertThat(fragments).hasSizeGreaterThan(1);
        assertThat(fragments.stream().mapToInt(Integer::intValue).sum()).isEqualTo(KEYS);
      }
    }
  }

  private ProcessCluster withQuota(long bytes) {
    return new ProcessCluster(directory, List.of("a"), List.of("--quota-backend-bytes=" + bytes));
  }

  private static MemberProcess fill(ProcessCluster cluster) throws Exception {
    MemberProcess member = cluster.member("a");
    member.squeeze();
    member.setCallTimeout(Duration.ofMinutes(1));
    cluster.start();
    for (int key = 0; key < KEYS; key++) {
      var _ = member.put("k" + key, "v".repeat(1_000_000));
    }
    return member;
  }

  private static TxnRequest rewrite(int keys) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (int key = 0; key < keys; key++) {
      txn.addSuccessBuilder()
          .getRequestPutBuilder()
          .setKey(ByteString.copyFromUtf8("k" + key))
          .setIgnoreValue(true);
    }
    return txn.build();
  }

  /// The sizes of the fragments of the first response after the creation of a watch.
  private static List<Integer> eventsPerResponse(
      MemberProcess member, WatchCreateRequest watch, Metadata headers) throws Exception {
    var call =
        WatchGrpc.newBlockingV2Stub(member.kv().getChannel())
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
            .withMaxInboundMessageSize(Integer.MAX_VALUE)
            .watch();
    try {
      call.write(WatchRequest.newBuilder().setCreateRequest(watch).build());
      assertThat(requireNonNull(call.read()).getCreated()).isTrue();
      List<Integer> sizes = new ArrayList<>();
      WatchResponse part;
      do {
        part = requireNonNull(call.read());
        sizes.add(part.getEventsCount());
      } while (part.getFragment());
      return sizes;
    } finally {
      call.cancel("done", null);
    }
  }
}
