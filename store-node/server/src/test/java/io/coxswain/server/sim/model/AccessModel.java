package io.coxswain.server.sim.model;

import static io.coxswain.api.auth.Permission.Type.READ;
import static io.coxswain.api.auth.Permission.Type.WRITE;
import static io.coxswain.server.base.fault.RequestFailed.rejectIf;
import static io.coxswain.server.sim.model.AuthModel.ROOT;
import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;
import static io.coxswain.server.sim.model.KeyHistory.isWithin;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AuthRoleGetRequest;
import io.coxswain.api.etcd.AuthStatusRequest;
import io.coxswain.api.etcd.AuthUserGetRequest;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.InternalAuthenticateRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.server.statemachine.contract.Caller;
import java.util.List;
import java.util.stream.Stream;

/// Decides whether a caller may make a request.
record AccessModel(StateModel state, Caller caller) {
  /// @throws RequestFailed if the caller may not
  void require(Message request) {
    if (!state.auth().isEnabled() || caller.isMember()) {
      return;
    }
    TxnModel.parts(request).forEach(this::requirePart);
  }

  private void requirePart(Message request) {
    switch (request) {
      case RangeRequest range -> requireKeys(READ, range.getKey(), range.getRangeEnd());
      case Compare compare -> requireKeys(READ, compare.getKey(), compare.getRangeEnd());
      case WatchCreateRequest watch -> requireKeys(READ, watch.getKey(), watch.getRangeEnd());
      case DeleteRangeRequest delete ->
          requireWrite(delete.getKey(), delete.getRangeEnd(), delete.getPrevKv());
      case PutRequest put -> {
        requireWrite(put.getKey(), ByteString.EMPTY, put.getPrevKv());
        requireLease(WRITE, put.getLease());
      }
      case LeaseRevokeRequest revoke -> requireLease(WRITE, revoke.getID());
      case LeaseKeepAliveRequest renewal -> requireLease(WRITE, renewal.getID());
      case LeaseTimeToLiveRequest ttl -> requireLease(READ, ttl.getKeys() ? ttl.getID() : 0);
      case LeaseLeasesRequest _ -> {
        requireKnown();
        state.leases().keySet().forEach(lease -> requireLease(READ, lease));
      }
      case LeaseGrantRequest _, MemberListRequest _, StatusRequest _ -> requireKnown();
      case AlarmRequest alarm when alarm.getAction() == AlarmAction.GET -> requireKnown();
      case AuthUserGetRequest get when get.getName().equals(caller.user()) -> {}
      case AuthRoleGetRequest get when state.auth().holds(caller.user(), get.getRole()) -> {}
      case AuthStatusRequest _, AuthenticateRequest _ -> {}
      case InternalAuthenticateRequest _ -> requireCurrent();
      default -> {
        requireKnown();
        rejectIf(
            !state.auth().user(caller.user()).roles().contains(ROOT), WireError.PERMISSION_DENIED);
      }
    }
  }

  private void requireKnown() {
    rejectIf(!caller.isAuthenticated(), WireError.USER_EMPTY);
  }

  private void requireCurrent() {
    requireKnown();
    rejectIf(caller.authRevision() < state.auth().revision(), WireError.AUTH_OLD_REVISION);
  }

  private void requireLease(Permission.Type type, long lease) {
    requireKnown();
    if (lease != 0) {
      state.keys().keysOf(lease).forEach(key -> requireKeys(type, key, ByteString.EMPTY));
    }
  }

  private void requireWrite(ByteString key, ByteString end, boolean readsPrevious) {
    requireKeys(WRITE, key, end);
    if (readsPrevious) {
      requireKeys(READ, key, end);
    }
  }

  /// A gap in the permissions starts at the range's first key, or where a permission ends.
  private void requireKeys(Permission.Type type, ByteString key, ByteString end) {
    requireCurrent();
    AuthModel auth = state.auth();
    if (auth.holds(caller.user(), ROOT)) {
      return;
    }
    List<Permission> granted =
        auth.find(caller.user()).stream()
            .flatMap(account -> account.roles().stream())
            .flatMap(role -> auth.role(role).stream())
            .filter(each ->
                each.getPermType() == type || each.getPermType() == Permission.Type.READWRITE)
            .toList();
    Stream<ByteString> ends =
        granted.stream()
            .map(each ->
                each.getRangeEnd().isEmpty() ? each.getKey().concat(UNBOUNDED) : each.getRangeEnd())
            .filter(point -> isWithin(point, key, end));
    rejectIf(
        Stream.concat(Stream.of(key), ends).anyMatch(point -> !covers(granted, point)),
        WireError.PERMISSION_DENIED);
  }

  private static boolean covers(List<Permission> granted, ByteString key) {
    return granted.stream().anyMatch(each -> isWithin(key, each.getKey(), each.getRangeEnd()));
  }
}
