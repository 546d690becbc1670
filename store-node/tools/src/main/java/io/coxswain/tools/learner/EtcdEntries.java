package io.coxswain.tools.learner;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.migration.ImportedChange;
import io.coxswain.api.raftpb.Entry;
import io.coxswain.api.raftpb.EntryType;
import io.coxswain.tools.importer.Feed;
import io.coxswain.tools.importer.Target;
import java.io.IOException;
import java.util.Set;

/// Converts an entry of etcd's Raft log into the change that the new cluster must apply. Source:
/// etcd `server/etcdserver/apply`.
final class EtcdEntries {
  /// The request fields that change no imported state: reads, logins, and etcd's own member and
  /// version metadata.
  private static final Set<String> WITHOUT_EFFECT =
      Set.of(
          "ID",
          "header",
          "range",
          "authenticate",
          "auth_status",
          "auth_user_get",
          "auth_user_list",
          "auth_role_get",
          "auth_role_list",
          "cluster_version_set",
          "cluster_member_attr_set",
          "downgrade_info_set",
          "downgrade_version_test");

  private EtcdEntries() {}

  static ImportedChange toChange(Entry entry) throws IOException {
    ImportedChange.Builder change = ImportedChange.newBuilder().setIndex(entry.getIndex());
    InternalRaftRequest request =
        InternalRaftRequest.parseFrom(
            entry.getType() == EntryType.EntryNormal ? entry.getData() : ByteString.EMPTY);
    if (!request.getUnknownFields().asMap().isEmpty()) {
      throw Feed.permanentFailure(
          "entry %d of etcd's Raft log has a request type that the importer does not support"
              .formatted(entry.getIndex()));
    }
    if (request.hasCompaction() || request.hasLeaseGrant() || request.hasLeaseCheckpoint()) {
      // Bypass authorization, because etcd does not check these requests when it applies them. It
      // authorizes them, if at all, before it proposes them.
      change.setRequest(Target.encodePreauthorized(request.toBuilder()));
    } else if (request.getAllFields().keySet().stream()
        .anyMatch(field -> !WITHOUT_EFFECT.contains(field.getName()))) {
      change.setRequest(entry.getData());
    }
    return change.build();
  }
}
