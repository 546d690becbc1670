package io.coxswain.server.cluster.state;

import io.coxswain.raft.MemberId;
import io.coxswain.server.base.world.StateStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the leader's copy of a snapshot that the receiver rejected as corrupt. Either member's
/// disk may be at fault, and only the sender can tell which.
///
/// - If the leader's copy is corrupt, the leader can never bring a lagging member up to date, so it
///   transfers leadership to the voter with the longest log. If there is no such voter, it stays
///   leader, which is better than having no leader. The next rejected snapshot then repeats the
///   check.
/// - If the copy is intact, the receiver's disk is at fault and the leader stays. Otherwise that
///   receiver would cause endless leader transfers.
///
/// Blocks while it reads the whole state. Thread-safe.
public final class DamagedSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedSnapshots.class);

  private final SnapshotCheck check;
  private final LongFunction<CompletableFuture<Boolean>> stepDown;
  private final AtomicLong corruptCount = new AtomicLong();

  /// @param stepDown transfers leadership to a voter other than the given one, and returns whether
  ///     there was such a voter
  public DamagedSnapshots(SnapshotCheck check, LongFunction<CompletableFuture<Boolean>> stepDown) {
    this.check = check;
    this.stepDown = stepDown;
  }

  /// The number of snapshots whose local copy was corrupt.
  public long corruptCount() {
    return corruptCount.get();
  }

  /// Verifies a snapshot that was rejected, and steps down if the local copy is corrupt.
  ///
  /// @param copy the directory of the snapshot that was sent
  void onRejected(long receiver, String copy) {
    try {
      check.verify(copy);
      LOG.atWarn()
          .addKeyValue("member", MemberId.format(receiver))
          .log(
              "a member rejected a snapshot as corrupt, but the local copy is intact; check"
                  + " the receiver's disk");
    } catch (StateStore.Damaged damaged) {
      corruptCount.incrementAndGet();
      LOG.atError()
          .addKeyValue("member", MemberId.format(receiver))
          .addKeyValue("reason", damaged.getMessage())
          .log(
              "this member's state store is corrupt, so its snapshots are unusable; remove"
                  + " the member and add a new one");
      var _ =
          stepDown
              .apply(receiver)
              .whenComplete((transferred, failure) -> {
                if (failure != null) {
                  LOG.atWarn()
                      .addKeyValue("reason", failure.getMessage())
                      .log("leadership could not be transferred");
                } else if (transferred) {
                  LOG.warn("transferred leadership because this member's state store is corrupt");
                }
              });
    } catch (IOException unreadable) {
      LOG.atWarn()
          .addKeyValue("member", MemberId.format(receiver))
          .addKeyValue("reason", unreadable.getMessage())
          .log("a member rejected a snapshot as corrupt, and the local copy cannot be checked");
    }
  }
}
