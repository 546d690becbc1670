package io.coxswain.server.frontend.api.metrics;

import com.google.common.base.CaseFormat;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.Metrics.Count;
import io.coxswain.server.base.metrics.ServerMetric;
import io.coxswain.server.base.world.Clock;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Counts calls and messages under the metric names of the Go gRPC middleware. As in etcd, every
/// method's counters are exported from the start, at zero. With `--metrics=extensive` it also times
/// calls.
public final class CallCounts implements ServerInterceptor {
  private final Map<String, MethodCounts> byMethod;

  /// @param services the services to count; calls to other services are ignored
  /// @param clock times the calls, or empty to disable timing
  public CallCounts(
      Metrics metrics, List<ServerServiceDefinition> services, Optional<Clock> clock) {
    byMethod =
        services.stream()
            .flatMap(service -> service.getMethods().stream())
            .map(method -> method.getMethodDescriptor())
            .collect(
                Collectors.toUnmodifiableMap(
                    MethodDescriptor::getFullMethodName,
                    method -> new MethodCounts(metrics, method, clock)));
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    MethodCounts counts = byMethod.get(call.getMethodDescriptor().getFullMethodName());
    if (counts == null) {
      return next.startCall(call, headers);
    }
    counts.started.increment();
    CountedCall<Q, R> counted = new CountedCall<>(call, counts);
    return new SimpleForwardingServerCallListener<>(next.startCall(counted, headers)) {
      @Override
      public void onMessage(Q message) {
        counts.received.increment();
        super.onMessage(message);
      }

      // close() is not called when the client cancels, which is how most watches end.
      @Override
      public void onCancel() {
        Deadline deadline = Context.current().getDeadline();
        counted.end(
            deadline != null && deadline.isExpired()
                ? Status.Code.DEADLINE_EXCEEDED
                : Status.Code.CANCELLED);
        super.onCancel();
      }
    };
  }

  private static final class CountedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final MethodCounts counts;
    private final Runnable timer;
    private boolean ended;

    CountedCall(ServerCall<Q, R> call, MethodCounts counts) {
      super(call);
      this.counts = counts;
      this.timer = counts.startTimer();
    }

    @Override
    public void sendMessage(R message) {
      if (!counts.unary) {
        counts.sent.increment();
      }
      super.sendMessage(message);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      // Count the response of a successful unary call here, because a chunked response bypasses
      // sendMessage.
      if (counts.unary && status.isOk()) {
        counts.sent.increment();
      }
      end(status.getCode());
      super.close(status, trailers);
    }

    synchronized void end(Status.Code code) {
      if (!ended) {
        ended = true;
        counts.countHandled(code);
        timer.run();
      }
    }
  }

  private static final class MethodCounts {
    private final boolean unary;
    private final Count started;
    private final Count received;
    private final Count sent;
    private final Map<Status.Code, Count> handled = new EnumMap<>(Status.Code.class);
    private final Supplier<Runnable> timers;

    MethodCounts(Metrics metrics, MethodDescriptor<?, ?> method, Optional<Clock> clock) {
      String type = typeName(method.getType());
      String service = Objects.requireNonNull(method.getServiceName());
      String name = Objects.requireNonNull(method.getBareMethodName());
      unary = method.getType() == MethodDescriptor.MethodType.UNARY;
      started = metrics.counter(ServerMetric.GRPC_STARTED, type, service, name);
      received = metrics.counter(ServerMetric.GRPC_RECEIVED, type, service, name);
      sent = metrics.counter(ServerMetric.GRPC_SENT, type, service, name);
      timers =
          clock
              .map(now ->
                  timerFactory(
                      now, metrics.histogram(ServerMetric.GRPC_HANDLING, type, service, name)))
              .orElse(() -> () -> {});
      for (Status.Code code : Status.Code.values()) {
        handled.put(
            code, metrics.counter(ServerMetric.GRPC_HANDLED, type, service, name, codeName(code)));
      }
    }

    private static Supplier<Runnable> timerFactory(Clock clock, DoubleConsumer seconds) {
      return () -> {
        long start = clock.nanoTime();
        return () -> seconds.accept((clock.nanoTime() - start) / 1e9);
      };
    }

    /// Starts timing a call. Run the result when the call ends.
    Runnable startTimer() {
      return timers.get();
    }

    void countHandled(Status.Code code) {
      Objects.requireNonNull(handled.get(code)).increment();
    }
  }

  private static String typeName(MethodDescriptor.MethodType type) {
    return switch (type) {
      case UNARY -> "unary";
      case CLIENT_STREAMING -> "client_stream";
      case SERVER_STREAMING -> "server_stream";
      case BIDI_STREAMING -> "bidi_stream";
      case UNKNOWN -> throw new IllegalArgumentException("the gRPC method has no type");
    };
  }

  /// Returns the code as Go spells it, such as `InvalidArgument`.
  static String codeName(Status.Code code) {
    return switch (code) {
      case OK -> "OK";
      case CANCELLED -> "Canceled";
      default -> CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, code.name());
    };
  }
}
