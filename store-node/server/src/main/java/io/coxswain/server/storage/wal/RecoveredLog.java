package io.coxswain.server.storage.wal;

import io.coxswain.raft.Entry;
import io.coxswain.raft.EntryBuffer;
import io.coxswain.raft.HardState;
import java.util.List;
import java.util.Optional;

/// The contents of a WAL at the time it was opened.
///
/// @param identity the member and cluster that own the WAL
/// @param hardState the last hard state, with a commit index of at least the snapshot's index
/// @param snapshot the last snapshot record
/// @param entries all entries after `snapshot`, plus the catch-up entries requested from
///     [WriteAheadLog#reopen]. Only the newest are in memory; read the others with
///     [WriteAheadLog#read]
/// @param tornTail the point of truncation, if the last write batch was incomplete
public record RecoveredLog(
    LogIdentity identity,
    HardState hardState,
    LogSnapshot snapshot,
    EntryBuffer entries,
    Optional<TornTail> tornTail) {
  /// The position at which an incomplete, unacknowledged batch was truncated.
  ///
  /// @param file the segment's path, relative to the disk's root
  /// @param offset the offset of the first invalid record
  /// @param why the defect of that record
  public record TornTail(String file, long offset, String why) {}

  /// Membership changes after the snapshot.
  public List<Entry> membershipChanges() {
    return entries.membershipChanges().stream()
        .filter(change -> change.index() > snapshot.index())
        .toList();
  }

  /// Index of the last entry, or of the snapshot if there is none after it.
  public long lastIndex() {
    return entries.lastIndex();
  }
}
