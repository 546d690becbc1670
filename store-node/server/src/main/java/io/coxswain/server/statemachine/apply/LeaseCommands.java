package io.coxswain.server.statemachine.apply;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseCheckpointRequest;
import io.coxswain.api.etcd.LeaseCheckpointResponse;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrantResponse;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.LeaseRevokeResponse;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.lease.LeaseStore;

/// Applies lease grants, revocations and checkpoints. Source: etcd `server/lease/lessor.go`.
final class LeaseCommands {

  /// The election timeout that determines the minimum TTL until the cluster has replicated its
  /// timeouts. etcd's default is used because `--election-timeout` can differ between members.
  private static final long DEFAULT_ELECTION_NANOS = 1_000_000_000L;

  private static final long NANOS = 1_000_000_000L;

  private final LeaseStore leases;
  private final KeyCommands keys;
  private final TenantCommands tenants;

  LeaseCommands(LeaseStore leases, KeyCommands keys, TenantCommands tenants) {
    this.leases = leases;
    this.keys = keys;
    this.tenants = tenants;
  }

  /// @param ttlSecondsMin the minimum TTL under the timing in effect at this entry
  Result grant(
      LeaseGrantRequest request, long ttlSecondsMin, FeatureLevel level, ApplyGroup group) {
    long id = request.getID();
    if (id == 0) {
      return new Result.Refused(WireError.LEASE_NOT_FOUND);
    }
    if (request.getTTL() > LeaseStore.TTL_SECONDS_MAX) {
      return new Result.Refused(WireError.LEASE_TTL_TOO_LARGE);
    }
    if (leases.exists(id)) {
      return new Result.Refused(WireError.LEASE_EXIST);
    }
    if (tenants.exceedsEnforcedLeaseLimit(group)) {
      return new Result.Refused(WireError.NO_SPACE);
    }
    long ttlSeconds = Math.max(request.getTTL(), ttlSecondsMin);
    leases.grant(group.batch(), id, ttlSeconds, tenants.ownerOfLease(level, group));
    return new Result.Done(
        LeaseGrantResponse.newBuilder().setID(id).setTTL(ttlSeconds).build(), keys.revision(group));
  }

  Result revoke(LeaseRevokeRequest request, ApplyGroup group) {
    long id = request.getID();
    if (!leases.exists(id)) {
      return new Result.Refused(WireError.LEASE_NOT_FOUND);
    }
    long revision = keys.deleteLeaseKeys(leases.keysOf(id), group);
    leases.revoke(group.batch(), id);
    return new Result.Done(LeaseRevokeResponse.getDefaultInstance(), revision);
  }

  Result checkpoint(LeaseCheckpointRequest request, ApplyGroup group) {
    request
        .getCheckpointsList()
        .forEach(one -> leases.checkpoint(group.batch(), one.getID(), one.getRemainingTTL()));
    return new Result.Done(LeaseCheckpointResponse.getDefaultInstance(), keys.revision(group));
  }

  /// Returns the minimum TTL, 1.5 times the election timeout. A shorter lease could expire while
  /// there is no leader to renew it.
  static long ttlSecondsMin(Timing timing) {
    return ttlSecondsMin(timing.epoch(), timing.electionNanos());
  }

  static long ttlSecondsMin(long epoch, long electionNanos) {
    return epoch == 0 ? defaultTtlSecondsMin() : ttlSecondsMin(electionNanos);
  }

  static long defaultTtlSecondsMin() {
    return ttlSecondsMin(DEFAULT_ELECTION_NANOS);
  }

  static long ttlSecondsMin(long electionNanos) {
    return Math.ceilDiv(electionNanos * 3, 2 * NANOS);
  }
}
