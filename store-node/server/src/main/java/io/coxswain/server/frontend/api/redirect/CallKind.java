package io.coxswain.server.frontend.api.redirect;

import io.coxswain.api.election.ElectionGrpc;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.lock.LockGrpc;
import io.coxswain.server.statemachine.txn.ReadOnlyTxn;
import io.grpc.MethodDescriptor;
import org.jspecify.annotations.Nullable;

/// Classifies calls by what they need from the cluster and by when they can be rejected safely.
enum CallKind {
  /// A status or repair call. It targets this particular member, so it is never redirected.
  EXEMPT,
  /// A read of local state. It depends on other members only to verify an unknown token, or while
  /// this member starts.
  LOCAL_READ,
  READ,
  /// A read whose response is a stream.
  STREAMED_READ,
  LOGIN,
  /// A write that can be rejected safely until Raft accepts it. Its
  /// [io.coxswain.server.statemachine.contract.WriteClaim] records whether Raft has done so.
  WRITE,
  /// A write that cannot be withdrawn, so it can be rejected only before its handler starts.
  UNCLAIMED_WRITE,
  /// A call that waits for other clients: Lock, Campaign or Observe.
  WAITING,
  TIME_TO_LIVE,
  KEEP_ALIVE,
  WATCH;

  static CallKind of(MethodDescriptor<?, ?> method) {
    return switch (method.getFullMethodName()) {
      case "etcdserverpb.KV/Put",
          "etcdserverpb.KV/DeleteRange",
          "etcdserverpb.KV/Txn",
          "etcdserverpb.KV/Compact",
          "etcdserverpb.Lease/LeaseGrant",
          "etcdserverpb.Lease/LeaseRevoke" ->
          WRITE;
      case "etcdserverpb.KV/Range",
          "etcdserverpb.Cluster/MemberList",
          "etcdserverpb.Auth/AuthStatus",
          "etcdserverpb.Auth/UserGet",
          "etcdserverpb.Auth/UserList",
          "etcdserverpb.Auth/RoleGet",
          "etcdserverpb.Auth/RoleList",
          "v3electionpb.Election/Leader" ->
          READ;
      case "etcdserverpb.KV/RangeStream" -> STREAMED_READ;
      case "etcdserverpb.Auth/Authenticate" -> LOGIN;
      case "etcdserverpb.Lease/LeaseLeases" -> LOCAL_READ;
      case "etcdserverpb.Lease/LeaseTimeToLive" -> TIME_TO_LIVE;
      case "etcdserverpb.Lease/LeaseKeepAlive" -> KEEP_ALIVE;
      case "etcdserverpb.Watch/Watch" -> WATCH;
      case "v3lockpb.Lock/Lock",
          "v3electionpb.Election/Campaign",
          "v3electionpb.Election/Observe" ->
          WAITING;
      default ->
          switch (String.valueOf(method.getServiceName())) {
            case AuthGrpc.SERVICE_NAME, LockGrpc.SERVICE_NAME, ElectionGrpc.SERVICE_NAME ->
                UNCLAIMED_WRITE;
            default -> EXEMPT;
          };
    };
  }

  /// Refines this kind by the request's content: a serializable range, for example, is a local
  /// read.
  ///
  /// @param request null if the request has not arrived
  CallKind refineByRequest(@Nullable Object request) {
    return switch (request) {
      case RangeRequest range when range.getSerializable() -> LOCAL_READ;
      case TxnRequest txn when ReadOnlyTxn.isReadOnly(txn) ->
          ReadOnlyTxn.isSerializable(txn) ? LOCAL_READ : READ;
      case MemberListRequest list when !list.getLinearizable() -> LOCAL_READ;
      case LeaseTimeToLiveRequest lease when lease.getKeys() -> READ;
      case null, default -> this;
    };
  }

  /// Whether the client keeps the call open, and reopens it when it ends.
  boolean isStream() {
    return this == WATCH || this == KEEP_ALIVE;
  }

  /// Whether the call is forwarded to the leader, and so needs neither this member's Raft log nor
  /// its disk.
  boolean isForwardedToLeader() {
    return this == KEEP_ALIVE || this == TIME_TO_LIVE;
  }
}
