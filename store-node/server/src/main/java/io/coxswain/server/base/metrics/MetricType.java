package io.coxswain.server.base.metrics;

import static java.util.stream.Collectors.joining;

import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The type of a metric family. Each histogram type has its own buckets, which match etcd's and use
/// the unit at the end of the family's name.
public enum MetricType {
  GAUGE,
  COUNTER,

  /// A counter whose name, as in etcd, lacks the `_total` suffix that Prometheus expects.
  COUNTER_WITHOUT_SUFFIX,
  DISK_SECONDS(0.001, 14),
  ROUND_TRIP_SECONDS(0.0001, 16),
  APPLY_SECONDS(0.0001, 20),
  HASH_SECONDS(0.01, 15),
  COPY_SECONDS(0.01, 17),
  TRANSFER_SECONDS(0.1, 10),
  PAUSE_MILLISECONDS(1, 13),
  COMPACTION_MILLISECONDS(100, 14),
  TTL_SECONDS(1, 24),

  /// A histogram with the default buckets of the Prometheus Go client.
  CALL_SECONDS(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10);

  private static final double FACTOR = 2;

  private final String bounds;

  MetricType(double... bounds) {
    this.bounds = DoubleStream.of(bounds).mapToObj(Double::toString).collect(joining(","));
  }

  MetricType(double smallestBound, int count) {
    this(DoubleStream.iterate(smallestBound, bound -> bound * FACTOR).limit(count).toArray());
  }

  /// Returns the ascending bucket bounds, without infinity; empty if this is not a histogram.
  public double[] upperBounds() {
    return isHistogram()
        ? Stream.of(bounds.split(",", -1)).mapToDouble(Double::parseDouble).toArray()
        : new double[0];
  }

  boolean isHistogram() {
    return !bounds.isEmpty();
  }
}
