package io.coxswain.server.frontend.gateway.http;

import com.google.protobuf.ByteString;
import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.Status;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSession;

/// One HTTP request and its response, which is sent either whole or in chunks. Any thread may
/// respond, and the writes run in order on the connection's event loop. A response to an exchange
/// that has already ended is dropped. That happens if the client has disconnected or was rejected
/// meanwhile.
public abstract class Exchange {
  private static final int SLICE_BYTES = 64 << 10;

  private final HttpCall call;
  private final CallOrigin origin;
  private final EventExecutor loop;
  private final ChannelPipeline connection;
  private final List<Runnable> disconnectActions = new ArrayList<>();
  private final List<Runnable> finishActions = new ArrayList<>();
  private State state = State.OPEN;

  private enum State {
    OPEN,
    STREAMING,
    DONE
  }

  public Exchange(HttpCall call, CallOrigin origin, ChannelHandlerContext context) {
    this.origin = origin;
    this.call = call;
    this.loop = context.executor();
    this.connection = context.pipeline();
  }

  public final HttpCall call() {
    return call;
  }

  public final CallOrigin origin() {
    return origin;
  }

  /// Returns the TLS session, or empty for a plaintext connection.
  public final Optional<SSLSession> tlsSession() {
    return Optional.ofNullable(connection.get(SslHandler.class))
        .map(tls -> tls.engine().getSession());
  }

  /// Sends a complete response.
  public final void respond(HttpReply reply) {
    runOnLoop(() -> {
      if (state == State.OPEN) {
        state = State.DONE;
        writeFullResponse(reply);
        runFinishActions();
      }
    });
  }

  /// Starts a chunked response of unknown length.
  public final void beginResponse(int status, Map<String, String> headers) {
    runOnLoop(() -> {
      if (state == State.OPEN) {
        state = State.STREAMING;
        writeHead(status, headers);
      }
    });
  }

  /// Sends one chunk.
  ///
  /// @param written runs on the event loop when the write completes and the next chunk may be sent
  public final void sendChunk(ByteString bytes, Runnable written) {
    runOnLoop(() -> {
      if (state == State.STREAMING) {
        writeChunk(bytes, written);
      }
    });
  }

  /// Sends several chunks, each after the previous write completes.
  ///
  /// @param progress receives each chunk's length before it is sent
  /// @param written runs on the event loop after the last write
  public final void sendChunks(Iterator<ByteString> rest, LongConsumer progress, Runnable written) {
    runOnLoop(() -> {
      if (!rest.hasNext()) {
        written.run();
        return;
      }
      ByteString next = rest.next();
      progress.accept(next.size());
      sendChunk(next, () -> sendChunks(rest, progress, written));
    });
  }

  /// Splits a long body into small writes, so that a slow client is distinguishable from a stalled
  /// one.
  public static Iterator<ByteString> splitIntoSlices(ByteString text) {
    return IntStream.iterate(0, from -> from < text.size(), from -> from + SLICE_BYTES)
        .mapToObj(from -> text.substring(from, Math.min(text.size(), from + SLICE_BYTES)))
        .iterator();
  }

  /// Completes a chunked response.
  public final void endResponse() {
    runOnLoop(() -> {
      if (state == State.STREAMING) {
        state = State.DONE;
        writeEnd();
        runFinishActions();
      }
    });
  }

  /// Registers an action to run if the client disconnects before the response is complete. This
  /// method and the action run on the event loop.
  public final void onDisconnect(Runnable action) {
    disconnectActions.add(action);
  }

  /// Registers an action to run when the response is complete or the client disconnects. This
  /// method and the action run on the event loop.
  public final void onFinish(Runnable action) {
    if (state == State.DONE) {
      action.run();
    } else {
      finishActions.add(action);
    }
  }

  private void runFinishActions() {
    finishActions.forEach(Runnable::run);
    finishActions.clear();
  }

  /// Ends the exchange because the client has disconnected. Called on the event loop.
  final void markDisconnected() {
    if (state != State.DONE) {
      state = State.DONE;
      disconnectActions.forEach(Runnable::run);
      runFinishActions();
    }
  }

  /// Runs `action` on the event loop, inline if already there. An exception fails only this
  /// request, not the others on the connection.
  public final void runOnLoop(Runnable action) {
    if (loop.inEventLoop()) {
      runOrFail(action);
    } else {
      loop.execute(() -> runOrFail(action));
    }
  }

  /// Aborts the response. May be called from any thread.
  public final void abort() {
    runOnLoop(() -> {
      if (state != State.DONE) {
        markDisconnected();
        abortTransport();
      }
    });
  }

  private void runOrFail(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | VirtualMachineError unforeseen) {
      fail(Faults.toStatus(unforeseen));
    }
  }

  private void fail(Status status) {
    boolean unanswered = state == State.OPEN;
    markDisconnected();
    if (unanswered) {
      writeFullResponse(HttpReply.error(status));
    } else {
      abortTransport();
    }
  }

  /// Passes later request messages to `consumer`, if the transport has any, as a WebSocket does. If
  /// `consumer` returns false, reading pauses until [#resumeReading()]. Called on the event loop.
  ///
  /// @return whether more messages can follow the body
  public boolean streamRequestsTo(Predicate<byte[]> consumer) {
    return false;
  }

  /// Resumes reading request messages. Called on the event loop.
  public void resumeReading() {}

  /// Makes the next `length` bytes one HTTP/1.1 chunk, however many writes carry them. Other
  /// transports ignore this. Called on the event loop.
  public void joinNextWrites(long length) {}

  public abstract void writeFullResponse(HttpReply reply);

  public abstract void writeHead(int status, Map<String, String> headers);

  public abstract void writeChunk(ByteString bytes, Runnable written);

  public abstract void writeEnd();

  /// Closes the connection or resets the stream, so that the client sees that the response is
  /// incomplete.
  public abstract void abortTransport();
}
