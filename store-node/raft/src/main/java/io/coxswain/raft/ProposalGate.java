package io.coxswain.raft;

import io.coxswain.raft.ProposalResult.Reason;
import java.util.List;
import java.util.Optional;

/// Decides which proposals a leader may append.
///
/// Invariant: a leader's log has at most one uncommitted membership or timing change. A change is
/// rejected until the leader has committed an entry of its own term, because until then an earlier
/// leader's change may still be uncommitted.
final class ProposalGate {
  private final Core core;
  private final VoterRemoval removal;
  private final long ownTermIndex;
  private long confChangeIndex;
  private long timingChangeIndex;
  private long uncommittedBytes;

  /// @param ownTermIndex the index of the first entry of the leader's term
  /// @param uncommittedBytes the size of all uncommitted entries
  ProposalGate(Core core, VoterRemoval removal, long ownTermIndex, long uncommittedBytes) {
    this.core = core;
    this.removal = removal;
    this.ownTermIndex = ownTermIndex;
    this.uncommittedBytes = uncommittedBytes;
  }

  boolean hasCommittedInOwnTerm() {
    return core.log.commit() >= ownTermIndex;
  }

  void recordCommitted(long bytes) {
    uncommittedBytes -= bytes;
  }

  Optional<Reason> refusalReason(List<Payload> payloads) {
    if (payloads.size() > 1 && payloads.stream().anyMatch(ProposalGate::isConfOrTimingChange)) {
      return Optional.of(Reason.MIXED_BATCH);
    }
    Optional<Reason> refusal =
        switch (payloads.getFirst()) {
          case Payload.Membership(ConfChange change) -> checkConfChange(change);
          case Payload.Retiming retiming -> checkTimingChange(retiming.timing());
          case Payload.Empty _, Payload.Command _ ->
              removal.blocksCommands() ? Optional.of(Reason.NOT_READY) : Optional.empty();
        };
    // Ignore the size limit while all entries are committed. Otherwise a batch that is larger than
    // the limit could never be appended.
    boolean full =
        uncommittedBytes > 0 && uncommittedBytes + sizeBytes(payloads) > uncommittedBytesMax();
    return refusal.isEmpty() && (full || core.log.isFull()) ? Optional.of(Reason.FULL) : refusal;
  }

  /// Records an entry that the leader has appended.
  void recordAppended(Entry entry) {
    uncommittedBytes += entry.sizeBytes();
    switch (entry.payload()) {
      case Payload.Membership _ -> confChangeIndex = entry.index();
      case Payload.Retiming _ -> timingChangeIndex = entry.index();
      case Payload.Empty _, Payload.Command _ -> {}
    }
  }

  private Optional<Reason> checkConfChange(ConfChange change) {
    Optional<Reason> pending = checkNoPendingChange();
    if (pending.isPresent()) {
      return pending;
    }
    if (!core.conf().allows(change)) {
      return Optional.of(Reason.INVALID_CONF_CHANGE);
    }
    boolean tooMany =
        change.kind() == ConfChange.Kind.ADD_LEARNER
            && core.conf().learners().size() >= core.config.learnersMax();
    return tooMany ? Optional.of(Reason.TOO_MANY_LEARNERS) : Optional.empty();
  }

  private Optional<Reason> checkTimingChange(Timing timing) {
    Optional<Reason> pending = checkNoPendingChange();
    if (pending.isPresent()) {
      return pending;
    }
    return timing.epoch() == core.timing.current().epoch() + 1
        ? Optional.empty()
        : Optional.of(Reason.STALE_TIMING_EPOCH);
  }

  private Optional<Reason> checkNoPendingChange() {
    long commit = core.log.commit();
    if (!hasCommittedInOwnTerm()) {
      return Optional.of(Reason.NOT_READY);
    }
    if (confChangeIndex > commit) {
      return Optional.of(Reason.PENDING_CONF_CHANGE);
    }
    return timingChangeIndex > commit
        ? Optional.of(Reason.PENDING_TIMING_CHANGE)
        : Optional.empty();
  }

  private long uncommittedBytesMax() {
    return core.config.uncommittedBytesMax();
  }

  private static boolean isConfOrTimingChange(Payload payload) {
    return payload instanceof Payload.Membership || payload instanceof Payload.Retiming;
  }

  private static long sizeBytes(List<Payload> payloads) {
    long sum = 0;
    for (Payload payload : payloads) {
      sum += Entry.sizeBytesOf(payload);
    }
    return sum;
  }
}
