package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.version.FeatureLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class FeatureLevelIT {
  @TempDir Path directory;

  @Test
  void aNewClusterHasTheHighestLevelAndANewerDirectoryIsLeftAlone() throws Exception {
    int highest = FeatureLevel.HIGHEST.number();
    CommandRunner commands = new CommandRunner(directory);
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      member.put("key", "value");
      AtomicFile format =
          new AtomicFile(new FileDisk(member.data()), DataLayout.MEMBER, DataLayout.FORMAT_FILE);
      member.await("the raise", () -> levelOf(member) == highest);
      String endpoints = "--endpoints=" + member.clientUrl();
      commands
          .run(List.of("feature-level", endpoints))
          .succeedsWith(
              "supports level %d, the cluster is at level %d".formatted(highest, highest));
      commands
          .run(List.of("feature-level", "--raise", endpoints))
          .succeedsWith("at feature level " + highest);
      member.stop();
      commands.run(List.of("feature-level", endpoints)).failsWith(member.clientUrl());

      String written = format.readText();
      assertThat(written).isEqualTo(Integer.toString(FeatureLevel.HIGHEST.format()));
      format.replace(Integer.toString(FeatureLevel.HIGHEST.format() + 1));
      Map<Path, String> before = CommandRunner.contents(member.data());
      member.start();
      assertThat(member.awaitExit()).isEqualTo(1);
      assertThat(member.logTail(1)).contains("[FORMAT_TOO_NEW]");
      commands
          .run(
              List.of(
                  "export",
                  "--data-dir=" + member.data(),
                  "--out=" + directory.resolve("out"),
                  "--scratch=" + directory))
          .failsWith("[FORMAT_TOO_NEW]");
      assertThat(CommandRunner.contents(member.data())).isEqualTo(before);

      format.replace(written);
      cluster.start();
      member.reconnect();
      assertThat(member.pairs("key", "kez")).containsEntry("key", "value");
    }
  }

  private static int levelOf(MemberProcess member) {
    return member
        .admin()
        .describe(DescribeRequest.getDefaultInstance())
        .getIdentity()
        .getClusterFeatureLevel();
  }
}
