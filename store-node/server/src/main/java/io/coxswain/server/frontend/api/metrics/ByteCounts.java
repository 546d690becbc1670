package io.coxswain.server.frontend.api.metrics;

import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.Metrics.Count;
import io.coxswain.server.base.metrics.ServerMetric;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;

/// Counts the bytes of messages to and from gRPC clients, uncompressed, as etcd's codec does.
public final class ByteCounts extends ServerStreamTracer.Factory {
  private final ServerStreamTracer tracer;

  public ByteCounts(Metrics metrics) {
    Count sent = metrics.counter(ServerMetric.CLIENT_SENT_BYTES);
    Count received = metrics.counter(ServerMetric.CLIENT_RECEIVED_BYTES);
    // The tracer has no per-stream state, so all streams share it.
    tracer =
        new ServerStreamTracer() {
          @Override
          public void outboundUncompressedSize(long bytes) {
            sent.add(bytes);
          }

          @Override
          public void inboundUncompressedSize(long bytes) {
            received.add(bytes);
          }
        };
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
    return tracer;
  }
}
