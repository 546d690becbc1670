package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.backup.AgentReport;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.StoreProcess;
import io.coxswain.server.base.version.FeatureLevel;
import java.nio.file.Path;
import java.time.Instant;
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
      member.await(
          "the highest feature level",
          () ->
              member
                      .admin()
                      .describe(DescribeRequest.getDefaultInstance())
                      .getIdentity()
                      .getClusterFeatureLevel()
                  == FeatureLevel.HIGHEST.number());
      limitKeys(member, "in-snapshot", "k", 5);
      // The next put follows the snapshot, so the restore has to replay the log.
      long revision = member.put("key", "in the snapshot") + 1;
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
        limitKeys(member, "in-log", "ke", 1);
        member.put("key", "before");
        member.put("key", "after");
        limitKeys(member, "in-log", "ke", 100);
        long written = Instant.now().getEpochSecond();
        agent.await(report -> report.getRestorableUntil().getSeconds() > written);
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
      assertThat(
              member.admin().listTenants(ListTenantsRequest.getDefaultInstance()).getTenantsList())
          .map(each -> each.getTenant().getName() + " " + each.getKeys().getUsed())
          .containsExactly("in-log 1", "in-snapshot 1");
      assertThatThrownBy(() -> member.put("key2", "")).hasMessageContaining("space exceeded");
    }
  }

  private static void limitKeys(MemberProcess member, String tenant, String prefix, long keys) {
    PutTenantRequest.Builder request = PutTenantRequest.newBuilder();
    request
        .getTenantBuilder()
        .setName(tenant)
        .addPrefixes(ByteString.copyFromUtf8(prefix))
        .getLimitsBuilder()
        .setKeys(keys);
    var _ = member.admin().putTenant(request.build());
  }
}
