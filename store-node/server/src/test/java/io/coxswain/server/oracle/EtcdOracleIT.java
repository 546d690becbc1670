package io.coxswain.server.oracle;

import static io.coxswain.server.oracle.RequestLines.*;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DefragmentRequest;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.harness.Poller;
import io.coxswain.harness.StoreContent;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A running etcd as the oracle: both are asked the same, and answers, codes and texts of errors are compared.
///
/// One seed: `./mvnw -pl store-node/server -am verify -Pfull -Dit.test=EtcdOracleIT -Dcoxswain.seed=42`.
class EtcdOracleIT {
  private static final int RANDOM_REQUESTS = 300;
  private static final String STRICT_OFF = "--strict-reconfig-check=false";

  @TempDir Path directory;

  static Stream<Long> seeds() {
    String seed = System.getProperty("coxswain.seed", "");
    return seed.isEmpty() ? Stream.of(1L, 2L) : Stream.of(Long.valueOf(seed));
  }

  @Test
  void edgeCasesAreAnsweredAsByEtcd() throws Exception {
    try (Sides sides = new Sides(directory, STRICT_OFF)) {
      for (String line : lines("/oracle/requests.txt")) {
        ask(sides, line);
      }
      MethodDescriptor<TxnRequest, TxnResponse> txn = KVGrpc.getTxnMethod();
      sides.ask(
          txn.toBuilder(
                  ProtoUtils.marshaller(StringValue.getDefaultInstance()),
                  txn.getResponseMarshaller())
              .build(),
          StringValue.of("\n\u007fcut off"));
      assertThat(sides.differences()).isEmpty();
    }
  }

  @Test
  void locksAndElectionsAreThoseOfEtcd() throws Exception {
    try (Sides sides = new Sides(directory)) {
      for (String line : lines("/oracle/locks.txt")) {
        ask(sides, line);
      }
      assertThat(sides.differences()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomRequestsAreAnsweredAsByEtcd(long seed) throws Exception {
    try (Sides sides = new Sides(directory, STRICT_OFF)) {
      RandomRequests requests = new RandomRequests(seed);
      for (int i = 0; i < RANDOM_REQUESTS; i++) {
        requests.ask(sides);
      }
      sides.ask(MaintenanceGrpc.getHashKVMethod(), HashKVRequest.getDefaultInstance());
      long compacted =
          Sides.call(
                  sides.theirs,
                  MaintenanceGrpc.getHashKVMethod(),
                  HashKVRequest.getDefaultInstance())
              .getCompactRevision();
      // At the compacted revision itself etcd leaves prev_kv out for those who come late; we may
      // still have it.
      for (String key : List.of("ka", "kc")) {
        converse(
            sides,
            "a watch of everything from " + key,
            List.of(
                WatchRequest.newBuilder()
                    .setCreateRequest(
                        WatchCreateRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key))
                            .setRangeEnd(ByteString.copyFrom(new byte[1]))
                            .setStartRevision(Math.max(1, compacted + 1))
                            .setPrevKv(true))
                    .build()));
      }
      assertThat(sides.differences()).as("seed %d", seed).isEmpty();
    }
  }

  /// etcd counts pages of its file, we count bytes; so only that it fills up, what then happens, and the way out are compared.
  @Test
  void aFullStoreRefusesAndRecoversAsEtcds() throws Exception {
    // etcd updates its size only when it commits to bbolt, by default every 100 ms.
    try (Sides sides =
        new Sides(directory, "--quota-backend-bytes=" + (256 << 10), "--backend-batch-limit=1")) {
      fill(sides.theirs);
      fill(sides.ours);
      sides.compare("alarms", alarms(sides.theirs), alarms(sides.ours));
      for (String line :
          List.of(
              "Put key: 'k0' value: 'v'",
              "Txn success: { request_put: { key: 'k0' } }",
              "Txn failure: { request_txn: { success: { request_put: { key: 'k0' } } } }",
              "Txn success: { request_delete_range: { key: 'none' } }",
              "Txn success: { request_range: { key: 'none' } }",
              "LeaseGrant TTL: 60 ID: 77",
              "LeaseLeases",
              "Range key: 'none'",
              "DeleteRange key: 'none'",
              "Compact revision: 1000000")) {
        sides.compare(
            line,
            answerButForRevisions(sides.theirs, line),
            answerButForRevisions(sides.ours, line));
      }
      for (ManagedChannel side : List.of(sides.theirs, sides.ours)) {
        var deleted =
            Sides.call(
                side,
                KVGrpc.getDeleteRangeMethod(),
                DeleteRangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k"))
                    .setRangeEnd(ByteString.copyFromUtf8("l"))
                    .build());
        Sides.call(
            side,
            KVGrpc.getCompactMethod(),
            CompactionRequest.newBuilder()
                .setRevision(deleted.getHeader().getRevision())
                .setPhysical(true)
                .build());
        Sides.call(
            side, MaintenanceGrpc.getDefragmentMethod(), DefragmentRequest.getDefaultInstance());
        Sides.call(
            side,
            MaintenanceGrpc.getAlarmMethod(),
            AlarmRequest.newBuilder()
                .setAction(AlarmAction.DEACTIVATE)
                .setAlarm(AlarmType.NOSPACE)
                .setMemberID(self(side))
                .build());
        Sides.call(side, KVGrpc.getPutMethod(), put(0));
      }
      assertThat(sides.differences()).isEmpty();
    }
  }

  @Test
  void theHashOfADeletionOutlivesItsCompaction() throws Exception {
    try (Sides sides = new Sides(directory)) {
      new Poller(List.of())
          .until(
              "the highest feature level", () -> new StoreContent(sides.ours).featureLevel() > 1);
      for (String line :
          List.of(
              "Put key: 'k' value: 'v'",
              "Put key: 'k' value: 'w'",
              "DeleteRange key: 'k'",
              "HashKV revision: 4",
              "Compact revision: 4 physical: true",
              "HashKV revision: 4",
              "HashKV",
              "Put key: 'k' value: 'x'",
              "HashKV revision: 4",
              "HashKV revision: 3")) {
        ask(sides, line);
      }
      assertThat(sides.differences()).isEmpty();
    }
  }

  @Test
  void aCorruptClusterRefusesAsEtcds() throws Exception {
    try (Sides sides = new Sides(directory, STRICT_OFF)) {
      ask(sides, "Put key: 'k' value: 'v'");
      ask(sides, "LeaseGrant TTL: 600 ID: 7");
      ask(sides, "Alarm action: ACTIVATE memberID: $SELF alarm: CORRUPT");
      for (String line :
          List.of(
              "Put key: 'k' value: 'w'",
              "Range key: 'k'",
              "Range key: 'k' serializable: true",
              "DeleteRange key: 'k'",
              "Txn success: { request_put: { key: 'k' } }",
              "Txn success: { request_range: { key: 'k' } }",
              "Compact revision: 2",
              "LeaseGrant TTL: 600 ID: 8",
              "LeaseRevoke ID: 7",
              "LeaseTimeToLive ID: 9",
              "LeaseLeases",
              "MemberList",
              "HashKV",
              "Alarm action: GET",
              "Alarm action: DEACTIVATE memberID: $SELF alarm: CORRUPT",
              "Put key: 'k' value: 'x'")) {
        ask(sides, line);
      }
      assertThat(sides.differences()).isEmpty();
    }
  }

  private static String alarms(ManagedChannel side) {
    return Sides.call(side, MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance())
        .getAlarmsList()
        .stream()
        .map(alarm -> alarm.getAlarm() + " " + (alarm.getMemberID() == self(side)))
        .collect(joining());
  }

  private static void fill(ManagedChannel side) {
    for (int i = 0; i < 200; i++) {
      try {
        Sides.call(side, KVGrpc.getPutMethod(), put(i));
      } catch (StatusRuntimeException full) {
        return;
      }
    }
    throw new AssertionError("2 MB went into a store of 256 KiB");
  }

  private static PutRequest put(int number) {
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8("k" + number))
        .setValue(ByteString.copyFrom(new byte[10_000]))
        .build();
  }

  private static String answerButForRevisions(ManagedChannel side, String line) throws IOException {
    MethodDescriptor<Message, Message> method = method(nameIn(line));
    return Sides.answer(side, method, parse(method, side, requestIn(line)))
        .replaceAll("revision: \\d+", "revision: ?");
  }
}
