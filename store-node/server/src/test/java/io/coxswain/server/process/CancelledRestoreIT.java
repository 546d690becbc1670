package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Poller;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.StoreProcess;
import io.grpc.ManagedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The operator cancels a restore by deleting its pod, which sends SIGTERM.
@Timeout(300)
class CancelledRestoreIT {
  @TempDir Path directory;

  @Test
  void oneWholeStageIsLeft() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      for (int i = 0; i < 10; i++) {
        member.put("key-" + i, "v".repeat(1 << 20));
      }
      ManagedChannel channel = member.connectCrowd();
      Path snapshot = SavedSnapshot.of(channel, directory.resolve("snapshot"));
      channel.shutdownNow();
      member.stop();
      assertThat(member.restore(snapshot, "--stage=first")).as(member::log).isZero();
      Path staged = member.data().resolve("staged");

      try (StoreProcess restore =
          new StoreProcess(
              "restore",
              directory.resolve("restore.log"),
              List.of(
                  "restore",
                  "--from=" + snapshot,
                  "--stage=second",
                  "--data-dir=" + member.data()))) {
        restore.start();
        new Poller(List.of(), Poller.DEFAULT_TIMEOUT, Duration.ofMillis(1))
            .until("the stage", () -> Files.exists(staged.resolve("second")));
        restore.stop();

        // On a busy machine, the restore can finish before the signal arrives.
        String left = Files.exists(staged.resolve("first")) ? "first" : "second";
        assertThat(staged.toFile().list()).as(restore::log).containsExactly(left);
        assertThat(staged.resolve(left).resolve("member/wal")).isDirectory();
      }
    }
  }
}
