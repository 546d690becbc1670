package io.coxswain.server.cluster.timing;

import io.coxswain.server.base.world.Clock;
import java.util.Arrays;

/// A histogram of durations over a sliding window. The window is a ring of equal time slots, each
/// with 16 buckets per power of two. The oldest slot expires as a whole. Thread-safe; a slot takes
/// about 3.5 KB.
public final class SlidingHistogram {
  private static final int BUCKETS_PER_DOUBLING_BITS = 4;

  /// All durations up to 2^10 ns (about a microsecond) share the first bucket.
  private static final int SMALLEST_BITS = 10;

  /// All durations above 2^37 ns (about two minutes) share the last bucket.
  private static final int LARGEST_BITS = 37;

  private static final int BUCKETS =
      ((LARGEST_BITS - SMALLEST_BITS) << BUCKETS_PER_DOUBLING_BITS) + 2;

  private final Clock clock;
  private final long slotNanos;
  private final Slot[] slots;

  /// The index of the slot being filled. It, its start time and all slots are guarded by `this`.
  private int current;

  private long currentSinceNanos;

  /// @param slotNanos the duration of one slot
  /// @param slots the number of slots; the window covers between `slots - 1` and `slots` of them
  public SlidingHistogram(Clock clock, long slotNanos, int slots) {
    if (slotNanos < 1 || slots < 2) {
      throw new IllegalArgumentException(
          "a window needs slots of >= 1 ns and >= 2 of them, had %d of %d ns"
              .formatted(slots, slotNanos));
    }
    this.clock = clock;
    this.slotNanos = slotNanos;
    this.slots = new Slot[slots];
    Arrays.setAll(this.slots, _ -> new Slot());
    this.currentSinceNanos = clock.nanoTime();
  }

  /// One hour in slots of five minutes.
  public static SlidingHistogram withOneHourWindow(Clock clock) {
    return new SlidingHistogram(clock, 300_000_000_000L, 13);
  }

  public void record(long nanos) {
    record(nanos, 1);
  }

  /// @param weight how often the duration counts in the percentiles, at least 1
  public synchronized void record(long nanos, long weight) {
    rotate();
    slots[current].add(Math.max(0, nanos), weight);
  }

  /// Summarizes the whole window.
  public Figures summarize() {
    return summarize(slots.length);
  }

  /// Summarizes the newest slots.
  ///
  /// @param newest the number of slots, including the one being filled
  public synchronized Figures summarize(int newest) {
    rotate();
    Slot sum = new Slot();
    for (int back = 0; back < Math.min(newest, slots.length); back++) {
      sum.add(slots[Math.floorMod(current - back, slots.length)]);
    }
    return sum.summarize();
  }

  private void rotate() {
    long now = clock.nanoTime();
    for (int moved = 0; now - currentSinceNanos >= slotNanos; moved++) {
      if (moved == slots.length) {
        currentSinceNanos = now; // All slots have been cleared.
        return;
      }
      current = (current + 1) % slots.length;
      slots[current] = new Slot();
      currentSinceNanos += slotNanos;
    }
  }

  private static int bucketOf(long nanos) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(nanos);
    if (bits <= SMALLEST_BITS) {
      return 0;
    }
    if (bits > LARGEST_BITS) {
      return BUCKETS - 1;
    }
    long fraction = nanos >>> (bits - 1 - BUCKETS_PER_DOUBLING_BITS);
    long withinDoubling = fraction & ((1 << BUCKETS_PER_DOUBLING_BITS) - 1);
    return 1 + ((bits - 1 - SMALLEST_BITS) << BUCKETS_PER_DOUBLING_BITS) + (int) withinDoubling;
  }

  /// The largest duration of a bucket.
  private static long upperBoundOf(int bucket) {
    if (bucket == 0) {
      return (1L << SMALLEST_BITS) - 1;
    }
    if (bucket == BUCKETS - 1) {
      return Long.MAX_VALUE;
    }
    int doubling = (bucket - 1) >>> BUCKETS_PER_DOUBLING_BITS;
    long within = (bucket - 1L) & ((1L << BUCKETS_PER_DOUBLING_BITS) - 1);
    int shift = SMALLEST_BITS + doubling - BUCKETS_PER_DOUBLING_BITS;
    return (((1L << BUCKETS_PER_DOUBLING_BITS) + within + 1) << shift) - 1;
  }

  private static final class Slot {
    private final long[] weights = new long[BUCKETS];
    private long samples;
    private long weight;
    private long longest;
    private long secondLongest;

    void add(long nanos, long times) {
      weights[bucketOf(nanos)] += times;
      weight += times;
      samples++;
      updateLongest(nanos);
    }

    void add(Slot other) {
      if (other.samples == 0) {
        return;
      }
      for (int i = 0; i < BUCKETS; i++) {
        weights[i] += other.weights[i];
      }
      weight += other.weight;
      samples += other.samples;
      updateLongest(other.longest);
      updateLongest(other.secondLongest);
    }

    private void updateLongest(long nanos) {
      if (nanos > longest) {
        secondLongest = longest;
        longest = nanos;
      } else if (nanos > secondLongest) {
        secondLongest = nanos;
      }
    }

    Figures summarize() {
      return samples == 0
          ? Figures.NONE
          : new Figures(
              samples, quantile(500), quantile(990), quantile(999), longest, secondLongest);
    }

    private long quantile(long perMille) {
      long wanted = Math.ceilDiv(weight * perMille, 1000);
      long seen = 0;
      for (int i = 0; i < BUCKETS; i++) {
        seen += weights[i];
        if (seen >= wanted) {
          return Math.min(upperBoundOf(i), longest);
        }
      }
      return longest;
    }
  }
}
