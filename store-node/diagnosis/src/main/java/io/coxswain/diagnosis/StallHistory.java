package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.PlannerMemory;
import io.coxswain.api.telemetry.WriteStall;
import io.coxswain.api.telemetry.WriteStall.Kind;
import io.coxswain.tempo.Timing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The cluster's write stalls across leader changes. The history is sent to all members with the
/// assessment, so it survives the restart of any member.
///
/// Stalls that occur while a member starts or catches up count only until it has settled.
///
/// @param stalls the stalls, newest first
/// @param undisturbedMillis the time since any member was last starting or catching up
public record StallHistory(List<WriteStall> stalls, long undisturbedMillis) {

  private static final int STALLS_OF_A_KIND_MAX = 32;
  private static final long KEEP_MILLIS = 24 * 3_600_000;

  /// A starting member loads its host before it sends telemetry. Stalls up to this long before its
  /// first report are therefore attributed to its startup.
  private static final long START_MILLIS = 20_000;

  /// The longest JIT warm-up, which is reached on a host that is short of CPU.
  private static final long WARM_UP_MILLIS_MAX = 3 * ClusterTelemetry.WARM_UP_MILLIS;

  /// A series of stalls has ended after this long without one.
  private static final long QUIET_MILLIS = 15_000;

  /// The shortest time that a leader waits for a quorum under automatic tuning. etcd's leader waits
  /// up to this long with its default election timeout, so clients tolerate it.
  private static final long QUORUM_WAIT_MILLIS_MIN = 2000;

  private static final long QUORUM_WAIT_MILLIS_MAX = 10_000;
  private static final long RECENT_MILLIS = 5 * 60_000;

  private static final double DISTANCE_HEARTBEATS = 1.5;

  private record Key(long member, long id, boolean change) {

    Key(WriteStall stall) {
      this(stall.getMemberId(), stall.getId(), stall.getKind() == Kind.LEADER_CHANGE);
    }
  }

  /// How long a leader should wait for a quorum before it steps down; 0 means one election timeout.
  ///
  /// No follower can win an election during a delay that affects all members, so a leader that
  /// waits keeps its leadership. Stalls that ended with a leader change are ignored, because
  /// otherwise each outage would double the wait.
  public static long quorumWaitMillis(Assessment assessment) {
    long longest =
        assessment.getMemory().getStallsList().stream()
            .filter(stall -> stall.getKind() == Kind.QUORUM_GAP)
            .filter(stall -> stall.getAgeMillis() < RECENT_MILLIS)
            .mapToLong(WriteStall::getMillis)
            .max()
            .orElse(0);
    return assessment.getPolicy().getAutomatic()
        ? Math.clamp(2 * longest, QUORUM_WAIT_MILLIS_MIN, QUORUM_WAIT_MILLIS_MAX)
        : 0;
  }

  /// Whether a member's JIT warm-up is taking longer than usual: write stalls that began during its
  /// startup are still occurring.
  static boolean isWarmUpProlonged(PlannerMemory memory, ClusterTelemetry cluster) {
    return memory.getStallsList().stream()
            .anyMatch(stall -> stall.getDisturbed() && stall.getAgeMillis() < QUIET_MILLIS)
        && cluster.members().values().stream()
            .anyMatch(member -> member.getUptimeMillis() < WARM_UP_MILLIS_MAX);
  }

  /// Ages the history in `before`, and adds the stalls that the members report.
  static StallHistory updateFromTelemetry(
      PlannerMemory before,
      ClusterTelemetry cluster,
      Timing timing,
      boolean disturbed,
      long elapsedMillis) {
    long undisturbed = disturbed ? 0 : before.getUndisturbedMillis() + elapsedMillis;
    Map<Key, WriteStall> all = new LinkedHashMap<>();
    for (WriteStall stall : before.getStallsList()) {
      all.put(new Key(stall), withAddedAge(stall, elapsedMillis).build());
    }
    cluster
        .members()
        .forEach((id, member) -> {
          for (WriteStall own : member.getStallsList()) {
            WriteStall.Builder stall = withAddedAge(own, member.getAgeMillis()).setMemberId(id);
            stall.setDisturbed(stall.getAgeMillis() > undisturbed);
            all.merge(new Key(stall.build()), stall.build(), StallHistory::mergeReport);
          }
        });
    List<WriteStall> current =
        all.values().stream()
            .map(stall ->
                disturbed && stall.getAgeMillis() < START_MILLIS
                    ? stall.toBuilder().setDisturbed(true).build()
                    : stall)
            .filter(stall -> disturbed || !stall.getDisturbed())
            .filter(stall -> stall.getAgeMillis() < KEEP_MILLIS)
            .filter(stall -> stall.getKind() != Kind.UNRECOGNIZED)
            .filter(stall -> !isExplainedByRoundTrip(stall, timing))
            .sorted(Comparator.comparingLong(WriteStall::getAgeMillis))
            .toList();
    return new StallHistory(newestOfEachKind(current), undisturbed);
  }

  /// Whether the stall is only the result of an increased round-trip time.
  ///
  /// Until the increase is measured, every response looks late and is reported as a stall. These
  /// stalls are dropped once the heartbeat interval has adapted, or they would keep the timeouts
  /// high after the round-trip time falls again. The stall is compared with the heartbeat interval,
  /// because the round-trip time can fall while members still report the stall.
  private static boolean isExplainedByRoundTrip(WriteStall stall, Timing timing) {
    return stall.getKind() == Kind.QUORUM_GAP
        && stall.getMillis() < DISTANCE_HEARTBEATS * timing.heartbeatMillis();
  }

  private static WriteStall.Builder withAddedAge(WriteStall stall, long millis) {
    return stall.toBuilder().setAgeMillis(stall.getAgeMillis() + millis);
  }

  /// Updates a known stall from a newer report, because the stall may have grown since it was first
  /// reported.
  private static WriteStall mergeReport(WriteStall known, WriteStall reported) {
    return known.toBuilder().setKind(reported.getKind()).setMillis(reported.getMillis()).build();
  }

  private static List<WriteStall> newestOfEachKind(List<WriteStall> newestFirst) {
    Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    List<WriteStall> kept = new ArrayList<>();
    for (WriteStall stall : newestFirst) {
      if (counts.merge(stall.getKind(), 1, Integer::sum) <= STALLS_OF_A_KIND_MAX) {
        kept.add(stall);
      }
    }
    return kept;
  }
}
