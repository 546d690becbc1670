package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.sim.PowerCut;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdDirectoryTest {
  private static final String SEGMENT = "0000000000000000-0000000000000000.wal";
  private static final String KEPT = "replaced/etcd-1/";

  /// A data directory of etcd, with empty files.
  private static final class Host implements EtcdDirectory.Converter {
    final SimulatedDisk data;
    final Optional<Disk> walDir;
    final SimulatedDisk walDisk;
    final String segment;
    boolean etcdRan;

    Host(boolean withWalDir, int seed) throws IOException {
      data = new SimulatedDisk(new SeededRandomness(seed));
      walDisk = withWalDir ? new SimulatedDisk(new SeededRandomness(seed)) : data;
      walDir = withWalDir ? Optional.of(walDisk) : Optional.empty();
      segment = withWalDir ? SEGMENT : DataLayout.WAL + "/" + SEGMENT;
      createDurably(data, DataLayout.ETCD_DATABASE);
      createDurably(walDisk, segment);
    }

    void start() throws IOException {
      EtcdDirectory directory = new EtcdDirectory(data, walDir);
      directory.resumeSwap();
      if (directory.lastSegment().isPresent()) {
        var _ = directory.convertAndReplace(this);
      }
    }

    @Override
    public void convert(String directory) throws IOException {
      createDurably(data, directory + "/" + DataLayout.STATE + "/ours");
      createDurably(walDisk, (walDir.isPresent() ? "wal" : directory + "/member/wal") + "/ours");
      data.delete(directory + "/" + DataLayout.RESTORING);
      data.syncDirectory(directory);
    }

    @Override
    public void requireUnchanged() throws IOException {
      assertThat(data.exists(DataLayout.ETCD_FENCE)).isTrue();
      if (etcdRan) {
        throw new IOException("etcd ran");
      }
    }

    boolean isEtcds() {
      return data.exists(DataLayout.ETCD_DATABASE) && walDisk.exists(segment);
    }

    boolean keepsEtcdOut() {
      return data.exists(DataLayout.ETCD_FENCE)
          || (data.exists(DataLayout.CONVERTED) && data.exists(DataLayout.ETCD_SNAP));
    }

    boolean startsUntilPowerCut(SimulatedDisk disk, int changes) throws IOException {
      disk.trouble().cutPowerAfter(changes);
      try {
        start();
        return false;
      } catch (PowerCut _) {
        return true;
      } finally {
        data.crash();
        walDisk.crash();
      }
    }
  }

  private static void createDurably(Disk disk, String path) throws IOException {
    String parent = "";
    for (String name : path.split("/", -1)) {
      String child = parent.isEmpty() ? name : parent + "/" + name;
      if (!child.equals(path)) {
        disk.createDirectories(child);
      } else if (!disk.exists(path)) {
        disk.create(path).close();
      }
      disk.syncDirectory(parent);
      parent = child;
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void afterAPowerCutEtcdHasItsFilesOrCannotStart(boolean withWalDir, boolean cutInWalDir)
      throws IOException {
    int cuts = 0;
    for (boolean cut = true; cut; cuts++) {
      for (int seed = 0; seed < 8; seed++) {
        Host host = new Host(withWalDir, seed);
        cut = host.startsUntilPowerCut(cutInWalDir ? host.walDisk : host.data, cuts);
        assertThat(host.isEtcds() || host.keepsEtcdOut()).as("cut %d", cuts).isTrue();

        host.start();
        assertThat(List.of("member/state/ours", DataLayout.CONVERTED, DataLayout.ETCD_SNAP))
            .as("cut %d", cuts)
            .allMatch(host.data::exists);
        assertThat(host.walDisk.exists(withWalDir ? "wal/ours" : "member/wal/ours")).isTrue();
        assertThat(host.data.exists(KEPT + DataLayout.ETCD_DATABASE)).isTrue();
        assertThat(host.walDisk.exists(KEPT + host.segment)).isTrue();
        assertThat(host.data.exists(DataLayout.ETCD_FENCE)).isFalse();
      }
    }
    assertThat(cuts).isGreaterThan(cutInWalDir ? 5 : 15);
  }

  @Test
  void aFailedConversionLetsEtcdStart() throws IOException {
    Host host = new Host(false, 1);
    host.etcdRan = true;

    assertThatThrownBy(host::start).hasMessage("etcd ran");
    assertThat(host.isEtcds()).isTrue();
    assertThat(host.data.list("")).containsExactly("member");
  }

  /// Somebody has deleted the fence of an interrupted swap, and run etcd again.
  @Test
  void aStageIsNotTakenOnceEtcdWasLetIn() throws IOException {
    Host host = new Host(false, 1);
    createDurably(host.data, "staged/etcd-1/member/stale");
    host.data.createDirectories("replaced/etcd-1");

    host.start();

    assertThat(host.data.exists("member/stale")).isFalse();
    assertThat(host.data.exists("replaced/etcd-2/" + DataLayout.ETCD_DATABASE)).isTrue();
  }
}
