package io.coxswain.server.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import io.coxswain.server.storage.mvcc.KvHashResult;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SnapshotExportTest {
  private final ExportedStore source = new ExportedStore();

  SnapshotExportTest() throws IOException {}

  static LongStream seeds() {
    return Seeds.asked(30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSnapshotIsTheStateWhenItBeganAndLivesOnAsThatDoes(long seed) throws IOException {
    Random random = new Random(seed);
    source.change(random, random.nextInt(600), 1 << random.nextInt(15));
    KvHashResult then = source.kv.hash(0);
    long bytesThen = source.kv.logicalBytes();
    ExportedStore.Client slow = source.ask(1);
    source.change(new Random(~seed), 300, 100);

    ExportedStore copy = ExportedStore.restored(slow.readAll(), false, 0);
    assertThat(copy.kv.hash(0)).isEqualTo(then);
    assertThat(copy.kv.logicalBytes()).isEqualTo(bytesThen);
    copy.change(new Random(~seed), 300, 100);
    assertThat(copy.kv.hash(0)).isEqualTo(source.kv.hash(0));
    assertThat(copy.kv.logicalBytes()).isEqualTo(source.kv.logicalBytes());
  }

  @Test
  void aBumpedRevisionOutlivesTheNextRestoreAndIsNeitherKeyNorEvent() throws IOException {
    source.change(new Random(1), 50, 10);
    ExportedStore once = ExportedStore.restored(source.snapshot(), false, 1000);
    ExportedStore twice = ExportedStore.restored(once.snapshot(), false, 1000);
    long revision = source.kv.currentRevision() + 2000;
    assertThat(twice.kv.currentRevision())
        .isEqualTo(revision)
        .isEqualTo(twice.kv.compactedRevision());
    assertThat(twice.kv.keyCount()).isEqualTo(source.kv.keyCount());
    try (ChangeCursor events = twice.kv.changesFrom(revision)) {
      assertThat(events.next()).isFalse();
    }
  }

  @Test
  void clientsThatDoNotReadHoldFewPlacesForAWhile() {
    // Some have been sent everything: that waits in memory, too.
    List<ExportedStore.Client> rude =
        IntStream.range(0, ExportLane.RUNNING_MAX).mapToObj(i -> source.ask(i * 10)).toList();
    assertThat(source.ask(100).end).isEqualTo(WireError.TOO_MANY_REQUESTS.status().getCode());
    source.clock.advanceNanos(ExportLane.STALLED_MAX.toNanos());
    source.crank.untilIdle();
    assertThat(rude).allMatch(client -> client.cutOff);
    assertThat(source.ask(100).end).isEqualTo(Status.Code.OK);
  }

  @Test
  void aStateThatIsReplacedDoesNotWaitForAClient() throws IOException {
    ExportedStore.Client slow = source.ask(0);
    source.kv.closeScans();
    source.store.close();
    assertThat(slow.readAll()).isEmpty();
    assertThat(slow.end).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void anExportRestsOnlyWhileEntriesAreApplied() {
    AtomicLong applied = new AtomicLong();
    Pacer pacer = new Pacer(applied::get, 0);
    applied.incrementAndGet();
    pacer.recordWork(0, Pacer.TURN_NANOS);
    assertThat(pacer.isPaused(Pacer.TURN_NANOS)).isTrue();
    assertThat(pacer.isPaused(2 * Pacer.TURN_NANOS)).isFalse();
    pacer.recordWork(Pacer.BUSY_NANOS, 2 * Pacer.BUSY_NANOS);
    assertThat(pacer.isPaused(2 * Pacer.BUSY_NANOS)).isFalse();
  }
}
