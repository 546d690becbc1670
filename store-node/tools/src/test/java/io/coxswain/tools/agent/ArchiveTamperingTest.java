package io.coxswain.tools.agent;

import static io.coxswain.tools.archive.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.schedule.Schedule;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Codec;
import io.coxswain.tools.archive.PointInTimeRestore;
import io.coxswain.tools.archive.RecoveryTarget;
import io.coxswain.tools.archive.Retention;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.storage.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A restore from objects that somebody has changed is right, or is refused with the cause.
class ArchiveTamperingTest {
  private static final String OLD_TIME = "\"takenAt\": \"2020-01-01T00:00:00Z\"";

  private final CountingCluster cluster = new CountingCluster();
  private final Path storage;
  private final Scratch scratch;
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Codec codec = Codec.PLAIN;

  ArchiveTamperingTest(@TempDir Path directory) throws IOException {
    storage = directory.resolve("storage");
    scratch = Scratch.createIn(directory);
  }

  @Test
  void aSegmentThatIsReplacedByAnEarlierOneIsRefused() throws IOException {
    backUp("c0", 4);
    List<Path> log = files("c0/log");
    Files.copy(log.getFirst(), log.getLast(), StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(() -> restore("c0", LATEST)).hasMessageContaining("in the place of entry");
  }

  @Test
  void aSegmentThatIsShorterThanItsNameIsRefused() throws IOException {
    backUp("c0", 4);
    Path last = files("c0/log").getLast();
    Files.move(last, last.resolveSibling("9" + last.getFileName().toString().substring(1)));
    assertThatThrownBy(() -> restore("c0", LATEST))
        .hasMessageContaining("ends at entry " + cluster.index);
  }

  @Test
  void objectsOfAnotherClusterAreRefused() throws IOException {
    backUp("c0", 4);
    Files.move(storage.resolve("c0"), storage.resolve("c1"));
    assertThatThrownBy(() -> restore("c1", LATEST))
        .hasMessageContaining("belongs to the cluster c0");

    edit(manifests("c1").getFirst(), json -> json.replace("\"c0\"", "\"c1\""));
    assertThatThrownBy(() -> restore("c1", LATEST))
        .hasMessageContaining("belongs to another cluster");
  }

  @Test
  void theLastRevisionBeforeAGapCanBeRequested() throws IOException {
    backUp("c0", 4);
    Files.delete(files("c0/log").reversed().get(1));
    long last = cluster.index - 6;
    assertThatThrownBy(() -> restore("c0", LATEST))
        .hasMessageContaining("ends at revision " + last);
    assertThat(
            restore(
                "c0",
                new RecoveryTarget(Optional.empty(), Optional.empty(), OptionalLong.of(last))))
        .isEqualTo(last);
  }

  @Test
  void withAKeyAnEditedManifestIsRefused() throws IOException {
    codec = Codec.withKey(new byte[32]);
    backUp("c0", 2);
    assertThat(restore("c0", LATEST)).isEqualTo(cluster.index);
    edit(manifests("c0").getFirst(), json -> json.replaceFirst("\"takenAt\": \".*\"", OLD_TIME));
    assertThatThrownBy(() -> restore("c0", LATEST))
        .hasMessageContaining("was changed after the agent wrote it");
  }

  @Test
  void withAKeyAManifestWithoutItsSealIsRefused() throws IOException {
    codec = Codec.withKey(new byte[32]);
    backUp("c0", 2);
    assertThat(manifests("c0").getFirst()).content().doesNotContain("preceding");
    assertThat(archive("c0").backups().getFirst().getPrecedingList()).isNotEmpty();
    edit(manifests("c0").getFirst(), json -> json.replaceAll(",\\s*\"sealed\": \".*\"", ""));
    assertThatThrownBy(() -> restore("c0", LATEST)).hasMessageContaining("cannot be authenticated");
  }

  @Test
  void aManifestOfAnEarlierReleaseIsReadButCannotPredateItsSnapshot() throws IOException {
    codec = Codec.withKey(new byte[32]);
    backUp("c0", 2);
    Path manifest = manifests("c0").getFirst();
    edit(
        manifest,
        json -> json.replaceAll(",\\s*\"(clusterId|sealed|incarnation|format)\": [^,\n]*", ""));
    assertThat(restore("c0", LATEST)).isEqualTo(cluster.index);

    edit(
        manifest,
        json ->
            json.replaceFirst(
                "\"takenAt\": \".*\"", OLD_TIME + ", \"clusterName\": \"\\\\u001b[2J\""));
    Optional<Instant> longAgo = Optional.of(Instant.parse("2020-01-02T00:00:00Z"));
    assertThatThrownBy(() ->
            restore("c0", new RecoveryTarget(Optional.empty(), longAgo, OptionalLong.empty())))
        .hasMessageContaining("no backup from before the recovery target");
    assertThat(archive("c0").backups().getFirst().getClusterName()).isEqualTo("?[2J");

    edit(manifest, json -> json.replaceFirst("\"index\": \".*\"", "\"index\": \"999\""));
    assertThatThrownBy(() -> restore("c0", LATEST))
        .hasMessageContaining("does not match its snapshot");
  }

  @Test
  void aDamagedManifestIsPassedOverOnlyIfTheLogGoesBeyondIt() throws IOException {
    backUp("c0", 8);
    assertThat(manifests("c0")).hasSize(2);
    Files.writeString(manifests("c0").getLast(), "{");
    assertThat(restore("c0", LATEST)).isEqualTo(cluster.index);

    for (Path segment : files("c0/log")) {
      Files.delete(segment);
    }
    assertThatThrownBy(() -> restore("c0", LATEST))
        .hasMessageContaining("cannot be used, because it is damaged");
  }

  @Test
  void otherUsersCannotReadTheFiles() throws IOException {
    backUp("c0", 2);
    try (Stream<Path> paths = Files.walk(storage)) {
      assertThat(paths)
          .hasSizeGreaterThan(5)
          .allSatisfy(path ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                  .endsWith("---"));
    }
  }

  /// Each round has three writes and takes ten minutes.
  private void backUp(String clusterId, int rounds) throws IOException {
    Agent agent =
        new Agent(
            new Agent.Parts(
                cluster,
                archives(),
                clusterId,
                CountingCluster.REPLICAS,
                scratch.createChild(),
                () -> now),
            new Policy(
                "", new Schedule("@hourly"), new Retention(3, Optional.empty()), true, false));
    for (int round = 0; round < rounds; round++) {
      cluster.index += 3;
      now = now.plusSeconds(600);
      for (var step : agent.workerSteps()) {
        var _ = step.get();
      }
    }
  }

  private Archive archive(String clusterId) {
    return archives().get(clusterId, 1);
  }

  private Archives archives() {
    return new Archives(new DirectoryStore(storage), codec, scratch);
  }

  private long restore(String clusterId, RecoveryTarget target) throws IOException {
    return new PointInTimeRestore(archive(clusterId), target, _ -> {})
        .run(CountingCluster.REPLICAS, scratch, scratch.file("file"))
        .revision();
  }

  private List<Path> manifests(String clusterId) throws IOException {
    return files(clusterId + "/snapshots").stream()
        .filter(file -> file.toString().endsWith(".json"))
        .toList();
  }

  private List<Path> files(String directory) throws IOException {
    try (Stream<Path> paths = Files.list(storage.resolve(directory))) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void edit(Path file, UnaryOperator<String> change) throws IOException {
    String before = Files.readString(file);
    assertThat(change.apply(before)).isNotEqualTo(before);
    Files.writeString(file, change.apply(before));
  }
}
