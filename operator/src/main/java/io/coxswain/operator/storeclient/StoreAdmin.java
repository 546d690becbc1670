package io.coxswain.operator.storeclient;

import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.function.Consumer;

/// The calls the operator makes to store members. Each blocks until its own deadline at most.
public interface StoreAdmin extends AutoCloseable {
  /// The deadlines of its calls.
  MemberDeadlines deadlines();

  /// The same client with deadlines for a cluster that has this election timeout. Both share their connections, so close only this one.
  ///
  /// @param electionMillis 0 if it is not known
  StoreAdmin following(long electionMillis);

  /// Everything the member knows of itself and its peers.
  Answer<MemberReport> describe(Endpoint member);

  /// Serves a linearizable read at the member, which proves that its leader still leads.
  Answer<ReadProof> confirm(Endpoint member);

  /// [#describe] at the peer port of a member that has a site.
  Answer<MemberReport> describePeer(Endpoint member);

  /// A linearizable read of the sites' record. It proves the same as [#confirm], and a tie-breaker serves it too.
  Answer<ReadCoordinationResponse> readSites(Endpoint member);

  /// Replaces the sites' record if its version is current, and returns the new version.
  Answer<Long> updateSites(Endpoint member, SiteRecord changed);

  /// Tells who leads, as the member sees it: at once and at every change, until it is stopped or the member is lost. Does not block.
  ///
  /// @param told hears each notice, on a thread that others wait for
  /// @param lost runs once if the member is lost, or was never reached
  /// @return stops it
  Runnable watchLeader(Endpoint member, Consumer<Lead> told, Runnable lost);

  /// Changes the member list, if it still is the one of the expected index and the leader's own
  /// gates allow it. Answers the new list. After [Answer.Unreachable] it may have happened.
  Answer<MemberReport.Membership> change(
      Endpoint leader, long expectedMembershipIndex, MembershipChange change);

  /// Hands the lead to a voter and answers when that one leads.
  Answer<MemberId> transferLeadership(Endpoint leader, MemberId target);

  /// Sets the timing, if the epoch in force still is the expected one. Answers the new epoch.
  Answer<Long> setTiming(Endpoint member, long expectedEpoch, Timing timing);

  /// Tells the leader whether and how to tune; answers what was set.
  Answer<Tuning.Policy> setTimingPolicy(Endpoint leader, Tuning.Policy policy);

  /// Sets what the member may hold, live. Answers what is in force then.
  Answer<SpaceSettings> configureSpace(Endpoint member, SpaceSettings settings);

  /// Raises the cluster's feature level, which cannot be undone. Returns the level in force afterwards.
  Answer<Integer> raiseFeatureLevel(Endpoint member, int level);

  /// Tells a member that the others have a working leader, so that it closes its client connections if it is sick. It does not block, and
  /// ignores failures: older members lack the call, and the next reconcile repeats it.
  void drainClients(Endpoint member);

  /// All users and roles.
  Answer<AuthState> auth(Endpoint member);

  /// Changes users or roles. Answers what was changed; after [Answer.Unreachable] it may have happened.
  Answer<AuthChange> change(Endpoint member, AuthChange change);

  /// All tenants.
  Answer<List<Tenant>> tenants(Endpoint member);

  /// Changes a tenant, and returns the change. After [Answer.Unreachable] it may have been applied.
  Answer<TenantChange> change(Endpoint member, TenantChange change);

  @Override
  void close();
}
