package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.StoreProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An in-place restore as the operator runs it, with real processes.
@Timeout(300)
class StagedRestoreIT {
  @TempDir Path directory;

  @Test
  void aBackupIsStagedThroughTheAgentWhileTheMemberServes() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      long revision = member.put("key", "before");
      try (HelperProcess<AgentReport> agent =
              new HelperProcess<>(
                  directory.resolve("agent"),
                  AgentReport.getDefaultInstance(),
                  List.of(
                      "backup",
                      "run",
                      "--endpoints=" + member.clientUrl(),
                      "--storage=" + directory.resolve("storage"),
                      "--scratch=" + directory));
          StoreProcess restore =
              new StoreProcess(
                  "restore",
                  directory.resolve("restore.log"),
                  List.of(
                      "backup",
                      "restore",
                      "--storage=/claims/not-mounted",
                      "--agent=" + agent.url(),
                      "--scratch=" + directory,
                      "--revision=" + revision,
                      "--",
                      "--stage=one",
                      "--data-dir=" + member.data(),
                      "--name=a",
                      "--initial-cluster=" + cluster.listOf(List.of("a")),
                      "--initial-cluster-token=one"))) {
        agent.await(report -> report.getBackupsCount() > 0);
        member.put("key", "after");
        restore.setVariable("COXSWAIN_REQUEST_TOKEN", "secret");
        restore.start();
        assertThat(restore.awaitExit()).as(restore.log()).isZero();
      }
      assertThat(member.pairs("key", "kez")).containsEntry("key", "after");

      member.stop();
      member.start("--take-staged=one");
      member.reconnect();
      member.awaitLeader();
      assertThat(member.pairs("key", "kez")).containsEntry("key", "before");
    }
  }
}
