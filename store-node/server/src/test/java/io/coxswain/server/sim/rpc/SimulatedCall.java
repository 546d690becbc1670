package io.coxswain.server.sim.rpc;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedWorld;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;

/// One gRPC call. Its client reads after a delay, sometimes a long one, and until then the call is not ready for more.
public final class SimulatedCall {
  private static final int PREFIX_BYTES = 5;
  private static final long FAST_NANOS = 2_000_000L;
  private static final long SLOW_NANOS = 1_500_000_000L;

  private final SimulatedWorld world;
  private final SimulatedApi server;
  private final ServerMethodDefinition<Message, Message> method;
  private final Receiver receiver;
  private final SeededRandomness random;
  private final Queue<Message> requests = new ArrayDeque<>();
  private final Queue<Runnable> unread = new ArrayDeque<>();
  private ServerCall.Listener<Message> listener = new ServerCall.Listener<>() {};
  private ByteString partial = ByteString.EMPTY;
  private long readNanosMax;
  private long demand;
  private boolean halfCloseDue;
  private boolean closed;
  private boolean ended;
  private boolean cancelled;

  /// The client. It is called outside of the member's lanes.
  public interface Receiver {
    void onMessage(Message response);

    /// The member closes the call. The client learns of it later, in [#onClose].
    default void onClosedByMember() {}

    /// Called once, and last.
    void onClose(Status status);
  }

  SimulatedCall(
      SimulatedWorld world,
      SimulatedApi server,
      ServerMethodDefinition<Message, Message> method,
      Receiver receiver) {
    this.world = world;
    this.server = server;
    this.method = method;
    this.receiver = receiver;
    this.random = world.split();
    this.readNanosMax = random.chance(0.05) ? SLOW_NANOS : FAST_NANOS;
  }

  void start(Metadata headers) {
    ChunkSink.OPENING.set(new Sink());
    try {
      listener = method.getServerCallHandler().startCall(new ServerSide(), headers);
    } finally {
      ChunkSink.OPENING.remove();
    }
    listener.onReady();
  }

  /// Rules out long delays before the client reads.
  public void readPromptly() {
    readNanosMax = FAST_NANOS;
  }

  public void send(Message request) {
    requests.add(request);
    server.execute(this::passRequests);
  }

  public void halfClose() {
    halfCloseDue = true;
    server.execute(this::passRequests);
  }

  /// Ends the call with `CANCELLED`, unless it has ended.
  public void cancel() {
    if (!ended) {
      ended = true;
      server.execute(() -> {
        cancelled = true;
        listener.onCancel();
      });
      receiver.onClose(Status.CANCELLED);
    }
  }

  private void passRequests() {
    while (!closed && !cancelled && demand > 0 && !requests.isEmpty()) {
      demand--;
      listener.onMessage(requests.remove());
    }
    if (!closed && !cancelled && halfCloseDue && requests.isEmpty()) {
      halfCloseDue = false;
      listener.onHalfClose();
    }
  }

  private void toClient(Runnable delivery) {
    if (unread.isEmpty()) {
      world.after(1 + random.below(readNanosMax), this::read);
    }
    unread.add(delivery);
  }

  private void read() {
    if (!server.isReachable()) {
      cancel();
    }
    while (!unread.isEmpty()) {
      unread.remove().run();
    }
    server.execute(() -> {
      if (!closed && !cancelled) {
        listener.onReady();
      }
    });
  }

  private void receive(Message response) {
    if (!ended) {
      receiver.onMessage(response);
    }
  }

  /// Takes bytes that bypass gRPC: any part of a sequence of framed messages.
  private void receiveBytes(ByteString piece) {
    partial = partial.concat(piece);
    while (partial.size() >= PREFIX_BYTES) {
      int end = PREFIX_BYTES + Ints.fromByteArray(partial.substring(1, PREFIX_BYTES).toByteArray());
      if (partial.size() < end) {
        return;
      }
      receive(
          method
              .getMethodDescriptor()
              .parseResponse(partial.substring(PREFIX_BYTES, end).newInput()));
      partial = partial.substring(end);
    }
  }

  private final class ServerSide extends ServerCall<Message, Message> {
    @Override
    public void request(int count) {
      demand += count;
      server.execute(SimulatedCall.this::passRequests);
    }

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(Message response) {
      Preconditions.checkState(!closed, "the call is closed");
      toClient(() -> receive(response));
    }

    @Override
    public void close(Status status, Metadata trailers) {
      Preconditions.checkState(!closed, "the call is closed");
      closed = true;
      receiver.onClosedByMember();
      toClient(() -> {
        if (!ended) {
          ended = true;
          server.execute(() -> listener.onComplete());
          receiver.onClose(status);
        }
      });
    }

    @Override
    public boolean isReady() {
      return !closed && unread.isEmpty();
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }

    @Override
    public MethodDescriptor<Message, Message> getMethodDescriptor() {
      return method.getMethodDescriptor();
    }
  }

  private final class Sink implements ChunkSink {
    private final Holder connection = Holder.connection(random.below(4));

    @Override
    public CallOrigin origin() {
      return new CallOrigin(connection, "client:1", connection);
    }

    @Override
    public void send(ByteString piece, ChunkWriteListener sent) {
      toClient(() -> {
        boolean delivered = !ended;
        receiveBytes(piece);
        server.execute(() -> sent.onComplete(delivered));
      });
    }

    @Override
    public void reset() {
      world.after(0, SimulatedCall.this::cancel);
    }
  }
}
