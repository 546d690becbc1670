package io.coxswain.server.admin;

import io.coxswain.api.admin.Link;
import io.coxswain.api.telemetry.Health;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.auth.AuthReads;
import io.coxswain.server.contract.ClusterRole;
import io.coxswain.server.contract.LeaderFeed;
import io.coxswain.server.contract.Leadership;
import io.coxswain.server.contract.Membership;
import io.coxswain.server.timing.Meters;
import io.coxswain.server.version.FeatureLevel;
import io.coxswain.server.world.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Everything of a member that its administration asks.
///
/// @param raft asks the consensus lane how things stand
/// @param appliedIndex how far the state machine is
/// @param links the ways to the other members, measured; empty if there are none
/// @param featureLevel the one in force
/// @param raiseFeatureLevel returns the level in force afterwards
/// @param auth the users and roles in force: an installed snapshot brings others
/// @param plaintextClients addresses of those that came without TLS of late, although it is to be had
public record AdminBackend(
    Identity identity,
    Supplier<CompletableFuture<RaftStatus>> raft,
    LongSupplier appliedIndex,
    Supplier<List<Link>> links,
    Meters measured,
    Membership membership,
    Leadership leadership,
    Timings timings,
    Supplier<Health> health,
    LeaderFeed leaders,
    SpaceControl space,
    TenantAdmin tenants,
    CoordinationAdmin coordination,
    Supplier<FeatureLevel> featureLevel,
    Function<FeatureLevel, CompletableFuture<FeatureLevel>> raiseFeatureLevel,
    Supplier<ClusterRole> role,
    Supplier<AuthReads> auth,
    Supplier<List<String>> plaintextClients,
    Clock clock) {

  /// Who this member is.
  ///
  /// @param bootId drawn at every process start
  /// @param startNanos monotonic time of the start
  public record Identity(
      long clusterId, long memberId, String name, long bootId, String version, long startNanos) {}
}
