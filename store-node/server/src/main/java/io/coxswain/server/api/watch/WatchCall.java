package io.coxswain.server.api.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.api.backend.CallerLoop;
import io.coxswain.server.api.response.ChunkSink;
import io.coxswain.server.grpc.RawHeader;
import io.coxswain.server.memory.Holder;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The call of a watch stream. It sends two kinds of messages past gRPC: large events, which that would copy for every stream, and small ones that
/// come while others wait, to each of which it would give a buffer. Everything outside sees an ordinary call. Thread-safe.
public final class WatchCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private static final Context.Key<WatchCall<?, ?>> CURRENT = Context.key("watch call");
  private static final Context.Key<Holder> HOLDER = Context.key("watch holder");
  private static final int PREFIX_BYTES = 5;

  /// Messages below this size may leave together.
  private static final int SMALL_BYTES = 4096;

  private final ChunkSink outlet;
  private final Executor loop;
  private final LongConsumer sentBytes;
  private final boolean fromGoClient;
  private Runnable onReady = () -> {};

  /// Framed messages that wait until gRPC has sent all it was given. Guarded by `this`, as all below.
  private final Queue<ByteString> waiting = new ArrayDeque<>();

  /// Pieces that went past gRPC and have not left yet.
  private int leaving;

  /// The first message goes through gRPC, behind the headers.
  private boolean begun;

  private boolean ended;

  private WatchCall(
      ServerCall<Q, R> call,
      Metadata headers,
      ChunkSink outlet,
      Executor loop,
      LongConsumer sentBytes) {
    super(call);
    this.fromGoClient = headers.containsKey(RawHeader.CLIENT_API_VERSION);
    this.outlet = outlet;
    this.loop = loop;
    this.sentBytes = sentBytes;
  }

  /// Makes such calls of all that come over a stream of their own. To be the interceptor next to the transport.
  ///
  /// @param sentBytes counts what gRPC doesn't see
  public static ServerInterceptor interceptor(CallerLoop loops, LongConsumer sentBytes) {
    return new ServerInterceptor() {
      @Override
      public <Q, R> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ChunkSink outlet = ChunkSink.OPENING.get();
        Context held = Context.current().withValue(HOLDER, ChunkSink.openingOrigin().holder());
        if (outlet == null) {
          return Contexts.interceptCall(held, call, headers, next);
        }
        WatchCall<Q, R> watch = new WatchCall<>(call, headers, outlet, loops.current(), sentBytes);
        Context context = held.withValue(CURRENT, watch);
        return watch.listening(Contexts.interceptCall(context, watch, headers, next));
      }
    };
  }

  /// The call that is being opened on this thread; null if it came from inside the process.
  static @Nullable WatchCall<?, ?> current() {
    return CURRENT.get();
  }

  /// The holder of the call that is being opened on this thread.
  public static Holder currentHolder() {
    return HOLDER.get();
  }

  private ServerCall.Listener<Q> listening(ServerCall.Listener<Q> next) {
    onReady = next::onReady;
    return new SimpleForwardingServerCallListener<>(next) {
      @Override
      public void onReady() {
        sendWaiting();
        tellIfReady();
      }

      @Override
      public void onCancel() {
        end();
        super.onCancel();
      }
    };
  }

  @Override
  public synchronized boolean isReady() {
    return waiting.isEmpty() && leaving == 0 && super.isReady();
  }

  @Override
  public synchronized void sendMessage(R message) {
    MessageLite own = (MessageLite) message;
    if (waiting.isEmpty() && !wouldPack(own)) {
      begun = true;
      super.sendMessage(message);
    } else {
      add(framed(own, List.of()));
    }
  }

  /// Whether this message, sent now, would share its buffer with others.
  synchronized boolean wouldPack(MessageLite message) {
    return begun
        && canSendLarge()
        && message.getSerializedSize() + PREFIX_BYTES < SMALL_BYTES
        && !isReady();
  }

  boolean isFromGoClient() {
    return fromGoClient;
  }

  /// False for a client of the JSON gateway.
  boolean canSendLarge() {
    return outlet.takesAnyMessage();
  }

  /// Sends a message that ends with large events. It can't be the first one of the stream: that brings the headers.
  void sendLarge(WatchResponse own, List<SharedEvent> events) {
    add(framed(own, events));
  }

  private synchronized void add(ByteString message) {
    if (ended) {
      return;
    }
    waiting.add(message);
    sentBytes.accept(message.size() - PREFIX_BYTES);
    if (waiting.size() == 1) {
      loop.execute(this::sendWaiting);
    }
  }

  /// Whether what has not left waits for its client alone: then it takes no buffers of the socket.
  synchronized boolean waitsForItsClient() {
    return leaving > 0 && outlet.takesMore();
  }

  /// Ends the stream at once: its client doesn't read.
  void reset() {
    outlet.reset();
  }

  @Override
  public void close(Status status, Metadata trailers) {
    end();
    super.close(status, trailers);
  }

  private synchronized void end() {
    ended = true;
    waiting.clear();
  }

  /// On the client's loop, on which gRPC writes as well: what it is given from here on comes behind this.
  private void sendWaiting() {
    for (ByteString next = nextPiece(); next != null; next = nextPiece()) {
      outlet.send(next, _ -> hasLeft());
    }
  }

  /// The next message, and if that is small, all small ones behind it; they gather until the piece before has left. Null: nothing may leave now.
  private synchronized @Nullable ByteString nextPiece() {
    // Under the lock, or gRPC could be given an earlier message in between. It says when it is
    // ready.
    if (waiting.isEmpty() || !super.isReady()) {
      return null;
    }
    boolean small = waiting.element().size() < SMALL_BYTES;
    if (small && leaving > 0) {
      return null;
    }
    leaving++;
    return small ? packed() : waiting.remove();
  }

  private synchronized ByteString packed() {
    List<ByteString> run = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.element().size() < SMALL_BYTES) {
      run.add(waiting.remove());
    }
    ByteBuffer packed = ByteBuffer.allocate(run.stream().mapToInt(ByteString::size).sum());
    run.forEach(message -> message.copyTo(packed));
    return UnsafeByteOperations.unsafeWrap(packed.array());
  }

  /// As gRPC frames it; the events are not copied.
  ///
  /// @param own comes first
  private static ByteString framed(MessageLite own, List<SharedEvent> events) {
    int length = own.getSerializedSize();
    for (SharedEvent event : events) {
      length += event.bytes().size();
    }
    byte[] head = new byte[PREFIX_BYTES + own.getSerializedSize()];
    ByteBuffer.wrap(head).putInt(1, length); // The first byte says that it is not compressed.
    try {
      own.writeTo(CodedOutputStream.newInstance(head, PREFIX_BYTES, own.getSerializedSize()));
    } catch (IOException impossible) {
      throw new UncheckedIOException("cannot write to an in-memory buffer", impossible);
    }
    ByteString message = UnsafeByteOperations.unsafeWrap(head);
    for (SharedEvent event : events) {
      message = message.concat(event.bytes());
    }
    return message;
  }

  private void hasLeft() {
    synchronized (this) {
      leaving--;
      if (!waiting.isEmpty()) {
        loop.execute(this::sendWaiting);
      }
    }
    tellIfReady();
  }

  private void tellIfReady() {
    if (isReady()) {
      onReady.run();
    }
  }
}
