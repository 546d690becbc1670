package io.coxswain.server.base.metrics;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.util.List;
import java.util.stream.Stream;

/// The declaration of a metric family.
public sealed interface MetricFamily
    permits ServerMetric, StorageMetric, PeerMetric, TimingMetric, HealthMetric, LimitMetric {
  /// Every family that a member can export.
  static List<MetricFamily> all() {
    return Stream.<MetricFamily[]>of(
            ServerMetric.values(),
            StorageMetric.values(),
            PeerMetric.values(),
            TimingMetric.values(),
            HealthMetric.values(),
            LimitMetric.values())
        .flatMap(Stream::of)
        .toList();
  }

  Spec spec();

  /// @param name the name on `/metrics`
  /// @param labels the label names, in the order in which values are given
  @Immutable
  record Spec(MetricType type, String name, String help, ImmutableList<String> labels) {
    Spec(MetricType type, String name, String help, String... labels) {
      this(type, name, help, ImmutableList.copyOf(labels));
    }
  }
}
