package io.coxswain.server.frontend.api.metrics;

import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.Metrics.Count;
import io.coxswain.server.base.metrics.ServerMetric;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Map;
import java.util.Set;

/// Counts the watch and keep-alive streams that failed because a client message was too large or
/// malformed. As in etcd, a client disconnect is not a failure. Send failures are not counted,
/// because gRPC reports them only as disconnects.
public final class StreamFailures extends ServerStreamTracer.Factory {
  private static final Set<Status.Code> DISCONNECT_CODES =
      Set.of(
          Status.Code.OK,
          Status.Code.CANCELLED,
          Status.Code.UNAVAILABLE,
          Status.Code.DEADLINE_EXCEEDED);
  private static final ServerStreamTracer NOT_COUNTED = new ServerStreamTracer() {};

  private final Map<String, ServerStreamTracer> tracers;

  public StreamFailures(Metrics metrics) {
    tracers =
        Map.of(
            WatchGrpc.getWatchMethod().getFullMethodName(),
            tracer(metrics, "watch"),
            LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName(),
            tracer(metrics, "lease-keepalive"));
  }

  private static ServerStreamTracer tracer(Metrics metrics, String api) {
    Count failures = metrics.counter(ServerMetric.STREAM_FAILURES, "receive", api);
    return new ServerStreamTracer() {
      @Override
      public void streamClosed(Status status) {
        if (!DISCONNECT_CODES.contains(status.getCode())) {
          failures.increment();
        }
      }
    };
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
    return tracers.getOrDefault(fullMethodName, NOT_COUNTED);
  }
}
