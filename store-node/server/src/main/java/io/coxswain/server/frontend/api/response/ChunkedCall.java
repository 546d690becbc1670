package io.coxswain.server.frontend.api.response;

import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.statemachine.contract.WriteClaim;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A call that can send its single response in chunks, and that runs callbacks when it ends. It
/// sends only on the client's event loop.
public final class ChunkedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private final MethodDescriptor<Q, R> method;
  private final @Nullable ChunkSink sink;
  private final LongConsumer sentBytes;
  private final CallOrigin origin = ChunkSink.currentCallOrigin();
  private final List<Runnable> whenEnded = new ArrayList<>();
  private final WriteClaim claim = new WriteClaim();
  private final WriteClaim cleanup = new WriteClaim();
  private @Nullable ChunkedMessage chunks;
  private volatile boolean ended;

  /// Produces the chunks of one message, including its gRPC length prefix.
  public interface ChunkedMessage {
    /// Sends all chunks.
    ///
    /// @param onDone notified of whether all chunks were written
    void send(ChunkSink sink, ChunkSink.ChunkWriteListener onDone);

    /// Returns the length of the message, without the prefix.
    long messageBytes();
  }

  /// @param method the method's original descriptor, which interceptors and the service see
  /// @param sink the transport stream, or null for an in-process call
  /// @param sentBytes counts the bytes that bypass gRPC
  ChunkedCall(
      ServerCall<Q, R> call,
      MethodDescriptor<Q, R> method,
      @Nullable ChunkSink sink,
      LongConsumer sentBytes) {
    super(call);
    this.sentBytes = sentBytes;
    this.method = method;
    this.sink = sink;
  }

  ServerCall.Listener<Q> wrapListener(ServerCall.Listener<Q> next) {
    return new SimpleForwardingServerCallListener<>(next) {
      @Override
      public void onCancel() {
        claim.abandon();
        markEnded();
        super.onCancel();
      }

      @Override
      public void onComplete() {
        if (sink == null) {
          markEnded();
        } else {
          sink.whenResponseRead(ChunkedCall.this::markEnded);
        }
        super.onComplete();
      }
    };
  }

  public CallOrigin origin() {
    return origin;
  }

  /// Returns the handle for withdrawing this call's write when its client is redirected. The write is
  /// abandoned when the call is cancelled or its deadline passes.
  public WriteClaim writeClaim() {
    return claim;
  }

  /// Returns the handle for withdrawing the write that cleans up after this call has failed.
  public WriteClaim cleanupClaim() {
    return cleanup;
  }

  private void markEnded() {
    List<Runnable> actions;
    synchronized (whenEnded) {
      ended = true;
      actions = List.copyOf(whenEnded);
      whenEnded.clear();
    }
    actions.forEach(Runnable::run);
  }

  /// Whether the client has read the whole response or has disconnected.
  public boolean hasEnded() {
    return ended;
  }

  /// Runs `action` when the client has read the whole response or has disconnected. Runs it
  /// immediately if the call has already ended.
  public void whenEnded(Runnable action) {
    synchronized (whenEnded) {
      if (!ended) {
        whenEnded.add(action);
        return;
      }
    }
    action.run();
  }

  /// Whether the call has a stream of its own to write chunks to.
  boolean canSendChunks() {
    return sink != null;
  }

  /// Sends the call's one message in chunks: the headers at once, and the chunks when the call is closed with OK.
  void sendChunked(ChunkedMessage message) {
    chunks = message;
    sendHeaders(new Metadata());
  }

  /// Returns the size of the chunked message, or 0 if there is none.
  public long chunkedBytes() {
    return chunks == null ? 0 : chunks.messageBytes();
  }

  /// Resets the stream immediately. Used when the client does not read its response.
  public void reset() {
    if (sink != null) {
      sink.reset();
    }
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }

  /// Sends the chunked message, if there is one, and then the trailers.
  @Override
  public void close(Status status, Metadata trailers) {
    ChunkedMessage message = chunks;
    if (message == null || sink == null || !status.isOk()) {
      super.close(status, trailers);
      return;
    }
    message.send(
        sink,
        success -> {
          if (success) {
            sentBytes.accept(message.messageBytes());
            super.close(status, trailers);
          } else if (!ended) {
            // The client has a partial message, so the stream must be reset.
            super.close(
                Status.UNAVAILABLE.withDescription("the response was aborted; retry the request"),
                new Metadata());
            reset();
          }
        });
  }
}
