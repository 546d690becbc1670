package io.coxswain.server.base.metrics;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The page of metrics is made from the enum: `./mvnw -pl store-node/server -am test -Dcoxswain.rewrite=true`.
class MetricPageTest {
  private static final Path PAGE = Path.of("../../docs/metrics.md");

  @Test
  void thePageListsEveryFamily() throws IOException {
    String page = HEAD + rows() + "\n" + ABSENT + absent() + "\n";
    if (Boolean.getBoolean("coxswain.rewrite")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE)
        .as("rewrite with ./mvnw -pl store-node/server -am test -Dcoxswain.rewrite=true")
        .hasContent(page);
  }

  private static String rows() {
    return MetricFamily.all().stream().map(MetricPageTest::row).collect(joining("\n"));
  }

  private static String row(MetricFamily metric) {
    return "| `%s` | %s | %s | %s |"
        .formatted(
            metric.spec().name(),
            kind(metric.spec().type()),
            metric.spec().labels().isEmpty()
                ? ""
                : metric.spec().labels().stream().collect(joining("`, `", "`", "`")),
            metric.spec().help());
  }

  private static String kind(MetricType type) {
    return switch (type) {
      case GAUGE -> "gauge";
      case COUNTER, COUNTER_WITHOUT_SUFFIX -> "counter";
      default -> "histogram: " + bounds(type);
    };
  }

  /// From the smallest bound to the largest, which is doubled from it unless all are listed.
  private static String bounds(MetricType type) {
    List<String> bounds =
        Arrays.stream(type.upperBounds())
            .mapToObj(bound -> BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString())
            .toList();
    return type == MetricType.CALL_SECONDS
        ? String.join(", ", bounds)
        : "%s, doubled up to %s".formatted(bounds.getFirst(), bounds.getLast());
  }

  private static String absent() {
    return AbsentMetrics.reasons().entrySet().stream()
        .map(family -> "| `%s` | %s |".formatted(family.getKey(), family.getValue()))
        .collect(joining("\n"));
  }

  private static final String HEAD =
      """
      # Metrics

      A member serves these metrics in the Prometheus text format at `/metrics`, on its client URLs and on `--listen-metrics-urls`.
      This page is generated from the enums of `MetricFamily` in `store-node/server`.

      - Metrics that begin with `etcd_`, `grpc_`, `process_` and `os_` have etcd's names, labels, types and buckets, so dashboards
        and alerts written for etcd (the etcd mixin) work unchanged. The etcd metrics that a member lacks are listed at the end.
      - Metrics that begin with `coxswain_` are specific to Coxswain. A member also exports JVM metrics (`jvm_*`).
      - Metrics about peers appear once the member has a peer.
      - Database sizes are logical bytes. There is no fragmentation, so the total size equals the size in use.
      - Histogram buckets are given by their upper bounds, in the unit that ends the metric's name.

      `MetricFamiliesIT` checks this list against all metric families of etcd 3.7.3, and `EtcdMetricsOracleIT` checks those
      against a running etcd.

      | Name | Type | Labels | Meaning |
      |---|---|---|---|
      """;

  private static final String ABSENT =
      """

      ## etcd metrics that do not apply

      | Name | Reason |
      |---|---|
      """;
}
