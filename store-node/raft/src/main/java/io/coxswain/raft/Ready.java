package io.coxswain.raft;

import java.util.List;
import java.util.Optional;

/// The output of a [RaftNode]. The caller processes it in this order:
///
/// 1. Send `messagesNow`.
/// 2. Write `entriesToPersist` and `hardState` in one batch, and fsync. An entry overwrites those
///    at and after its index. Then send `messagesAfterPersist`, and report [Input.Persisted] with
///    `sequence`. Batches are written in order and may share an fsync. Without `mustSync`, only the
///    commit index has changed, and the batch counts as persisted once all earlier batches are.
/// 3. Install `snapshotToInstall`, and start sending `snapshotsToSend`.
/// 4. Apply `committed` in order and report [Input.Applied]. Serve each of `readStates` once its
///    index is applied.
/// 5. Run `logReads` after the preceding writes, and report each with [Input.EntriesRead].
///
/// Steps 2 to 5 may overlap with later Readys, but each step must process Readys in order.
///
/// @param sequence the consecutive number of this Ready
/// @param hardState the new hard state, if it changed
/// @param mustSync whether step 2 needs an fsync
/// @param entriesToPersist new consecutive log entries
/// @param messagesNow messages that may be sent before anything is persisted
/// @param messagesAfterPersist messages to send once this Ready and all earlier ones are persisted
/// @param committed entries to apply; each is delivered once, in order, after it is persisted here
/// @param readStates reads that may be served once their index is applied
/// @param droppedReads reads that will never complete; the caller must retry or fail them
/// @param proposals one result for each proposal input, in order
/// @param snapshotToInstall a snapshot that must replace the state machine's state
/// @param snapshotsToSend the members that need a snapshot
/// @param logReads evicted entries to read back from disk
/// @param roleChange present if the role, the term or the known leader changed
/// @param conf the new membership, if it changed
/// @param timing the new replicated timing, if it changed
public record Ready(
    long sequence,
    Optional<HardState> hardState,
    boolean mustSync,
    List<Entry> entriesToPersist,
    List<Message> messagesNow,
    List<Message> messagesAfterPersist,
    List<Entry> committed,
    List<ReadState> readStates,
    List<Long> droppedReads,
    List<ProposalResult> proposals,
    Optional<SnapshotMeta> snapshotToInstall,
    List<SnapshotRequest> snapshotsToSend,
    List<LogRead> logReads,
    Optional<RoleChange> roleChange,
    Optional<ConfState> conf,
    Optional<TimingHistory> timing) {
  public Ready {
    entriesToPersist = List.copyOf(entriesToPersist);
    messagesNow = List.copyOf(messagesNow);
    messagesAfterPersist = List.copyOf(messagesAfterPersist);
    committed = List.copyOf(committed);
    readStates = List.copyOf(readStates);
    droppedReads = List.copyOf(droppedReads);
    proposals = List.copyOf(proposals);
    snapshotsToSend = List.copyOf(snapshotsToSend);
    logReads = List.copyOf(logReads);
  }

  /// The read `requestId` may be served once `index` is applied.
  public record ReadState(long requestId, long index) {}

  /// The member `to` needs a snapshot at `minimumIndex` or later. Send the data, then an
  /// [Message.InstallSnapshot] of `term`, then report [Input.SnapshotSent].
  public record SnapshotRequest(long to, long term, long minimumIndex) {}

  /// Requests as many entries from `from` as fit in `bytesMax`, but at least one.
  public record LogRead(long from, long bytesMax) {}

  /// This member's new role and term, and the leader or [MemberId#NONE].
  public record RoleChange(RoleKind role, long term, long leader) {}

  /// Whether there is anything to write.
  public boolean needsPersist() {
    return hardState.isPresent() || !entriesToPersist.isEmpty();
  }
}
