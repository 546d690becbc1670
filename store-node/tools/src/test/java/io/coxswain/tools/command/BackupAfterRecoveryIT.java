package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `--force-new-cluster` keeps the cluster ID. The survivor here has every archived entry, so only its incarnation ID shows the recovery.
@Timeout(600)
class BackupAfterRecoveryIT {
  @TempDir Path directory;

  @Test
  void theAgentStartsASecondArchiveAndBothRestore() throws Exception {
    String storage = "--storage=" + directory.resolve("backups");
    String scratch = "--scratch=" + directory;
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b"), List.of())) {
      MemberProcess survivor = cluster.member("a");
      cluster.start();
      survivor.await("feature level 3", () -> survivor.content().featureLevel() >= 3);
      long clusterId = survivor.status().getHeader().getClusterId();
      List<String> run =
          List.of("backup", "run", storage, scratch, "--endpoints=" + survivor.clientUrl());
      try (HelperProcess<AgentReport> agent =
          new HelperProcess<>(directory, AgentReport.getDefaultInstance(), run)) {
        agent.await(report -> report.getBackupsCount() > 0);
        writeAndArchive(survivor, "1", agent);

        cluster.member("b").kill();
        survivor.stop();
        survivor.start("--force-new-cluster");

        agent.await(report ->
            report.getLocation().contains("%x.2".formatted(clusterId))
                && report.getBackupsCount() > 0);
        writeAndArchive(survivor, "2", agent);
      }
      for (String history : List.of("1", "2")) {
        Path file = directory.resolve(history + ".db");
        new CommandRunner(directory)
            .run(
                List.of(
                    "backup",
                    "export",
                    storage,
                    scratch,
                    "--cluster-id=%x.%s".formatted(clusterId, history),
                    "--out=" + file))
            .succeedsWith("revision");
        assertThat(restore(file)).containsEntry("history", history);
      }
    }
  }

  private static void writeAndArchive(
      MemberProcess member, String history, HelperProcess<AgentReport> agent)
      throws InterruptedException {
    member.await("a write", () -> member.put("history", history) > 0);
    long written = Instant.now().getEpochSecond();
    agent.await(report -> report.getRestorableUntil().getSeconds() > written);
  }

  private Map<String, String> restore(Path file) throws Exception {
    Path home = Files.createTempDirectory(directory, "restored");
    try (ProcessCluster restored = new ProcessCluster(home, List.of("a"), List.of())) {
      assertThat(restored.member("a").restore(file)).isZero();
      restored.start();
      return restored.member("a").pairs("a", "z");
    }
  }
}
