package io.coxswain.server.sim.model;

import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.AuthRoleGetRequest;
import io.coxswain.api.etcd.AuthRoleGetResponse;
import io.coxswain.api.etcd.AuthRoleListRequest;
import io.coxswain.api.etcd.AuthRoleListResponse;
import io.coxswain.api.etcd.AuthStatusRequest;
import io.coxswain.api.etcd.AuthStatusResponse;
import io.coxswain.api.etcd.AuthUserGetRequest;
import io.coxswain.api.etcd.AuthUserGetResponse;
import io.coxswain.api.etcd.AuthUserListRequest;
import io.coxswain.api.etcd.AuthUserListResponse;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.Caller;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The replicated state after one entry. It never changes.
///
/// @param leases the owner of each lease; empty if none is stored
/// @param level the number of the feature level
public record StateModel(
    KeyModel keys,
    Map<Long, String> leases,
    AuthModel auth,
    Map<String, TenantModel> tenants,
    Set<AlarmMember> alarms,
    int level) {
  public static StateModel empty() {
    return new StateModel(
        KeyModel.empty(),
        Map.of(),
        new AuthModel(),
        Map.of(),
        Set.of(),
        FeatureLevel.LOWEST.number());
  }

  /// The same state with a history of its own, which can continue differently.
  StateModel fork() {
    KeyModel own =
        new KeyModel(
            keys.history().copyThrough(keys.revision()), keys.revision(), keys.compacted());
    return new StateModel(own, leases, auth, tenants, alarms, level);
  }

  /// The first state of a cluster that is restored from a snapshot of this one.
  public StateModel restored(long bump, boolean locksUsers) {
    return new StateModel(
        fork().keys.skip(bump),
        leases,
        locksUsers ? auth.locked() : auth,
        tenants,
        Set.of(),
        FeatureLevel.LOWEST.number());
  }

  public boolean isRaised(AlarmType type) {
    return alarms.stream().anyMatch(alarm -> alarm.getAlarm() == type);
  }

  /// Why a user may not make a request in this state.
  ///
  /// @param user empty for a client without a token
  public Optional<WireError> denial(String user, Message request) {
    try {
      new AccessModel(this, user.isEmpty() ? Caller.ANONYMOUS : new Caller(user, auth.revision()))
          .require(request);
      return Optional.empty();
    } catch (RequestFailed denied) {
      return Optional.of(denied.error());
    }
  }

  /// Whether the NOSPACE alarm rejects a request.
  boolean alarmRejects(Message request) {
    return isRaised(AlarmType.NOSPACE)
        && TxnModel.parts(request)
            .anyMatch(part -> part instanceof PutRequest || part instanceof LeaseGrantRequest);
  }

  /// Whether a request would exceed a tenant's limit.
  boolean tenantRejects(String user, Message request) {
    return tenants.values().stream()
        .anyMatch(tenant ->
            request instanceof LeaseGrantRequest
                ? tenant.rejectsLease(user, leases)
                : tenant.rejects(new TxnModel(keys).chosen(request), keys));
  }

  /// The result of an authorized request that changes nothing.
  Reply read(Message request) {
    try {
      return new Reply.Success(keys.revision(), response(request));
    } catch (RequestFailed failed) {
      return new Reply.Failure(failed.error());
    }
  }

  private Message response(Message request) {
    return switch (request) {
      case RangeRequest range -> keys.range(range);
      case TxnRequest txn -> new TxnModel(keys).run(txn);
      case AuthStatusRequest _ ->
          AuthStatusResponse.newBuilder()
              .setEnabled(auth.isEnabled())
              .setAuthRevision(auth.revision())
              .build();
      case AuthUserGetRequest get ->
          AuthUserGetResponse.newBuilder().addAllRoles(auth.user(get.getName()).roles()).build();
      case AuthRoleGetRequest get ->
          AuthRoleGetResponse.newBuilder().addAllPerm(auth.role(get.getRole())).build();
      case AuthUserListRequest _ ->
          AuthUserListResponse.newBuilder().addAllUsers(auth.users.keySet()).build();
      case AuthRoleListRequest _ ->
          AuthRoleListResponse.newBuilder().addAllRoles(auth.roles.keySet()).build();
      default -> throw new AssertionError("the model does not know " + request.getClass());
    };
  }
}
