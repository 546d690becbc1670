package io.coxswain.tools.learner;

import com.google.protobuf.ByteString;
import io.coxswain.api.migration.LearnerState;
import io.coxswain.api.raftpb.Entry;
import io.coxswain.api.raftpb.Message;
import io.coxswain.api.raftpb.MessageType;
import io.coxswain.api.raftpb.SnapshotMetadata;
import io.coxswain.tools.importer.Journal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/// A Raft follower without an election timer: it appends and votes (thesis, figure 3.1), but never
/// campaigns. The caller must fsync the journal before it sends a response. Thread-safe.
final class Follower {
  private static final String STATE = "raft";

  /// Vote requests are ignored for this long after a message from the leader (thesis 4.2.3). The
  /// value is etcd's default election timeout.
  private static final Duration LEADER_LEASE = Duration.ofSeconds(1);

  private static final ByteString TRANSFER = ByteString.copyFromUtf8("CampaignTransfer");

  private final Journal journal;
  private final LongSupplier nanos;
  private LearnerState state;
  private long leaseEndNanos;

  Follower(Journal journal, LongSupplier nanos) throws IOException {
    this.journal = journal;
    this.nanos = nanos;
    this.state = LearnerState.parseFrom(journal.get(STATE));
    this.leaseEndNanos = nanos.getAsLong();
  }

  synchronized LearnerState state() {
    return state;
  }

  synchronized Optional<Message> step(Message message) throws IOException {
    Optional<Message.Builder> response =
        switch (message.getType()) {
          case MsgApp, MsgHeartbeat, MsgSnap ->
              Optional.of(handleLeaderMessage(message).setTerm(state.getTerm()));
          case MsgPreVote, MsgVote ->
              nanos.getAsLong() - leaseEndNanos < 0 && !message.getContext().equals(TRANSFER)
                  ? Optional.empty()
                  : Optional.of(handleVoteRequest(message));
          default -> Optional.empty();
        };
    return response.map(found -> found.setFrom(message.getTo()).setTo(message.getFrom()).build());
  }

  private Message.Builder handleLeaderMessage(Message message) throws IOException {
    Message.Builder response = Message.newBuilder().setType(MessageType.MsgAppResp);
    if (message.getTerm() < state.getTerm()) {
      return response;
    } // the higher term in the response makes the sender step down
    advanceTerm(message.getTerm());
    leaseEndNanos = nanos.getAsLong() + LEADER_LEASE.toNanos();
    if (message.getType() == MessageType.MsgHeartbeat) {
      commit(Math.min(message.getCommit(), state.getLastIndex()));
      return response.setType(MessageType.MsgHeartbeatResp).setContext(message.getContext());
    }
    if (message.getType() == MessageType.MsgSnap) {
      installSnapshot(message.getSnapshot().getMetadata());
      return response.setIndex(state.getCommit());
    }
    if (message.getIndex() < state.getCommit()) {
      return response.setIndex(state.getCommit());
    }
    if (!matchesTerm(message.getIndex(), message.getLogTerm())) {
      return response
          .setReject(true)
          .setIndex(message.getIndex())
          .setRejectHint(state.getCommit())
          .setLogTerm(termAt(state.getCommit()));
    }
    return response.setIndex(append(message));
  }

  /// Appends the entries, and returns the last index that is known to match the leader's log.
  private long append(Message message) throws IOException {
    List<Entry> entries = message.getEntriesList();
    long first = message.getIndex() + 1;
    long last = message.getIndex() + entries.size();
    int known = 0;
    while (known < entries.size() && matchesTerm(first + known, entries.get(known).getTerm())) {
      known++;
    }
    if (known < entries.size()) {
      save(state.toBuilder().setLastIndex(last), entries.subList(known, entries.size()));
    }
    commit(Math.min(message.getCommit(), last));
    return last;
  }

  private void installSnapshot(SnapshotMetadata snapshot) throws IOException {
    long index = snapshot.getIndex();
    if (index <= state.getCommit() || matchesTerm(index, snapshot.getTerm())) {
      commit(index);
    } else {
      save(
          state.toBuilder().setBaseIndex(index).setLastIndex(index).setCommit(index),
          List.of(Entry.newBuilder().setIndex(index).setTerm(snapshot.getTerm()).build()));
    }
  }

  private Message.Builder handleVoteRequest(Message request) throws IOException {
    boolean realVote = request.getType() == MessageType.MsgVote;
    if (realVote) {
      advanceTerm(request.getTerm());
    }
    long lastTerm = termAt(state.getLastIndex());
    boolean upToDate =
        request.getLogTerm() > lastTerm
            || (request.getLogTerm() == lastTerm && request.getIndex() >= state.getLastIndex());
    boolean canVote =
        realVote
            ? request.getTerm() == state.getTerm()
                && (state.getVote() == 0 || state.getVote() == request.getFrom())
            : request.getTerm() > state.getTerm();
    boolean granted = upToDate && canVote;
    if (granted && realVote) {
      save(state.toBuilder().setVote(request.getFrom()), List.of());
    }
    return Message.newBuilder()
        .setType(realVote ? MessageType.MsgVoteResp : MessageType.MsgPreVoteResp)
        .setReject(!granted)
        .setTerm(granted ? request.getTerm() : state.getTerm());
  }

  private void advanceTerm(long term) throws IOException {
    if (term > state.getTerm()) {
      save(state.toBuilder().setTerm(term).clearVote(), List.of());
    }
  }

  private void commit(long index) throws IOException {
    if (index > state.getCommit()) {
      save(state.toBuilder().setCommit(index), List.of());
    }
  }

  private boolean matchesTerm(long index, long term) throws IOException {
    return index <= state.getLastIndex() && termAt(index) == term;
  }

  /// Returns an entry's term. Do not call it for an entry before the commit index, which may have
  /// been trimmed.
  private long termAt(long index) throws IOException {
    return index == 0 ? 0 : Entry.parseFrom(journal.get(index).orElseThrow()).getTerm();
  }

  /// @param tail the entries that end at the new last index
  private void save(LearnerState.Builder next, List<Entry> tail) throws IOException {
    journal.put(STATE, next.build(), next.getLastIndex() - tail.size() + 1, tail);
    state = next.build();
  }
}
