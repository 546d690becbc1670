package io.coxswain.tools.standby;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.standby.LogPosition;
import io.coxswain.api.standby.Promotion;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.tools.archive.ArchivedLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Replicates step by step according to the local cluster's role: a standby replays its primary's
/// log, and a cluster that was promoted by force fences its predecessor. Not thread-safe, except
/// for [#status()].
public final class Replicator {
  /// The minimum size of the replay window, in entries. A member accepts a range deletion or a
  /// lease revocation only on its own. The window then shrinks, so that a long run of such entries
  /// is not resent with every request.
  private static final int WINDOW_MIN = 16;

  private final Cluster local;
  private final Cluster remote;
  private final Optional<ArchivedLog> archive;
  private volatile StandbyStatus status = StandbyStatus.getDefaultInstance();

  /// The local cluster's incarnation ID if it has diverged from its primary, or 0. No more entries
  /// are replayed into that incarnation.
  private long divergedIncarnation;

  /// The result of a step.
  public enum Progress {
    /// The local cluster has all writes that were acknowledged before the step.
    CURRENT,
    /// More entries are waiting.
    BEHIND,
    /// The local cluster is demoted, and the remote one is not promoted yet.
    SWITCHING
  }

  /// @param archive the primary's backups, for entries that its members have released
  public Replicator(Cluster local, Cluster remote, Optional<ArchivedLog> archive) {
    this.local = local;
    this.remote = remote;
    this.archive = archive;
  }

  /// The local cluster's status in its most recent response.
  public StandbyStatus status() {
    return status;
  }

  public Progress step() throws IOException {
    status = local.describe();
    if (status.getIncarnation() == 0) {
      throw new IOException(
          "the local cluster is below feature level 2; a new cluster raises its level when all its"
              + " members have started");
    }
    StandbyState state = status.getState();
    return switch (state.getRole()) {
      case PRIMARY -> {
        if (state.getPromotion().getMustFence()) {
          fence(state.getPromotion());
        }
        yield Progress.CURRENT;
      }
      case STANDBY -> state.getPrimary().getIndex() == 0 ? attach() : follow();
      case FENCED, UNRECOGNIZED ->
          throw new Conflict(
              "the local cluster is fenced; list its lost writes, and then " + Conflict.SEED_AGAIN);
    };
  }

  private void fence(Promotion promotion) throws IOException {
    long target = promotion.getPredecessor().getIncarnation();
    StandbyStatus other = sendFence(target);
    if (Incarnations.findEnded(other, target).isPresent()) {
      // The entry must name the current incarnation, because that cluster's standbys know no other.
      target = other.getIncarnation();
      other = sendFence(target);
    }
    // A standby of this cluster may have replaced the predecessor.
    boolean replaced =
        other.getState().getRole() == Role.STANDBY
            && Incarnations.isCurrentOrEarlier(
                status, other.getState().getPrimary().getIncarnation());
    if (other.getIncarnation() != target && !replaced) {
      throw Conflict.otherCluster();
    }
    change(
        StandbyChange.newBuilder()
            .setFenced(
                StandbyChange.Fenced.newBuilder().setStartIndex(promotion.getStart().getIndex())));
  }

  private StandbyStatus sendFence(long target) throws IOException {
    return remote.change(
        StandbyChange.newBuilder()
            .setFence(
                StandbyChange.Fence.newBuilder()
                    .setTarget(target)
                    .setSuccessor(status.getIncarnation())));
  }

  static boolean isStandbyOf(StandbyStatus standby, StandbyStatus primary) {
    return standby.getState().getRole() == Role.STANDBY
        && standby.getState().getPrimary().getIncarnation() == primary.getIncarnation();
  }

  private Progress attach() throws IOException {
    StandbyStatus successor = remote.describe();
    if (!isStandbyOf(status, successor)) {
      throw Conflict.notPrimaryOf(status, successor);
    }
    Promotion promotion = successor.getState().getPromotion();
    long demotedIndex = status.getState().getDemotedIndex();
    // After a forced promotion, the successor fences this cluster.
    if (promotion.getForced() || promotion.getPredecessor().getIndex() != demotedIndex) {
      return Progress.SWITCHING;
    }
    change(
        StandbyChange.newBuilder()
            .setAttach(
                StandbyChange.Attach.newBuilder()
                    .setDemotedIndex(demotedIndex)
                    .setStart(promotion.getStart())));
    return Progress.BEHIND;
  }

  private Progress follow() throws IOException {
    requireSameHistory(status.getIncarnation() != divergedIncarnation);
    long successor = status.getState().getSuccessor();
    if (successor == status.getIncarnation()) {
      return Progress.CURRENT;
    }
    if (Incarnations.findEnded(status, successor).isPresent()) {
      throw Conflict.recoveredSuccessor();
    }
    if (successor != 0) {
      throw new Conflict(
          "the primary has switched over to a third cluster; " + Conflict.SEED_AGAIN);
    }
    LogPosition at = position();
    Optional<ReadLogResponse> read = remote.readLog(at.getIndex() + 1);
    if (read.isEmpty()) {
      return replayArchive(at);
    }
    ReadLogResponse log = read.get();
    if (log.getIncarnation() != at.getIncarnation()) {
      throw Conflict.notPrimaryOf(status, remote.describe());
    }
    // The position was read first, so the primary can be behind it only if it has lost entries.
    requireSameHistory(log.getAppliedIndex() >= at.getIndex());
    replay(at.getIndex() + 1, log.getEntriesList());
    if (!isReplaying() || position().getIndex() < log.getAppliedIndex()) {
      return Progress.BEHIND;
    }
    requireSameHistory(
        position().getIndex() > log.getAppliedIndex() || status.getRevision() == log.getRevision());
    return Progress.CURRENT;
  }

  private void requireSameHistory(boolean same) throws Conflict {
    if (!same) {
      divergedIncarnation = status.getIncarnation();
      throw new Conflict(
          "the standby differs from its primary at entry %d, for example because the primary lost writes in a quorum recovery; %s"
              .formatted(position().getIndex(), Conflict.SEED_AGAIN));
    }
  }

  private Progress replayArchive(LogPosition at) throws IOException {
    StandbyStatus primary = remote.describe();
    if (!isStandbyOf(status, primary)) {
      throw Conflict.notPrimaryOf(status, primary);
    }
    if (archive.isPresent()
        && archive.get().visitAfter(at.getIncarnation(), at.getIndex(), this::replay)) {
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

  /// Replays entries into the standby. Another replicator may apply some of them at the same time.
  ///
  /// @return whether the standby accepts further entries
  private boolean replay(long firstIndex, List<ByteString> entries) throws IOException {
    long incarnation = position().getIncarnation();
    long window = entries.size();
    while (isReplaying()) {
      long next = position().getIndex() + 1;
      long from = next - firstIndex;
      if (from < 0 || from >= entries.size()) {
        return from >= 0;
      }
      change(
          StandbyChange.newBuilder()
              .setReplay(
                  StandbyChange.Replay.newBuilder()
                      .setIncarnation(incarnation)
                      .setFirstIndex(next)
                      .addAllEntries(
                          entries.subList(
                              (int) from, (int) Math.min(entries.size(), from + window)))));
      window = Math.max(WINDOW_MIN, 2 * (position().getIndex() + 1 - next));
    }
    return false;
  }

  private boolean isReplaying() {
    return status.getState().getRole() == Role.STANDBY
        && status.getState().getSuccessor() == 0
        && position().getIndex() != 0;
  }

  private LogPosition position() {
    return status.getState().getPrimary();
  }

  private void change(StandbyChange.Builder change) throws IOException {
    status = local.change(change);
  }
}
