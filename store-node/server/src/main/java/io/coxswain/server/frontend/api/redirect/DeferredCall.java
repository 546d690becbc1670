package io.coxswain.server.frontend.api.redirect;

import io.coxswain.api.error.ClosedOnce;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A call whose handler can be deferred until the first request has been inspected. The call can
/// also be closed from outside the handler, which then sees a cancellation.
///
/// A handler may send on any thread. Everything else happens on the client's event loop.
abstract class DeferredCall<Q, R> extends ClosedOnce<Q, R> {
  private ServerCall.@Nullable Listener<Q> handler;
  private @Nullable Supplier<ServerCall.Listener<Q>> deferred;
  private @Nullable Q request;
  private boolean halfClosed;

  /// The number of messages that the handler has requested and that have not been requested from
  /// the transport yet. It starts at -1 for a deferred call, whose first message is requested in
  /// advance.
  private int demand;

  private boolean replaying;
  private volatile boolean reading;
  private volatile boolean responding;
  private volatile boolean detached;
  private long received;
  private long sent;

  DeferredCall(ServerCall<Q, R> call) {
    super(call);
  }

  /// Called when the first request of a deferred call arrives.
  abstract void onFirstRequest();

  /// Called when the transport has drained the call's responses and is ready for more.
  abstract void onFlushed();

  abstract void onEnded();

  /// Returns the call's listener. Starts the handler immediately, or in [#startHandler] if `defer` is set.
  final ServerCall.Listener<Q> createListener(
      boolean defer, Supplier<ServerCall.Listener<Q>> start) {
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
  final void startHandler() {
    Supplier<ServerCall.Listener<Q>> start = deferred;
    if (start == null || isCancelled()) {
      return;
    }
    deferred = null;
    // Request no messages during the replay. The transport may deliver the next message
    // synchronously, and it would overtake the first.
    replaying = true;
    try {
      replayEventsTo(start.get());
    } catch (RuntimeException failure) {
      close(Faults.toStatus(failure), new Metadata());
    }
    replaying = false;
    requestPendingMessages();
  }

  private void replayEventsTo(ServerCall.Listener<Q> started) {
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
    // Retain the message only if it is the call's single request. Such a request counts against the
    // memory budget until the call ends, but streamed messages do not.
    request = getMethodDescriptor().getType().clientSendsOneMessage() ? message : null;
    received++;
    to.onMessage(message);
  }

  /// Detaches the handler and returns the underlying call, which the caller must close. Returns
  /// empty if the call has already ended.
  final synchronized Optional<ServerCall<Q, R>> detachHandler() {
    if (hasEnded()) {
      return Optional.empty();
    }
    detached = true;
    return Optional.of(delegate());
  }

  /// The request of a unary call, or the first one of a deferred stream.
  final @Nullable Q firstRequest() {
    return request;
  }

  final boolean isDeferred() {
    return deferred != null;
  }

  /// Whether the service has requested a message. This is false while an interceptor delays the
  /// call.
  final boolean hasRequestedMessages() {
    return reading;
  }

  final boolean hasSentHeaders() {
    return responding;
  }

  final boolean hasEnded() {
    return isClosed() || isCancelled();
  }

  final synchronized long sentResponseCount() {
    return sent;
  }

  final boolean isResponsePending() {
    return !reading || received > sentResponseCount();
  }

  @Override
  public final void request(int messages) {
    reading = true;
    demand += messages;
    requestPendingMessages();
  }

  private void requestPendingMessages() {
    int messages = demand;
    if (messages > 0 && !replaying) {
      demand = 0;
      super.request(messages);
    }
  }

  @Override
  public final boolean isCancelled() {
    return detached || super.isCancelled();
  }

  @Override
  public final synchronized void sendHeaders(Metadata headers) {
    if (!detached) {
      responding = true;
      super.sendHeaders(headers);
    }
  }

  @Override
  public final synchronized void sendMessage(R message) {
    if (!detached) {
      sent++;
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!detached) {
      super.close(status, trailers);
    }
  }

  private final class Events extends ServerCall.Listener<Q> {
    @Override
    public void onMessage(Q message) {
      if (detached) {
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
      if (handler != null && !detached) {
        handler.onHalfClose();
      } else if (request == null) {
        startHandler();
      }
    }

    @Override
    public void onReady() {
      if (handler != null && !detached) {
        handler.onReady();
        onFlushed();
      }
    }

    @Override
    public void onCancel() {
      onCallEnded();
      if (handler != null) {
        handler.onCancel();
      }
    }

    @Override
    public void onComplete() {
      if (detached || handler == null) {
        onCancel();
      } else {
        onCallEnded();
        handler.onComplete();
      }
    }

    private void onCallEnded() {
      request = null;
      deferred = null;
      onEnded();
    }
  }
}
