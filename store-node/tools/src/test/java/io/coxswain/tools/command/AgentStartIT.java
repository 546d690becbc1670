package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.harness.ProcessCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class AgentStartIT {
  @TempDir Path directory;

  @Test
  void anAgentWithoutAClusterIdWaitsForAMember() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of());
        HelperProcess<AgentReport> agent =
            new HelperProcess<>(
                directory.resolve("agent"),
                AgentReport.getDefaultInstance(),
                List.of(
                    "backup",
                    "run",
                    "--endpoints=" + cluster.member("a").clientUrl(),
                    "--storage=" + directory.resolve("storage"),
                    "--scratch=" + directory))) {
      agent.await(_ -> agent.log().contains("for a member to respond"));
      cluster.start();
      assertThat(agent.await(report -> report.getBackupsCount() > 0).getBackupsList()).isNotEmpty();
    }
  }
}
