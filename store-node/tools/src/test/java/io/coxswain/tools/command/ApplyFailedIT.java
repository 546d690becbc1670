package io.coxswain.tools.command;

import static io.coxswain.tools.command.CommandRunner.contents;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Poller;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.raft.Entry;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.server.storage.wal.PoisonEntry;
import io.coxswain.tools.command.CommandRunner.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The data comes out of members that cannot start, as `docs/runbooks/apply-failed.md` describes it for hosts.
@Timeout(300)
class ApplyFailedIT {
  private static final int FLUSH_ENTRIES = 30;
  private static final String FLUSH_OFTEN = "--snapshot-count=" + FLUSH_ENTRIES;
  private static final String DEBUG = "--log-level=debug";

  @TempDir Path directory;

  @Test
  void aClusterComesBackWithEveryAcknowledgedWrite() throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(directory, List.of("a", "b", "c"), List.of(FLUSH_OFTEN, DEBUG))) {
      cluster.start();
      MemberProcess first = cluster.member("a");
      putAndFlush(cluster, "flushed");
      var _ = first.lease().leaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(900).build());
      long revision = first.put("only in the WAL", "2");
      int hash = first.hash(revision).getHash();
      export(first).failsWith("[DATA_DIR_IN_USE]");
      var _ = cluster.settle();
      cluster.members().forEach(MemberProcess::kill);

      Entry poison =
          PoisonEntry.append(cluster.members().stream().map(MemberProcess::data).toList());
      String error =
          "Raft log entry %d of term %d (txn) cannot be applied"
              .formatted(poison.index(), poison.term());
      for (MemberProcess member : cluster.members()) {
        member.start();
      }
      new Poller(List.of())
          .until(
              "a member to exit",
              () -> !cluster.members().stream().allMatch(MemberProcess::isRunning));
      MemberProcess failed = cluster.memberThat(member -> !member.isRunning());
      assertThat(failed.awaitExit()).isEqualTo(1);
      assertThat(failed.log()).contains(error, "[APPLY_FAILED]", "sort order was not checked");
      cluster.members().forEach(MemberProcess::kill);

      Map<Path, String> before = contents(failed.data());
      String index = "--before-index=" + poison.index();
      export(failed).failsWith(error);
      export(failed, "--before-index=999999").failsWith("lacks writes before entry 999999");
      export(failed, "--before-index=" + (poison.index() + 1), "--term=999")
          .failsWith("of term 999");
      export(failed, index, "--term=" + poison.term()).succeedsWith("at revision " + revision);
      export(failed, index).failsWith("already exists");
      assertThat(contents(failed.data())).isEqualTo(before);

      for (MemberProcess member : cluster.members()) {
        member.wipe();
        assertThat(member.restore(snapshot(), "--bump-revision=0")).as(member.log()).isZero();
      }
      cluster.start();
      first.reconnect();
      assertThat(first.pairs("a", "z")).containsOnlyKeys("flushed", "only in the WAL");
      assertThat(first.hash(revision).getHash()).isEqualTo(hash);
      assertThat(first.lease().leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList())
          .singleElement()
          .matches(lease -> lease.getID() == 7);
      assertThat(first.put("after", "3")).isEqualTo(revision + 1);
    }
  }

  @Test
  void theDataBeforeAnUnreadableEntryIsExported() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      long revision = member.put("key", "value");
      member.kill();
      long index = PoisonEntry.appendUnreadable(List.of(member.data())).index();
      member.start();
      assertThat(member.awaitExit()).isOne();
      assertThat(member.log())
          .contains("entry " + index + " cannot", "export the data", "[ENTRY_UNREADABLE]");

      export(member, "--before-index=" + index).succeedsWith("at revision " + revision);
      member.wipe();
      assertThat(member.restore(snapshot())).as(member.log()).isZero();
      cluster.start();
      assertThat(member.pairs("a", "z")).isEqualTo(Map.of("key", "value"));
      assertThat(member.put("after", "1")).isEqualTo(revision + ToolSupport.DEFAULT_BUMP + 1);
    }
  }

  @Test
  void aMemberWithItsOwnWalDirectoryIsRebuilt() throws Exception {
    String wal = "--wal-dir=" + directory.resolve("wal");
    try (ProcessCluster old =
            new ProcessCluster(
                directory.resolve("old"), List.of("a"), List.of(wal, FLUSH_OFTEN, DEBUG));
        ProcessCluster next =
            new ProcessCluster(directory.resolve("next"), List.of("a"), List.of())) {
      old.start();
      MemberProcess member = old.member("a");
      putAndFlush(old, "key");
      member.stop();

      export(member).failsWith("pass the same directory");
      export(member, wal, "--before-index=1").failsWith("already includes entry");
      run(List.of("export", "--data-dir=" + directory, "--out=" + snapshot()))
          .failsWith("check --data-dir");
      run(List.of(
              "rebuild",
              "--data-dir=" + member.data(),
              wal,
              "--scratch=" + directory,
              "--",
              "--data-dir=" + next.member("a").data(),
              "--name=a",
              "--initial-cluster=" + next.listOf(List.of("a"))))
          .succeedsWith("keys 1");

      next.start();
      assertThat(next.member("a").pairs("key", "kez")).containsEntry("key", "value");
    }
  }

  private static void putAndFlush(ProcessCluster cluster, String key) throws InterruptedException {
    for (int put = 0; put < FLUSH_ENTRIES; put++) {
      cluster.member("a").put(key, "value");
    }
    for (MemberProcess member : cluster.members()) {
      member.await("a flush", () -> member.log().contains("flushed the state store"));
    }
  }

  private Path snapshot() {
    return directory.resolve("snapshot.db");
  }

  private Run export(MemberProcess member, String... flags) throws Exception {
    return run(
        Stream.concat(
                Stream.of(
                    "export",
                    "--data-dir=" + member.data(),
                    "--out=" + snapshot(),
                    "--scratch=" + directory),
                Stream.of(flags))
            .toList());
  }

  private Run run(List<String> arguments) throws Exception {
    return new CommandRunner(directory).run(arguments);
  }
}
