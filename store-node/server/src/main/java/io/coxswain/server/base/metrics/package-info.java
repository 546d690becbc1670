/// **Prometheus metrics, under etcd's names where etcd has them.**
///
/// Holds the registry and the list of metric names, and renders `/metrics`.
///
/// Metric names are declared only in `Metric`, `HealthMetric` and `LimitMetric`. Gauges are
/// computed at scrape time, not incremented. A metric family without a source is not exported.
///
/// Start reading at `Metric`, then `Metrics`.
@NullMarked
package io.coxswain.server.base.metrics;

import org.jspecify.annotations.NullMarked;
