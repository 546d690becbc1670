package io.coxswain.tools.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.backup.Manifest;
import io.coxswain.api.backup.Problem;
import io.coxswain.api.schedule.Schedule;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Codec;
import io.coxswain.tools.archive.PointInTimeRestore;
import io.coxswain.tools.archive.RecoveryTarget;
import io.coxswain.tools.archive.Retention;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.archive.Times;
import io.coxswain.tools.storage.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An agent that is stepped by hand, on a directory.
class AgentTest {
  private final CountingCluster cluster = new CountingCluster();
  private final Path storage;
  private final Scratch scratch;
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Codec codec = Codec.PLAIN;
  private Retention retention = new Retention(3, Optional.empty());
  private Agent agent;

  AgentTest(@TempDir Path directory) throws IOException {
    storage = directory.resolve("storage");
    scratch = Scratch.createIn(directory);
    agent = start(false);
  }

  private Archive archive() {
    return archives().get("c0", 1);
  }

  private Archives archives() {
    return new Archives(new DirectoryStore(storage), codec, scratch);
  }

  private Agent start(boolean paused) throws IOException {
    return new Agent(
        new Agent.Parts(
            cluster, archives(), "c0", CountingCluster.REPLICAS, scratch.createChild(), () -> now),
        new Policy("", new Schedule("@hourly"), retention, true, paused));
  }

  /// Each with three writes and ten minutes; answers the pauses of the last.
  private List<Duration> rounds(int count) {
    List<Duration> pauses = List.of();
    for (int i = 0; i < count; i++) {
      cluster.index += 3;
      now = now.plusSeconds(600);
      pauses = agent.workerSteps().stream().map(Supplier::get).toList();
    }
    return pauses;
  }

  private PointInTimeRestore.Result recover(@Nullable Instant time) throws IOException {
    return new PointInTimeRestore(
            archive(),
            new RecoveryTarget(Optional.empty(), Optional.ofNullable(time), OptionalLong.empty()),
            _ -> {})
        .run(CountingCluster.REPLICAS, scratch, scratch.file("file"));
  }

  private List<String> names(String directory) throws IOException {
    return new DirectoryStore(storage).list(directory);
  }

  @Test
  void retentionByCountTakesOnlyItsOwnAndOnlyWhatNobodyNeeds() throws IOException {
    rounds(2);
    Path stranger = Files.writeString(storage.resolve("c0/snapshots/0-notes.txt"), "mine");
    rounds(35);
    assertThat(cluster.snapshots).isEqualTo(7);
    assertThat(archive().backups())
        .hasSize(3)
        .allSatisfy(
            backup -> assertThat(archive().lastRestorableIndex(backup)).isEqualTo(cluster.index));
    assertThat(names("c0/log/")).hasSize(13);
    assertThat(names("")).containsExactly("c0/");
    assertThat(stranger).exists();
  }

  @Test
  void retentionByAgeKeepsItsWholeWindowAndAlwaysTheNewest() throws IOException {
    retention = new Retention(100, Optional.of(Duration.ofHours(2)));
    agent = start(false);
    rounds(39);
    assertThat(recover(now.minusSeconds(7200)).revision()).isEqualTo(cluster.index - 36);
    assertThatThrownBy(() -> recover(now.minusSeconds(3 * 3600)))
        .hasMessageContaining("the oldest is 20260101T040000");
    assertThat(retention.backupsToKeep(archive().backups(), now.plus(Duration.ofDays(999))))
        .containsExactly(archive().backups().getLast());
  }

  /// Each gap takes ten seconds and is closed by a snapshot.
  private void gaps(int count) {
    for (int i = 0; i < count; i++) {
      cluster.index += 10;
      cluster.released = cluster.index;
      now = now.plusSeconds(10);
      for (Supplier<Duration> step : agent.workerSteps()) {
        var _ = step.get();
      }
    }
  }

  @Test
  void gapSnapshotsCountApartAndDisplaceNoOtherBackup() throws IOException {
    rounds(7);
    agent.requestBackup("before-upgrade");
    rounds(2);
    List<Manifest> before = archive().backups();
    Instant beforeGaps = now;
    long revision = cluster.index;
    rounds(1);

    gaps(10);
    agent = start(false);
    gaps(10);

    assertThat(cluster.snapshots).isEqualTo(3 + 20);
    List<Manifest> after = archive().backups();
    assertThat(after).hasSize(6).startsWith(before.toArray(Manifest[]::new));
    assertThat(after.subList(3, 6))
        .allMatch(Manifest::getClosesGap)
        .extracting(Manifest::getIndex)
        .containsExactly(cluster.index - 20, cluster.index - 10, cluster.index);
    assertThat(names("c0/snapshots/")).hasSize(2 * 6);
    assertThat(agent.report().getBackupsList())
        .isEqualTo(after.stream().map(one -> one.toBuilder().clearPreceding().build()).toList());
    assertThat(recover(beforeGaps).revision()).isEqualTo(revision);
    assertThat(recover(null).revision()).isEqualTo(cluster.index);
  }

  @Test
  void gapSnapshotsExpireWithTheScheduledOneBeforeThem() throws IOException {
    rounds(2);
    gaps(2);
    rounds(10);
    assertThat(archive().backups())
        .extracting(Manifest::getClosesGap)
        .containsExactly(false, true, true, false, false);
    rounds(6);
    assertThat(archive().backups()).hasSize(3).noneMatch(Manifest::getClosesGap);
  }

  /// Otherwise a cluster that always has gaps would have no backup that expires the old ones.
  @Test
  void aSnapshotThatIsDueAnywayIsNoGapSnapshot() throws IOException {
    rounds(2);
    now = now.plus(Duration.ofHours(1));
    gaps(1);
    agent.requestBackup("one");
    gaps(1);
    assertThat(archive().backups()).hasSize(3).noneMatch(Manifest::getClosesGap);
  }

  /// Earlier releases write no `closesGap`, and read manifests as this one does: without the fields that they do not know.
  @Test
  void manifestsOfOtherReleasesAreRead() throws IOException {
    rounds(2);
    Manifest written = archive().backups().getFirst();
    Path file = storage.resolve("c0/snapshots/" + written.getId() + ".json");
    assertThat(file).content().doesNotContain("closesGap");
    Files.writeString(file, Files.readString(file).replaceFirst("\\{", "{\"later\": true,"));
    assertThat(archive().backups()).containsExactly(written);
  }

  @Test
  void aStoreThatTakesNothingCostsTheMembersOneSnapshotAndNoChange() throws IOException {
    rounds(2);
    Instant stored = now;
    List<Path> blocked =
        List.of(storage.resolve("c0/log/.unfinished"), storage.resolve("c0/snapshots/.unfinished"));
    for (Path path : blocked) {
      Files.delete(path);
      Files.createFile(path);
    }
    assertThat(rounds(1).get(1)).isLessThan(rounds(1).get(1));
    rounds(20);
    cluster.released = cluster.index;
    assertThat(cluster.snapshots).isEqualTo(2);
    assertThat(agent.report().getProblems(0).getKind()).isEqualTo(Problem.Kind.STORAGE);
    assertThat(agent.report().getRestorableUntil()).isEqualTo(Times.toTimestamp(stored));

    for (Path path : blocked) {
      Files.delete(path);
    }
    rounds(3);
    assertThat(agent.report().getProblemsList()).isEmpty();
    assertThat(recover(now.minusSeconds(6000)).revision()).isEqualTo(cluster.index - 30);
  }

  @Test
  void aGapIsShownClosedByASnapshotAndNeverPassed() throws IOException {
    rounds(2);
    Instant inGap = now.plusSeconds(1);
    cluster.index += 10;
    cluster.released = cluster.index;
    var _ = agent.workerSteps().getFirst().get();
    assertThat(agent.report().getGap()).isTrue();
    rounds(2);
    assertThat(agent.report().getGap()).isFalse();
    assertThat(recover(null).revision()).isEqualTo(cluster.index);
    assertThatThrownBy(() -> recover(inGap))
        .hasMessageContainingAll("ends at revision 7", "the next restorable point is backup");
  }

  @Test
  void aSegmentThatSomebodyHasDeletedIsNoticed() throws IOException {
    rounds(3);
    Files.delete(storage.resolve("c0/log/" + names("c0/log/").getFirst()));
    assertThatThrownBy(() -> recover(null))
        .hasMessageContainingAll("is missing", "restore that revision");
    rounds(2);
    assertThat(recover(null).revision()).isEqualTo(cluster.index);
  }

  @Test
  void aSnapshotThatFailsItsVerificationDoesNotCount() throws IOException {
    cluster.hashError = 1;
    rounds(1);
    assertThat(agent.report().getProblems(0).getMessage()).contains("hash differs");
    assertThat(names("c0/snapshots/")).isEmpty();
  }

  @Test
  void aNewKeyBeginsWithASnapshot() throws IOException {
    rounds(2);
    codec = Codec.withKey(new byte[32]);
    assertThatThrownBy(() -> recover(null))
        .hasMessageContaining("was written with no encryption key");
    agent = start(false);
    rounds(2);
    assertThat(recover(null).revision()).isEqualTo(cluster.index);
  }

  @Test
  void aPausedAgentTakesWhatIsRequestedOnce() throws IOException {
    for (int life = 0; life < 2; life++) {
      agent = start(true);
      agent.requestBackup("one");
      rounds(10);
    }
    assertThat(archive().backups()).extracting(Manifest::getRequest).containsExactly("one");
    assertThat(names("c0/log/")).isEmpty();
  }

  @Test
  void aStopShipsTheRest() throws IOException {
    rounds(1);
    cluster.index += 12;
    agent.stop();
    assertThat(recover(null).revision()).isEqualTo(cluster.index);
  }

  @ParameterizedTest
  @ValueSource(strings = {"61 * * * *", "0 0 30 2 *", "* * * *", "@often"})
  void aScheduleThatNeverComesIsRefused(String cron) {
    assertThatThrownBy(() -> new Schedule(cron)).isInstanceOf(IllegalArgumentException.class);
  }
}
