package io.coxswain.server.timing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/// The median of the durations of the last 30 s. At most three a second count, so that neither a burst of reads nor the answers that a pause
/// has held up outweigh the rest. Not thread-safe.
public final class MovingMedian {
  private static final long WINDOW_NANOS = 30_000_000_000L;
  private static final long SPACING_NANOS = 333_000_000L;
  private static final int SAMPLES_MIN = 5;

  private final ArrayDeque<Sample> byAge = new ArrayDeque<>();
  private final List<Long> bySize = new ArrayList<>();

  private record Sample(long atNanos, long nanos) {}

  public void add(long nowNanos, long nanos) {
    if (!byAge.isEmpty() && nowNanos - byAge.getLast().atNanos < SPACING_NANOS) {
      return;
    }
    while (!byAge.isEmpty() && nowNanos - byAge.getFirst().atNanos > WINDOW_NANOS) {
      bySize.remove(Collections.binarySearch(bySize, byAge.removeFirst().nanos));
    }
    byAge.add(new Sample(nowNanos, nanos));
    int place = Collections.binarySearch(bySize, nanos);
    bySize.add(place < 0 ? -place - 1 : place, nanos);
  }

  /// As of the last duration; empty: there are too few.
  public OptionalLong nanos() {
    return bySize.size() < SAMPLES_MIN
        ? OptionalLong.empty()
        : OptionalLong.of(bySize.get(bySize.size() / 2));
  }
}
