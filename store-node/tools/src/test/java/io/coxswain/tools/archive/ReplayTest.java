package io.coxswain.tools.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.LogBatch;
import io.coxswain.api.backup.Manifest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.tools.storage.DirectoryStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A replay up to a revision, in the log of a standby or an importing cluster, where one entry can make several.
class ReplayTest {
  /// Each byte of an entry makes one revision, so the entries end at 1, 4, 4, 9, 10 and 12.
  private static final List<ByteString> LOG =
      Stream.of("a", "bcd", "", "efghi", "j", "kl").map(ByteString::copyFromUtf8).toList();

  private final Archive archive;
  private final Counter state = new Counter();

  ReplayTest(@TempDir Path directory) throws IOException {
    archive =
        new Archives(
                new DirectoryStore(directory.resolve("backups")),
                Codec.PLAIN,
                Scratch.createIn(directory))
            .get("c0", 1);
    Path batches = directory.resolve("batches");
    try (OutputStream out = Files.newOutputStream(batches)) {
      LogBatch.newBuilder().setFirstIndex(1).addAllEntries(LOG).build().writeDelimitedTo(out);
    }
    archive.putSegment(1, LOG.size(), batches);
  }

  private Replay replayTo(long revision) throws IOException {
    var target = new RecoveryTarget(Optional.empty(), Optional.empty(), OptionalLong.of(revision));
    var replay = new Replay(archive, Manifest.getDefaultInstance(), state, target, Long.MAX_VALUE);
    replay.apply(archive.contiguousSegmentsAfter(0).segments().getFirst());
    return replay;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 4, 9, 10, 12})
  void stopsAtARevisionThatEndsAnEntry(long revision) throws IOException {
    assertThat(replayTo(revision).hasReachedTarget()).isTrue();
    assertThat(state.revision()).isEqualTo(revision);
  }

  @Test
  void aRevisionInsideAnEntryIsRejectedWithItsNeighbours() {
    assertThatIOException()
        .isThrownBy(() -> replayTo(6))
        .withMessageContainingAll("revision 6 cannot be restored", "restore revision 4 or 9");
  }

  private static final class Counter implements Replica {
    private long index;
    private long revision;

    @Override
    public long index() {
      return index;
    }

    @Override
    public long revision() {
      return revision;
    }

    @Override
    public void apply(List<ByteString> entries) {
      index += entries.size();
      revision += entries.stream().mapToInt(ByteString::size).sum();
    }

    @Override
    public HashKVResponse hash(long at) {
      throw new UnsupportedOperationException("this state has no keys");
    }

    @Override
    public void visitKeys(ByteString key, ByteString rangeEnd, Predicate<KeyValue> visitor) {
      throw new UnsupportedOperationException("this state has no keys");
    }

    @Override
    public void applyWithObserver(List<ByteString> entries, Consumer<Change> observer) {
      throw new UnsupportedOperationException("this state has no keys");
    }

    @Override
    public void save(OutputStream file) {
      throw new UnsupportedOperationException("this state has no keys");
    }

    @Override
    public void close() {}
  }
}
