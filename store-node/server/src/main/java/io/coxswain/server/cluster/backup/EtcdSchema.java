package io.coxswain.server.cluster.backup;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/// Buckets and keys of etcd's database (`server/storage/schema`). Numbers are 8 bytes, big-endian.
///
/// | bucket | key | value |
/// |---|---|---|
/// | `alarm` | `etcdserverpb.AlarmMember` | |
/// | `auth` | `authEnabled`, `authRevision` | one byte; a number |
/// | `authRoles`, `authUsers` | name | `authpb.Role`, `authpb.User` |
/// | `key` | revision | `mvccpb.KeyValue` |
/// | `lease` | id | `leasepb.Lease` |
/// | `members` | id in hex | JSON |
/// | `members_removed` | id in hex | |
/// | `meta` | see below | |
///
/// Only [EtcdDatabase] reads the members and alarms, for a conversion. An import skips them,
/// because in a snapshot they refer to the old cluster. The bucket `cluster` is neither imported
/// nor exported, because etcd 3.6 would reject the cluster version 3.7.
final class EtcdSchema {
  static final String ALARM = "alarm";
  static final String AUTH = "auth";
  static final String ROLES = "authRoles";
  static final String USERS = "authUsers";
  static final String KEY = "key";
  static final String LEASE = "lease";
  static final String MEMBERS = "members";
  static final String REMOVED_MEMBERS = "members_removed";
  static final String META = "meta";

  /// The buckets that a snapshot carries over to a new cluster.
  static final List<String> DATA_BUCKETS = List.of(AUTH, ROLES, USERS, LEASE, KEY);

  static final String AUTH_ENABLED = "authEnabled";
  static final String AUTH_REVISION = "authRevision";

  static final String APPLIED_INDEX = "consistent_index";
  static final String FINISHED_COMPACTION = "finishedCompactRev";
  static final String SCHEDULED_COMPACTION = "scheduledCompactRev";
  static final String STORAGE_VERSION = "storageVersion";
  static final String TERM = "term";

  /// Coxswain's own key in `meta`, which holds a `ReplayStart`. etcd ignores and preserves it.
  static final String REPLAY_START = "coxswain";

  private EtcdSchema() {}

  static ByteString encodeNumber(long value) {
    return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, value));
  }

  static ByteString encodeBoolean(boolean value) {
    return ByteString.copyFrom(new byte[] {(byte) (value ? 1 : 0)});
  }

  /// Returns a new digest for the checksum that follows the database in a snapshot file.
  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
