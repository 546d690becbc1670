package io.coxswain.server.limits.pacing;

/// The kinds of paced work. A user has an allowance for each, so a backlog of one kind does not block the others.
public enum Work {
  /// Reading requests from a connection, which includes rejecting them.
  INPUT,
  WRITE,
  /// The steps of large reads.
  RANGE,
  WATCH,
  FAILED_LOGIN,
  LEASE_EXPIRY
}
