package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.memory.Share;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Fills every share of a default member's heap at the same time, and then makes it apply and
/// deliver a transaction with a large effect.
@Timeout(1800)
class AllPoolsStress {
  private static final MemoryPlan PLAN = MemoryPlan.DEFAULT;
  private static final int VALUES = 64;
  private static final ByteString LARGE = ByteString.copyFrom(new byte[1_000_000]);
  private static final int ROUNDS_MAX = 10;

  /// One holder gets at most three quarters of the memory for responses and for watchers.
  private static final double FULL = 0.65;

  private final List<ManagedChannel> channels = new ArrayList<>();
  private final List<Socket> sockets = new ArrayList<>();

  @Test
  void theMemberSurvives(@TempDir Path directory) throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      MemberProcess member = cluster.members().getFirst();
      member.limitMemory((int) (PLAN.heapBytes() >> 20), (int) (PLAN.directBytes() >> 20));
      member.setCallTimeout(Duration.ofMinutes(5));
      cluster.start();
      fillKeyIndex(member);
      long start = member.put("medium", "m".repeat(200_000));
      for (int i = 0; i < VALUES; i++) {
        var _ = member.kv().put(put("v" + i).setValue(LARGE).build());
      }
      for (int i = 0; i < 800; i++) {
        var _ = member.kv().put(put("cached").setValue(LARGE.substring(0, 15_000)).build());
      }

      // Stalled calls are evicted after some seconds, so a slow machine may need several rounds.
      Map<Share, Double> used = Map.of();
      for (int round = 0; round < ROUNDS_MAX && !areFull(used); round++) {
        disconnect();
        stallWatchers(member, start);
        member.await(
            "to fill the memory for watchers",
            () -> MemoryTaken.of(member, Share.WATCHES) >= FULL * PLAN.watchBytes());
        stallReaders(member);
        stallSenders(member);
        used = used(member);
      }
      assertThat(used).matches(AllPoolsStress::areFull, "all shares are full");
      rewriteAllValues(member);

      disconnect();
      long revision = member.put("after", "all");
      assertThat(member.pairs("after", "b")).containsEntry("after", "all");
      assertThat(member.log()).doesNotContain("OutOfMemory", "Cannot reserve");
      member.kill();
      member.start();
      assertThat(cluster.settle()).isEqualTo(revision);
    } finally {
      disconnect();
    }
  }

  /// Stops just short of NOSPACE, so that writes go on.
  private static void fillKeyIndex(MemberProcess member) throws InterruptedException {
    String name = "key".repeat(80_000);
    for (int i = 0; MemoryTaken.of(member, Share.KEY_INDEX) < 0.93 * PLAN.keyIndexBytes(); ) {
      for (int end = i + 10; i < end; i++) {
        member.put(i + name, "");
      }
    }
  }

  private void stallWatchers(MemberProcess member, long start) {
    ManagedChannel channel = connect(member);
    for (int i = 0; i < VALUES; i++) {
      WatchCreateRequest.Builder watch =
          WatchCreateRequest.newBuilder().setKey(put("v" + i).getKey()).setStartRevision(start);
      var _ =
          stall(
              channel,
              WatchGrpc.getWatchMethod(),
              WatchRequest.newBuilder().setCreateRequest(watch).build());
    }
  }

  private void stallReaders(MemberProcess member) {
    ManagedChannel channel = connect(member);
    // Small and large responses have half of the share each.
    for (int i = 0; i < 2 * VALUES; i++) {
      String key = i < VALUES ? "medium" : "v" + (i - VALUES);
      RangeRequest.Builder range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
      TxnRequest read =
          TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(range)).build();
      stall(channel, KVGrpc.getTxnMethod(), read).halfClose();
    }
  }

  /// Requests that never finish.
  private void stallSenders(MemberProcess member) throws IOException {
    String head = "POST /v3/kv/put HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 60000\r\n\r\n";
    for (int i = 0; i < 150; i++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort());
      sockets.add(socket);
      socket.getOutputStream().write((head + " ".repeat(50_000)).getBytes(US_ASCII));
    }
  }

  /// A full pool may reject the request, but must not stop the member.
  private static void rewriteAllValues(MemberProcess member) throws InterruptedException {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (int i = 0; i < VALUES; i++) {
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(put("v" + i).setIgnoreValue(true)));
    }
    member.await(
        "to accept the transaction",
        () -> {
          try {
            return member.kv().txn(txn.build()).getSucceeded();
          } catch (StatusRuntimeException rejected) {
            assertThat(rejected.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            return false;
          }
        });
  }

  private static Map<Share, Double> used(MemberProcess member) throws InterruptedException {
    Map<Share, Double> used = new EnumMap<>(Share.class);
    for (Share share : Share.values()) {
      // The other half of the log's share is for entries on their way to followers and the applier.
      long capacity = share.bytesMax(PLAN) / (share == Share.LOG_TAIL ? 2 : 1);
      used.put(share, MemoryTaken.of(member, share) / capacity);
    }
    return used;
  }

  private static boolean areFull(Map<Share, Double> used) {
    return !used.isEmpty() && used.values().stream().allMatch(part -> part >= FULL);
  }

  private static <Q, R> ClientCall<Q, R> stall(
      ManagedChannel channel, MethodDescriptor<Q, R> method, Q request) {
    ClientCall<Q, R> call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<>() {}, new Metadata());
    call.sendMessage(request);
    return call;
  }

  private ManagedChannel connect(MemberProcess member) {
    channels.add(member.connectCrowd());
    return channels.getLast();
  }

  private void disconnect() throws IOException {
    channels.forEach(ManagedChannel::shutdownNow);
    channels.clear();
    for (Socket socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  private static PutRequest.Builder put(String key) {
    return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
  }
}
