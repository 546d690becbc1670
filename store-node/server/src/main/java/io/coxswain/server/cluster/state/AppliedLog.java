package io.coxswain.server.cluster.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.error.WireError;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.wire.PayloadCodec;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.storage.wal.LogCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Reads applied entries from the WAL. Readers do not prevent WAL truncation. Thread-safe.
public final class AppliedLog {
  /// The size limit of one read. Reads run on the WAL writer between two fsyncs, and a read of this
  /// size delays it by a few milliseconds.
  private static final long BYTES_MAX = 256 << 10;

  private final AppliedState state;
  private final Mailbox<LogCommand> log;
  private final Reads reads;

  public AppliedLog(AppliedState state, Mailbox<LogCommand> log, Reads reads) {
    this.state = state;
    this.log = log;
    this.reads = reads;
  }

  /// Reads a batch of applied entries starting at `from`, for `coxswain.backup.v1.Log`. The caller
  /// must limit the number of concurrent reads.
  public CompletableFuture<ReadLogResponse.Builder> read(long from) {
    return reads
        .awaitReadIndex()
        .thenCompose(_ -> {
          AppliedState.Position applied = position();
          CompletableFuture<List<Entry>> entries = new CompletableFuture<>();
          // This read cannot return an overwritten entry at an applied index. Each entry is queued
          // for the WAL writer before it is applied, so the read is queued behind that write.
          if (from <= 0 || from > applied.index()) {
            entries.complete(List.of());
          } else if (!log.offer(new LogCommand.Copy(from, BYTES_MAX, entries::complete))) {
            throw new RequestFailed(WireError.TOO_MANY_REQUESTS);
          }
          return entries.thenApply(found ->
              ReadLogResponse.newBuilder()
                  .setAppliedIndex(applied.index())
                  .setRevision(applied.revision())
                  .setFormat(applied.features().level().format())
                  .setIncarnation(applied.features().incarnation())
                  .addAllEntries(
                      found.stream()
                          .filter(entry -> entry.index() <= applied.index())
                          .map(AppliedLog::encode)
                          .toList()));
        });
  }

  private AppliedState.Position position() {
    try {
      return state.position();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static ByteString encode(Entry entry) {
    byte[] data = PayloadCodec.encodeData(entry.payload());
    return entry.payload() instanceof Payload.Membership || PayloadCodec.isLogin(data)
        ? ByteString.EMPTY
        : UnsafeByteOperations.unsafeWrap(data);
  }
}
