package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Credentials;
import io.coxswain.operator.storeclient.MemberId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What a look at the world can't show: since when things are as they are. Kept in memory only;
/// losing it makes the operator wait a little longer, never act sooner.
///
/// All times are [ClusterView#upMillis].
///
/// @param votersHealthy since when every voter is healthy, and its pod ready; empty: not all are
/// @param leaderMissed whether no leader was confirmed when the cluster was last looked at
/// @param silentSinceMillis the pods whose members don't answer, by UID, and the learners that the leader does not hear from, by ID; and since when
/// @param caughtUp the learner that has caught up, and since when
/// @param refused the steps that were refused last, by their keys: trying them again at once would keep
///     every later rule waiting
/// @param applied the resourceVersion that each object had after the operator applied it last; any
///     other means that somebody changed it since
/// @param auth users and roles as they were last read; empty: they were not
/// @param passwords those that are on their way into Secrets, by the name of the user in the spec
public record ClusterMemory(
    Optional<Steady> votersHealthy,
    boolean leaderMissed,
    Map<String, Long> silentSinceMillis,
    Optional<CaughtUp> caughtUp,
    Map<String, Refusal> refused,
    Map<ObjectView.Key, String> applied,
    Optional<SeenAuth> auth,
    Map<String, Credentials> passwords) {
  /// Nothing was seen yet.
  public static final ClusterMemory EMPTY =
      new ClusterMemory(
          Optional.empty(),
          false,
          Map.of(),
          Optional.empty(),
          Map.of(),
          Map.of(),
          Optional.empty(),
          Map.of());

  public ClusterMemory {
    silentSinceMillis = Map.copyOf(silentSinceMillis);
    refused = Map.copyOf(refused);
    applied = Map.copyOf(applied);
    passwords = Map.copyOf(passwords);
  }

  /// Voters that are all healthy.
  ///
  /// @param starts their [ClusterView#voterStarts]
  public record Steady(Set<String> starts, long sinceMillis) {
    public Steady {
      starts = Set.copyOf(starts);
    }
  }

  /// A learner that has caught up.
  public record CaughtUp(MemberId member, long sinceMillis) {}

  /// The users and roles of a cluster. Another cluster may count the same revisions.
  public record SeenAuth(MemberId clusterId, AuthState state) {}

  /// Why a step was refused, how often in a row, when last, and under which generation of the spec.
  public record Refusal(String why, int times, long atMillis, long generation) {}

  /// The same with other refusals.
  public ClusterMemory withRefused(Map<String, Refusal> others) {
    return new ClusterMemory(
        votersHealthy, leaderMissed, silentSinceMillis, caughtUp, others, applied, auth, passwords);
  }
}
