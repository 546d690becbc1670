package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One request that deletes more keys than a member with little memory could hold as changes at once.
class DeletedAtOnceStress {
  private static final int KEYS_AT_ONCE = 2000;
  private static final String FIRST = "k";
  private static final String BEYOND = "l";

  @TempDir private Path directory;
  private ProcessCluster cluster;
  private MemberProcess member;

  @BeforeEach
  void start() throws Exception {
    cluster = new ProcessCluster(directory, List.of("a"), List.of("--max-txn-ops=" + KEYS_AT_ONCE));
    member = cluster.members().getFirst();
    member.squeeze();
    cluster.start();
    member.put("other", "stays");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void itDeletesARangeOfAnySize() throws Exception {
    int keys = 300_000;
    put(keys, 0);
    DeleteRangeRequest all =
        DeleteRangeRequest.newBuilder().setKey(bytes(FIRST)).setRangeEnd(bytes(BEYOND)).build();
    assertThat(member.kv().withDeadlineAfter(Duration.ofMinutes(2)).deleteRange(all).getDeleted())
        .isEqualTo(keys);
    isGoneForGood();
  }

  @Test
  void itRevokesALeaseThatHoldsAnyNumberOfKeys() throws Exception {
    long lease = 7;
    var _ =
        member.lease().leaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(600).build());
    put(120_000, lease);
    var _ =
        member
            .lease()
            .withDeadlineAfter(Duration.ofMinutes(2))
            .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    isGoneForGood();
  }

  private void put(int keys, long lease) {
    for (int i = 0; i < keys; i += KEYS_AT_ONCE) {
      TxnRequest.Builder some = TxnRequest.newBuilder();
      for (int j = i; j < i + KEYS_AT_ONCE; j++) {
        ByteString key = bytes(FIRST + "%07d".formatted(j));
        some.addSuccess(
            RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setLease(lease)));
      }
      var _ = member.kv().txn(some.build());
    }
  }

  /// Also after it was killed, and nothing else is.
  private void isGoneForGood() throws Exception {
    assertThat(keysLeft()).isZero();
    member.kill();
    member.start();
    member.awaitLeader();
    assertThat(keysLeft()).isZero();
    assertThat(member.pairs("other", "others")).containsEntry("other", "stays");
  }

  private long keysLeft() {
    RangeRequest count =
        RangeRequest.newBuilder()
            .setKey(bytes(FIRST))
            .setRangeEnd(bytes(BEYOND))
            .setCountOnly(true)
            .build();
    return member.kv().range(count).getCount();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
