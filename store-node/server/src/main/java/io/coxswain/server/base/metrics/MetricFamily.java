package io.coxswain.server.base.metrics;

import java.util.List;
import java.util.stream.Stream;

/// The declaration of a metric family.
public sealed interface MetricFamily permits Metric, HealthMetric, LimitMetric {
  /// Every family that a member can export.
  static List<MetricFamily> all() {
    return Stream.<MetricFamily[]>of(Metric.values(), HealthMetric.values(), LimitMetric.values())
        .flatMap(Stream::of)
        .toList();
  }

  MetricType type();

  /// The name on `/metrics`.
  String familyName();

  String help();

  /// Names of the labels, in the order in which values are given.
  List<String> labels();
}
