package io.coxswain.server.frontend.api.response;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.frontend.api.FakeMember;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.ReadCost;
import org.junit.jupiter.api.Test;

class TxnCostTest {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  @Test
  void leaseChecksCountTowardTheTimeLimit() {
    FakeMember member = new FakeMember();
    member.put("key", "value");
    member.nanosPerKey = ReadCost.TXN_NANOS * 3 / 4;
    TxnCost cost = new TxnCost(member, 1 << 20);
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    txn.addCompareBuilder().setKey(ZERO).setRangeEnd(ZERO);

    assertThat(cost.estimateResponseBytes(txn.build(), 0)).isZero();
    assertThatThrownBy(() -> cost.estimateResponseBytes(txn.build(), ReadCost.TXN_NANOS / 2))
        .isInstanceOf(KvReads.ReadCostExceeded.class);
  }
}
