package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class SmokeTestIT {
  @Test
  void leavesNoKeyAndFailsIfTheClusterRejectsWrites(@TempDir Path directory) throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      CommandRunner commands = new CommandRunner(directory);
      List<String> smokeTest = List.of("smoke-test", "--endpoints=" + member.clientUrl());
      long before = member.put("other", "value");

      commands.run(smokeTest).succeedsWith("wrote, read and deleted");
      assertThat(member.status().getHeader().getRevision()).isGreaterThanOrEqualTo(before + 2);
      assertThat(member.pairs("a", "z")).containsOnlyKeys("other");

      var _ =
          member
              .maintenance()
              .alarm(
                  AlarmRequest.newBuilder()
                      .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                      .setAlarm(AlarmType.NOSPACE)
                      .setMemberID(member.status().getHeader().getMemberId())
                      .build());
      commands.run(smokeTest).failsWith("space exceeded");
    }
  }
}
