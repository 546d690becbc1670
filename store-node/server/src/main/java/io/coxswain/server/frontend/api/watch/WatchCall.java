package io.coxswain.server.frontend.api.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.base.grpc.RawHeader;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.frontend.api.redirect.ClientKind;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.statemachine.watch.WatchStream.ResumeRule;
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
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The call of a watch stream. Two kinds of messages bypass gRPC: large events, which gRPC would
/// copy for every stream, and backlogged small messages, for each of which gRPC would allocate a
/// buffer. Callers see an ordinary call. Thread-safe.
public final class WatchCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private static final Context.Key<WatchCall<?, ?>> CURRENT = Context.key("watch call");
  private static final Context.Key<Holder> HOLDER = Context.key("watch holder");
  private static final int PREFIX_BYTES = 5;

  /// Messages below this size may be packed into one write.
  private static final int SMALL_BYTES = 4096;

  private final ChunkSink sink;
  private final Executor loop;
  private final LongConsumer sentBytes;
  private final boolean fromGoClient;
  private final Optional<ResumeRule> resumeRule;
  private Runnable onReady = () -> {};

  /// Framed messages, or pieces of one, that wait until gRPC's own queue is empty. This field and those below are
  /// guarded by `this`.
  private final Queue<ByteString> waiting = new ArrayDeque<>();

  /// The number of incomplete writes that bypassed gRPC.
  private int writesInFlight;

  /// Whether the first message was sent. It must go through gRPC so that it follows the headers.
  private boolean begun;

  private boolean ended;

  private WatchCall(
      ServerCall<Q, R> call,
      Metadata headers,
      ChunkSink sink,
      Executor loop,
      LongConsumer sentBytes) {
    super(call);
    this.fromGoClient = headers.containsKey(RawHeader.CLIENT_API_VERSION);
    this.resumeRule = ClientKind.resumeRuleOf(headers, sink);
    this.sink = sink;
    this.loop = loop;
    this.sentBytes = sentBytes;
  }

  /// Returns an interceptor that wraps every call that has a transport stream. It must be the
  /// outermost interceptor.
  ///
  /// @param sentBytes counts the bytes that bypass gRPC
  public static ServerInterceptor interceptor(CallerLoop loops, LongConsumer sentBytes) {
    return new ServerInterceptor() {
      @Override
      public <Q, R> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ChunkSink sink = ChunkSink.OPENING.get();
        Context held = Context.current().withValue(HOLDER, ChunkSink.currentCallOrigin().holder());
        if (sink == null) {
          return Contexts.interceptCall(held, call, headers, next);
        }
        WatchCall<Q, R> watch = new WatchCall<>(call, headers, sink, loops.current(), sentBytes);
        Context context = held.withValue(CURRENT, watch);
        return watch.wrapListener(Contexts.interceptCall(context, watch, headers, next));
      }
    };
  }

  /// The call that is being opened on this thread; null if it came from inside the process.
  static @Nullable WatchCall<?, ?> current() {
    return CURRENT.get();
  }

  /// Returns the user or connection that is charged for the call being opened on this thread.
  public static Holder currentHolder() {
    return HOLDER.get();
  }

  private ServerCall.Listener<Q> wrapListener(ServerCall.Listener<Q> next) {
    onReady = next::onReady;
    return new SimpleForwardingServerCallListener<>(next) {
      @Override
      public void onReady() {
        sendQueuedMessages();
        notifyIfReady();
      }

      @Override
      public void onCancel() {
        markEnded();
        super.onCancel();
      }
    };
  }

  @Override
  public synchronized boolean isReady() {
    return waiting.isEmpty() && writesInFlight == 0 && super.isReady();
  }

  @Override
  public synchronized void sendMessage(R message) {
    MessageLite envelope = (MessageLite) message;
    if (waiting.isEmpty() && !wouldBeBatched(envelope)) {
      begun = true;
      super.sendMessage(message);
    } else {
      enqueue(frameEnvelope(envelope, 0), PREFIX_BYTES);
    }
  }

  /// Whether this message, if sent now, would be combined with other small messages into one
  /// buffer.
  synchronized boolean wouldBeBatched(MessageLite message) {
    return begun
        && canBypassGrpc()
        && message.getSerializedSize() + PREFIX_BYTES < SMALL_BYTES
        && !isReady();
  }

  boolean isFromGoClient() {
    return fromGoClient;
  }

  Optional<ResumeRule> resumeRule() {
    return resumeRule;
  }

  /// Whether [#sendLargeEvents] is supported. It is not for a client of the JSON gateway.
  boolean canBypassGrpc() {
    return sink.acceptsAnyMessage();
  }

  /// Sends a message followed by its large events. It must not be the stream's first message, which
  /// triggers the headers.
  void sendLargeEvents(WatchResponse envelope, List<SharedEvent> events) {
    ByteString fields = ByteString.EMPTY;
    for (SharedEvent event : events) {
      fields = fields.concat(event.bytes());
    }
    beginMessage(envelope, fields, fields.size());
  }

  /// Like [#sendLargeEvents], but [#continueMessage] sends the rest of the events.
  ///
  /// @param fields the first events, encoded as fields of the message
  /// @param eventBytes the encoded size of all events
  void beginMessage(WatchResponse envelope, ByteString fields, int eventBytes) {
    enqueue(frameEnvelope(envelope, eventBytes).concat(fields), PREFIX_BYTES);
  }

  void continueMessage(ByteString fields) {
    enqueue(fields, 0);
  }

  /// Returns the size that events add to a response, in the client's encoding.
  long sizeOf(List<Event> events) {
    return sink.sizeOfElements(WatchResponse.EVENTS_FIELD_NUMBER, events);
  }

  private synchronized void enqueue(ByteString chunk, int framingBytes) {
    if (ended) {
      return;
    }
    waiting.add(chunk);
    sentBytes.accept(chunk.size() - framingBytes);
    if (waiting.size() == 1) {
      loop.execute(this::sendQueuedMessages);
    }
  }

  /// Whether unsent data waits only for the client's flow-control window, and so uses no socket
  /// buffers.
  synchronized boolean isBlockedByFlowControl() {
    return writesInFlight > 0 && sink.isWritable();
  }

  /// Resets the stream immediately. Used when the client does not read.
  void reset() {
    sink.reset();
  }

  @Override
  public void close(Status status, Metadata trailers) {
    markEnded();
    super.close(status, trailers);
  }

  private synchronized void markEnded() {
    ended = true;
    waiting.clear();
  }

  /// Writes the queued messages. It runs on the client's event loop, where gRPC writes too, so
  /// later messages cannot overtake them.
  private void sendQueuedMessages() {
    for (ByteString next = nextChunk(); next != null; next = nextChunk()) {
      sink.send(next, _ -> onWriteDone());
    }
  }

  /// Returns the next chunk to write, or null if nothing may be written yet. Consecutive small
  /// messages accumulate until the previous write completes, and then form one chunk.
  private synchronized @Nullable ByteString nextChunk() {
    // Check readiness under the lock. Otherwise another thread could pass an earlier message to
    // gRPC after the check, and this chunk would overtake it. If gRPC is not ready, its onReady
    // callback retries.
    if (waiting.isEmpty() || !super.isReady()) {
      return null;
    }
    boolean small = waiting.element().size() < SMALL_BYTES;
    if (small && writesInFlight > 0) {
      return null;
    }
    writesInFlight++;
    return small ? packSmallMessages() : waiting.remove();
  }

  private synchronized ByteString packSmallMessages() {
    List<ByteString> run = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.element().size() < SMALL_BYTES) {
      run.add(waiting.remove());
    }
    ByteBuffer packed = ByteBuffer.allocate(run.stream().mapToInt(ByteString::size).sum());
    run.forEach(message -> message.copyTo(packed));
    return UnsafeByteOperations.unsafeWrap(packed.array());
  }

  /// Encodes the start of a message: gRPC's framing, and the fields that precede the events.
  private static ByteString frameEnvelope(MessageLite envelope, int eventBytes) {
    int length = envelope.getSerializedSize() + eventBytes;
    byte[] head = new byte[PREFIX_BYTES + envelope.getSerializedSize()];
    ByteBuffer.wrap(head).putInt(1, length); // Byte 0 is the compression flag, which stays 0.
    try {
      envelope.writeTo(
          CodedOutputStream.newInstance(head, PREFIX_BYTES, envelope.getSerializedSize()));
    } catch (IOException impossible) {
      throw new UncheckedIOException("cannot write to an in-memory buffer", impossible);
    }
    return UnsafeByteOperations.unsafeWrap(head);
  }

  private void onWriteDone() {
    synchronized (this) {
      writesInFlight--;
      if (!waiting.isEmpty()) {
        loop.execute(this::sendQueuedMessages);
      }
    }
    notifyIfReady();
  }

  private void notifyIfReady() {
    if (isReady()) {
      onReady.run();
    }
  }
}
