package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.peer.AppliedProgress;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevertGuardTest {
  private static final long THIS_BOOT = 2;
  private static final long REMOVED = 9;

  private final SimulatedDisk disk = new SimulatedDisk(new SeededRandomness(1));
  private final RevertMarker marker = new RevertMarker(disk);
  private final List<StoreFault> faults = new ArrayList<>();
  private final RevertGuard guard = new RevertGuard(THIS_BOOT, marker, faults::add);

  RevertGuardTest() throws IOException {
    disk.createDirectories(DataLayout.MEMBER);
    disk.syncDirectory("");
  }

  /// The WAL ended at 100 at the start, and the member has applied 150 since.
  @ParameterizedTest
  @CsvSource({
    "5, 1, 100, false, the last process had applied its whole WAL",
    "5, 1, 101, true, catching up does not hide it",
    "5, 2, 150, false, this process has reported it",
    "5, 2, 151, true, the VM was resumed with its memory",
    "9, 1, 101, false, a quorum recovery has removed that peer"
  })
  void comparesWhatAPeerRemembers(long peer, long boot, long index, boolean reverted, String why) {
    open();
    guard.checkPeerReport(
        peer, AppliedProgress.newBuilder().setBootId(boot).setIndex(index).build());
    assertThat(faults).as(why).hasSize(reverted ? 1 : 0);
  }

  @Test
  void aResponseBeforeTheWalIsReadCountsAndOutlivesAPowerCut() {
    guard.checkPeerReport(5, AppliedProgress.newBuilder().setBootId(1).setIndex(101).build());
    assertThat(faults).isEmpty();

    open();
    disk.crash();

    assertThatThrownBy(marker::requireAbsent)
        .hasMessage(faults.getFirst().getMessage())
        .hasMessageContainingAll(
            "member 5 remembers that it had Raft log entry 101", "[DATA_REVERTED]");
  }

  private void open() {
    guard.startChecking(new RevertGuard.Start(100, Set.of(REMOVED)), () -> 150);
  }
}
