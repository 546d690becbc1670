package io.coxswain.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PersistQueueTest {
  private final PersistQueue queue = new PersistQueue(10, new HardState(3, 1, 10));

  @Test
  void reportsWhatIsOnDisk() {
    queue.recordSubmitted(1, 12, 3, 1);
    queue.recordSubmitted(2, 15, 4, 0);
    assertThat(queue.persistedIndex()).isEqualTo(10);

    queue.markPersistedThrough(1);
    assertThat(queue.persistedIndex()).isEqualTo(12);
    assertThat(queue.isTermDurable(4)).isFalse();

    queue.markPersistedThrough(2);
    assertThat(queue.persistedIndex()).isEqualTo(15);
    assertThat(queue.isTermDurable(4)).isTrue();
    assertThat(queue.isVoteDurable(3, 1)).isFalse();
  }

  /// 11..12 are written, overwritten from 11 on, and written back: the first write's end proves nothing
  /// about 11 and 12, although it wrote the very same entries.
  @Test
  void anOverwrittenBatchVouchesOnlyForWhatIsLeftOfIt() {
    queue.recordSubmitted(1, 12, 3, 1);
    queue.truncateAfter(10);
    queue.recordSubmitted(2, 11, 4, 2);
    queue.truncateAfter(10);
    queue.recordSubmitted(3, 12, 5, 2);

    queue.markPersistedThrough(1);
    assertThat(queue.persistedIndex()).isEqualTo(10);
    queue.markPersistedThrough(2);
    assertThat(queue.persistedIndex()).isEqualTo(10);
    queue.markPersistedThrough(3);
    assertThat(queue.persistedIndex()).isEqualTo(12);
  }

  @Test
  void aSnapshotCountsAsOnDisk() {
    queue.recordSubmitted(1, 30, 3, 1);
    queue.resetToSnapshot(20);
    assertThat(queue.persistedIndex()).isEqualTo(20);
    queue.markPersistedThrough(1);
    assertThat(queue.persistedIndex()).isEqualTo(20);
  }
}
