package io.coxswain.tools.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.Problem;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.archive.Times;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainVerifierTest {
  /// After the three rounds of the constructor, this is shortly before the next snapshot.
  private static final Duration UNTIL_DUE = Duration.ofMinutes(52);

  private final SteppedAgent backup;

  ChainVerifierTest(@TempDir Path directory) throws IOException {
    backup = new SteppedAgent(Scratch.createIn(directory));
    backup.rounds(3);
  }

  private Instant verifiedAt() {
    return Times.toInstant(backup.report().getChainVerifiedAt());
  }

  @Test
  void itRunsAtTheStartAndBeforeEachScheduledSnapshotAndLeavesNoFiles() throws IOException {
    Set<String> times = new TreeSet<>();
    for (int i = 0; i < 32; i++) {
      backup.cluster.index++;
      backup.stepAfter(Duration.ofMinutes(4));
      times.add(verifiedAt().toString().substring(11, 16));
    }
    assertThat(times).containsExactly("00:01", "00:55", "01:55");
    assertThat(backup.cluster.hashes).isEqualTo(3);
    try (Stream<Path> left = Files.walk(backup.scratch.directory())) {
      assertThat(left.filter(Files::isRegularFile)).isEmpty();
    }
  }

  @Test
  void itRunsDailyBetweenRareSnapshots() throws IOException {
    backup.schedule = "@monthly";
    backup.restart();
    backup.rounds(1);
    backup.stepAfter(Duration.ofDays(1));
    assertThat(verifiedAt()).isEqualTo(backup.now);
  }

  @ParameterizedTest
  @CsvSource({"changed, differs from the cluster's", "damaged, cannot be decoded"})
  void aBadSegmentIsAProblemUntilANewSnapshotIsVerified(String fault, String cause)
      throws IOException {
    String last = backup.segments().getLast();
    if (fault.equals("changed")) {
      backup.editSegment(last, batch -> batch.setEntries(0, ByteString.copyFromUtf8("other")));
    } else {
      backup.store.objects.computeIfPresent(last, (_, content) -> content.substring(0, 20));
    }
    Instant before = verifiedAt();
    backup.stepAfter(UNTIL_DUE);
    assertThat(backup.problems()).contains("failed verification", cause);
    assertThat(backup.report().getGap()).isTrue();
    assertThat(backup.agent.failureCount()).isOne();

    backup.rounds(2);
    assertThat(backup.latest(1)).isEqualTo(backup.cluster.content());
    assertThat(backup.problems()).contains("failed verification");
    assertThat(verifiedAt()).isEqualTo(before);

    backup.stepAfter(Duration.ofMinutes(10));
    assertThat(backup.problems()).isEmpty();
    assertThat(verifiedAt()).isEqualTo(backup.now);
  }

  @Test
  void itWaitsUntilTheLogIsStoredUpToTheClustersHash() {
    Instant before = verifiedAt();
    backup.cluster.index += 8;
    backup.stepAfter(UNTIL_DUE);
    assertThat(verifiedAt()).isEqualTo(before);
    backup.cluster.index++;
    backup.stepAfter(Duration.ofSeconds(1));
    assertThat(verifiedAt()).isEqualTo(backup.now);
    assertThat(backup.cluster.hashes).isEqualTo(2);
  }

  @Test
  void aCompactionAtTheWrongMomentIsNoFailure() {
    backup.cluster.compacted = 5;
    backup.cluster.hashError = 1;
    backup.stepAfter(UNTIL_DUE);
    assertThat(backup.problems()).isEmpty();
    backup.cluster.compacted = 0;
    backup.cluster.hashError = 0;
    backup.rounds(1);
    assertThat(verifiedAt()).isEqualTo(backup.now);
    assertThat(backup.cluster.snapshots).isOne();
  }

  @Test
  void aSnapshotThatCannotBeFetchedIsReportedAtTheThirdAttempt() {
    backup.store.unreachable = ".db";
    backup.stepAfter(UNTIL_DUE);
    backup.rounds(1);
    assertThat(backup.problems()).isEmpty();
    backup.rounds(1);
    assertThat(backup.report().getProblemsList())
        .extracting(Problem::getKind)
        .containsExactly(Problem.Kind.STORAGE);
  }
}
