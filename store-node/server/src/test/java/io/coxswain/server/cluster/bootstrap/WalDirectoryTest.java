package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.storage.wal.LogIdentity;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Which two directories are taken for those of one member.
class WalDirectoryTest {
  private final SeededRandomness random = new SeededRandomness(1);
  private final SimulatedDisk data = new SimulatedDisk(random);
  private final SimulatedDisk log = new SimulatedDisk(random);

  @Test
  void aLogAndItsDataOutliveALossOfPower() throws IOException {
    found(data, log);
    data.crash();
    log.crash();
    assertThat(WriteAheadLog.readIdentity(pair(data, log), DataLayout.WAL).memberId()).isOne();
    assertThat(data.exists(DataLayout.WAL)).isFalse();
  }

  @Test
  void aDiskThatIsNotMountedIsMissed() throws IOException {
    found(data, log);
    refused(data, new SimulatedDisk(random), "its last location was /fast");
    refused(new SimulatedDisk(random), log, "belongs to another data directory");
    assertThat(pair(data, log).exists(DataLayout.WAL)).isTrue();
  }

  @Test
  void theLogOfAMemberThatWasEmptiedIsNotTakenUp() throws IOException {
    found(data, log);
    data.delete(DataLayout.MEMBER);
    refused(data, log, "empty --wal-dir too");
  }

  @Test
  void theLogOfAnotherMemberIsRefused() throws IOException {
    SimulatedDisk others = new SimulatedDisk(random);
    found(data, log);
    found(new SimulatedDisk(random), others);
    refused(data, others, "belongs to another data directory");
  }

  @Test
  void noSecondLogIsBegunBesideOneOfOursOrOfEtcd() throws IOException {
    log.create("0000000000000000-0000000000000000.wal").close();
    refused(data, log, "in etcd's layout");
    data.createDirectories(DataLayout.WAL);
    refused(data, new SimulatedDisk(random), "already contains a WAL");
  }

  @Test
  void theDiskWithLessRoomDecides() throws IOException {
    Disk both = pair(data, log);
    log.trouble().limitFreeBytes(1 << 20);
    assertThat(both.freeBytes()).isEqualTo(log.freeBytes()).isLessThan(data.freeBytes());
    assertThat(both.capacityBytes()).isEqualTo(log.capacityBytes());
  }

  private void found(Disk ofData, Disk ofLog) throws IOException {
    Disk both = pair(ofData, ofLog);
    WriteAheadLog.create(both, DataLayout.WAL, new LogIdentity(1, 2)).close();
    var _ = new StateDirectory(both).recoverCurrent(0);
  }

  private Disk pair(Disk ofData, Disk ofLog) throws IOException {
    return WalDirectory.pairWithDataDir(ofData, ofLog, "/fast", random);
  }

  private void refused(Disk ofData, Disk ofLog, String why) {
    assertThatThrownBy(() -> pair(ofData, ofLog)).hasMessageContainingAll(why, "WAL_DIR_MISMATCH");
  }
}
