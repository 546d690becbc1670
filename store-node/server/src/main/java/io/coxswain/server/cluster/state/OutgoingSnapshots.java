package io.coxswain.server.cluster.state;

import io.coxswain.raft.Message;
import io.coxswain.raft.Ready;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.cluster.peer.MemberNetwork;
import io.coxswain.server.cluster.peer.SnapshotDamaged;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.contract.Causes;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates snapshots of the state and sends them to other members. Thread-safe.
public final class OutgoingSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingSnapshots.class);

  private final long memberId;
  private final MemberNetwork transport;
  private final Disk disk;
  private final DamagedSnapshots damage;
  private final Mailbox<ApplierEvent> applier;
  private final RaftProgress progress;
  private final AtomicLong checkpoints = new AtomicLong();

  private final SnapshotBackoff backoff;
  private final LogRetentionHolds holds;

  /// The peers that are receiving a snapshot.
  private final Set<Long> receiving = ConcurrentHashMap.newKeySet();

  public OutgoingSnapshots(
      long memberId,
      MemberNetwork transport,
      Disk disk,
      DamagedSnapshots damage,
      Clock clock,
      LogRetentionHolds holds,
      Mailbox<ApplierEvent> applier,
      RaftProgress progress)
      throws IOException {
    this.memberId = memberId;
    this.transport = transport;
    this.disk = disk;
    this.damage = damage;
    this.backoff = new SnapshotBackoff(clock);
    this.holds = holds;
    this.applier = applier;
    this.progress = progress;
    disk.delete(DataLayout.OUTGOING);
    disk.createDirectories(DataLayout.OUTGOING);
  }

  /// Sends a snapshot, unless one is already in transit to the same peer. That can happen after
  /// this leader is re-elected. A snapshot is valid in any term, so the result of the running
  /// transfer also serves the new request.
  public void send(Ready.SnapshotRequest request) {
    if (!backoff.allowsAttempt(request.to())) {
      progress.reportSnapshotSent(request.to(), false);
      return;
    }
    if (!receiving.add(request.to())) {
      return;
    }
    holds.onTransferStarted(request.to(), request.minimumIndex());
    String directory = "%s/%016x".formatted(DataLayout.OUTGOING, checkpoints.incrementAndGet());
    CompletableFuture<AppliedMetadata> checkpoint = new CompletableFuture<>();
    var _ =
        checkpoint
            .thenCompose(metadata -> transfer(request, directory, metadata))
            .whenComplete((_, failure) -> onTransferEnded(request.to(), directory, failure));
    if (!applier.offer(new ApplierEvent.Checkpoint(directory, checkpoint))) {
      checkpoint.completeExceptionally(new IOException("the applier is not accepting work"));
    }
  }

  private CompletableFuture<Void> transfer(
      Ready.SnapshotRequest request, String directory, AppliedMetadata metadata) {
    if (metadata.index() < request.minimumIndex()) {
      return CompletableFuture.failedFuture(
          new IOException("the state store has only reached entry " + metadata.index()));
    }
    SnapshotMeta meta =
        new SnapshotMeta(metadata.index(), metadata.term(), metadata.conf(), metadata.timing());
    return transport.sendSnapshot(
        new Message.InstallSnapshot(memberId, request.to(), request.term(), meta), directory);
  }

  private void onTransferEnded(long to, String directory, @Nullable Throwable failure) {
    if (failure == null) {
      backoff.recordSuccess(to);
    } else {
      backoff.recordFailure(to);
    }
    holds.onTransferEnded(to, failure == null);
    receiving.remove(to);
    progress.reportSnapshotSent(to, failure == null);
    var line = LOG.atInfo().addKeyValue("member", Long.toHexString(to));
    if (failure == null) {
      line.log("a snapshot was sent");
    } else {
      line.addKeyValue("reason", failure.getMessage()).log("a snapshot could not be sent");
    }
    if (failure != null && Causes.unwrap(failure) instanceof SnapshotDamaged) {
      damage.onRejected(to, directory);
    }
    try {
      disk.delete(directory);
    } catch (IOException leftForTheNextStart) {
      LOG.atWarn()
          .addKeyValue("path", directory)
          .addKeyValue("reason", leftForTheNextStart.toString())
          .log("a checkpoint could not be deleted");
    }
  }
}
