package io.coxswain.server.cluster.timing;

import io.coxswain.api.telemetry.Peaks;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Records the peaks of the last hour. Peaks that occur while the member is starting or catching up
/// are kept separately, and discarded once it has settled. Thread-safe if only one thread calls
/// [#setSettling].
final class SettledPeaks {
  private static final Duration WINDOW = Duration.ofHours(1);

  private final Duration threshold;
  private final PeakLog settled;
  private volatile @Nullable PeakLog whileSettling;

  SettledPeaks(Duration threshold) {
    this.threshold = threshold;
    this.settled = new PeakLog(threshold, WINDOW);
  }

  boolean isSettling() {
    return whileSettling != null;
  }

  void setSettling(boolean settling) {
    if (settling != isSettling()) {
      whileSettling = settling ? new PeakLog(threshold, WINDOW) : null;
    }
  }

  void record(long nowNanos, long nanos) {
    Objects.requireNonNullElse(whileSettling, settled).record(nowNanos, nanos);
  }

  /// Summarizes the peaks. While the member is starting or catching up, returns the peaks of that
  /// period if they are worse than the others.
  Peaks summary(long nowNanos) {
    Peaks lasting = settled.summary(nowNanos);
    PeakLog temporary = whileSettling;
    Peaks recent = temporary == null ? lasting : temporary.summary(nowNanos);
    return recent.getRecentMillis() > lasting.getRecentMillis() ? recent : lasting;
  }
}
