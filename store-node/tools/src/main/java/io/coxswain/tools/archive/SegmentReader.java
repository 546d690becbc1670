package io.coxswain.tools.archive;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.backup.LogBatch;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Reads the batches of one segment, and checks that they cover the index range in its name.
final class SegmentReader implements Closeable {
  private final Archive archive;
  private final Segment segment;
  private final Scratch work;
  private final InputStream in;
  private long nextIndex;

  /// A segment's content is inconsistent with its name or with the preceding objects.
  static final class Mismatch extends IOException {
    Mismatch(Segment segment, String finding) {
      super("the segment %s %s".formatted(segment.name(), finding));
    }
  }

  /// @param work holds `batches`, and is closed with the reader
  SegmentReader(Archive archive, Segment segment, Scratch work, Path batches) throws IOException {
    this.archive = archive;
    this.segment = segment;
    this.work = work;
    this.in = new BufferedInputStream(Files.newInputStream(batches));
    this.nextIndex = segment.first();
  }

  /// Returns null after the last batch.
  @Nullable LogBatch next() throws IOException {
    LogBatch batch = parse();
    if (batch == null) {
      if (nextIndex != segment.last() + 1) {
        throw new Mismatch(segment, "ends at entry %d".formatted(nextIndex - 1));
      }
      return null;
    }
    FormatTooNew.check("the segment " + segment.name(), Integer.toUnsignedLong(batch.getFormat()));
    if (!batch.getClusterId().isEmpty() && !batch.getClusterId().equals(archive.clusterId())) {
      throw new Mismatch(segment, "belongs to another cluster");
    }
    if (batch.getFirstIndex() != nextIndex) {
      throw new Mismatch(
          segment,
          "has entry %d in the place of entry %d".formatted(batch.getFirstIndex(), nextIndex));
    }
    nextIndex += batch.getEntriesCount();
    return batch;
  }

  private @Nullable LogBatch parse() throws IOException {
    try {
      return LogBatch.parseDelimitedFrom(in);
    } catch (InvalidProtocolBufferException _) {
      throw new Mismatch(segment, "is truncated or unreadable at entry " + nextIndex);
    }
  }

  @Override
  public void close() throws IOException {
    try (work) {
      in.close();
    }
  }
}
