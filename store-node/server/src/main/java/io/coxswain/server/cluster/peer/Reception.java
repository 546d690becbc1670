package io.coxswain.server.cluster.peer;

import io.coxswain.api.telemetry.HealthReport;
import io.coxswain.server.base.world.Network.Purpose;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Collects the signs of life of one other member. Any thread adds to it, and one reader takes from it.
public final class Reception {

  private final AtomicBoolean control = new AtomicBoolean();
  private final AtomicBoolean append = new AtomicBoolean();
  private final AtomicReference<@Nullable HealthReport> report = new AtomicReference<>();
  private volatile long appliedIndex;
  private volatile boolean refusing;

  /// The signs of life since the previous [#take()].
  ///
  /// @param control whether any byte has arrived on the connection for heartbeats
  /// @param append whether any byte has arrived on the connection for entries
  /// @param appliedIndex the last one that the member has reported, however long ago
  /// @param refusing whether its port refused the last connection attempt
  public record Signs(
      boolean control,
      boolean append,
      Optional<HealthReport> report,
      long appliedIndex,
      boolean refusing) {}

  /// Bytes have arrived. They may be only a part of a message.
  public void recordArrival(Purpose purpose) {
    (purpose == Purpose.CONTROL ? control : append).setRelease(true);
  }

  public void setReport(HealthReport newest) {
    report.set(newest);
  }

  public void setAppliedIndex(long index) {
    appliedIndex = index;
  }

  void setRefusing(boolean value) {
    refusing = value;
  }

  public Signs take() {
    return new Signs(
        control.getAndSet(false),
        append.getAndSet(false),
        Optional.ofNullable(report.getAndSet(null)),
        appliedIndex,
        refusing);
  }
}
