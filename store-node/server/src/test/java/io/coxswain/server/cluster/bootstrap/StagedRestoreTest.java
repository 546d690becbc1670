package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StagedRestoreTest {
  private final SimulatedDisk disk = new SimulatedDisk(new SeededRandomness(1));

  @Test
  void anEarlierRestoreCanStillBeTakenAfterALaterOneIsCancelled() throws IOException {
    stage("first");
    StagedRestore.prepare(disk, "second");
    StagedRestore.discard(disk, "second");

    assertThat(disk.list("staged")).containsExactly("first");
    StagedRestore.swapIn(disk, "first");
    assertThat(disk.list("member")).containsExactly("first");
  }

  @Test
  void unfinishedRestoresGoAtOnceAndFinishedOnesAfterASuccess() throws IOException {
    stage("first");
    StagedRestore.prepare(disk, "killed");
    stage("second");
    assertThat(disk.list("staged")).containsExactly("first", "second");

    StagedRestore.discardOthers(disk, "second");
    assertThat(disk.list("staged")).containsExactly("second");
  }

  private void stage(String name) throws IOException {
    StagedRestore.prepare(disk, name);
    disk.createDirectories("staged/%s/member/%s".formatted(name, name));
    disk.delete("staged/%s/restoring".formatted(name));
  }
}
