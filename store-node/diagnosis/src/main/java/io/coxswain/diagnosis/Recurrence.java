package io.coxswain.diagnosis;

import java.util.List;
import java.util.stream.IntStream;

/// Whether something that came again and again has ceased. What came every second is over after half a minute; what came every minute, after
/// ten. So rare trouble does not flicker, and a cure shows soon.
public final class Recurrence {
  /// The newest so many events tell the rate.
  public static final int EVENTS_MAX = 9;

  private static final int EVENTS_MIN = 3;
  private static final long QUIET_INTERVALS = 10;
  private static final long QUIET_MILLIS_MIN = 30_000;

  private Recurrence() {}

  /// @param agesMillis of the events, the newest first
  public static boolean goesOn(List<Long> agesMillis) {
    int events = Math.min(agesMillis.size(), EVENTS_MAX);
    if (events < EVENTS_MIN) {
      return false;
    }
    // The longest interval does not count: it may lie between trouble that is over and one stray
    // event.
    long longest =
        IntStream.range(1, events)
            .mapToLong(i -> agesMillis.get(i) - agesMillis.get(i - 1))
            .max()
            .orElseThrow();
    long interval = (agesMillis.get(events - 1) - agesMillis.getFirst() - longest) / (events - 2);
    return agesMillis.getFirst() < Math.max(QUIET_MILLIS_MIN, QUIET_INTERVALS * interval);
  }
}
