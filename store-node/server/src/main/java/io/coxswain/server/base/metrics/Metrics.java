package io.coxswain.server.base.metrics;

import com.google.common.base.Splitter;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// The metric registry of one member. Register metrics at startup; updating them is cheap and
/// thread-safe.
///
/// Metrics with etcd's names use the Prometheus client directly, because Micrometer would rename
/// them. Micrometer adds the JVM metrics to the same registry.
public final class Metrics implements AutoCloseable {

  /// The content type of [#writeText(OutputStream)].
  public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
  private final Map<MetricFamily, List<Sample>> computed = new HashMap<>();
  private final Map<MetricFamily, Counter> counters = new HashMap<>();
  private final UnsuffixedCounters unsuffixed = new UnsuffixedCounters();
  private final Map<MetricFamily, Histogram> histograms = new HashMap<>();
  private final List<Runnable> whenClosed = new CopyOnWriteArrayList<>();

  /// A source of values that is evaluated at each scrape.
  private interface Sample {
    void collect(BiConsumer<Double, String[]> scrape);
  }

  /// A monotonic counter.
  public interface Count {
    void add(long amount);

    default void increment() {
      add(1);
    }
  }

  /// Returns the counter for these label values, which the caller increments.
  public synchronized Count counter(MetricFamily metric, String... labelValues) {
    checkLabels(metric, labelValues);
    return switch (metric.spec().type()) {
      case COUNTER -> {
        var point =
            counters.computeIfAbsent(metric, this::registerCounter).labelValues(labelValues);
        yield point::inc;
      }
      case COUNTER_WITHOUT_SUFFIX -> unsuffixed.counter(metric, List.of(labelValues));
      default -> throw wrongTypeError(metric, "counted");
    };
  }

  /// Returns the sum, over all label values, of a counter created by [#counter].
  public synchronized long total(MetricFamily metric) {
    Counter counter = counters.get(metric);
    return counter == null
        ? 0
        : counter.collect().getDataPoints().stream()
            .mapToLong(point -> (long) point.getValue())
            .sum();
  }

  /// Registers a callback that supplies a gauge or counter value at each scrape. Call it once for
  /// each set of label values.
  public synchronized void registerCallback(
      MetricFamily metric, DoubleSupplier supplier, String... labelValues) {
    checkLabels(metric, labelValues);
    List<String> labels = List.of(labelValues);
    registerMultiCallback(metric, () -> Map.of(labels, supplier.getAsDouble()));
  }

  /// Like [#registerCallback], for label values that change over time. The callback returns all samples,
  /// keyed by their label values.
  public synchronized void registerMultiCallback(
      MetricFamily metric, Supplier<Map<List<String>, Double>> supplier) {
    if (metric.spec().type() == MetricType.COUNTER_WITHOUT_SUFFIX) {
      unsuffixed.registerCallback(metric, supplier);
      return;
    }
    List<Sample> samples = computed.computeIfAbsent(metric, this::registerCallbackFamily);
    samples.add(scrape ->
        supplier
            .get()
            .forEach(
                (labelValues, value) -> scrape.accept(value, labelValues.toArray(String[]::new))));
  }

  /// Returns a histogram's observer, which takes values in the unit at the end of the metric name.
  public synchronized DoubleConsumer histogram(MetricFamily metric, String... labelValues) {
    checkLabels(metric, labelValues);
    if (!metric.spec().type().isHistogram()) {
      throw wrongTypeError(metric, "observed");
    }
    var point =
        histograms.computeIfAbsent(metric, this::registerHistogram).labelValues(labelValues);
    return point::observe;
  }

  /// Registers the JVM and process metrics. This takes tens of milliseconds, so call it where it
  /// does not delay readiness.
  public synchronized void registerProcessMetrics() {
    new EtcdProcessMetrics().bindTo(this);
    var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, registry, Clock.SYSTEM);
    whenClosed.add(meters::close);
    new JvmMemoryMetrics().bindTo(meters);
    new JvmThreadMetrics().bindTo(meters);
    var collections = new JvmGcMetrics();
    whenClosed.add(collections::close);
    collections.bindTo(meters);
  }

  /// Writes all families in the Prometheus text format 0.0.4, with etcd's number format.
  public void writeText(OutputStream out) throws IOException {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    writer.write(page, registry.scrape());
    unsuffixed.write(page);
    // Split only at line feeds, because a label value may contain a carriage return.
    for (String line :
        Splitter.on('\n').omitEmptyStrings().split(page.toString(StandardCharsets.UTF_8))) {
      out.write(GoNumbers.rewriteLine(line).getBytes(StandardCharsets.UTF_8));
      out.write('\n');
    }
  }

  @Override
  public void close() {
    whenClosed.forEach(Runnable::run);
  }

  private Counter registerCounter(MetricFamily metric) {
    return Counter.builder()
        .name(metric.spec().name())
        .help(metric.spec().help())
        .labelNames(labelNames(metric))
        .withoutExemplars()
        .register(registry);
  }

  private Histogram registerHistogram(MetricFamily metric) {
    return Histogram.builder()
        .name(metric.spec().name())
        .help(metric.spec().help())
        .labelNames(labelNames(metric))
        .classicOnly()
        .classicUpperBounds(metric.spec().type().upperBounds())
        .withoutExemplars()
        .register(registry);
  }

  private List<Sample> registerCallbackFamily(MetricFamily metric) {
    List<Sample> samples = new CopyOnWriteArrayList<>();
    switch (metric.spec().type()) {
      case COUNTER ->
          CounterWithCallback.builder()
              .name(metric.spec().name())
              .help(metric.spec().help())
              .labelNames(labelNames(metric))
              .callback(callback -> samples.forEach(sample -> sample.collect(callback::call)))
              .register(registry);
      case GAUGE ->
          GaugeWithCallback.builder()
              .name(metric.spec().name())
              .help(metric.spec().help())
              .labelNames(labelNames(metric))
              .callback(callback -> samples.forEach(sample -> sample.collect(callback::call)))
              .register(registry);
      default -> throw wrongTypeError(metric, "computed");
    }
    return samples;
  }

  private static String[] labelNames(MetricFamily metric) {
    return metric.spec().labels().toArray(String[]::new);
  }

  private static void checkLabels(MetricFamily metric, String[] labelValues) {
    if (labelValues.length != metric.spec().labels().size()) {
      throw new IllegalArgumentException(
          "%s has the labels %s, but %d values were given"
              .formatted(metric.spec().name(), metric.spec().labels(), labelValues.length));
    }
  }

  private static IllegalArgumentException wrongTypeError(MetricFamily metric, String how) {
    return new IllegalArgumentException(
        "%s is a %s and cannot be %s".formatted(metric.spec().name(), metric.spec().type(), how));
  }
}
