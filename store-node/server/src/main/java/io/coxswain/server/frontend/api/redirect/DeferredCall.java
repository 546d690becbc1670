package io.coxswain.server.frontend.api.redirect;

import io.coxswain.api.error.ClosedOnce;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A call whose first request can be inspected before its handler starts, and that can be ended without its handler. The handler then
/// sees a cancellation.
///
/// A handler may send on any thread. Everything else happens on the client's event loop.
abstract class DeferredCall<Q, R> extends ClosedOnce<Q, R> {
  private ServerCall.@Nullable Listener<Q> handler;
  private @Nullable Supplier<ServerCall.Listener<Q>> deferred;
  private @Nullable Q request;
  private boolean halfClosed;

  /// Messages that the handler has requested and the transport has not been asked for. It is -1 if one was read ahead.
  private int demand;

  private boolean replaying;
  private volatile boolean reading;
  private volatile boolean responding;
  private volatile boolean abandoned;
  private long received;
  private long sent;

  DeferredCall(ServerCall<Q, R> call) {
    super(call);
  }

  /// The first request of a deferred call has arrived.
  abstract void onFirstRequest();

  /// The client has read all responses.
  abstract void onFlushed();

  abstract void onEnded();

  /// @param defer whether the handler waits for [#serve]
  final ServerCall.Listener<Q> listen(boolean defer, Supplier<ServerCall.Listener<Q>> start) {
    if (defer) {
      deferred = start;
      demand = -1;
      super.request(1);
    } else {
      handler = start.get();
    }
    return new Events();
  }

  /// Starts the handler of a deferred call.
  final void serve() {
    Supplier<ServerCall.Listener<Q>> start = deferred;
    if (start == null || isCancelled()) {
      return;
    }
    deferred = null;
    // The transport may deliver the next message during a request, which would overtake the first.
    replaying = true;
    try {
      replayTo(start.get());
    } catch (RuntimeException failure) {
      close(Faults.toStatus(failure), new Metadata());
    }
    replaying = false;
    passDemand();
  }

  private void replayTo(ServerCall.Listener<Q> started) {
    handler = started;
    if (request != null) {
      deliver(started, request);
    }
    if (halfClosed) {
      started.onHalfClose();
    }
    if (isReady()) {
      started.onReady();
    }
  }

  private void deliver(ServerCall.Listener<Q> to, Q message) {
    // The memory budget covers the request of a unary call until its end, but not those of a
    // stream.
    request = getMethodDescriptor().getType().clientSendsOneMessage() ? message : null;
    received++;
    to.onMessage(message);
  }

  /// Cuts the handler off, and returns the call so that it can be ended. Empty if it has ended already.
  final synchronized Optional<ServerCall<Q, R>> abandon() {
    if (isOver()) {
      return Optional.empty();
    }
    abandoned = true;
    return Optional.of(delegate());
  }

  /// The request of a unary call, or the first one of a deferred stream.
  final @Nullable Q firstRequest() {
    return request;
  }

  final boolean isDeferred() {
    return deferred != null;
  }

  /// False while an interceptor holds the call, so that its service has seen no request.
  final boolean isReading() {
    return reading;
  }

  final boolean isResponding() {
    return responding;
  }

  final boolean isOver() {
    return isClosed() || isCancelled();
  }

  final synchronized long responses() {
    return sent;
  }

  final boolean owesResponse() {
    return !reading || received > responses();
  }

  @Override
  public final void request(int messages) {
    reading = true;
    demand += messages;
    passDemand();
  }

  private void passDemand() {
    int messages = demand;
    if (messages > 0 && !replaying) {
      demand = 0;
      super.request(messages);
    }
  }

  @Override
  public final boolean isCancelled() {
    return abandoned || super.isCancelled();
  }

  @Override
  public final synchronized void sendHeaders(Metadata headers) {
    if (!abandoned) {
      responding = true;
      super.sendHeaders(headers);
    }
  }

  @Override
  public final synchronized void sendMessage(R message) {
    if (!abandoned) {
      sent++;
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!abandoned) {
      super.close(status, trailers);
    }
  }

  private final class Events extends ServerCall.Listener<Q> {
    @Override
    public void onMessage(Q message) {
      if (abandoned) {
        return;
      }
      if (handler != null) {
        deliver(handler, message);
      } else {
        request = message;
        onFirstRequest();
      }
    }

    @Override
    public void onHalfClose() {
      halfClosed = true;
      if (handler != null && !abandoned) {
        handler.onHalfClose();
      } else if (request == null) {
        serve();
      }
    }

    @Override
    public void onReady() {
      if (handler != null && !abandoned) {
        handler.onReady();
        onFlushed();
      }
    }

    @Override
    public void onCancel() {
      end();
      if (handler != null) {
        handler.onCancel();
      }
    }

    @Override
    public void onComplete() {
      if (abandoned || handler == null) {
        onCancel();
      } else {
        end();
        handler.onComplete();
      }
    }

    private void end() {
      request = null;
      deferred = null;
      onEnded();
    }
  }
}
