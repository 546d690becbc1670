package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.sim.Seeds;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Random small requests against values that together exceed the heap. A member applies them live,
/// another while it catches up, and all again after a kill. A watcher must see every change.
@Timeout(1800)
class LargeEffectStress {
  private static final int KEYS = 120;
  private static final ByteString VALUE = ByteString.copyFrom(new byte[1_000_000]);
  private static final ByteString FIRST = ByteString.copyFromUtf8("k");
  private static final ByteString BEYOND = ByteString.copyFromUtf8("l");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private enum Kind {
    MOVE_IN_ONE_TRANSACTION,
    MOVE_ONE_BY_ONE,
    READ_AND_COMPARE,
    DELETE_ONE_BY_ONE,
    DELETE_RANGE,
    REVOKE
  }

  static LongStream seeds() {
    return Seeds.asked(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void membersWithASmallHeapSurviveAndAgree(long seed, @TempDir Path directory) throws Exception {
    List<String> flags = List.of("--quota-backend-bytes=" + (8L << 30), "--election-timeout=5000");
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b", "c"), flags)) {
      for (MemberProcess member : cluster.members()) {
        member.squeeze();
        member.setCallTimeout(TIMEOUT);
      }
      cluster.start();
      MemberProcess leader = cluster.awaitLeadingMember();
      MemberProcess lagging = cluster.memberThat(member -> !member.equals(leader));
      Client client = new Client(leader, new Random(seed));
      client.fill();
      var _ = cluster.settle();

      lagging.kill();
      List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
      Collections.shuffle(kinds, client.random);
      for (Kind kind : kinds) {
        client.run(kind);
        client.fill();
      }
      lagging.start();
      long revision = cluster.settle();
      assertThat(watch(lagging, revision)).isEqualTo(client.changes);

      var _ = leader.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
      client.run(Kind.MOVE_IN_ONE_TRANSACTION);
      cluster.members().forEach(MemberProcess::kill);
      cluster.start();
      assertThat(cluster.settle()).isEqualTo(revision + 1);
    }
  }

  /// Returns how many changes there are up to a revision.
  private static long watch(MemberProcess member, long revision) throws Exception {
    ManagedChannel channel = member.connect();
    try {
      BlockingClientCall<WatchRequest, WatchResponse> call =
          WatchGrpc.newBlockingV2Stub(channel)
              .withDeadlineAfter(TIMEOUT)
              .withMaxInboundMessageSize(Integer.MAX_VALUE)
              .watch();
      call.write(
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder()
                      .setKey(FIRST)
                      .setRangeEnd(BEYOND)
                      .setStartRevision(1)
                      .setFragment(true)
                      .setPrevKv(true))
              .build());
      long changes = 0;
      for (long complete = 0; complete < revision; ) {
        WatchResponse response = call.read();
        assertThat(response.getCanceled()).as(response.getCancelReason()).isFalse();
        for (Event event : response.getEventsList()) {
          changes++;
          complete = event.getKv().getModRevision() - (response.getFragment() ? 1 : 0);
        }
      }
      return changes;
    } finally {
      channel.shutdownNow();
    }
  }

  private static final class Client {
    private final MemberProcess member;
    private final Random random;
    private final TreeSet<Integer> missing = new TreeSet<>(keys(0).boxed().toList());
    private long lease;
    private long changes;

    Client(MemberProcess member, Random random) {
      this.member = member;
      this.random = random;
    }

    void fill() {
      for (int key : missing) {
        var _ = member.kv().put(PutRequest.newBuilder().setKey(key(key)).setValue(VALUE).build());
        changes++;
      }
      missing.clear();
    }

    void run(Kind kind) {
      int from = random.nextInt(KEYS / 10);
      var _ =
          member
              .lease()
              .leaseGrant(LeaseGrantRequest.newBuilder().setID(++lease).setTTL(3600).build());
      switch (kind) {
        case MOVE_IN_ONE_TRANSACTION -> moveAtOnce(from);
        case MOVE_ONE_BY_ONE ->
            keys(from)
                .forEach(key -> {
                  var _ = member.kv().put(move(key).setPrevKv(random.nextBoolean()).build());
                  changes++;
                });
        case READ_AND_COMPARE -> readAndCompare();
        case DELETE_ONE_BY_ONE ->
            keys(from)
                .forEach(key -> {
                  var delete = DeleteRangeRequest.newBuilder().setKey(key(key)).setPrevKv(true);
                  assertThat(member.kv().deleteRange(delete.build()).getPrevKvsCount()).isOne();
                });
        case DELETE_RANGE -> {
          var delete = DeleteRangeRequest.newBuilder().setKey(key(from)).setRangeEnd(BEYOND);
          expectTooLarge(() -> member.kv().deleteRange(delete.clone().setPrevKv(true).build()));
          assertThat(member.kv().deleteRange(delete.build()).getDeleted()).isEqualTo(KEYS - from);
        }
        case REVOKE -> {
          moveAtOnce(from);
          var _ = member.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
        }
      }
      if (List.of(Kind.DELETE_ONE_BY_ONE, Kind.DELETE_RANGE, Kind.REVOKE).contains(kind)) {
        keys(from).forEach(missing::add);
        changes += missing.size();
      }
    }

    private void moveAtOnce(int from) {
      var _ = member.kv().txn(nested(from, key -> RequestOp.newBuilder().setRequestPut(move(key))));
      changes += KEYS - from;
    }

    private void readAndCompare() {
      Compare.Builder all =
          Compare.newBuilder()
              .setKey(FIRST)
              .setRangeEnd(BEYOND)
              .setTarget(Compare.CompareTarget.VALUE)
              .setResult(Compare.CompareResult.NOT_EQUAL);
      RequestOp.Builder put = RequestOp.newBuilder().setRequestPut(move(0));
      TxnRequest compare = TxnRequest.newBuilder().addCompare(all).addSuccess(put).build();
      assertThat(member.kv().txn(compare).getSucceeded()).isTrue();
      changes++;
      TxnRequest reads =
          nested(
              0,
              key ->
                  RequestOp.newBuilder()
                      .setRequestRange(RangeRequest.newBuilder().setKey(key(key))));
      expectTooLarge(() -> member.kv().txn(reads.toBuilder().addSuccess(put).build()));
    }

    /// One operation for each key, divided at random among nested transactions.
    private TxnRequest nested(int from, IntFunction<RequestOp.Builder> operation) {
      TxnRequest.Builder outer = TxnRequest.newBuilder();
      for (int key = from; key < KEYS; ) {
        TxnRequest.Builder inner = outer.addSuccessBuilder().getRequestTxnBuilder();
        for (int end = Math.min(KEYS, key + 10 + random.nextInt(50)); key < end; key++) {
          inner.addSuccess(operation.apply(key));
        }
      }
      return outer.build();
    }

    private PutRequest.Builder move(int key) {
      return PutRequest.newBuilder().setKey(key(key)).setIgnoreValue(true).setLease(lease);
    }

    private static void expectTooLarge(Runnable request) {
      assertThatThrownBy(request::run)
          .isInstanceOf(StatusRuntimeException.class)
          .hasMessageContaining(WireError.REQUEST_TOO_LARGE.text());
    }

    private static IntStream keys(int from) {
      return IntStream.range(from, KEYS);
    }

    private static ByteString key(int number) {
      return ByteString.copyFromUtf8("k%03d".formatted(number));
    }
  }
}
