package io.coxswain.server.limits.pacing;

/// The kinds of paced work. A user has an allowance for each, so a backlog of one kind does not block the others.
public enum Work {
  /// The work of reading requests from a connection, including requests that are then rejected.
  INPUT,
  WRITE,
  /// The work of executing large range reads, which run in steps.
  RANGE,
  WATCH,
  FAILED_LOGIN,
  LEASE_EXPIRY
}
