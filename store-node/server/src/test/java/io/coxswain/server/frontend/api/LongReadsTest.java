package io.coxswain.server.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeStreamResponse;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.grpc.Status;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Small requests that ask for much work: of the client's loop, or of every member that has to apply them.
class LongReadsTest {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final int KEYS = 50;
  private static final String TOO_LARGE =
      "etcdserver: request is too large: the keys that the request reads and compares do not fit in"
          + " memory; request fewer keys, use keys_only, count_only or a limit, omit prev_kv, or"
          + " read the ranges outside a transaction";

  private final ApiUnderTest server = new ApiUnderTest();
  private final KVGrpc.KVStub kv = KVGrpc.newStub(server.channel);

  @BeforeEach
  void fill() {
    for (int i = 0; i < KEYS; i++) {
      server.member.put("key%02d".formatted(i), "v");
    }
    server.member.nanosPerKey = 1_000_000;
  }

  @AfterEach
  void close() {
    server.close();
  }

  /// Once it is in the log every member has to do it.
  @Test
  void aTransactionThatComparesTooMuchIsNotProposed() {
    RequestOp delete =
        RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(ZERO))
            .build();
    assertThat(refusal(comparing(3).addSuccess(delete))).isEmpty();
    assertThat(server.member.proposed).hasSize(1);

    assertThat(refusal(comparing(5).addSuccess(delete))).contains(TOO_LARGE);
    TxnRequest.Builder nested =
        TxnRequest.newBuilder()
            .addAllFailure(
                Collections.nCopies(5, RequestOp.newBuilder().setRequestTxn(comparing(1)).build()));
    assertThat(refusal(nested)).as("in branches that may be taken").contains(TOO_LARGE);
    assertThat(refusal(comparing(5))).as("one that only reads").contains(TOO_LARGE);
    assertThat(server.member.proposed).hasSize(1);
  }

  private static TxnRequest.Builder comparing(int times) {
    Compare everything = Compare.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();
    return TxnRequest.newBuilder().addAllCompare(Collections.nCopies(times, everything));
  }

  /// Each path through them is short enough.
  @Test
  void theOperationsOfAllBranchesAreBounded() {
    assertThat(refusal(tree(2, 64))).isEmpty();
    assertThat(refusal(tree(3, 40))).contains(WireError.TOO_MANY_OPS.text());
    assertThat(server.member.proposed).hasSize(1);
  }

  private static TxnRequest.Builder tree(int height, int width) {
    RequestOp.Builder operation =
        height == 1
            ? RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(ZERO))
            : RequestOp.newBuilder().setRequestTxn(tree(height - 1, width));
    return TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(width, operation.build()));
  }

  private Optional<String> refusal(TxnRequest.Builder txn) {
    Caught<TxnRequest, TxnResponse> answer = Caught.all();
    kv.txn(txn.build(), answer);
    server.runLoop();
    return answer.end.filter(end -> !end.isOk()).map(Status::getDescription);
  }

  @Test
  void aSearchLetsOthersInBetween() {
    server.member.searchSteps = 3;
    Caught<RangeRequest, RangeStreamResponse> answer = Caught.all();
    kv.rangeStream(RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build(), answer);
    for (int step = 0; step < 3; step++) {
      assertThat(answer.messages).isEmpty();
      assertThat(server.loop).as("goes on behind those who wait").hasSize(1);
      server.loop.remove().run();
    }
    server.runLoop();
    assertThat(answer.end).contains(Status.OK);
    assertThat(answer.only().getRangeResponse().getKvsCount()).isEqualTo(KEYS);
  }

  @Test
  void aClientThatLeavesEndsItsSearch() {
    server.member.searchSteps = Integer.MAX_VALUE;
    Caught<RangeRequest, RangeStreamResponse> answer = Caught.all();
    kv.rangeStream(RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build(), answer);
    answer.cancel();
    server.runLoop();
    assertThat(server.loop).isEmpty();
  }
}
