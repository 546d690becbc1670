package io.coxswain.server.state;

import io.coxswain.raft.MemberId;
import io.coxswain.server.world.StateStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks into a snapshot of this leader's state that was refused as damaged: its own disk or the receiver's has
/// changed it, and only the sender can tell which. If its own copy is damaged, no member that is behind can ever
/// be helped by it, so it transfers leadership to the voter with the longest log. If there is none, leading on is better than
/// nobody leading; the next snapshot asks again. If its copy is whole, the receiver's disk is at fault, and the
/// lead stays: else such a receiver would drive it round.
///
/// Blocks for as long as it takes to read the state once. Thread-safe.
public final class DamagedSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedSnapshots.class);

  private final SnapshotCheck check;
  private final LongFunction<CompletableFuture<Boolean>> stepDown;
  private final AtomicLong found = new AtomicLong();

  /// @param stepDown transfers leadership to another voter than the one it is given; answers whether there was one
  public DamagedSnapshots(SnapshotCheck check, LongFunction<CompletableFuture<Boolean>> stepDown) {
    this.check = check;
    this.stepDown = stepDown;
  }

  /// How many snapshots of this member's state were damaged here.
  public long found() {
    return found.get();
  }

  /// Looks into it.
  ///
  /// @param copy directory of what was sent
  void refused(long by, String copy) {
    try {
      check.verify(copy);
      LOG.atWarn()
          .addKeyValue("member", MemberId.format(by))
          .log(
              "a member rejected a snapshot as corrupt, but the local copy is intact; check"
                  + " the receiver's disk");
    } catch (StateStore.Damaged damaged) {
      found.incrementAndGet();
      LOG.atError()
          .addKeyValue("member", MemberId.format(by))
          .addKeyValue("reason", damaged.getMessage())
          .log(
              "this member's state store is corrupt, so its snapshots are unusable; remove"
                  + " the member and add a new one");
      var _ =
          stepDown
              .apply(by)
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
          .addKeyValue("member", MemberId.format(by))
          .addKeyValue("reason", unreadable.getMessage())
          .log("a member rejected a snapshot as corrupt, and the local copy cannot be checked");
    }
  }
}
