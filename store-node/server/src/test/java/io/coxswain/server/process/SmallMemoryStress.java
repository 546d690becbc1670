package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.util.JsonFormat;
import io.coxswain.api.admin.SpaceStatus;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.limits.memory.Share;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member with little memory and clients that ask for much of it. It holds or it dies; nothing is measured in between. The data are
/// more than heap and direct memory can take beside each other, and each request wants all of them.
class SmallMemoryStress {
  private static final int VALUES = 60;
  private static final ByteString VALUE = UnsafeByteOperations.unsafeWrap(new byte[1_000_000]);
  private static final ByteString FIRST = ByteString.copyFromUtf8("v");
  private static final ByteString BEYOND = ByteString.copyFromUtf8("w");
  private static final RangeRequest EVERYTHING =
      RangeRequest.newBuilder().setKey(FIRST).setRangeEnd(BEYOND).build();

  @TempDir private Path directory;
  private ProcessCluster cluster;
  private MemberProcess member;

  @BeforeEach
  void start() throws Exception {
    cluster =
        new ProcessCluster(
            directory,
            List.of("a"),
            List.of("--snapshot-count=10", "--snapshot-catchup-entries=5"));
    member = cluster.members().getFirst();
    member.squeeze();
    cluster.start();
    for (int i = 0; i < VALUES; i++) {
      ByteString key = FIRST.concat(ByteString.copyFromUtf8("%03d".formatted(i)));
      var _ = member.kv().put(PutRequest.newBuilder().setKey(key).setValue(VALUE).build());
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void itAnswersRangesOfAnySizeAndRefusesWhatCanNeverFit() throws Exception {
    List<CompletableFuture<RangeResponse>> answers =
        IntStream.range(0, 3)
            .mapToObj(_ -> CompletableFuture.supplyAsync(() -> patiently().range(EVERYTHING)))
            .toList();
    for (CompletableFuture<RangeResponse> answer : answers) {
      assertThat(answer.get().getCount()).isEqualTo(VALUES);
      assertThat(answer.get().getKvsList())
          .hasSize(VALUES)
          .allMatch(keyValue -> keyValue.getValue().equals(VALUE));
    }
    assertThat(asJson(EVERYTHING).getCount()).isEqualTo(VALUES);
    RangeRequest last =
        EVERYTHING.toBuilder()
            .setLimit(2)
            .setSortOrder(RangeRequest.SortOrder.DESCEND)
            .setSerializable(true)
            .build();
    assertThat(asJson(last)).isEqualTo(patiently().range(last));

    tooGreedy()
        .forEach((what, request) ->
            assertThatThrownBy(request::run)
                .as(what)
                .hasMessageContaining(WireError.REQUEST_TOO_LARGE.text())
                .hasMessageContaining("request fewer keys"));

    Compare all =
        Compare.newBuilder()
            .setKey(FIRST)
            .setRangeEnd(BEYOND)
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(VALUE)
            .build();
    assertThat(patiently().txn(TxnRequest.newBuilder().addCompare(all).build()).getSucceeded())
        .as("a comparison of all values")
        .isTrue();
    staysWhole();
  }

  /// What the JSON gateway answers, which must be the same in its own form.
  private RangeResponse asJson(RangeRequest request) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest post =
          HttpRequest.newBuilder(URI.create("http://" + member.address() + "/v3/kv/range"))
              .POST(BodyPublishers.ofString(JsonFormat.printer().print(request)))
              .build();
      RangeResponse.Builder answer = RangeResponse.newBuilder();
      JsonFormat.parser().merge(http.send(post, BodyHandlers.ofString()).body(), answer);
      return answer.build();
    }
  }

  private Map<String, Runnable> tooGreedy() {
    RequestOp range = RequestOp.newBuilder().setRequestRange(EVERYTHING).build();
    RequestOp put =
        RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(BEYOND)).build();
    TxnRequest reading =
        TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(100, range)).build();
    DeleteRangeRequest delete =
        DeleteRangeRequest.newBuilder().setKey(FIRST).setRangeEnd(BEYOND).setPrevKv(true).build();
    RangeRequest sorted =
        EVERYTHING.toBuilder()
            .setSortTarget(RangeRequest.SortTarget.VALUE)
            .setSortOrder(RangeRequest.SortOrder.ASCEND)
            .build();
    return Map.of(
        "a transaction of ranges", () -> patiently().txn(reading),
        "one that writes, too", () -> patiently().txn(reading.toBuilder().addSuccess(put).build()),
        "all that is deleted", () -> patiently().deleteRange(delete),
        "all values in their order", () -> patiently().range(sorted));
  }

  @Test
  void whoReadsNothingKeepsNobodyFromTheirAnswers() throws Exception {
    ManagedChannel channel = member.connectCrowd();
    try {
      for (int i = 0; i < 100; i++) {
        ClientCall<RangeRequest, RangeResponse> unread =
            channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
        unread.start(new ClientCall.Listener<>() {}, new Metadata());
        unread.sendMessage(EVERYTHING);
        unread.halfClose();
      }
      for (int i = 0; i < 20; i++) {
        member.put("small", "value " + i);
        assertThat(member.pairs("small", "smaller")).containsEntry("small", "value " + i);
      }
      assertThat(patiently().range(EVERYTHING).getKvsCount())
          .as("a large answer that is read")
          .isEqualTo(VALUES);
    } finally {
      channel.shutdownNow();
    }
    staysWhole();
  }

  /// Whoever sees the alarm must be able to tell that a larger disk won't help.
  @Test
  void itSaysThatItIsTheKeysThatAreTooMany() throws Exception {
    String name = "key".repeat(30_000);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 10_000; i++) {
                member.put(name + i, "");
              }
            })
        .hasMessageContaining(WireError.NO_SPACE.text());
    SpaceStatus full = member.space();
    assertThat(full.getAlarmsList()).extracting(AlarmMember::getAlarm).contains(AlarmType.NOSPACE);
    assertThat(full.getKeysBytes()).isGreaterThanOrEqualTo(full.getKeysBytesMax());
    assertThat(full.getUsedBytes()).isLessThan(full.getSettings().getQuotaBytes());
  }

  private KVGrpc.KVBlockingStub patiently() {
    return member
        .kv()
        .withDeadlineAfter(Duration.ofMinutes(2))
        .withMaxInboundMessageSize(Integer.MAX_VALUE);
  }

  /// It answers, everybody has given back what they took, and it starts again after a kill.
  private void staysWhole() throws Exception {
    // The page that tells it takes some itself.
    member.await(
        "to have all memory back", () -> MemoryTaken.of(member, Share.ANSWERS) <= 128 << 10);
    member.kill();
    member.start();
    member.awaitLeader();
    RangeRequest count = EVERYTHING.toBuilder().setCountOnly(true).build();
    assertThat(member.kv().range(count).getCount()).isEqualTo(VALUES);
  }
}
