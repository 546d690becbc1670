package io.coxswain.server.api.response;

import com.google.protobuf.ByteString;
import io.coxswain.server.memory.CallOrigin;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The stream of one gRPC call, below gRPC: that would take a message whole, and keep all of it until the client has read it.
public interface ChunkSink {
  /// The stream whose call is being opened on this thread.
  ThreadLocal<@Nullable ChunkSink> OPENING = new ThreadLocal<>();

  /// The client for which this thread calls the member's own services. Such calls have no stream.
  ThreadLocal<CallOrigin> ON_BEHALF_OF = ThreadLocal.withInitial(() -> CallOrigin.INTERNAL);

  /// The origin of the call that is being opened on this thread.
  static CallOrigin openingOrigin() {
    ChunkSink stream = OPENING.get();
    return stream == null ? ON_BEHALF_OF.get() : stream.origin();
  }

  CallOrigin origin();

  /// Sends a piece of a message, after everything that gRPC has written. On the client's loop only.
  ///
  /// @param sent told whether it has left: then the client has read all but what fits its window
  void send(ByteString piece, Sent sent);

  /// Whether it passes bytes on as they are. If not, it takes the pieces of a `RangeResponse` alone.
  default boolean takesAnyMessage() {
    return true;
  }

  /// The most that should be sent at once, so that a client that reads slowly can be told from one that doesn't read. Pieces may be cut
  /// anywhere for it.
  default int sliceBytesMax() {
    return 64 << 10;
  }

  /// Runs something when the client has the whole answer, or has gone, of which gRPC says that it is over.
  default void whenTaken(Runnable action) {
    action.run();
  }

  /// Ends the stream at once, whatever still waits on it. Any thread.
  void reset();

  /// Ends the stream so that the client's transport may repeat the request, which must have had no effect. Any thread.
  default void refuseStream() {
    reset();
  }

  /// The `User-Agent` of a JSON request, which may be the empty string. Empty for gRPC.
  default Optional<String> jsonUserAgent() {
    return Optional.empty();
  }

  /// Whether the connection itself takes more: then what has not left waits for the window of its client. Any thread.
  default boolean takesMore() {
    return false;
  }

  /// What became of a piece.
  @FunctionalInterface
  interface Sent {
    void done(boolean success);

    /// A part of it has left.
    ///
    /// @param next how many bytes are to leave next
    default void progress(long next) {}
  }
}
