package io.coxswain.server.frontend.api.response;

import static com.google.protobuf.CodedOutputStream.computeBoolSize;
import static com.google.protobuf.CodedOutputStream.computeInt64Size;
import static com.google.protobuf.CodedOutputStream.computeMessageSize;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.statemachine.contract.Faults;
import io.coxswain.server.storage.mvcc.RangeScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Encodes a `RangeResponse` of any size as one gRPC message, with only one chunk in memory at a
/// time. The next chunk is read after the previous one is written, and queues for memory with all
/// other large responses.
final class ChunkedRangeEncoder implements ChunkedCall.ChunkedMessage {
  /// The target size of a chunk. Its last key-value pair may exceed it.
  static final int CHUNK_BYTES = 256 << 10;

  /// The bytes needed for gRPC's length prefix, the header's tag and length, and the fields `more`
  /// and `count`.
  private static final int FRAMING_BYTES_MAX = 32;

  private static final Logger LOG = LoggerFactory.getLogger(ChunkedRangeEncoder.class);

  private final RangeScan scan;
  private final ResponseHeader header;
  private final Executor loop;
  private final long messageBytes;
  private ResponseBudget.Grant grant;
  private long keyValueBytesLeft;
  private long lastBytes;
  private boolean begun;
  private boolean ended;

  /// @param scan is closed by [#close()]
  /// @param grant the memory for the first chunk
  /// @param loop the client's event loop
  ChunkedRangeEncoder(
      RangeScan scan, ResponseHeader header, ResponseBudget.Grant grant, Executor loop) {
    this.scan = scan;
    this.header = header;
    this.grant = grant;
    this.loop = loop;
    RangeScan.Summary summary = scan.summary();
    this.keyValueBytesLeft = summary.messageBytes();
    this.messageBytes =
        computeMessageSize(RangeResponse.HEADER_FIELD_NUMBER, header)
            + summary.messageBytes()
            + computeBoolSize(RangeResponse.MORE_FIELD_NUMBER, summary.more())
            + computeInt64Size(RangeResponse.COUNT_FIELD_NUMBER, summary.count());
  }

  /// Releases the scan and the memory. Called when the call ends.
  void close() {
    ended = true;
    scan.close();
    grant.release();
  }

  @Override
  public long messageBytes() {
    return messageBytes;
  }

  /// Starts sending in a later task, because gRPC has queued the headers on the same event loop and
  /// the first chunk must follow them.
  @Override
  public void send(ChunkSink sink, ChunkSink.ChunkWriteListener onDone) {
    loop.execute(() -> {
      if (ended) {
        onDone.onComplete(false);
      } else {
        sendNext(sink, onDone);
      }
    });
  }

  private void sendNext(ChunkSink sink, ChunkSink.ChunkWriteListener onDone) {
    ResponseBudget.Grant current = grant;
    ByteString chunk;
    try {
      chunk = nextChunk();
    } catch (RuntimeException failed) {
      if (failed instanceof RangeScan.StateReplaced) {
        LOG.atWarn()
            .addKeyValue("reason", failed.getMessage())
            .log("a large range response was aborted");
      } else {
        Faults.logUnexpected(failed);
      }
      current.release();
      onDone.onComplete(false);
      return;
    }
    lastBytes = Math.max(chunk.size(), CHUNK_BYTES);
    current.resize(chunk.size());
    sendSlices(chunk, current, sink, onDone);
  }

  private void sendSlices(
      ByteString rest,
      ResponseBudget.Grant current,
      ChunkSink sink,
      ChunkSink.ChunkWriteListener onDone) {
    int length = Math.min(rest.size(), sink.maxWriteBytes());
    current.recordProgress(length);
    sink.send(
        rest.substring(0, length),
        new ChunkSink.ChunkWriteListener() {
          @Override
          public void onProgress(long next) {
            current.recordProgress(next);
          }

          @Override
          public void onComplete(boolean success) {
            if (success && length < rest.size()) {
              sendSlices(rest.substring(length), current, sink, onDone);
              return;
            }
            current.release();
            if (!success || ended || keyValueBytesLeft == 0) {
              onDone.onComplete(success);
            } else {
              reserveAndSendNext(current, sink, onDone);
            }
          }
        });
  }

  private void reserveAndSendNext(
      ResponseBudget.Grant before, ChunkSink sink, ChunkSink.ChunkWriteListener onDone) {
    var _ =
        before
            .reserveNextChunk(lastBytes) // The next chunk will be about the same size.
            .thenAccept(next -> {
              next.suspendStallTimeout(); // Waiting for the event loop is not a client stall.
              loop.execute(() -> {
                grant = next;
                if (ended) {
                  next.release();
                } else {
                  sendNext(sink, onDone);
                }
              });
            });
  }

  private ByteString nextChunk() {
    List<KeyValue> keys = new ArrayList<>();
    int length = 0;
    while (keyValueBytesLeft > 0 && length < CHUNK_BYTES) {
      keys.add(nextKeyValue());
      int size = computeMessageSize(RangeResponse.KVS_FIELD_NUMBER, keys.getLast());
      length += size;
      keyValueBytesLeft -= size;
    }
    byte[] bytes = new byte[length + header.getSerializedSize() + FRAMING_BYTES_MAX];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    try {
      if (!begun) {
        begun = true;
        out.writeRawByte(0);
        out.writeRawBytes(ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) messageBytes));
        out.writeMessage(RangeResponse.HEADER_FIELD_NUMBER, header);
      }
      for (KeyValue each : keys) {
        out.writeMessage(RangeResponse.KVS_FIELD_NUMBER, each);
      }
      if (keyValueBytesLeft == 0) {
        RangeScan.Summary summary = scan.summary();
        out.writeBool(RangeResponse.MORE_FIELD_NUMBER, summary.more());
        out.writeInt64(RangeResponse.COUNT_FIELD_NUMBER, summary.count());
      }

    } catch (IOException impossible) {
      throw new UncheckedIOException("cannot write to an in-memory buffer", impossible);
    }
    return UnsafeByteOperations.unsafeWrap(bytes, 0, out.getTotalBytesWritten());
  }

  private KeyValue nextKeyValue() {
    KeyValue next = scan.next();
    if (next == null || keyValueBytesLeft < next.getSerializedSize()) {
      throw new IllegalStateException(
          "the range differs from its computed size by %d bytes".formatted(keyValueBytesLeft));
    }
    return next;
  }
}
