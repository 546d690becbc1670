package io.coxswain.server.storage.mvcc;

import io.coxswain.server.sim.Seeds;
import io.coxswain.server.storage.rocks.MemoryBudget;
import io.coxswain.server.storage.rocks.RocksStateStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The long form of [MvccHistoryTest].
class MvccHistoryIT {
  static LongStream seeds() {
    return LongStream.rangeClosed(MvccHistoryTest.SEEDS + 1, Seeds.EXHAUSTIVE ? 40 : 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onTheModel(long seed) throws IOException {
    new MvccHistoryTest().onTheModel(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1001, 1002, 1003})
  void onRocksDb(long seed, @TempDir Path root) throws IOException {
    try (RocksStateStores stores = new RocksStateStores(root, MemoryBudget.DEFAULT)) {
      KvMember member = new KvMember(stores, "state");
      MvccHistoryTest.live(member, seed, 250, () -> closeUnchecked(member));
      member.close();
    }
  }

  private static void closeUnchecked(KvMember member) {
    try {
      member.close();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
