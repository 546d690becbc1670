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
    List<Long> current = agesMillis.subList(0, currentEvents(agesMillis));
    return current.size() >= EVENTS_MIN && current.getFirst() < quietMillis(current);
  }

  /// How many of the newest events count, at most [#EVENTS_MAX]. Those of a series that had ceased do not, so that a stray event does not
  /// bring it back.
  ///
  /// @param agesMillis of the events, the newest first
  public static int currentEvents(List<Long> agesMillis) {
    int events = Math.min(agesMillis.size(), EVENTS_MAX);
    for (int i = 1; i < events && agesMillis.size() - i >= EVENTS_MIN; i++) {
      long gap = agesMillis.get(i) - agesMillis.get(i - 1);
      if (gap >= QUIET_MILLIS_MIN && gap >= quietMillis(agesMillis.subList(i, agesMillis.size()))) {
        return i;
      }
    }
    return events;
  }

  /// The time without an event after which a series has ceased.
  private static long quietMillis(List<Long> agesMillis) {
    int events = Math.min(agesMillis.size(), EVENTS_MAX);
    // The longest interval does not count: it may lie between trouble that is over and one stray
    // event.
    long longest =
        IntStream.range(1, events)
            .mapToLong(i -> agesMillis.get(i) - agesMillis.get(i - 1))
            .max()
            .orElseThrow();
    long interval = (agesMillis.get(events - 1) - agesMillis.getFirst() - longest) / (events - 2);
    return Math.max(QUIET_MILLIS_MIN, QUIET_INTERVALS * interval);
  }
}
