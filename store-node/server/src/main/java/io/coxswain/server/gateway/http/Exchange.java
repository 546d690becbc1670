package io.coxswain.server.gateway.http;

import com.google.protobuf.ByteString;
import io.coxswain.server.contract.Faults;
import io.coxswain.server.memory.CallOrigin;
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

/// One request and its answer: whole, or begun and sent piece by piece. Answers may be given on any thread; they are written on the
/// connection's loop, in the order given. A second answer is dropped: the client may have gone, or been refused, meanwhile.
public abstract class Exchange {
  private static final int SLICE_BYTES = 64 << 10;

  private final HttpCall call;
  private final CallOrigin origin;
  private final EventExecutor loop;
  private final ChannelPipeline connection;
  private final List<Runnable> whenGone = new ArrayList<>();
  private final List<Runnable> whenOver = new ArrayList<>();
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

  /// Empty: the request came without TLS.
  public final Optional<SSLSession> tlsSession() {
    return Optional.ofNullable(connection.get(SslHandler.class))
        .map(tls -> tls.engine().getSession());
  }

  /// Answers once and for all.
  public final void answer(HttpReply answer) {
    onLoop(() -> {
      if (state == State.OPEN) {
        state = State.DONE;
        writeWhole(answer);
        over();
      }
    });
  }

  /// Begins an answer of unknown length.
  public final void begin(int status, Map<String, String> headers) {
    onLoop(() -> {
      if (state == State.OPEN) {
        state = State.STREAMING;
        writeHead(status, headers);
      }
    });
  }

  /// Sends a piece.
  ///
  /// @param written called on the loop when the client's side has taken it: send the next one then
  public final void piece(ByteString bytes, Runnable written) {
    onLoop(() -> {
      if (state == State.STREAMING) {
        writePiece(bytes, written);
      }
    });
  }

  /// Sends several pieces, each when the one before has been taken.
  ///
  /// @param progress told the length of each when it begins
  /// @param written as above, after the last
  public final void pieces(Iterator<ByteString> rest, LongConsumer progress, Runnable written) {
    onLoop(() -> {
      if (!rest.hasNext()) {
        written.run();
        return;
      }
      ByteString next = rest.next();
      progress.accept(next.size());
      piece(next, () -> pieces(rest, progress, written));
    });
  }

  /// Cuts a long text: a client that reads slowly can so be told from one that doesn't read.
  public static Iterator<ByteString> slices(ByteString text) {
    return IntStream.iterate(0, from -> from < text.size(), from -> from + SLICE_BYTES)
        .mapToObj(from -> text.substring(from, Math.min(text.size(), from + SLICE_BYTES)))
        .iterator();
  }

  /// Ends a begun answer.
  public final void end() {
    onLoop(() -> {
      if (state == State.STREAMING) {
        state = State.DONE;
        writeEnd();
        over();
      }
    });
  }

  /// Runs something on the loop if the client leaves before it was answered. Called on the loop.
  public final void onGone(Runnable action) {
    whenGone.add(action);
  }

  /// Runs something on the loop when the client has the whole answer, or has left. Called on the loop.
  public final void onOver(Runnable action) {
    if (state == State.DONE) {
      action.run();
    } else {
      whenOver.add(action);
    }
  }

  private void over() {
    whenOver.forEach(Runnable::run);
    whenOver.clear();
  }

  /// The client has left. Called on the loop.
  final void gone() {
    if (state != State.DONE) {
      state = State.DONE;
      whenGone.forEach(Runnable::run);
      over();
    }
  }

  /// Runs at once on the loop, else later there. If the action fails, this request does, and no other on the connection.
  public final void onLoop(Runnable action) {
    if (loop.inEventLoop()) {
      attempt(action);
    } else {
      loop.execute(() -> attempt(action));
    }
  }

  /// Ends the answer where it is. Any thread.
  public final void cut() {
    onLoop(() -> {
      if (state != State.DONE) {
        gone();
        cutOff();
      }
    });
  }

  private void attempt(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | VirtualMachineError unforeseen) {
      fail(Faults.toStatus(unforeseen));
    }
  }

  private void fail(Status status) {
    boolean unanswered = state == State.OPEN;
    gone();
    if (unanswered) {
      writeWhole(HttpReply.error(status));
    } else {
      cutOff();
    }
  }

  /// Whether more requests may follow the body, as over a WebSocket. Then each goes to `taker`, which answers whether it wants the next at once;
  /// if not, it calls [#readOn()] later. Called on the loop.
  public boolean streamRequestsTo(Predicate<byte[]> taker) {
    return false;
  }

  /// Called on the loop.
  public void readOn() {}

  public abstract void writeWhole(HttpReply answer);

  public abstract void writeHead(int status, Map<String, String> headers);

  public abstract void writePiece(ByteString bytes, Runnable written);

  public abstract void writeEnd();

  /// Ends an answer that can't be completed so that the client notices.
  public abstract void cutOff();
}
