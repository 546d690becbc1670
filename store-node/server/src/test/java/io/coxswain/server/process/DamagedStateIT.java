package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.storage.rocks.DamagedTables;
import io.coxswain.server.storage.rocks.MemoryBudget;
import io.coxswain.server.storage.rocks.RocksStateStores;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Real members whose table files are damaged where a start does not read them.
@Timeout(600)
class DamagedStateIT {
  private static final int KEYS = 30;
  private static final List<String> FLAGS =
      List.of("--snapshot-count=" + 2 * KEYS, "--log-level=debug");

  @TempDir Path directory;

  @Test
  void aDamagedMemberStopsOnlyWhileTheOthersFormAnIntactQuorum() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b", "c"), FLAGS)) {
      cluster.start();
      MemberProcess first = cluster.member("a");
      MemberProcess second = cluster.member("b");
      MemberProcess intact = cluster.member("c");
      fill(intact);
      List<Path> tablesOfFirst = damage(first);
      var _ = damage(second);

      first.expectExit();
      findDamageUntilExit(first);
      assertThat(first.logTail()).contains("[STATE_DAMAGED]");
      first.start();
      assertThat(first.awaitExit()).as("it remembers without a read").isOne();
      assertThat(first.logTail()).contains("[STATE_DAMAGED]");

      // The quorum needs the second one.
      assertThat(unreadableKeys(second)).isNotEmpty();
      second.await("to record the damage", () -> isRecorded(second));
      first.start();
      first.reconnect();
      first.awaitLeader();
      intact.await("to lead", () -> cluster.leader().filter(intact::equals).isPresent());
      assertThat(first.exitsWithin(Duration.ofSeconds(3))).as(first::logTail).isFalse();
      assertThat(metrics(first)).contains("coxswain_state_damaged 1");
      assertThat(second.isRunning()).isTrue();
      intact.await("to accept a write", () -> intact.put("still", "writable") > 0);

      first.kill();
      DamagedTables.flip(tablesOfFirst);
      second.expectExit();
      first.start();
      assertThat(second.awaitExit()).isOne();
      assertThat(second.logTail()).contains("[STATE_DAMAGED]");
      assertThat(isRecorded(first)).isFalse();
    }
  }

  @Test
  void aLoneMemberServesWhatItCan() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), FLAGS)) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      fill(member);
      var _ = damage(member);

      List<ByteString> unreadable = unreadableKeys(member);
      assertThat(unreadable).isNotEmpty().hasSizeLessThan(KEYS / 2);
      assertThat(metrics(member)).contains("coxswain_state_damaged 1");
      assertThatThrownBy(() -> member.hash(0)).hasMessageStartingWith("DATA_LOSS");
      assertThat(watchHistoryUntilCancelled(member)).contains("damaged");
      long revision = member.put("before", "the compaction");
      member.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
      member.put("after", "the compaction");
      member.put("after", "its sweep");

      member.setCallTimeout(Duration.ofSeconds(5));
      PutRequest needsTheValue =
          PutRequest.newBuilder().setKey(unreadable.getFirst()).setIgnoreValue(true).build();
      assertThatThrownBy(() -> member.kv().put(needsTheValue))
          .isInstanceOf(StatusRuntimeException.class);
      member.await("to stall", () -> member.log().contains("stopped applying entries"));
      member.setCallTimeout(Duration.ofSeconds(30));
      assertThat(unreadableKeys(member)).isEqualTo(unreadable);

      member.kill();
      member.start();
      member.reconnect();
      member.await("to serve again", () -> unreadableKeys(member).equals(unreadable));
      assertThat(metrics(member)).contains("coxswain_state_damaged 1");
      assertThat(member.log()).doesNotContain("a bug in the store");
    }
  }

  /// Writes large values, and then enough entries for one flush.
  private static void fill(MemberProcess member) {
    Random random = new Random(1);
    for (int i = 0; i < KEYS; i++) {
      byte[] value = new byte[20_000];
      random.nextBytes(value);
      member
          .kv()
          .put(PutRequest.newBuilder().setKey(key(i)).setValue(ByteString.copyFrom(value)).build());
    }
    for (int i = 0; i < KEYS + 5; i++) {
      member.put("small", "value");
    }
  }

  /// The restart empties the caches, and after a full compaction no other finds the damage first.
  private static List<Path> damage(MemberProcess member) throws Exception {
    member.await("to flush", () -> member.log().contains("flushed the state store"));
    member.stop();
    try (RocksStateStores stores = new RocksStateStores(member.data(), MemoryBudget.DEFAULT);
        StateStore store =
            stores.open(
                new StateDirectory(new FileDisk(member.data())).findCurrent().orElseThrow())) {
      store.compact();
    }
    List<Path> tables = DamagedTables.largeIn(member.data());
    DamagedTables.flip(tables);
    member.start();
    member.reconnect();
    member.awaitLeader();
    return tables;
  }

  private static void findDamageUntilExit(MemberProcess member) throws InterruptedException {
    try {
      assertThat(unreadableKeys(member)).isNotEmpty();
    } catch (StatusRuntimeException exited) {
      assertThat(exited.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }
    assertThat(member.awaitExit()).isOne();
  }

  private static List<ByteString> unreadableKeys(MemberProcess member) {
    List<ByteString> unreadable = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      try {
        RangeRequest read = RangeRequest.newBuilder().setKey(key(i)).setSerializable(true).build();
        assertThat(member.kv().range(read).getCount()).isOne();
      } catch (StatusRuntimeException failed) {
        if (failed.getStatus().getCode() != Status.Code.DATA_LOSS) {
          throw failed;
        }
        unreadable.add(key(i));
      }
    }
    return unreadable;
  }

  private static String watchHistoryUntilCancelled(MemberProcess member) throws Exception {
    ManagedChannel channel = member.connectCrowd();
    try {
      BlockingClientCall<WatchRequest, WatchResponse> call =
          WatchGrpc.newBlockingV2Stub(channel).watch();
      call.write(
          WatchRequest.newBuilder()
              .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key(0)).setStartRevision(1))
              .build());
      WatchResponse response = call.read();
      while (!response.getCanceled()) {
        response = call.read();
      }
      return response.getCancelReason();
    } finally {
      channel.shutdownNow();
    }
  }

  private static boolean isRecorded(MemberProcess member) {
    return Files.exists(member.data().resolve("member/damaged"));
  }

  private static String metrics(MemberProcess member) throws IOException {
    try (InputStream page = URI.create(member.clientUrl() + "/metrics").toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static ByteString key(int number) {
    return ByteString.copyFromUtf8("key-" + number);
  }
}
