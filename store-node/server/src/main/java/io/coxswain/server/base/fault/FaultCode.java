package io.coxswain.server.base.fault;

/// The stable codes of a member's fatal errors. `docs/errors.md` explains them.
public enum FaultCode {
  /// A listen address cannot be bound.
  ADDRESS_UNUSABLE,
  /// Applying a committed entry threw an exception, or crashed the process twice.
  APPLY_FAILED,
  /// The data belongs to a cluster that another member has replaced by quorum recovery.
  CLUSTER_GIVEN_UP,
  /// The data directory belongs to etcd, and cannot be converted.
  DATA_DIR_FOREIGN,
  /// Another process owns the data directory.
  DATA_DIR_IN_USE,
  /// The data directory cannot be created or written, or a file in it cannot be read.
  DATA_DIR_UNUSABLE,
  /// A required part of the data directory is missing.
  DATA_MISSING,
  /// The data directory is an older copy of this member's, or was restored while its cluster runs.
  DATA_REVERTED,
  /// A committed entry is of a kind that this version does not know.
  ENTRY_UNKNOWN,
  /// A committed entry cannot be decoded.
  ENTRY_UNREADABLE,
  /// A newer version wrote the data, in a format that this one cannot read.
  FORMAT_TOO_NEW,
  /// The WAL is corrupt in a way that a crash cannot explain.
  LOG_DAMAGED,
  /// A WAL write or fsync failed, so the contents of the WAL are unknown.
  LOG_WRITE_FAILED,
  /// This member was removed from the cluster.
  MEMBER_REMOVED,
  /// A quorum recovery was requested, but a safety check rejected it.
  RECOVERY_REFUSED,
  /// A snapshot file cannot be restored into the data directory.
  RESTORE_REFUSED,
  /// A restore into the data directory was begun and not finished.
  RESTORE_UNFINISHED,
  /// The state store is corrupt or inconsistent.
  STATE_DAMAGED,
  /// This member's state differs from that of the other members.
  STATE_DIFFERS,
  /// A write to the state store failed.
  STATE_WRITE_FAILED,
  /// The data directory and `--wal-dir` do not belong to the same member.
  WAL_DIR_MISMATCH
}
