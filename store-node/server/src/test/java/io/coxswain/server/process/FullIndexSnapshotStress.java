package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member that holds all the keys it has memory for, and is sent a snapshot of just as many.
@Timeout(600)
class FullIndexSnapshotStress {
  private static final int KEYS_AT_ONCE = 128;
  private static final String KEY_TAIL = "k".repeat(1000);

  @Test
  void itTakesTheSnapshotAndServes(@TempDir Path directory) throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(
            directory,
            List.of("a", "b", "c"),
            List.of("--snapshot-count=100", "--snapshot-catchup-entries=10"))) {
      cluster.members().forEach(MemberProcess::squeeze);
      cluster.start();
      MemberProcess behind = cluster.member("c");
      MemberProcess other = cluster.member("a");
      fill(other);
      behind.stop();
      other.awaitLeader();
      for (int i = 0; i < 500; i++) { // puts are refused, but these are entries of the log, too
        var _ = delete(other, "no such key");
      }
      long revision = delete(other, "0");
      behind.start();
      behind.awaitLeader();
      behind.await("to have caught up", () -> revisionOf(behind) >= revision);
      assertThat(behind.log()).contains("installed a snapshot").doesNotContain("OutOfMemory");
      assertThat(count(behind)).isEqualTo(count(other));
    }
  }

  /// Until no more are taken.
  private static void fill(MemberProcess member) {
    member.put("0", "first");
    for (int batch = 0; ; batch++) {
      TxnRequest.Builder puts = TxnRequest.newBuilder();
      for (int i = 0; i < KEYS_AT_ONCE; i++) {
        ByteString key = ByteString.copyFromUtf8("%06d%03d%s".formatted(batch, i, KEY_TAIL));
        puts.addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key)));
      }
      try {
        var _ = member.kv().txn(puts.build());
      } catch (StatusRuntimeException full) {
        assertThat(full).hasMessageContaining(WireError.NO_SPACE.text());
        return;
      }
    }
  }

  private static long delete(MemberProcess member, String key) {
    DeleteRangeRequest deletion =
        DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    return member.kv().deleteRange(deletion).getHeader().getRevision();
  }

  private static long revisionOf(MemberProcess member) {
    return member.kv().range(all().setSerializable(true).build()).getHeader().getRevision();
  }

  private static long count(MemberProcess member) {
    return member.kv().range(all().build()).getCount();
  }

  private static RangeRequest.Builder all() {
    ByteString all = ByteString.copyFrom(new byte[1]);
    return RangeRequest.newBuilder().setKey(all).setRangeEnd(all).setCountOnly(true);
  }
}
