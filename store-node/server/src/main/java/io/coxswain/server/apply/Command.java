package io.coxswain.server.apply;

import com.google.protobuf.MessageLite;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.LeaseCheckpointRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.membership.ClusterMemberAttrSetRequest;
import io.coxswain.api.membership.ClusterVersionSetRequest;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.server.contract.RequestKind;
import java.util.List;
import java.util.stream.Stream;

/// A command to the state, decoded from an entry. A new kind must be decided wherever this is switched over, and needs
/// a feature level ([RequestKind#level()]).
sealed interface Command {

  /// Which field of etcd's request it came in.
  default RequestKind kind() {
    return switch (this) {
      case Put _ -> RequestKind.PUT;
      case DeleteRange _ -> RequestKind.DELETE_RANGE;
      case Txn _ -> RequestKind.TXN;
      case Compact _ -> RequestKind.COMPACTION;
      case GrantLease _ -> RequestKind.LEASE_GRANT;
      case RevokeLease _ -> RequestKind.LEASE_REVOKE;
      case CheckpointLeases _ -> RequestKind.LEASE_CHECKPOINT;
      case Alarm _ -> RequestKind.ALARM;
      case SetClusterVersion _ -> RequestKind.CLUSTER_VERSION_SET;
      case PublishMember _ -> RequestKind.CLUSTER_MEMBER_ATTR_SET;
      case ChangeAuth(var kind, _) -> kind;
      case Import _ -> RequestKind.IMPORT;
      case Standby _ -> RequestKind.STANDBY;
      case RaiseFeatureLevel _ -> RequestKind.FEATURE_LEVEL;
      case ChangeTenants _ -> RequestKind.TENANT;
      case UpdateCoordination _ -> RequestKind.COORDINATION;
    };
  }

  /// What was asked for.
  MessageLite request();

  record Put(PutRequest request) implements Command {}

  record DeleteRange(DeleteRangeRequest request) implements Command {}

  record Txn(TxnRequest request) implements Command {}

  record Compact(CompactionRequest request) implements Command {}

  record GrantLease(LeaseGrantRequest request) implements Command {}

  record RevokeLease(LeaseRevokeRequest request) implements Command {}

  record CheckpointLeases(LeaseCheckpointRequest request) implements Command {}

  record Alarm(AlarmRequest request) implements Command {}

  record SetClusterVersion(ClusterVersionSetRequest request) implements Command {}

  record RaiseFeatureLevel(FeatureLevelChange request) implements Command {}

  record ChangeTenants(TenantChange request) implements Command {}

  record UpdateCoordination(CoordinationRecord request) implements Command {}

  /// A change of users or roles, or a login.
  ///
  /// @param request the field of that kind
  record ChangeAuth(RequestKind kind, MessageLite request) implements Command {}

  /// A member says its name and where clients reach it.
  record PublishMember(ClusterMemberAttrSetRequest request) implements Command {}

  /// Changes of the etcd that this cluster takes over from.
  ///
  /// @param changes the requests in it, decoded
  record Import(ImportRequest request, List<Request> changes) implements Command {}

  /// A change of this cluster's role, or entries of its primary.
  ///
  /// @param entries those of a replay, decoded
  record Standby(StandbyChange request, List<PrimaryEntry> entries) implements Command {
    Stream<Command> replayed() {
      return entries.stream()
          .flatMap(entry ->
              entry instanceof PrimaryEntry.Change(Request change)
                  ? Stream.of(change.command())
                  : Stream.empty());
    }
  }
}
