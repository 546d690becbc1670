package io.coxswain.server.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.WatchResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The call of a watch stream. It sends large events past gRPC, which would copy them for every stream; everything outside sees an
/// ordinary call. Thread-safe.
final class WatchCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private static final Context.Key<WatchCall<?, ?>> CURRENT = Context.key("watch call");
  private static final int PREFIX_BYTES = 5;

  private final PieceOutlet outlet;
  private final Executor loop;
  private final LongConsumer sentBytes;
  private Runnable onReady = () -> {};

  /// What waits until gRPC has sent all it was given. Guarded by `this`, as all below.
  private final Queue<Message> waiting = new ArrayDeque<>();

  /// Messages that went past gRPC and have not left yet.
  private int leaving;

  private boolean ended;

  /// @param own comes first
  private record Message(MessageLite own, List<SharedEvent> events) {}

  private WatchCall(
      ServerCall<Q, R> call, PieceOutlet outlet, Executor loop, LongConsumer sentBytes) {
    super(call);
    this.outlet = outlet;
    this.loop = loop;
    this.sentBytes = sentBytes;
  }

  /// Makes such calls of all that come over a stream of their own. To be the interceptor next to the transport.
  ///
  /// @param sentBytes counts what gRPC doesn't see
  static ServerInterceptor interceptor(CallerLoop loops, LongConsumer sentBytes) {
    return new ServerInterceptor() {
      @Override
      public <Q, R> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        PieceOutlet outlet = PieceOutlet.OPENING.get();
        if (outlet == null) {
          return next.startCall(call, headers);
        }
        WatchCall<Q, R> watch = new WatchCall<>(call, outlet, loops.current(), sentBytes);
        Context context = Context.current().withValue(CURRENT, watch);
        return watch.listening(Contexts.interceptCall(context, watch, headers, next));
      }
    };
  }

  /// The call that is being opened on this thread; null if it came from inside the process.
  static @Nullable WatchCall<?, ?> current() {
    return CURRENT.get();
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
    if (waiting.isEmpty()) {
      super.sendMessage(message);
    } else {
      add(new Message((MessageLite) message, List.of()));
    }
  }

  /// False for a client of the JSON gateway.
  boolean canSendLarge() {
    return outlet.takesAnyMessage();
  }

  /// Sends a message that ends with large events. It can't be the first one of the stream: that brings the headers.
  void sendLarge(WatchResponse own, List<SharedEvent> events) {
    add(new Message(own, events));
  }

  private synchronized void add(Message message) {
    if (!ended) {
      waiting.add(message);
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
    while (super.isReady()) { // else it will be, and say so
      Message next = nextWaiting();
      if (next == null) {
        return;
      }
      ByteString whole = encode(next);
      outlet.send(whole, _ -> hasLeft());
      sentBytes.accept(whole.size() - PREFIX_BYTES);
    }
  }

  private synchronized @Nullable Message nextWaiting() {
    Message next = waiting.poll();
    leaving += next == null ? 0 : 1;
    return next;
  }

  /// As gRPC frames it; the events are not copied.
  private static ByteString encode(Message message) {
    int length = message.own().getSerializedSize();
    for (SharedEvent event : message.events()) {
      length += event.bytes().size();
    }
    ByteBuffer own = ByteBuffer.allocate(PREFIX_BYTES + message.own().getSerializedSize());
    own.put((byte) 0).putInt(length).put(message.own().toByteArray()).flip(); // 0: not compressed
    List<ByteString> parts = new ArrayList<>();
    parts.add(UnsafeByteOperations.unsafeWrap(own));
    message.events().forEach(event -> parts.add(event.bytes()));
    return ByteString.copyFrom(parts);
  }

  private void hasLeft() {
    synchronized (this) {
      leaving--;
    }
    tellIfReady();
  }

  private void tellIfReady() {
    if (isReady()) {
      onReady.run();
    }
  }
}
