package io.coxswain.server.metrics;

import java.util.List;
import java.util.stream.Stream;

/// The declaration of a metric family.
public sealed interface MetricFamily permits Metric, LimitMetric {
  /// Every family that a member can export.
  static List<MetricFamily> all() {
    return Stream.<MetricFamily>concat(Stream.of(Metric.values()), Stream.of(LimitMetric.values()))
        .toList();
  }

  MetricType type();

  /// The name on `/metrics`.
  String familyName();

  String help();

  /// Names of the labels, in the order in which values are given.
  List<String> labels();
}
