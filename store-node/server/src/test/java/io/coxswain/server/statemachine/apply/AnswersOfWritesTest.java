package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.statemachine.apply.StateWorld.bytes;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static io.coxswain.server.statemachine.apply.StateWorld.putOp;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.DeleteRangeResponse;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Requests that are small and whose answers are not. One of them once ended every member of a cluster, and again at each start:
/// all built the answer, however large.
class AnswersOfWritesTest {
  private static final int VALUE_BYTES = 1000;
  private static final long ANSWER_BYTES_MAX = 10 * VALUE_BYTES;
  private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

  @TempDir private Path directory;

  /// Each reads four values of 1000 bytes many times, or many of them.
  private static Map<String, UnaryOperator<InternalRaftRequest.Builder>> greedy() {
    Map<String, UnaryOperator<InternalRaftRequest.Builder>> requests = new LinkedHashMap<>();
    RequestOp everything =
        RequestOp.newBuilder()
            .setRequestRange(RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(ALL))
            .build();
    TxnRequest.Builder ranges =
        TxnRequest.newBuilder()
            .addSuccess(putOp("a", "new"))
            .addAllSuccess(Collections.nCopies(127, everything));
    requests.put("ranges", request -> request.setTxn(ranges));
    requests.put(
        "nested ranges",
        request ->
            request.setTxn(
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(ranges))));
    requests.put(
        "deleted",
        request ->
            request.setDeleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(bytes("k"))
                    .setRangeEnd(ALL)
                    .setPrevKv(true)));
    return requests;
  }

  @Test
  void anAnswerThatGrowsTooLargeIsNotBuiltButTheRequestIsCarriedOut() throws IOException {
    for (var request : greedy().entrySet()) {
      try (StateWorld world = filled(request.getKey(), (_, _) -> true)) {
        long before = world.kv().currentRevision();
        assertThat(world.apply(request.getValue()))
            .as(request.getKey())
            .isInstanceOf(Outcome.ResponseOverLimit.class);
        assertThat(world.kv().currentRevision()).isEqualTo(before + 1);

        assertThat(world.apply(write -> write.setPut(putOf("a", "next"))))
            .as("the next one")
            .isInstanceOf(Outcome.RequestApplied.class);
      }
    }
  }

  @Test
  void whereNobodyWaitsNothingIsReadAndTheStateIsTheSame() throws IOException {
    for (var request : greedy().entrySet()) {
      try (StateWorld waiting = filled(request.getKey() + " here", (_, _) -> true);
          StateWorld follower = filled(request.getKey() + " there", (_, _) -> false)) {
        waiting.apply(request.getValue());
        Outcome outcome = follower.apply(request.getValue());

        assertThat(outcome).isInstanceOf(Outcome.RequestApplied.class);
        assertThat(((Outcome.RequestApplied) outcome).result().response().getSerializedSize())
            .isLessThan(VALUE_BYTES);
        assertThat(follower.contents()).isEqualTo(waiting.contents());
        assertThat(follower.watched()).isEqualTo(waiting.watched());
        assertThat(follower.kv().hash(0)).isEqualTo(waiting.kv().hash(0));
      }
    }
  }

  @Test
  void whatFitsIsAnswered() throws IOException {
    try (StateWorld world = filled("small", (_, _) -> true)) {
      RangeRequest two =
          RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(ALL).setLimit(2).build();
      TxnRequest.Builder txn =
          TxnRequest.newBuilder()
              .addSuccess(putOp("a", "new"))
              .addSuccess(RequestOp.newBuilder().setRequestRange(two));
      TxnResponse read = (TxnResponse) world.done(request -> request.setTxn(txn));
      assertThat(read.getResponses(1).getResponseRange().getKvsCount()).isEqualTo(2);

      PutResponse put =
          (PutResponse) world.done(request -> request.setPut(putOf("k00", "").setPrevKv(true)));
      assertThat(put.getPrevKv().getValue().size()).isEqualTo(VALUE_BYTES);

      DeleteRangeRequest.Builder one =
          DeleteRangeRequest.newBuilder().setKey(bytes("k01")).setPrevKv(true);
      DeleteRangeResponse deleted =
          (DeleteRangeResponse) world.done(request -> request.setDeleteRange(one));
      assertThat(deleted.getPrevKvs(0).getValue().size()).isEqualTo(VALUE_BYTES);
    }
  }

  private StateWorld filled(String name, WaitingClients.AwaitedRequests waiting)
      throws IOException {
    StateWorld world =
        new StateWorld(directory.resolve(name), new WaitingClients(waiting, ANSWER_BYTES_MAX));
    for (int i = 0; i < 20; i++) {
      world.put("k%02d".formatted(i), "v".repeat(VALUE_BYTES));
    }
    return world;
  }
}
