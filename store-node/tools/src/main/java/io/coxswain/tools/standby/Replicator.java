package io.coxswain.tools.standby;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.error.WireError;
import io.coxswain.api.standby.LogPosition;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.client.Failures;
import io.coxswain.tools.archive.ArchivedLog;
import io.coxswain.tools.standby.PairTable.Match;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Executes the automatic transitions of the [PairTable], one step at a time. Not thread-safe,
/// except for [#status()].
public final class Replicator {
  /// The minimum size of the replay window, which limits the number of entries in one request. A
  /// range deletion or a lease revocation needs a request of its own, so the member drops the
  /// entries that follow it, and they must be resent. The window then shrinks, to resend fewer.
  private static final int WINDOW_MIN = 16;

  /// A step reads the log up to this many times, so that a standby that is catching up does not
  /// fetch both clusters' statuses before every read.
  private static final int READS_PER_STEP = 10;

  private final Pair pair;
  private final Optional<ArchivedLog> archive;
  private volatile StandbyStatus status = StandbyStatus.getDefaultInstance();

  /// The primary's cluster ID when the data was compared. Below feature level 3, a new cluster ID is
  /// the only sign of a quorum recovery.
  private OptionalLong comparedClusterId = OptionalLong.empty();

  private boolean hashesMatched;

  /// The result of a step.
  public enum Progress {
    /// The local cluster has all writes that were acknowledged before the step.
    CURRENT,
    /// More entries are waiting.
    BEHIND,
    /// The local cluster is demoted, and the remote one is not promoted yet.
    SWITCHING
  }

  /// @param archive the primary's backups, for entries that its members have discarded
  public Replicator(Pair pair, Optional<ArchivedLog> archive) {
    this.pair = pair;
    this.archive = archive;
  }

  /// The local cluster's status in its most recent response.
  public StandbyStatus status() {
    return status;
  }

  /// Whether the hashes matched in the comparison before the first replay. False if that comparison
  /// has not run, or was inconclusive.
  boolean hashesMatched() {
    return hashesMatched;
  }

  public Progress step() throws IOException {
    Match match = reconcileRoles();
    if (!match.canReplicate()) {
      throw new Conflict(match.message());
    }
    if (!match.localIsSecond()) {
      return PairTable.isPrimary(status) ? Progress.CURRENT : Progress.SWITCHING;
    }
    if (match.row().action() == PairTable.Action.ATTACH) {
      attachToPrimary(match);
      return Progress.BEHIND;
    }
    for (int read = 0; read < READS_PER_STEP && isReplaying(); read++) {
      if (replicateNextBatch(match) == Progress.CURRENT) {
        return Progress.CURRENT;
      }
    }
    return status.getState().getSuccessor() == status.getIncarnation()
        ? Progress.CURRENT
        : Progress.BEHIND;
  }

  /// Fences a superseded cluster, in whichever site it is, and returns the resulting state.
  Match reconcileRoles() throws IOException {
    status = pair.local().describe();
    Match match = pair.readState(status);
    if (match.row().action() == PairTable.Action.FENCE) {
      var _ =
          pair.secondClusterOf(match).applyChange(Pair.fenceRequest(match.second(), match.first()));
      match = pair.readState();
    }
    status = match.local();
    if (match.isLocalSolePrimary() && status.getState().getPromotion().getMustFence()) {
      applyLocalChange(
          Epochs.changeOf(status)
              .setFenced(
                  StandbyChange.Fenced.newBuilder()
                      .setStartIndex(Epochs.lastPromotionIndex(status))));
    }
    return match;
  }

  void attachToPrimary(Match match) throws IOException {
    applyLocalChange(
        Epochs.changeOf(match.local())
            .setAttach(
                StandbyChange.Attach.newBuilder()
                    .setDemotedIndex(match.local().getState().getDemotedIndex())
                    .setStart(match.remote().getState().getPromotion().getStart())));
  }

  private Progress replicateNextBatch(Match match) throws IOException {
    LogPosition at = replayPosition();
    Optional<ReadLogResponse> read = pair.remote().readLog(at.getIndex() + 1);
    ReadLogResponse log = read.isPresent() ? read.get() : pair.remote().readLog(0).orElseThrow();
    if (log.getIncarnation() != at.getIncarnation()) {
      throw new IOException(
          "the remote members belong to different histories; check --remote-endpoints");
    }
    // The standby's replay index was read before the primary's applied index, so the primary's can
    // be lower only if the primary has lost entries.
    HistoryCheck.requireNoDivergence(log.getAppliedIndex() >= at.getIndex(), pair, match);
    if (match.state() == PairState.FOLLOWING
        && !comparedClusterId.equals(OptionalLong.of(log.getClusterId()))) {
      hashesMatched = HistoryCheck.compareHashes(pair, match).isEmpty();
      comparedClusterId = OptionalLong.of(log.getClusterId());
    }
    if (read.isEmpty()) {
      return replayArchive(log.getClusterId(), at);
    }
    replay(at.getIndex() + 1, log.getEntriesList());
    if (!isReplaying() || replayPosition().getIndex() < log.getAppliedIndex()) {
      return Progress.BEHIND;
    }
    HistoryCheck.requireNoDivergence(
        replayPosition().getIndex() > log.getAppliedIndex()
            || status.getRevision() == log.getRevision(),
        pair,
        match);
    return Progress.CURRENT;
  }

  private Progress replayArchive(long clusterId, LogPosition at) throws IOException {
    if (archive.isPresent()
        && archive.get().visitAfter(clusterId, at.getIncarnation(), at.getIndex(), this::replay)) {
      return Progress.BEHIND;
    }
    throw new Conflict(
        "the primary's members have released entry %d of their Raft log, %s; otherwise %s"
            .formatted(
                at.getIndex() + 1,
                archive.isPresent()
                    ? "and its backups do not have it; check its backup agent"
                    : "so pass its backups with --storage",
                Conflict.SEED_AGAIN));
  }

  /// Replays entries of the primary, with its verdict on each demotion and fence.
  ///
  /// @return whether the standby accepts further entries
  private boolean replay(long firstIndex, List<ByteString> entries) throws IOException {
    long incarnation = replayPosition().getIncarnation();
    int from = 0;
    for (int i = 0; i < entries.size(); i++) {
      Optional<RoleEntry> role = RoleEntry.parse(incarnation, firstIndex + i, entries.get(i));
      if (role.isPresent()) {
        // Send the earlier writes first, so that the standby gets them even without a verdict.
        if (!send(incarnation, firstIndex + from, entries.subList(from, i))
            || !sendVerdict(role.get())) {
          return false;
        }
        from = i + 1;
      }
    }
    return send(incarnation, firstIndex + from, entries.subList(from, entries.size()));
  }

  private boolean sendVerdict(RoleEntry entry) throws IOException {
    Match later = pair.readState();
    status = later.local();
    Optional<ByteString> resolved = entry.resolve(later);
    return resolved.isPresent()
        && send(entry.incarnation(), entry.index(), List.of(resolved.get()));
  }

  /// Proposes entries to the standby. Another replicator may apply some of them at the same time.
  ///
  /// @return whether the standby accepts further entries
  private boolean send(long incarnation, long firstIndex, List<ByteString> entries)
      throws IOException {
    long window = entries.size();
    while (isReplaying()) {
      long next = replayPosition().getIndex() + 1;
      long from = next - firstIndex;
      if (from < 0 || from >= entries.size()) {
        return from >= 0;
      }
      applyLocalChange(
          StandbyChange.newBuilder()
              .setReplay(
                  StandbyChange.Replay.newBuilder()
                      .setIncarnation(incarnation)
                      .setFirstIndex(next)
                      .addAllEntries(
                          entries.subList(
                              (int) from, (int) Math.min(entries.size(), from + window)))));
      window = Math.max(WINDOW_MIN, 2 * (replayPosition().getIndex() + 1 - next));
    }
    return false;
  }

  private boolean isReplaying() {
    return status.getState().getRole() == Role.STANDBY
        && status.getState().getSuccessor() == 0
        && !status.getState().getDiverged()
        && replayPosition().getIndex() != 0;
  }

  private LogPosition replayPosition() {
    return status.getState().getPrimary();
  }

  private void applyLocalChange(StandbyChange.Builder change) throws IOException {
    try {
      status = pair.local().applyChange(change);
    } catch (IOException failed) {
      if (!Failures.hasWireError(failed, WireError.NO_SPACE)
          || !SpaceAlarms.disarmIfRepaired(pair)) {
        throw failed;
      }
      // The NOSPACE alarm was just disarmed. Retry immediately, before a member that is still full
      // raises it again.
      status = pair.local().applyChange(change);
    }
  }
}
