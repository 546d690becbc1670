package io.coxswain.server.timing;

import io.coxswain.api.telemetry.Peaks;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The peaks of the last hour, without those of the times in which the member was starting or catching up. Such peaks count only while
/// that time lasts. Thread-safe, with one caller of [#settling].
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

  void settling(boolean settling) {
    if (settling != isSettling()) {
      whileSettling = settling ? new PeakLog(threshold, WINDOW) : null;
    }
  }

  void record(long nowNanos, long nanos) {
    Objects.requireNonNullElse(whileSettling, settled).record(nowNanos, nanos);
  }

  /// While the member is settling, the peaks of that time if they are the worse ones.
  Peaks summary(long nowNanos) {
    Peaks lasting = settled.summary(nowNanos);
    PeakLog passing = whileSettling;
    Peaks recent = passing == null ? lasting : passing.summary(nowNanos);
    return recent.getRecentMillis() > lasting.getRecentMillis() ? recent : lasting;
  }
}
