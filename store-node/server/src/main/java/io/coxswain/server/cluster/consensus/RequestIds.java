package io.coxswain.server.cluster.consensus;

import java.util.concurrent.atomic.AtomicLong;

/// Generates request IDs that are unique for this member, even across restarts. The upper 24 bits
/// are a boot counter, persisted before the first ID, and the lower 40 bits are a sequence number.
/// The wall clock is not used, because a backward step would repeat IDs. Thread-safe.
public final class RequestIds {
  private static final int SEQUENCE_BITS = 40;
  private static final long BOOT_COUNTER_MAX = (1L << 24) - 1;

  private final AtomicLong next;

  /// @param bootCounter the number of times this member has started, including this start
  public RequestIds(long bootCounter) {
    if (bootCounter < 1 || bootCounter > BOOT_COUNTER_MAX) {
      throw new IllegalArgumentException("bootCounter must be 1..2^24-1, was " + bootCounter);
    }
    this.next = new AtomicLong((bootCounter << SEQUENCE_BITS) + 1);
  }

  public long next() {
    return next.getAndIncrement();
  }
}
