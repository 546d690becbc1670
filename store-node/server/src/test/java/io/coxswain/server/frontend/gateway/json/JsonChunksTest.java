package io.coxswain.server.frontend.gateway.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.sun.management.ThreadMXBean;
import io.coxswain.api.etcd.DeleteRangeResponse;
import io.coxswain.api.etcd.LeaseTimeToLiveResponse;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.etcd.ResponseOp;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.mvcc.KeyValue;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JsonChunksTest {
  static Stream<Message> messages() {
    KeyValue large = keyValue(1_000_000);
    RangeResponse range =
        RangeResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder().setRevision(7))
            .addAllKvs(Collections.nCopies(5_000, keyValue(20)))
            .addKvs(large)
            .setMore(true)
            .setCount(9_000)
            .build();
    TxnResponse inner =
        TxnResponse.newBuilder()
            .addResponses(ResponseOp.newBuilder().setResponseRange(range))
            .addResponses(ResponseOp.newBuilder().setResponsePut(PutResponse.getDefaultInstance()))
            .build();
    return Stream.of(
        PutResponse.getDefaultInstance(),
        TxnResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder().setClusterId(-1))
            .setSucceeded(true)
            .addResponses(ResponseOp.newBuilder().setResponseTxn(inner))
            .build(),
        DeleteRangeResponse.newBuilder().setDeleted(3).addPrevKvs(large).build(),
        LeaseTimeToLiveResponse.newBuilder()
            .setID(5)
            .addAllKeys(Collections.nCopies(20_001, ByteString.copyFromUtf8("a \"key\"")))
            .build());
  }

  private static KeyValue keyValue(int valueBytes) {
    return KeyValue.newBuilder()
        .setKey(ByteString.copyFromUtf8("k"))
        .setVersion(3)
        .setValue(ByteString.copyFrom(new byte[valueBytes]))
        .build();
  }

  @ParameterizedTest
  @MethodSource("messages")
  void togetherTheyAreTheWholeText(Message message) {
    JsonChunks pieces = new JsonChunks("before ", message, " après");
    long announced = pieces.countRemainingBytes();
    StringBuilder joined = new StringBuilder();
    while (pieces.hasNext()) {
      ByteString piece = pieces.next();
      assertThat(piece.size()).isLessThanOrEqualTo(64 << 10);
      announced -= piece.size();
      joined.append(piece.toStringUtf8());
    }
    assertThat(joined.toString().equals("before " + Json.print(message) + " après")).isTrue();
    assertThat(announced).isZero();
  }

  @Test
  void aLargeMessageIsMeasuredAndBegunWithoutPrintingItsValues() {
    Message large =
        RangeResponse.newBuilder().addAllKvs(Collections.nCopies(8, keyValue(8 << 20))).build();
    var _ = new JsonChunks("", large, "").next(); // Loading classes allocates too.
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    JsonChunks text = new JsonChunks("", large, "");
    long length = text.countRemainingBytes();
    var _ = text.next();

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2L << 20);
    assertThat(length).isGreaterThan(64L << 20);
  }
}
