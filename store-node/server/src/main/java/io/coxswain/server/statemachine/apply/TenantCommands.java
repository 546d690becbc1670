package io.coxswain.server.statemachine.apply;

import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.api.raftpb.TenantChangeResult;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.tenant.TenantExcess;
import io.coxswain.server.limits.tenant.TenantMeters;
import io.coxswain.server.limits.tenant.TenantRules;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.txn.TenantDemand;
import io.coxswain.server.statemachine.txn.TxnPlan;
import io.coxswain.server.storage.mvcc.TenantAccounts;
import java.util.List;

/// Applies tenant changes, and checks other commands against the tenants' limits. The result is the
/// same on every member and in every replay.
final class TenantCommands {
  private final TenantAccounts accounts;
  private final LeaseStore leases;
  private final TenantMeters meters;

  TenantCommands(TenantAccounts accounts, LeaseStore leases, TenantMeters meters) {
    this.accounts = accounts;
    this.leases = leases;
    this.meters = meters;
    meters.removeDeletedTenants(accounts.tenants());
  }

  /// @param batch must not contain key changes
  TenantChangeResult applyChange(TenantChange change, StateStore.Batch batch) {
    TenantChangeResult.Builder result = TenantChangeResult.newBuilder();
    switch (change.getChangeCase()) {
      case PUT ->
          TenantRules.findConflict(accounts.tenants().all(), change.getPut())
              .ifPresentOrElse(result::setConflict, () -> accounts.put(batch, change.getPut()));
      case DELETE -> {
        result.setDeleted(accounts.delete(batch, change.getDelete()));
        meters.removeDeletedTenants(accounts.tenants());
      }
      case COUNT_HISTORY -> accounts.countHistory(batch);
      case CHANGE_NOT_SET -> {}
    }
    return result.build();
  }

  void countWrite(String user) {
    meters.countWrite(accounts.tenants(), user);
  }

  boolean exceedsEnforcedLimit(PutRequest put, ApplyGroup group) {
    return hasTenants()
        && exceedsEnforcedLimit(
            new TenantDemand(accounts.spaceUsage(), put).exceededLimits(), group);
  }

  boolean exceedsEnforcedLimit(TxnPlan plan, ApplyGroup group) {
    return hasTenants()
        && exceedsEnforcedLimit(
            new TenantDemand(accounts.spaceUsage(), plan.operations().toList()).exceededLimits(),
            group);
  }

  /// Returns whether any of the exceeded limits is enforced, and counts them in the metrics. Only
  /// the member whose client waits counts them, so a request is counted once per cluster and not
  /// again after a restart.
  private boolean exceedsEnforcedLimit(List<TenantExcess> excesses, ApplyGroup group) {
    if (group.hasWaitingClient()) {
      excesses.forEach(meters::countExceeded);
    }
    return TenantExcess.anyEnforced(excesses);
  }

  boolean exceedsEnforcedLeaseLimit(ApplyGroup group) {
    return exceedsEnforcedLimit(
        TenantExcess.forLeaseGrant(accounts.tenants(), group.caller().user(), leases::countOf),
        group);
  }

  /// Returns the user to store as a new lease's owner, or an empty string for none. The owner lets
  /// the lease count toward a tenant, even one that is created later.
  ///
  /// Owners are stored from feature level 2 on. They are also stored at a lower level if tenants
  /// exist. That happens in a restored cluster, which has its tenants before its leader has raised
  /// the level again.
  String ownerOfLease(FeatureLevel level, ApplyGroup group) {
    String user = group.caller().user();
    boolean storesOwners = !level.isBelow(FeatureLevel.TWO) || hasTenants();
    return storesOwners && TenantRules.isValidUserName(user) ? user : "";
  }

  private boolean hasTenants() {
    return !accounts.tenants().isEmpty();
  }
}
