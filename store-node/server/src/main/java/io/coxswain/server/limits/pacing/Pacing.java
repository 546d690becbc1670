package io.coxswain.server.limits.pacing;

import io.coxswain.server.limits.memory.Holder;

/// Measures the CPU time of each [Holder], such as a user or a connection, and decides when its
/// work must be deferred. Thread-safe and non-blocking.
public interface Pacing {
  /// How often deferred work checks [#mustWait] again. The interval is long enough for the work to
  /// accumulate into efficient batches.
  long RETRY_NANOS = 20_000_000;

  /// How often deferred writes are released. Each batch costs all members a round of messages and an fsync, however few writes it has.
  long WRITE_BATCH_NANOS = 100_000_000;

  /// Whether a tenant and another user are both active.
  boolean hasCompetingUsers();

  /// Whether the CPU time of any user or connection is currently limited.
  boolean isPacing();

  /// Whether the holder must defer this kind of work, because it has used up its CPU allowance.
  boolean mustWait(Holder holder, Work work);

  /// Charges an estimated CPU time to the holder's allowance for this kind of work.
  void charge(Holder holder, Work work, long nanos);

  /// Runs a task at once, and charges the CPU time that it takes.
  void runAndCharge(Holder holder, Work work, Runnable task);
}
