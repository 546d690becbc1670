package io.coxswain.operator.metrics;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Times each attempt of an API server request until its response starts. The Kubernetes client
/// reports the start and the end in two callbacks that share only the response body's consumer, so
/// a wrapper around it carries the start time.
public final class ApiRequestTimer implements Interceptor {
  private final OperatorMetrics metrics;

  public ApiRequestTimer(OperatorMetrics metrics) {
    this.metrics = metrics;
  }

  @Override
  public AsyncBody.Consumer<List<ByteBuffer>> consumer(
      AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
    return new Begun(consumer, System.nanoTime());
  }

  /// @param consumer null for a WebSocket
  @Override
  public void after(
      HttpRequest request,
      HttpResponse<?> response,
      AsyncBody.@Nullable Consumer<List<ByteBuffer>> consumer) {
    if (consumer != null && consumer.unwrap(Begun.class) instanceof Begun(var _, long nanos)) {
      metrics
          .timer(Metric.API_TIME, request.method(), String.valueOf(response.code()))
          .record(System.nanoTime() - nanos, TimeUnit.NANOSECONDS);
    }
  }

  private record Begun(AsyncBody.Consumer<List<ByteBuffer>> next, long nanos)
      implements AsyncBody.Consumer<List<ByteBuffer>> {
    @Override
    public void consume(List<ByteBuffer> value, AsyncBody body) throws Exception {
      next.consume(value, body);
    }

    @Override
    public <U> U unwrap(Class<U> target) {
      return target.isInstance(this) ? target.cast(this) : next.unwrap(target);
    }
  }
}
