/// **Prometheus metrics, under etcd's names where etcd has them.**
///
/// Holds the registry and the list of metric names, and renders `/metrics`.
///
/// Metric names are declared only in the enums of `MetricFamily`, one per topic. Gauges are
/// computed at scrape time, not incremented. A metric family without a source is not exported.
///
/// Start reading at `MetricFamily`, then `Metrics`.
@NullMarked
package io.coxswain.server.base.metrics;

import org.jspecify.annotations.NullMarked;
