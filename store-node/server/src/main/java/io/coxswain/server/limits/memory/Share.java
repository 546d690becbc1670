package io.coxswain.server.limits.memory;

import java.util.Locale;

/// The parts of a member's memory that are counted byte by byte in a [Ledger].
public enum Share {
  /// Live keys with their metadata but without their values, and leases.
  KEY_INDEX,

  /// Recent Raft entries whose payloads are kept in memory.
  LOG_TAIL,

  /// Fully or partly received requests, until they are proposed or rejected.
  REQUESTS,

  /// Responses that are being built or have not been read by their clients.
  ANSWERS,

  /// Watchers and their undelivered events.
  WATCHES,

  /// Values that were written or read lately, and the latest revisions for watchers.
  CACHES;

  /// Returns this share's limit under `plan`.
  public long bytesMax(MemoryPlan plan) {
    return switch (this) {
      case KEY_INDEX -> plan.keyIndexBytes();
      case LOG_TAIL -> plan.logTailBytes();
      case REQUESTS -> plan.requestBytes();
      case ANSWERS -> plan.responseBytes();
      case WATCHES -> plan.watchBytes();
      case CACHES -> plan.cacheBytes();
    };
  }

  /// Returns the metric label value.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
