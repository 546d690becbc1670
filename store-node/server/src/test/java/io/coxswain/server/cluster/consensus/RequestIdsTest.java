package io.coxswain.server.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

public class RequestIdsTest {
  @Test
  public void noIdRepeatsAfterAPowerLoss() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new SeededRandomness(1));
    disk.createDirectories(DataLayout.MEMBER);
    disk.syncDirectory("");
    List<Long> issued = new ArrayList<>();

    for (int start = 0; start < 3; start++) {
      RequestIds ids = new RequestIds(BootCounter.next(disk));
      issued.addAll(List.of(ids.next(), ids.next()));
      disk.crash();
    }

    assertThat(issued).doesNotHaveDuplicates();
  }
}
