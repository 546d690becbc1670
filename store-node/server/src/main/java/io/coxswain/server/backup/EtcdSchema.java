package io.coxswain.server.backup;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Buckets and keys of etcd's database (`server/storage/schema`). Numbers are 8 bytes, big-endian.
///
/// | bucket | key | value |
/// |---|---|---|
/// | `auth` | `authEnabled`, `authRevision` | one byte; a number |
/// | `authRoles`, `authUsers` | name | `authpb.Role`, `authpb.User` |
/// | `key` | revision | `mvccpb.KeyValue` |
/// | `lease` | id | `leasepb.Lease` |
/// | `members` | id in hex | JSON; read only from a directory of `etcdutl` |
/// | `meta` | see below | |
///
/// `alarm` and `cluster` are left out both ways: an alarm names a member that is gone, and etcd 3.6 would refuse the cluster version 3.7.
final class EtcdSchema {
  static final String AUTH = "auth";
  static final String ROLES = "authRoles";
  static final String USERS = "authUsers";
  static final String KEY = "key";
  static final String LEASE = "lease";
  static final String MEMBERS = "members";
  static final String META = "meta";

  static final String AUTH_ENABLED = "authEnabled";
  static final String AUTH_REVISION = "authRevision";

  static final String APPLIED_INDEX = "consistent_index";
  static final String FINISHED_COMPACTION = "finishedCompactRev";
  static final String SCHEDULED_COMPACTION = "scheduledCompactRev";
  static final String STORAGE_VERSION = "storageVersion";
  static final String TERM = "term";

  /// Ours, a `ReplayStart`; etcd carries it along unread.
  static final String REPLAY_START = "coxswain";

  private EtcdSchema() {}

  static ByteString number(long value) {
    return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, value));
  }

  static ByteString flag(boolean value) {
    return ByteString.copyFrom(new byte[] {(byte) (value ? 1 : 0)});
  }

  /// For the checksum that follows the database in a snapshot.
  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException everyJavaHasIt) {
      throw new IllegalStateException(everyJavaHasIt);
    }
  }
}
