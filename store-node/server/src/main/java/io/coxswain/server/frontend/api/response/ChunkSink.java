package io.coxswain.server.frontend.api.response;

import static com.google.protobuf.CodedOutputStream.computeMessageSize;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.server.limits.memory.CallOrigin;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Direct access to the transport stream of one gRPC call. It bypasses gRPC, which accepts only
/// whole messages and keeps each in memory until the client has read it.
public interface ChunkSink {
  /// The stream whose call is being opened on this thread.
  ThreadLocal<@Nullable ChunkSink> OPENING = new ThreadLocal<>();

  /// The client on whose behalf this thread makes an in-process call. Such a call has no transport
  /// stream that identifies the client.
  ThreadLocal<CallOrigin> ON_BEHALF_OF = ThreadLocal.withInitial(() -> CallOrigin.INTERNAL);

  /// The origin of the call that is being opened on this thread.
  static CallOrigin currentCallOrigin() {
    ChunkSink stream = OPENING.get();
    return stream == null ? ON_BEHALF_OF.get() : stream.origin();
  }

  CallOrigin origin();

  /// Sends a chunk of a message, after everything that gRPC has written. Call it only on the
  /// client's event loop.
  ///
  /// @param sent notified when the write completes; at most one flow-control window of data is then
  ///     still unread by the client
  void send(ByteString chunk, ChunkWriteListener sent);

  /// Whether the sink forwards bytes unchanged. If not, it accepts only the chunks of a
  /// `RangeResponse`.
  default boolean acceptsAnyMessage() {
    return true;
  }

  /// Returns the size that messages take as elements of a repeated field, in the client's encoding.
  default long sizeOfElements(int fieldNumber, List<? extends Message> elements) {
    return elements.stream().mapToLong(each -> computeMessageSize(fieldNumber, each)).sum();
  }

  /// Returns the maximum size of one write. Progress is visible only when a write completes, so
  /// small writes are needed to tell a slow client from a stalled one. A chunk may be split at any
  /// byte to meet this limit.
  default int maxWriteBytes() {
    return 64 << 10;
  }

  /// Runs `action` once the client has read the whole response or has disconnected. Called after
  /// gRPC reports the call as complete.
  default void whenResponseRead(Runnable action) {
    action.run();
  }

  /// Resets the stream immediately and drops its unsent data. May be called from any thread.
  void reset();

  /// Ends the stream in a way that lets the client's transport retry the request. The request must
  /// have had no effect. May be called from any thread.
  default void refuseStream() {
    reset();
  }

  /// Returns the `User-Agent` of a JSON request (`""` if it has none), or empty for a gRPC call.
  default Optional<String> jsonUserAgent() {
    return Optional.empty();
  }

  /// Whether the connection is writable. If it is, unsent data waits only for the client's
  /// flow-control window. May be called from any thread.
  default boolean isWritable() {
    return false;
  }

  /// Receives the outcome of writing a chunk.
  @FunctionalInterface
  interface ChunkWriteListener {
    void onComplete(boolean success);

    /// Reports that part of the chunk has been written.
    ///
    /// @param next the size of the next write in bytes
    default void onProgress(long next) {}
  }
}
