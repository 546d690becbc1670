package io.coxswain.server.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.HardState;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.sim.FuzzTarget;
import io.coxswain.server.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// A log whose first segment holds any bytes: it is opened, and can be written and opened again, or refused with the way out.
public final class LogFileTarget implements FuzzTarget {
  static final String SEGMENT = LogFixture.DIRECTORY + "/0000000000000000-0000000000000000.wal";
  static final int SEGMENT_BYTES = 1 << 16;
  private static final int EXAMPLE_BYTES = 1024;

  @Override
  public List<byte[]> examples() throws IOException {
    SimulatedDisk disk = LogFixture.disk(1);
    try (WriteAheadLog log =
        WriteAheadLog.create(disk, LogFixture.DIRECTORY, LogFixture.IDENTITY)) {
      LogFixture.write(log, new HardState(1, 7, 0), LogFixture.entries(1, 1, 3, 20));
      LogFixture.write(log, new HardState(2, 0, 3), LogFixture.entries(2, 3, 3, 5));
    }
    return List.of(Arrays.copyOf(disk.content(SEGMENT), EXAMPLE_BYTES));
  }

  @Override
  public void take(byte[] input) throws IOException {
    SimulatedDisk disk = LogFixture.disk(1);
    disk.createDirectories(LogFixture.DIRECTORY);
    try (Disk.File file = disk.create(SEGMENT)) {
      file.write(0, ByteBuffer.wrap(input));
    }
    requireOpenOrRefused(disk);
  }

  static void requireOpenOrRefused(SimulatedDisk disk) throws IOException {
    long last;
    try {
      WriteAheadLog.Opened opened = WriteAheadLog.open(disk, LogFixture.DIRECTORY, SEGMENT_BYTES);
      try (WriteAheadLog log = opened.log()) {
        RecoveredLog found = opened.recovered();
        last = found.lastIndex() + 1;
        HardState state = found.hardState();
        long term = Math.max(1, state.term());
        LogFixture.write(
            log,
            new HardState(term, state.vote(), state.commit()),
            List.of(LogFixture.entry(term, last, "next")));
      }
    } catch (StoreFault refused) {
      assertThat(refused).hasMessageContaining("[LOG_");
      return;
    }
    assertThat(LogFixture.reopen(disk, SEGMENT_BYTES).lastIndex()).isEqualTo(last);
  }
}
