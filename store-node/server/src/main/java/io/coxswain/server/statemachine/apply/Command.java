package io.coxswain.server.statemachine.apply;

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
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import java.util.stream.Stream;

/// A state machine command, decoded from a Raft log entry. A new kind of command must be handled in
/// every switch over this type, and needs a feature level ([RequestKind#requiredLevel()]).
sealed interface Command {

  /// Returns the field of `InternalRaftRequest` that carries this command.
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
  /// @param request the value of the `InternalRaftRequest` field for `kind`
  record ChangeAuth(RequestKind kind, MessageLite request) implements Command {}

  /// Publishes a member's name and client URLs.
  record PublishMember(ClusterMemberAttrSetRequest request) implements Command {}

  /// Changes from the etcd cluster that is being imported.
  ///
  /// @param changes the decoded changes of `request`
  record Import(ImportRequest request, List<Request> changes) implements Command {}

  /// A change of this cluster's role, or a replay of its primary's log entries.
  ///
  /// @param entries the decoded entries, if `request` is a replay
  record Standby(StandbyChange request, List<PrimaryEntry> entries) implements Command {
    Stream<Command> replayedCommands() {
      return entries.stream()
          .flatMap(entry ->
              entry instanceof PrimaryEntry.Change(Request change)
                  ? Stream.of(change.command())
                  : Stream.empty());
    }
  }
}
