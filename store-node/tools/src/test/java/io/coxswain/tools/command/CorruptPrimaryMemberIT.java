package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.client.Connection;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.storage.rocks.SilentCorruption;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A standby whose only endpoint of the primary is a member with wrong data, as a load balancer can choose it.
@Timeout(600)
class CorruptPrimaryMemberIT {
  /// Enough for several flushes, so that the first value is in the state store's files.
  private static final int WRITES = 120;

  @TempDir Path directory;

  @Test
  void theMajorityDecidesAndASwitchoverWaitsForIt() throws Exception {
    try (ProcessCluster east =
            new ProcessCluster(directory, List.of("a", "b", "c"), List.of("--snapshot-count=10"));
        ProcessCluster westSite =
            new ProcessCluster(directory.resolve("west"), List.of("west"), List.of())) {
      MemberProcess corrupt = east.member("a");
      MemberProcess intact = east.member("b");
      MemberProcess third = east.member("c");
      MemberProcess west = westSite.member("west");
      east.start();
      intact.await("feature level 2", () -> intact.content().featureLevel() >= 2);
      for (int i = 0; i < WRITES; i++) {
        intact.put("key-" + i, "value");
      }
      long seeded = east.settle();
      seed(west, intact);
      corrupt.stop();
      SilentCorruption.changeFirstValue(corrupt.data());
      corrupt.start();
      corrupt.await("to serve", () -> corrupt.readIndex() == seeded);
      assertThat(corrupt.hash(seeded).getHash()).isNotEqualTo(intact.hash(seeded).getHash());

      third.stop();
      corrupt.await("a write", () -> corrupt.put("while", "down") > 0);
      promote(west, corrupt).failsWith("no majority of the primary's voters");
      long last = intact.put("still", "primary");

      third.start();
      third.await("to catch up", () -> third.readIndex() >= last);
      promote(west, corrupt).succeedsWith("This cluster is the primary.");
      assertThat(west.hash(last).getHash()).isEqualTo(intact.hash(last).getHash());
    }
  }

  private void seed(MemberProcess standby, MemberProcess primary) throws Exception {
    Path snapshot = directory.resolve("snapshot.db");
    try (OutputStream file = Files.newOutputStream(snapshot)) {
      Connection.saveSnapshot(primary.maintenance().getChannel(), file);
    }
    assertThat(standby.restore(snapshot, "--standby")).as(standby.log()).isZero();
    standby.start();
    standby.await("feature level 2", () -> standby.content().featureLevel() >= 2);
  }

  private CommandRunner.Run promote(MemberProcess local, MemberProcess remote) throws Exception {
    return new CommandRunner(directory)
        .run(
            List.of(
                "standby",
                "promote",
                "--endpoints=" + local.clientUrl(),
                "--remote-endpoints=" + remote.clientUrl()));
  }
}
