package io.coxswain.server.statemachine.lease;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/// Encoding of leases in the `LEASE` family:
///
/// | key | value |
/// |---|---|
/// | id, 8 bytes big-endian | TTL and remaining seconds, 8 bytes each; followed by the owner's name from feature level 2 on |
/// | id, 8 bytes big-endian, then a key (never empty) | empty; the key is attached to the lease |
public final class LeaseRecords {
  private static final byte[] EMPTY = new byte[0];

  /// A lease with more attached keys than this has its attachment records removed with one range
  /// deletion. A range deletion slows later reads slightly, but many single deletions use much
  /// memory.
  private static final int DELETED_SINGLY_MAX = 1000;

  private static final int DELETED_SINGLY_BYTES_MAX = 1 << 20;

  private LeaseRecords() {}

  static void putLease(StateStore.Batch batch, Lease lease) {
    byte[] owner = lease.owner().getBytes(StandardCharsets.UTF_8);
    byte[] value =
        ByteBuffer.allocate(2 * Long.BYTES + owner.length)
            .putLong(lease.ttlSeconds())
            .putLong(lease.remainingSeconds())
            .put(owner)
            .array();
    batch.put(Family.LEASE, keyOf(lease.id()), value);
  }

  /// Deletes the records of a lease and of its key attachments.
  static void deleteLease(StateStore.Batch batch, Lease lease) {
    batch.delete(Family.LEASE, keyOf(lease.id()));
    int single = 0;
    long bytes = 0;
    for (ByteString attachedKey : lease.keys()) {
      byte[] key = keyOf(lease.id(), attachedKey);
      bytes += key.length;
      if (++single > DELETED_SINGLY_MAX || bytes > DELETED_SINGLY_BYTES_MAX) {
        byte[] last = keyOf(lease.id(), lease.keys().last());
        batch.deleteRange(Family.LEASE, key, Arrays.copyOf(last, last.length + 1));
        return;
      }
      batch.delete(Family.LEASE, key);
    }
  }

  static void putAttachment(StateStore.Batch batch, long leaseId, ByteString attachedKey) {
    batch.put(Family.LEASE, keyOf(leaseId, attachedKey), EMPTY);
  }

  /// Restores a key's attachment to a lease. Does nothing if the lease is not stored, which can
  /// happen after an inconsistent snapshot was restored.
  public static void reattach(
      StateStore.View view, StateStore.Batch batch, long leaseId, ByteString attachedKey)
      throws IOException {
    if (view.get(Family.LEASE, keyOf(leaseId)) != null) {
      putAttachment(batch, leaseId, attachedKey);
    }
  }

  static void deleteAttachment(StateStore.Batch batch, long leaseId, ByteString attachedKey) {
    batch.delete(Family.LEASE, keyOf(leaseId, attachedKey));
  }

  /// Converts a record to its value in etcd's `lease` bucket, which uses the same key. Returns
  /// empty for an attachment record, which etcd does not store.
  public static Optional<ByteString> toEtcdValue(byte[] key, byte[] value) {
    if (!isLease(key)) {
      return Optional.empty();
    }
    Lease lease = leaseOf(key, value);
    return Optional.of(
        io.coxswain.api.leasepb.Lease.newBuilder()
            .setID(lease.id())
            .setTTL(lease.ttlSeconds())
            .setRemainingTTL(lease.remainingSeconds())
            .setCoxswainOwner(lease.owner())
            .build()
            .toByteString());
  }

  static long leaseIdOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong();
  }

  static boolean isLease(byte[] key) {
    return key.length == Long.BYTES;
  }

  static ByteString attachedKeyOf(byte[] key) {
    return ByteString.copyFrom(key, Long.BYTES, key.length - Long.BYTES);
  }

  static Lease leaseOf(byte[] key, byte[] value) {
    ByteBuffer fields = ByteBuffer.wrap(value);
    return new Lease(
        leaseIdOf(key),
        fields.getLong(),
        fields.getLong(),
        StandardCharsets.UTF_8.decode(fields).toString());
  }

  private static byte[] keyOf(long leaseId) {
    return ByteBuffer.allocate(Long.BYTES).putLong(leaseId).array();
  }

  private static byte[] keyOf(long leaseId, ByteString attachedKey) {
    byte[] key = new byte[Long.BYTES + attachedKey.size()];
    ByteBuffer.wrap(key).putLong(leaseId);
    attachedKey.copyTo(key, Long.BYTES);
    return key;
  }
}
