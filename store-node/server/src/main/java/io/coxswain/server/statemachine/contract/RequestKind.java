package io.coxswain.server.statemachine.contract;

import com.google.common.base.CaseFormat;
import io.coxswain.server.base.version.FeatureLevel;

/// The kinds of request in the Raft log. Each is a field of etcd's `InternalRaftRequest`
/// (api/etcdserverpb/raft_internal.proto). Field numbers from 20000 on are Coxswain's extensions.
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
  /// Sets the cluster's heartbeat interval and election timeout, by compare-and-set on the epoch.
  TIMING(20000),
  /// Applies changes from the etcd cluster that is being imported.
  IMPORT(20001),
  /// Raises the feature level.
  FEATURE_LEVEL(20002),
  /// Changes the tenants.
  TENANT(20003),
  /// Replays entries of a primary, or changes the role of this cluster.
  STANDBY(20004),
  /// Replaces the record that the sites' operators share.
  COORDINATION(20005);

  private final int fieldNumber;

  RequestKind(int fieldNumber) {
    this.fieldNumber = fieldNumber;
  }

  /// Returns the lowest feature level at which members can apply this kind of request.
  public FeatureLevel requiredLevel() {
    return switch (this) {
      case FEATURE_LEVEL, TENANT, STANDBY, COORDINATION -> FeatureLevel.TWO;
      default -> FeatureLevel.ONE;
    };
  }

  /// Field number inside `InternalRaftRequest`.
  public int fieldNumber() {
    return fieldNumber;
  }

  /// Returns the name used in etcd's metrics, such as `LeaseGrant`.
  public String etcdName() {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
  }
}
