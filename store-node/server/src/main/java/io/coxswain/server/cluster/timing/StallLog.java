package io.coxswain.server.cluster.timing;

import io.coxswain.api.telemetry.WriteStall;
import io.coxswain.api.telemetry.WriteStall.Kind;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Ready;
import io.coxswain.raft.RoleKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/// Records the periods in which this member was the leader and could commit nothing, and how long
/// its own elections took. The consensus lane writes it, and any thread may read it.
public final class StallLog {

  /// A stall of this length is always recorded. It is half of the standard profile's shortest
  /// election timeout.
  private static final long STALL_NANOS = Duration.ofMillis(150).toNanos();

  /// Shorter stalls count from this many heartbeat intervals, because frequent heartbeats allow a
  /// shorter election timeout.
  private static final int STALL_HEARTBEATS = 4;

  /// How long a stall is reported. The leader collects stalls every two seconds, so several
  /// collections may fail without losing one.
  private static final long KEEP_NANOS = Duration.ofSeconds(30).toNanos();

  /// One stall delays many heartbeats, so overlapping stalls that end within this time are merged.
  private static final long MERGE_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int STALLS_MAX = 32;

  private final LongBinaryOperator pausedNanos;

  /// The recorded stalls, newest first.
  private final ArrayDeque<Stall> stalls = new ArrayDeque<>();

  /// The time at which the leader expects the next response from a quorum. Updated while
  /// `inContact` is true.
  private long dueNanos;

  private boolean inContact;
  private volatile long stallNanosMin = STALL_NANOS;

  /// Why this member lost leadership. Non-null from then until a leader is known.
  private @Nullable Kind stepDownCause;

  private boolean hadLeader;
  private @Nullable Long campaignNanos;
  private long ledTerm;

  private record Stall(Kind kind, long endNanos, long nanos) {}

  /// @param pausedNanos returns how long this process was paused between an earlier time and now
  StallLog(LongBinaryOperator pausedNanos) {
    this.pausedNanos = pausedNanos;
  }

  /// Sets the time between two responses of a quorum when none is late.
  void setExpectedGap(long nanos) {
    stallNanosMin = Math.min(STALL_NANOS, STALL_HEARTBEATS * nanos);
  }

  /// Called on the leader when a follower responds.
  ///
  /// @param lateNanos how long the quorum's response is overdue; negative if it is not due yet
  void onFollowerResponse(long nowNanos, long lateNanos) {
    dueNanos = nowNanos - lateNanos;
    inContact = true;
  }

  /// Called when a quorum responds after a delay.
  void onQuorumResponse(long nowNanos, long delayNanos) {
    if (delayNanos >= stallNanosMin) {
      boolean paused = wasMostlyPaused(nowNanos, delayNanos);
      mergeOrAdd(new Stall(paused ? Kind.LEADER_PAUSE : Kind.QUORUM_GAP, nowNanos, delayNanos));
    }
  }

  /// Called when the role, term or leader changes.
  public void onRoleChange(Ready.RoleChange change, long nowNanos) {
    if (inContact && change.role() != RoleKind.LEADER) {
      inContact = false;
      stepDownCause =
          wasMostlyPaused(nowNanos, nowNanos - dueNanos) ? Kind.LEADER_PAUSE : Kind.LEADER_CUT_OFF;
    }
    if (change.leader() == MemberId.NONE) {
      if (campaignNanos == null && hadLeader && change.role() != RoleKind.FOLLOWER) {
        campaignNanos = nowNanos;
      }
      return;
    }
    boolean leads = change.role() == RoleKind.LEADER;
    if (stepDownCause != null && nowNanos - dueNanos >= stallNanosMin) {
      // If this member was re-elected, attribute the stall to the quorum: a different leader would
      // not have shortened it.
      mergeOrAdd(new Stall(leads ? Kind.QUORUM_GAP : stepDownCause, nowNanos, nowNanos - dueNanos));
    }
    stepDownCause = null;
    hadLeader = true;
    ledTerm = leads ? change.term() : 0;
    campaignNanos = leads ? campaignNanos : null;
  }

  /// Called when this member has applied the first entry of `term`.
  public void onTermApplied(long term, long nowNanos) {
    if (campaignNanos != null && term == ledTerm) {
      add(new Stall(Kind.LEADER_CHANGE, nowNanos, nowNanos - campaignNanos));
      campaignNanos = null;
    }
  }

  private boolean wasMostlyPaused(long nowNanos, long stallNanos) {
    return 2 * pausedNanos.applyAsLong(nowNanos - stallNanos, nowNanos) > stallNanos;
  }

  private synchronized void mergeOrAdd(Stall next) {
    Stall last = stalls.peekFirst();
    boolean same =
        last != null
            && last.kind != Kind.LEADER_CHANGE
            && next.endNanos - last.endNanos < Math.min(next.nanos, MERGE_NANOS);
    if (last != null && same) {
      stalls.removeFirst();
      Kind kind = last.kind == Kind.QUORUM_GAP ? next.kind : last.kind;
      add(new Stall(kind, last.endNanos, Math.max(last.nanos, next.nanos)));
    } else {
      add(next);
    }
  }

  private synchronized void add(Stall stall) {
    stalls.addFirst(stall);
    if (stalls.size() > STALLS_MAX) {
      stalls.removeLast();
    }
  }

  /// The recent stalls, the newest first.
  public synchronized List<WriteStall> stalls(long nowNanos) {
    return stalls.stream()
        .filter(stall -> nowNanos - stall.endNanos < KEEP_NANOS)
        .map(stall ->
            WriteStall.newBuilder()
                .setKind(stall.kind)
                .setId(stall.endNanos)
                .setMillis(TimeUnit.NANOSECONDS.toMillis(stall.nanos))
                .setAgeMillis(TimeUnit.NANOSECONDS.toMillis(nowNanos - stall.endNanos))
                .build())
        .toList();
  }
}
