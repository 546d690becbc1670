package io.coxswain.server.statemachine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.WriteTxn;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The cache of recent revisions counts the previous values that a small change keeps in memory.
class RetainedValuesTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final ByteString LARGE = ByteString.copyFrom(new byte[100_000]);

  /// A change keeps the previous value if its request read it, or if the same batch wrote it.
  @ParameterizedTest
  @CsvSource({
    "false, false, false", "false, true, false", "false, false, true",
    "true, false, false", "true, true, false", "true, false, true"
  })
  void aPreviousValueIsCountedIfItIsKept(boolean delete, boolean prevKv, boolean sameBatch)
      throws IOException {
    SeededRandomness random = new SeededRandomness(1);
    try (StateStore store =
            ModelStateStore.on(new SimulatedDisk(random.split()), random).open("state");
        StateStore.Batch first = store.newBatch();
        StateStore.Batch second = store.newBatch()) {
      MvccStore kv = MvccStore.open(store);
      WriteTxn large = kv.begin(first);
      large.put(KEY, LARGE, 0, false);
      large.end();
      if (!sameBatch) {
        kv.seal(first);
        store.write(first);
        kv.publish();
      }

      WriteTxn small = kv.begin(sameBatch ? first : second);
      if (delete) {
        small.deleteRange(KEY, ByteString.EMPTY, prevKv);
      } else {
        small.put(KEY, ByteString.EMPTY, 0, prevKv);
      }

      long kept = prevKv || sameBatch ? LARGE.size() : 0;
      assertThat(new SharedRevision(new AppliedRevision(3, small.end())).bytes())
          .isBetween(kept, kept + 1000);
    }
  }
}
