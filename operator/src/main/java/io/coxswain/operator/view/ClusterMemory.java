package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Credentials;
import io.coxswain.operator.storeclient.MemberId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// State that the operator carries between the reconciles of a cluster, mainly how long a condition
/// has held. It is not persisted. Losing it makes the operator wait longer, never act sooner.
///
/// All times are on the clock of [ClusterView#upMillis].
///
/// @param votersHealthy since when all voters have been healthy and ready; empty if one is not
/// @param leaderMissed whether the last observation found no confirmed leader
/// @param silentSinceMillis since when a member has not responded to the operator (by pod UID), or
///     a learner to the leader (by member ID)
/// @param caughtUp the learner that has caught up, and since when
/// @param refused the recently refused steps, by key. They back off, because immediate retries
///     would starve all later rules.
/// @param applied each object's resourceVersion after the operator last applied it. A different
///     version means that the object has been modified since.
/// @param auth the users and roles as last read; empty if they were never read
/// @param passwords passwords that have yet to be stored in Secrets, by user name in the spec
/// @param passwordChecks whether a standby accepted each login with a provided password
@RecordBuilder
public record ClusterMemory(
    Optional<HealthyPeriod> votersHealthy,
    boolean leaderMissed,
    Map<String, Long> silentSinceMillis,
    Optional<CaughtUp> caughtUp,
    Map<String, Refusal> refused,
    Map<ObjectView.Key, String> applied,
    Optional<CachedAuth> auth,
    Map<String, Credentials> passwords,
    Map<PasswordCheck, Boolean> passwordChecks)
    implements ClusterMemoryBuilder.With {
  /// The state before the first observation.
  public static final ClusterMemory EMPTY =
      new ClusterMemory(
          Optional.empty(),
          false,
          Map.of(),
          Optional.empty(),
          Map.of(),
          Map.of(),
          Optional.empty(),
          Map.of(),
          Map.of());

  public ClusterMemory {
    silentSinceMillis = Map.copyOf(silentSinceMillis);
    refused = Map.copyOf(refused);
    applied = Map.copyOf(applied);
    passwords = Map.copyOf(passwords);
    passwordChecks = Map.copyOf(passwordChecks);
  }

  /// A period during which all voters have been healthy.
  ///
  /// @param starts the value of [ClusterView#voterIncarnations] during the period
  public record HealthyPeriod(Set<String> starts, long sinceMillis) {
    public HealthyPeriod {
      starts = Set.copyOf(starts);
    }
  }

  /// A learner that has caught up.
  public record CaughtUp(MemberId member, long sinceMillis) {}

  /// Cached users and roles. The cluster ID is included because another cluster can have the same
  /// auth revision.
  public record CachedAuth(MemberId clusterId, AuthState state) {}

  /// A refused step: the reason, the number of consecutive refusals, and the time and spec
  /// generation of the last one.
  public record Refusal(String why, int times, long atMillis, long generation) {}
}
