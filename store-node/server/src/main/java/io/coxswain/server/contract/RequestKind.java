package io.coxswain.server.contract;

import com.google.common.base.CaseFormat;
import io.coxswain.server.version.FeatureLevel;

/// The kinds of request that travel through the log: each is a field of etcd's `InternalRaftRequest`
/// (api/etcdserverpb/raft_internal.proto) or, from 1000 on, one of ours.
public enum RequestKind {
  PUT(4),
  DELETE_RANGE(5),
  TXN(6),
  COMPACTION(7),
  LEASE_GRANT(8),
  LEASE_REVOKE(9),
  ALARM(10),
  LEASE_CHECKPOINT(11),
  AUTH_ENABLE(1000),
  AUTH_DISABLE(1011),
  AUTHENTICATE(1012),
  AUTH_USER_ADD(1100),
  AUTH_USER_DELETE(1101),
  AUTH_USER_CHANGE_PASSWORD(1103),
  AUTH_USER_GRANT_ROLE(1104),
  AUTH_USER_REVOKE_ROLE(1105),
  AUTH_ROLE_ADD(1200),
  AUTH_ROLE_DELETE(1201),
  AUTH_ROLE_GRANT_PERMISSION(1203),
  AUTH_ROLE_REVOKE_PERMISSION(1204),
  CLUSTER_VERSION_SET(1300),
  CLUSTER_MEMBER_ATTR_SET(1301),
  /// Ours: heartbeat interval and election timeout of the whole cluster, compare-and-set on the epoch.
  TIMING(20000),
  /// Ours: changes of the etcd that this cluster takes over from.
  IMPORT(20001),
  /// Ours: raises the feature level.
  FEATURE_LEVEL(20002),
  /// Ours: changes the tenants.
  TENANT(20003),
  /// Ours: replays entries of a primary, or changes the role of this cluster.
  STANDBY(20004),
  /// Ours: replaces the record that the sites' operators share.
  COORDINATION(20005);

  private final int fieldNumber;

  RequestKind(int fieldNumber) {
    this.fieldNumber = fieldNumber;
  }

  /// The lowest feature level whose members can apply it.
  public FeatureLevel level() {
    return switch (this) {
      case FEATURE_LEVEL, TENANT, STANDBY, COORDINATION -> FeatureLevel.TWO;
      default -> FeatureLevel.ONE;
    };
  }

  /// Field number inside `InternalRaftRequest`.
  public int fieldNumber() {
    return fieldNumber;
  }

  /// What etcd's metrics call it: `LeaseGrant`.
  public String etcdName() {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
  }
}
