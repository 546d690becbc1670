package io.coxswain.raft.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgressTest {
  private final Progress progress = new Progress(10, 2, 100);

  @Test
  void probesOneAppendAtATime() {
    assertThat(progress.maySend()).isTrue();
    progress.onSent(3, 30, 0);
    assertThat(progress.maySend()).isFalse();
    assertThat(progress.next()).isEqualTo(10);
    progress.allowProbe();
    assertThat(progress.maySend()).isTrue();
  }

  @Test
  void streamsOnceTheLogsAgree() {
    assertThat(progress.onAccepted(9, 1)).isTrue();
    assertThat(progress.state()).isEqualTo(ProgressState.REPLICATE);
    progress.onSent(1, 40, 0);
    progress.onSent(2, 40, 0);
    assertThat(progress.next()).isEqualTo(13);
    assertThat(progress.maySend()).isFalse();

    assertThat(progress.onAccepted(11, 1)).isTrue();
    assertThat(progress.inflightMessages()).isEqualTo(1);
    assertThat(progress.inflightBytes()).isEqualTo(40);
    assertThat(progress.maySend()).isTrue();
    assertThat(progress.onAccepted(10, 1)).isFalse();
    assertThat(progress.match()).isEqualTo(11);
  }

  @Test
  void isBoundedByBytesToo() {
    progress.onAccepted(9, 1);
    progress.onSent(1, 100, 0);
    assertThat(progress.maySend()).isFalse();
  }

  @Test
  void skipsBackToTheHintButNeverBelowWhatMatches() {
    progress.onSent(0, 0, 0);
    progress.onRejected(5, 3);
    assertThat(progress.next()).as("after an answer to an older probe").isEqualTo(10);
    progress.onRejected(9, 3);
    assertThat(progress.next()).isEqualTo(4);
    progress.onAccepted(3, 1);
    progress.onSent(2, 10, 0);
    progress.onRejected(3, 0);
    assertThat(progress.state())
        .as("after one below what is known to match")
        .isEqualTo(ProgressState.REPLICATE);
    progress.onRejected(5, 0);
    assertThat(progress.state()).isEqualTo(ProgressState.PROBE);
    assertThat(progress.next()).isEqualTo(4);
  }

  @Test
  void waitsForASnapshotAndResumesWhereverItLands() {
    progress.becomeSnapshot(20);
    assertThat(progress.maySend()).isFalse();
    assertThat(progress.onAccepted(18, 20)).isTrue();
    assertThat(progress.state()).isEqualTo(ProgressState.SNAPSHOT);
    progress.onAccepted(25, 20);
    assertThat(progress.state()).isEqualTo(ProgressState.REPLICATE);
    assertThat(progress.next()).isEqualTo(26);
  }

  @Test
  void aSnapshotThatIsSentIsFollowedByACarefulProbe() {
    progress.becomeSnapshot(20);
    progress.onSnapshotSent(true);
    assertThat(progress.state()).isEqualTo(ProgressState.PROBE);
    assertThat(progress.next()).isEqualTo(21);
    assertThat(progress.maySend()).isFalse();

    progress.becomeSnapshot(20);
    progress.onSnapshotSent(false);
    assertThat(progress.next()).as("from where it was").isEqualTo(1);
  }

  @Test
  void tellsACommitIndexOnce() {
    progress.onAccepted(9, 1);
    assertThat(progress.needsCommitUpdate(5)).isTrue();
    progress.onSent(0, 0, 5);
    assertThat(progress.needsCommitUpdate(5)).isFalse();
    progress.becomeProbe();
    progress.onAccepted(9, 1);
    assertThat(progress.needsCommitUpdate(5)).as("an append may have been lost").isTrue();
  }
}
