package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.disk.SplitDisk;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.sim.PowerCut;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.storage.wal.LogIdentity;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalOwnerTest {
  private final SeededRandomness random = new SeededRandomness(1);

  /// A data directory and a WAL as an older release leaves them.
  private final class Member {
    final SimulatedDisk data = new SimulatedDisk(random.split());
    final SimulatedDisk wal = new SimulatedDisk(random.split());
    final Disk both = new SplitDisk(data, wal);

    Member(long id) throws IOException {
      WriteAheadLog.create(both, DataLayout.WAL, new LogIdentity(id, 7)).close();
      var _ = new StateDirectory(both).recoverCurrent(0);
    }

    void start() throws IOException {
      new WalOwner(both).requireOwnWal();
      new WalOwner(both).writeOwnerFiles(random);
    }

    void assertRefuses(Disk otherWal) {
      assertThatThrownBy(new WalOwner(new SplitDisk(data, otherWal))::requireOwnWal)
          .hasMessageEndingWith("[WAL_DIR_MISMATCH]");
    }
  }

  /// Equal IDs stand for etcd's WAL, and for a second cluster with the same flags.
  @ParameterizedTest
  @CsvSource({
    "1, true, true",
    "1, true, false",
    "1, false, true",
    "2, true, true",
    "2, true, false",
    "2, false, true"
  })
  void anotherWalIsRefusedIfEitherSideIsMarked(long otherId, boolean marked, boolean otherMarked)
      throws IOException {
    Member member = new Member(1);
    Member other = new Member(otherId);
    if (marked) {
      member.start();
    }
    if (otherMarked) {
      other.start();
    }

    member.assertRefuses(other.wal);
    assertThatCode(member::start).doesNotThrowAnyException();
  }

  @Test
  void anEmptyMountPointIsNoDamage() throws IOException {
    SimulatedDisk unmounted = new SimulatedDisk(random);
    unmounted.createDirectories("wal");

    new Member(1).assertRefuses(unmounted);
  }

  @Test
  void theWalOfAQuorumRecoveryIsAdoptedAndTheOldOneRefused() throws IOException {
    Member member = new Member(1);
    member.start();
    member.both.rename(DataLayout.WAL, DataLayout.WAL_BEFORE_RECOVERY);
    WriteAheadLog.create(member.both, DataLayout.WAL, new LogIdentity(1, 8)).close();

    member.start();

    member.both.delete(DataLayout.WAL);
    member.both.rename(DataLayout.WAL_BEFORE_RECOVERY, DataLayout.WAL);
    member.assertRefuses(member.wal);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void markingSurvivesAPowerCutAtEveryStep(boolean cutInWal) throws IOException {
    int changes = 0;
    for (boolean cut = true; cut; changes++) {
      for (int attempt = 0; attempt < 4; attempt++) {
        Member member = new Member(1);
        (cutInWal ? member.wal : member.data).trouble().cutPowerAfter(changes);
        try {
          member.start();
          cut = false;
        } catch (PowerCut _) {
          cut = true;
        }
        member.data.crash();
        member.wal.crash();

        member.start();
        member.assertRefuses(new Member(1).wal);
      }
    }
    assertThat(changes).isGreaterThan(5);
  }
}
