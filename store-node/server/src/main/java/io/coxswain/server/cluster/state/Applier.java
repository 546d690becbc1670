package io.coxswain.server.cluster.state;

import io.coxswain.raft.Entry;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.Outcome;
import io.coxswain.server.statemachine.apply.StateMachine;
import io.coxswain.server.statemachine.membership.MemberList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The apply lane, and the only writer of the state. It applies committed entries in groups,
/// reports each outcome, and then completes the reads that wait for their index. It may block in
/// the state store.
public final class Applier implements Lane<ApplierEvent> {
  /// The limits on the entries that are collected to be applied as one group.
  private static final int GROUP_ENTRIES_MAX = 1024;

  private static final long GROUP_BYTES_MAX = 4L << 20;

  /// Background compaction starts when no entry has been applied for this long.
  private static final long HOUSEKEEPING_IDLE_NANOS = 10_000_000;

  /// The pause between background compaction steps, which is about as long as a step.
  private static final long HOUSEKEEPING_PAUSE_NANOS = 1_000_000;

  private final StateMachine state;
  private final Clock clock;
  private final Consumer<Outcome> outcomes;
  private final RaftProgress progress;
  private final SnapshotInstaller snapshots;
  private final Listener listener;
  private final List<Entry> group = new ArrayList<>();
  private final PriorityQueue<ApplierEvent.Serve> reads =
      new PriorityQueue<>(Comparator.comparingLong(ApplierEvent.Serve::index));
  private long groupBytes;
  private long appliedTerm;
  private MemberList members;
  private long housekeepingAtNanos = Long.MAX_VALUE;

  /// Observes the applier's progress. It is called on the apply lane and must not block.
  public interface Listener {
    /// Reports the new applied metadata, and the size of the entries applied since the last call.
    void onApplied(AppliedMetadata metadata, long bytes);

    /// Called when the member list changes.
    void onMembersChanged(MemberList members);
  }

  /// @param outcomes receives the outcome of each entry, in order, once readers can see its effect
  public Applier(
      StateMachine state,
      Clock clock,
      Consumer<Outcome> outcomes,
      RaftProgress progress,
      SnapshotInstaller snapshots,
      Listener listener) {
    this.state = state;
    this.clock = clock;
    this.outcomes = outcomes;
    this.progress = progress;
    this.snapshots = snapshots;
    this.listener = listener;
    this.members = state.appliedMetadata().members();
    this.appliedTerm = state.appliedMetadata().term();
  }

  @Override
  public void on(ApplierEvent event) {
    switch (event) {
      case ApplierEvent.Committed(List<Entry> entries) -> entries.forEach(this::addToGroup);
      case ApplierEvent.Serve serve -> reads.add(serve);
      case ApplierEvent.Install(SnapshotMeta meta) -> {
        applyGroup();
        snapshots.begin(meta);
      }
      case ApplierEvent.Checkpoint(String directory, CompletableFuture<AppliedMetadata> result) -> {
        applyGroup();
        snapshots.checkpoint(directory, result);
      }
      case ApplierEvent.Declined(Runnable discard) -> discard.run();
      case ApplierEvent.InstallLogged(SnapshotMeta meta) -> {
        snapshots.finish(meta);
        reportApplied(0);
      }
    }
  }

  @Override
  public void endOfTurn() {
    applyGroup();
    serveReads();
  }

  @Override
  public long nextDeadlineNanos() {
    return housekeepingAtNanos;
  }

  @Override
  public void onDeadline() {
    housekeepingAtNanos =
        state.runCompactionStep() ? clock.nanoTime() + HOUSEKEEPING_PAUSE_NANOS : Long.MAX_VALUE;
  }

  private void addToGroup(Entry entry) {
    group.add(entry);
    groupBytes += entry.sizeBytes();
    if (group.size() >= GROUP_ENTRIES_MAX || groupBytes >= GROUP_BYTES_MAX) {
      applyGroup();
    }
  }

  private void applyGroup() {
    List<Entry> rest = List.copyOf(group);
    group.clear();
    groupBytes = 0;
    while (!rest.isEmpty()) {
      List<Outcome> applied = state.apply(rest);
      reportOutcomes(rest.subList(0, applied.size()), applied);
      rest = rest.subList(applied.size(), rest.size());
    }
  }

  private void reportOutcomes(List<Entry> entries, List<Outcome> applied) {
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += entry.sizeBytes();
    }
    housekeepingAtNanos = clock.nanoTime() + HOUSEKEEPING_IDLE_NANOS;
    // Report progress to the Raft core first. The core limits the number of unapplied entries, so
    // the report lets it deliver the next ones.
    reportApplied(bytes);
    applied.forEach(outcomes);
    reportNewTerm(state.appliedMetadata().term());
    serveReads();
  }

  private void reportNewTerm(long term) {
    if (term > appliedTerm) {
      appliedTerm = term;
      progress.reportTermApplied(term);
    }
  }

  private void reportApplied(long bytes) {
    AppliedMetadata metadata = state.appliedMetadata();
    progress.reportApplied(metadata.index());
    listener.onApplied(metadata, bytes);
    if (!metadata.members().equals(members)) {
      members = metadata.members();
      listener.onMembersChanged(members);
    }
  }

  private static boolean hasTimedOut(ApplierEvent.Serve serve) {
    return serve.readers().stream().allMatch(CompletableFuture::isDone);
  }

  private void serveReads() {
    long applied = state.appliedMetadata().index();
    while (!reads.isEmpty()
        && (reads.element().index() <= applied || hasTimedOut(reads.element()))) {
      reads.remove().readers().forEach(reader -> completeRead(reader));
    }
  }

  private static void completeRead(CompletableFuture<Void> reader) {
    reader.complete(null);
  }
}
