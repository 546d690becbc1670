package io.coxswain.server.storage.mvcc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.coxswain.api.raftpb.StoredTenant;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encoding of tenants in the `META` family. Numbers are 8 bytes, big-endian.
///
/// | key | value |
/// |---|---|
/// | `tenant/`, name | a `StoredTenant` |
/// | `total/`, name, a zero byte, the complement of a revision | the running total of the tenant's superseded bytes at that revision |
///
/// A total is stored for each revision at which it changed. The newest sorts first, so one seek
/// finds the total at any revision.
public final class TenantRecords {
  private static final String DEFINITION = "tenant/";
  private static final String TOTAL = "total/";

  private TenantRecords() {}

  /// Loads all stored tenants, sorted by name.
  public static List<StoredTenant> load(StateStore.View view) throws IOException {
    KeyRange all = KeyRange.ofPrefix(ByteString.copyFromUtf8(DEFINITION));
    List<StoredTenant> tenants = new ArrayList<>();
    try (StateStore.Cursor cursor =
        view.scan(Family.META, all.startKeyBytes(), Optional.ofNullable(all.endKeyBytes()))) {
      while (cursor.next()) {
        tenants.add(StoredTenant.parseFrom(cursor.value()));
      }
    }
    return tenants;
  }

  static void put(StateStore.Batch batch, StoredTenant stored) {
    batch.put(Family.META, definitionKey(stored.getTenant().getName()), stored.toByteArray());
  }

  /// Deletes a tenant's definition and its running totals.
  static void delete(StateStore.Batch batch, String name) {
    batch.delete(Family.META, definitionKey(name));
    deleteTotalsUpTo(batch, name, Long.MAX_VALUE);
  }

  static void putSupersededTotal(StateStore.Batch batch, String name, long revision, long total) {
    batch.put(
        Family.META,
        totalKey(name, revision),
        ByteBuffer.allocate(Long.BYTES).putLong(total).array());
  }

  static void deleteTotalsUpTo(StateStore.Batch batch, String name, long revision) {
    batch.deleteRange(Family.META, totalKey(name, revision), totalKeysUpperBound(name));
  }

  /// Returns a tenant's running total of superseded bytes at a revision; 0 if none is stored.
  ///
  /// @param revision must not be negative
  static long supersededTotalAt(StateStore.View view, String name, long revision) {
    try (StateStore.Cursor cursor =
        view.scan(Family.META, totalKey(name, revision), Optional.of(totalKeysUpperBound(name)))) {
      return cursor.next() ? ByteBuffer.wrap(cursor.value()).getLong() : 0;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the usage of tenant " + name, e);
    }
  }

  private static byte[] definitionKey(String name) {
    return (DEFINITION + name).getBytes(US_ASCII);
  }

  private static byte[] totalKey(String name, long revision) {
    byte[] head = (TOTAL + name + '\0').getBytes(US_ASCII);
    return ByteBuffer.allocate(head.length + Long.BYTES).put(head).putLong(~revision).array();
  }

  private static byte[] totalKeysUpperBound(String name) {
    return (TOTAL + name + '\1').getBytes(US_ASCII);
  }
}
