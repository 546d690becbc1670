package io.coxswain.server.fault;

/// Stable names of what stops a member. Explained in `docs/errors.md`.
public enum FaultCode {
  /// An address to listen on is not to be had.
  ADDRESS_UNUSABLE,
  /// Applying a committed entry threw an exception, or ended the process twice.
  APPLY_FAILED,
  /// The data are of a cluster that lost its quorum, and another member goes on alone from it.
  CLUSTER_GIVEN_UP,
  /// The data directory belongs to etcd, and cannot be converted.
  DATA_DIR_FOREIGN,
  /// Another process owns the data directory.
  DATA_DIR_IN_USE,
  /// The data directory can't be made or written, or a small file in it can't be read at a start.
  DATA_DIR_UNUSABLE,
  /// A part of the data directory is gone that this member can't do without.
  DATA_MISSING,
  /// The data directory is an older copy of this member's, or was restored while its cluster runs.
  DATA_REVERTED,
  /// A committed entry is of a kind that this version does not know.
  ENTRY_UNKNOWN,
  /// A committed entry holds bytes that are no entry.
  ENTRY_UNREADABLE,
  /// A newer version wrote the data, in a format that this one cannot read.
  FORMAT_TOO_NEW,
  /// The log holds bytes that no crash of ours can have left behind.
  LOG_DAMAGED,
  /// The log couldn't be written or synced; what is on disk is unknown from here on.
  LOG_WRITE_FAILED,
  /// This member was removed from the cluster.
  MEMBER_REMOVED,
  /// A cluster of one was asked for where it would be a mistake.
  RECOVERY_REFUSED,
  /// A snapshot file can't be made a data directory.
  RESTORE_REFUSED,
  /// A restore into the data directory was begun and not finished.
  RESTORE_UNFINISHED,
  /// The applied state contradicts itself.
  STATE_DAMAGED,
  /// The applied state is not that of the other members.
  STATE_DIFFERS,
  /// The state store refused a write.
  STATE_WRITE_FAILED,
  /// The data directory and `--wal-dir` are not those of one member.
  WAL_DIR_MISMATCH
}
