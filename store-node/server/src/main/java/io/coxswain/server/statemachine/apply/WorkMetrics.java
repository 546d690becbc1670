package io.coxswain.server.statemachine.apply;

import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.ServerMetric;
import io.coxswain.server.base.metrics.StorageMetric;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.DoubleConsumer;

/// Records the durations of requests, hashing and compaction. Thread-safe, except for
/// [#setCompactionPending(boolean)], which only the applier may call.
public final class WorkMetrics implements WorkObserver {
  /// The API version, which is a label of etcd's metric.
  private static final String VERSION = "v3";

  private final Metrics metrics;
  private final Clock clock;
  private final Map<RequestKind, Outcomes> requests = new EnumMap<>(RequestKind.class);
  private final DoubleConsumer hashes;
  private final DoubleConsumer sweeps;
  private final DoubleConsumer compactions;
  private boolean compacting;
  private long startedAtNanos;
  private volatile double lastUnixSeconds;

  private record Outcomes(DoubleConsumer success, DoubleConsumer failure) {}

  public WorkMetrics(Metrics metrics, Clock clock) {
    this.clock = clock;
    this.metrics = metrics;
    this.hashes = metrics.histogram(StorageMetric.HASH_TIME);
    this.sweeps = metrics.histogram(StorageMetric.COMPACTION_PAUSE);
    this.compactions = metrics.histogram(StorageMetric.COMPACTION_TIME);
    metrics.registerCallback(StorageMetric.COMPACTION_LAST, () -> lastUnixSeconds);
  }

  @Override
  public Timer timeRequest(RequestKind kind) {
    Outcomes outcomes = requests.computeIfAbsent(kind, this::createApplyHistograms);
    long start = clock.nanoTime();
    return success ->
        (success ? outcomes.success : outcomes.failure).accept(nanosSince(start) / 1e9);
  }

  private Outcomes createApplyHistograms(RequestKind kind) {
    return new Outcomes(
        metrics.histogram(ServerMetric.APPLY_TIME, VERSION, kind.etcdName(), "true"),
        metrics.histogram(ServerMetric.APPLY_TIME, VERSION, kind.etcdName(), "false"));
  }

  @Override
  public Timer timeHash() {
    long start = clock.nanoTime();
    return _ -> hashes.accept(nanosSince(start) / 1e9);
  }

  @Override
  public Timer timeCompactionStep() {
    long start = clock.nanoTime();
    return _ -> sweeps.accept(nanosSince(start) / 1e6);
  }

  @Override
  public void setCompactionPending(boolean pending) {
    if (pending && !compacting) {
      startedAtNanos = clock.nanoTime();
    } else if (!pending && compacting) {
      compactions.accept(nanosSince(startedAtNanos) / 1e6);
      lastUnixSeconds = Math.floor(clock.wallMillis() / 1e3);
    }
    compacting = pending;
  }

  private long nanosSince(long nanos) {
    return clock.nanoTime() - nanos;
  }
}
