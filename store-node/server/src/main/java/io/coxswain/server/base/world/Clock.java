package io.coxswain.server.base.world;

/// A member's time source. Deadlines use only [#nanoTime()]. Wall time is for purposes such as
/// logs, JWT expiry and the IDs of added members, and never for consensus or lease decisions.
public interface Clock {

  /// Monotonic nanoseconds from an arbitrary origin; compare by difference, as for `System.nanoTime()`.
  long nanoTime();

  /// Milliseconds since the epoch. May jump.
  long wallMillis();

  /// The CPU time of the calling thread; compare by difference. A clock that cannot measure it reports the elapsed time.
  default long threadCpuNanos() {
    return nanoTime();
  }
}
