package io.coxswain.server.base.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.server.base.metrics.Metrics.Count;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Holds the counters whose names do not end in `_total`. The Prometheus client would add that
/// suffix, so this class writes them itself, in the text format 0.0.4. Thread-safe.
final class UnsuffixedCounters {
  private final Map<MetricFamily, ConcurrentMap<List<String>, LongAdder>> counted =
      Collections.synchronizedMap(new HashMap<>());
  private final Map<MetricFamily, List<Supplier<Map<List<String>, Double>>>> computed =
      Collections.synchronizedMap(new HashMap<>());

  Count counter(MetricFamily metric, List<String> labelValues) {
    return counted
            .computeIfAbsent(metric, _ -> new ConcurrentHashMap<>())
            .computeIfAbsent(List.copyOf(labelValues), _ -> new LongAdder())
        ::add;
  }

  void registerCallback(MetricFamily metric, Supplier<Map<List<String>, Double>> supplier) {
    computed.computeIfAbsent(metric, _ -> new CopyOnWriteArrayList<>()).add(supplier);
  }

  void write(OutputStream out) throws IOException {
    StringBuilder text = new StringBuilder();
    for (MetricFamily metric : MetricFamily.all()) {
      StringBuilder samples = new StringBuilder();
      counted
          .getOrDefault(metric, new ConcurrentHashMap<>())
          .forEach((labels, sum) -> appendSample(samples, metric, labels, sum.doubleValue()));
      computed
          .getOrDefault(metric, List.of())
          .forEach(supplier ->
              supplier
                  .get()
                  .forEach((labels, value) -> appendSample(samples, metric, labels, value)));
      if (!samples.isEmpty()) {
        text.append("# HELP %s %s\n".formatted(metric.spec().name(), metric.spec().help()))
            .append("# TYPE %s counter\n".formatted(metric.spec().name()))
            .append(samples);
      }
    }
    out.write(text.toString().getBytes(UTF_8));
  }

  private static void appendSample(
      StringBuilder into, MetricFamily metric, List<String> labelValues, double value) {
    into.append(metric.spec().name());
    if (!labelValues.isEmpty()) {
      List<String> labels =
          IntStream.range(0, labelValues.size())
              .mapToObj(i ->
                  "%s=\"%s\"".formatted(metric.spec().labels().get(i), escape(labelValues.get(i))))
              .toList();
      into.append('{').append(String.join(",", labels)).append('}');
    }
    into.append(' ').append(value).append('\n');
  }

  private static String escape(String labelValue) {
    return labelValue.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
