package io.coxswain.server.api.response;

import io.coxswain.server.contract.WriteClaim;
import io.coxswain.server.memory.CallOrigin;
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

/// A call whose one message may be sent in pieces, and that tells when it is over. Sends on the client's loop only.
public final class ChunkedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private final MethodDescriptor<Q, R> method;
  private final @Nullable ChunkSink outlet;
  private final LongConsumer sentBytes;
  private final CallOrigin origin = ChunkSink.openingOrigin();
  private final List<Runnable> whenEnded = new ArrayList<>();
  private final WriteClaim claim = new WriteClaim();
  private @Nullable Pieces pieces;
  private volatile boolean ended;

  /// The bytes of a message, prefix included, on their way.
  public interface Pieces {
    /// Sends them.
    ///
    /// @param over told whether all have left
    void send(ChunkSink outlet, ChunkSink.Sent over);

    /// Length of the message.
    long messageBytes();
  }

  /// @param method as it is seen from inside
  /// @param outlet null: the call came from inside the process
  /// @param sentBytes counts what gRPC doesn't see
  ChunkedCall(
      ServerCall<Q, R> call,
      MethodDescriptor<Q, R> method,
      @Nullable ChunkSink outlet,
      LongConsumer sentBytes) {
    super(call);
    this.sentBytes = sentBytes;
    this.method = method;
    this.outlet = outlet;
  }

  ServerCall.Listener<Q> listening(ServerCall.Listener<Q> next) {
    return new SimpleForwardingServerCallListener<>(next) {
      @Override
      public void onCancel() {
        end();
        super.onCancel();
      }

      @Override
      public void onComplete() {
        if (outlet == null) {
          end();
        } else {
          outlet.whenTaken(ChunkedCall.this::end);
        }
        super.onComplete();
      }
    };
  }

  public CallOrigin origin() {
    return origin;
  }

  /// The claim on this call's write.
  public WriteClaim claim() {
    return claim;
  }

  private void end() {
    List<Runnable> actions;
    synchronized (whenEnded) {
      ended = true;
      actions = List.copyOf(whenEnded);
      whenEnded.clear();
    }
    actions.forEach(Runnable::run);
  }

  /// Whether the client has the whole answer, or has gone.
  boolean hasEnded() {
    return ended;
  }

  /// Runs something when the client has the whole answer, or has gone; at once if it has gone already.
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
    return outlet != null;
  }

  /// Sends the call's one message in chunks: the headers at once, and the chunks when the call is closed with OK.
  void sendChunked(Pieces message) {
    pieces = message;
    sendHeaders(new Metadata());
  }

  /// Of the message that is sent in pieces; 0: none is.
  public long bytesInPieces() {
    return pieces == null ? 0 : pieces.messageBytes();
  }

  /// Ends the stream at once: its client doesn't read.
  public void reset() {
    if (outlet != null) {
      outlet.reset();
    }
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }

  /// The trailers follow the last piece.
  @Override
  public void close(Status status, Metadata trailers) {
    Pieces message = pieces;
    if (message == null || outlet == null || !status.isOk()) {
      super.close(status, trailers);
      return;
    }
    message.send(
        outlet,
        success -> {
          if (success) {
            sentBytes.accept(message.messageBytes());
            super.close(status, trailers);
          } else if (!ended) {
            // Half a message can't be taken back.
            super.close(
                Status.UNAVAILABLE.withDescription("the response was aborted; retry the request"),
                new Metadata());
            reset();
          }
        });
  }
}
