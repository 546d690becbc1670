package io.coxswain.tools.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.RealEtcd;
import io.coxswain.server.sim.Seeds;
import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The backup simulation. The real etcd must start from the last export of each run.
class BackupSimulationIT {
  /// This many seeds must reach all rare paths.
  private static final int THOROUGH_SEEDS = 10;

  @Test
  void backupsEqualTheStateAtTheirRevision(@TempDir Path directory) {
    // Outside the simulation, so that excluding etcd skips this test instead of failing it.
    var _ = RealEtcd.program();
    Map<String, Integer> seen = new TreeMap<>();
    long[] seeds = Seeds.asked(Seeds.EXHAUSTIVE ? THOROUGH_SEEDS : 2).toArray();
    for (long seed : seeds) {
      try (Scratch scratch = Scratch.createIn(directory)) {
        RealEtcd.requireServed(new BackupWorld(seed, scratch, seen).run());
      } catch (IOException | RuntimeException | AssertionError failed) {
        throw new AssertionError("-Dcoxswain.seed=" + seed + ": " + failed, failed);
      }
    }
    System.out.println(seeds.length + " simulation runs: " + seen);
    if (seeds.length >= THOROUGH_SEEDS) {
      assertThat(seen).containsKeys("gap", "revision", "time", "verified");
    }
  }
}
