package io.coxswain.server.cluster.backup;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.server.base.config.ApiVersion;
import io.coxswain.server.base.world.ProgressMilestones;
import io.coxswain.server.storage.bbolt.BoltWriter;
import io.coxswain.server.storage.bbolt.MetaPage;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Produces the responses of one `Maintenance.Snapshot` call. To avoid a temporary file, it scans
/// the state twice: first to compute the file's header, and then to send the data.
final class SnapshotExport implements ExportLane.Work {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotExport.class);

  /// The payload size of one response. It is four times etcd's, because each message costs a
  /// context switch at both ends.
  private static final int BLOB_BYTES = 128 << 10;

  private final Consumer<SnapshotResponse> out;
  private final MessageDigest digest = EtcdSchema.sha256();
  private final Deque<ByteString> unsent = new ArrayDeque<>();
  private BoltWriter writer = new BoltWriter(_ -> {});
  private final ProgressMilestones progress = ProgressMilestones.ofBytes();
  private boolean measured;
  private long unsentBytes;
  private long remainingBytes;

  SnapshotExport(Consumer<SnapshotResponse> out) {
    this.out = out;
  }

  @Override
  public boolean step(StateScan scan) throws IOException {
    int blobBytes = (int) Math.min(BLOB_BYTES, remainingBytes);
    if (!measured || unsentBytes < blobBytes) {
      scanNextBatch(scan);
      return false;
    }
    remainingBytes -= blobBytes;
    if (progress.addWork(blobBytes)) {
      LOG.atInfo()
          .addKeyValue("bytes", progress.workDone())
          .addKeyValue("total-bytes", progress.workDone() + remainingBytes)
          .log("still sending a snapshot to a client");
    }
    ByteString blob =
        blobBytes == 0 ? ByteString.copyFrom(digest.digest()) : dequeueBlob(blobBytes);
    out.accept(
        SnapshotResponse.newBuilder()
            .setBlob(blob)
            .setRemainingBytes(remainingBytes)
            .setVersion(ApiVersion.SNAPSHOT)
            .build());
    return blobBytes == 0;
  }

  private void scanNextBatch(StateScan scan) throws IOException {
    if (!scan.step(new StateScan.Sink(writer::add, writer::endBucket, !measured))) {
      return;
    }
    MetaPage head = writer.finish();
    if (!measured) {
      measured = true;
      remainingBytes = head.fileBytes();
      enqueue(head.encode());
      writer = new BoltWriter(page -> enqueue(page.encode()));
    } else if (unsentBytes != remainingBytes) {
      throw new IllegalStateException("one view of the state was read in two ways");
    }
  }

  private void enqueue(ByteString bytes) {
    unsent.addLast(bytes);
    unsentBytes += bytes.size();
  }

  private ByteString dequeueBlob(int bytes) {
    List<ByteString> chunks = new ArrayList<>();
    for (int filled = 0; filled < bytes; ) {
      ByteString next = unsent.removeFirst();
      int taken = Math.min(next.size(), bytes - filled);
      chunks.add(next.substring(0, taken));
      filled += taken;
      if (taken < next.size()) {
        unsent.addFirst(next.substring(taken));
      }
    }
    unsentBytes -= bytes;
    ByteString blob = ByteString.copyFrom(chunks);
    blob.asReadOnlyByteBufferList().forEach(digest::update);
    return blob;
  }
}
