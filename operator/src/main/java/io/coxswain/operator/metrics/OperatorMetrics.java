package io.coxswain.operator.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The operator's metric registry, including JVM and process metrics. Thread-safe.
public final class OperatorMetrics implements AutoCloseable {
  /// The content type of [#scrape()].
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  /// The finite bucket bounds of all histograms. They are the defaults of Prometheus' Go client
  /// plus 30 s, because a reconcile can wait for several slow responses in sequence.
  static final List<Double> BOUNDS_SECONDS =
      List.of(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0);

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics collections = new JvmGcMetrics();

  public OperatorMetrics(String version) {
    registry.config().meterFilter(new Buckets());
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    collections.bindTo(registry);
    gauge(Metric.BUILD_INFO, () -> 1, version);
  }

  /// Makes every timer a histogram, those of libraries included.
  private static final class Buckets implements MeterFilter {
    private static final DistributionStatisticConfig CONFIG =
        DistributionStatisticConfig.builder()
            .serviceLevelObjectives(
                BOUNDS_SECONDS.stream().mapToDouble(bound -> bound * 1e9).toArray())
            .build();

    @Override
    public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
      return id.getType() == Meter.Type.TIMER ? CONFIG.merge(config) : config;
    }
  }

  /// The underlying registry, for libraries that register their own metrics.
  public MeterRegistry registry() {
    return registry;
  }

  public Counter counter(Metric metric, String... labelValues) {
    return Counter.builder(metric.meterName())
        .description(metric.help())
        .tags(tags(metric, labelValues))
        .register(registry);
  }

  public Timer timer(Metric metric, String... labelValues) {
    return Timer.builder(metric.meterName())
        .description(metric.help())
        .tags(tags(metric, labelValues))
        .register(registry);
  }

  /// Registers a gauge whose supplier is called at every scrape.
  public void gauge(Metric metric, Supplier<Number> value, String... labelValues) {
    Gauge.builder(metric.meterName(), value)
        .description(metric.help())
        .tags(tags(metric, labelValues))
        .register(registry);
  }

  private static List<Tag> tags(Metric metric, String... labelValues) {
    List<String> labels = metric.labels();
    return IntStream.range(0, labels.size())
        .mapToObj(i -> Tag.of(labels.get(i), labelValues[i]))
        .toList();
  }

  /// All families, in the Prometheus text format 0.0.4.
  public String scrape() {
    return registry.scrape();
  }

  @Override
  public void close() {
    collections.close();
    registry.close();
  }
}
