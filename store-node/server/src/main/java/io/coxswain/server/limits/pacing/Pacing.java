package io.coxswain.server.limits.pacing;

import io.coxswain.server.limits.memory.Holder;

/// Meters each holder's work and decides when it must be deferred. Thread-safe and non-blocking.
public interface Pacing {
  /// How often deferred work checks [#mustWait] again. The interval is long enough for the work to
  /// accumulate into efficient batches.
  long RETRY_NANOS = 20_000_000;

  /// How often deferred writes are released. Each batch costs all members a round of messages and an fsync, however few writes it has.
  long WRITE_BATCH_NANOS = 100_000_000;

  /// Whether a tenant and another user are both active.
  boolean hasCompetingUsers();

  /// Whether any holder is limited to an allowance.
  boolean isPacing();

  /// Whether the holder is paced and has used up its allowance.
  boolean mustWait(Holder holder, Work work);

  /// Charges an estimated CPU time.
  void charge(Holder holder, Work work, long nanos);

  /// Runs a task at once, and charges the CPU time that it takes.
  void runAndCharge(Holder holder, Work work, Runnable task);
}
