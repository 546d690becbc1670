package io.coxswain.diagnosis;

import java.util.List;
import java.util.stream.IntStream;

/// Decides whether a recurring event is still ongoing. The required quiet period scales with the
/// event's interval: 30 s for an event that occurred every second, and 10 minutes for one that
/// occurred every minute. Findings about infrequent events therefore do not flap, and others clear
/// soon after a fix.
public final class Recurrence {
  /// The number of most recent events from which the interval is estimated.
  public static final int EVENTS_MAX = 9;

  private static final int EVENTS_MIN = 3;
  private static final long QUIET_INTERVALS = 10;
  private static final long QUIET_MILLIS_MIN = 30_000;

  private Recurrence() {}

  /// @param agesMillis the ages of the events, newest first
  public static boolean isOngoing(List<Long> agesMillis) {
    List<Long> current = agesMillis.subList(0, countEventsInCurrentSeries(agesMillis));
    return current.size() >= EVENTS_MIN && current.getFirst() < quietPeriodMillis(current);
  }

  /// The number of most recent events that belong to the current series, at most [#EVENTS_MAX].
  /// Events of a series that has ended are not counted, so that one stray event does not revive it.
  ///
  /// @param agesMillis the ages of the events, newest first
  public static int countEventsInCurrentSeries(List<Long> agesMillis) {
    int events = Math.min(agesMillis.size(), EVENTS_MAX);
    for (int i = 1; i < events && agesMillis.size() - i >= EVENTS_MIN; i++) {
      long gap = agesMillis.get(i) - agesMillis.get(i - 1);
      if (gap >= QUIET_MILLIS_MIN
          && gap >= quietPeriodMillis(agesMillis.subList(i, agesMillis.size()))) {
        return i;
      }
    }
    return events;
  }

  /// The time without an event after which a series has ceased.
  private static long quietPeriodMillis(List<Long> agesMillis) {
    int events = Math.min(agesMillis.size(), EVENTS_MAX);
    // Ignore the longest interval, which may be the gap between a finished series and a stray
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
