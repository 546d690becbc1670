package io.coxswain.server.cluster.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.auth.Role;
import io.coxswain.api.auth.User;
import io.coxswain.api.backup.ReplayStart;
import io.coxswain.api.leasepb.Lease;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.raftpb.StoredTenant;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.tenant.TenantRules;
import io.coxswain.server.statemachine.apply.ReplayStarts;
import io.coxswain.server.statemachine.auth.StoredAuth;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.storage.bbolt.BoltReader;
import io.coxswain.server.storage.bbolt.BucketEntry;
import io.coxswain.server.storage.bbolt.MalformedFile;
import io.coxswain.server.storage.mvcc.HistoryImport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fills an empty state store with the keys, history, leases, users and roles of a snapshot file.
public final class SnapshotImport {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotImport.class);

  private static final int BATCH_BYTES = 1 << 20;

  /// The supported storage versions. Files from etcd before 3.6 do not record a version.
  private static final Pattern KNOWN_VERSION = Pattern.compile("3\\.[4-7]\\.\\d+");

  private final BoltReader buckets;
  private final StateStore store;
  private final MemoryPlan memory;
  private final UnaryOperator<Lease> adjustLease;
  private final LeaseStore leases;
  private final StoredAuth auth = new StoredAuth();
  private StateStore.Batch batch;
  private long batchBytes;
  private long compacted = -1;
  private boolean authEnabled;
  private long appliedIndex;
  private ReplayStart start = ReplayStart.getDefaultInstance();

  /// The content of a store after an import.
  ///
  /// @param appliedIndex the applied index of the member that wrote the file, or 0 if unknown
  /// @param start empty unless Coxswain wrote the file
  /// @param tenants validated, but not written to the store
  public record Summary(
      long revision,
      long keys,
      int leases,
      int users,
      boolean authEnabled,
      long appliedIndex,
      ReplayStart start,
      List<StoredTenant> tenants) {}

  private SnapshotImport(
      BoltReader buckets, StateStore store, MemoryPlan memory, UnaryOperator<Lease> adjustLease) {
    this.buckets = buckets;
    this.adjustLease = adjustLease;
    this.store = store;
    this.memory = memory;
    this.leases = new LeaseStore(() -> {}, memory);
    this.batch = store.newBatch();
  }

  /// Imports a snapshot without flushing the store. After a failure, the store is unusable.
  ///
  /// @param revisionBump if not 0, it is added to the revision, which is then marked as compacted
  /// @throws MalformedFile if the file holds invalid data
  /// @throws StoreFault `RESTORE_REFUSED` if the data exceeds the memory plan, or `FORMAT_TOO_NEW`
  ///     if a newer version wrote it
  public static Summary run(
      SnapshotFile file, StateStore store, MemoryPlan memory, long revisionBump)
      throws IOException {
    return new SnapshotImport(file.buckets(), store, memory, UnaryOperator.identity())
        .run(revisionBump);
  }

  /// Imports an etcd member's database, and passes each lease through `adjustLease`.
  public static Summary run(
      BoltReader buckets, StateStore store, MemoryPlan memory, UnaryOperator<Lease> adjustLease)
      throws IOException {
    return new SnapshotImport(buckets, store, memory, adjustLease).run(0);
  }

  private Summary run(long revisionBump) throws IOException {
    try {
      return importAllBuckets(revisionBump);
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    } finally {
      batch.close();
    }
  }

  private Summary importAllBuckets(long revisionBump) throws IOException {
    readBucket(EtcdSchema.META, this::importMeta);
    List<StoredTenant> tenants = hasCurrentReplayStart() ? start.getTenantsList() : List.of();
    if (tenants.size() < start.getTenantsCount()) {
      warnOfDroppedTenants();
    }
    readBucket(EtcdSchema.AUTH, this::importAuth);
    readBucket(EtcdSchema.ROLES, this::importRole);
    readBucket(EtcdSchema.USERS, this::importUser);
    readBucket(EtcdSchema.LEASE, this::importLease);
    HistoryImport history = new HistoryImport(memory, compacted, revisionBump);
    readBucket(
        EtcdSchema.KEY,
        entry -> {
          history.add(batch, entry.key(), parseWithoutCopy(entry.value()));
          requireFitsInMemory(history.indexBytes());
        });
    history.visitLeasedKeys((key, lease) -> {
      // A key whose lease is missing is still imported, as in etcd.
      if (leases.exists(lease)) {
        leases.moveKey(batch, key, 0, lease);
        writeBatchIfFull(key.size());
        requireFitsInMemory(history.indexBytes());
      }
    });
    store.write(batch);
    history.finish(store);
    return new Summary(
        history.revision(),
        history.keyCount(),
        leases.size(),
        auth.users().size(),
        authEnabled,
        appliedIndex,
        start,
        tenants);
  }

  /// The result shares the bytes of its page, so keeping it would keep the whole page in memory.
  private static KeyValue parseWithoutCopy(ByteString stored)
      throws InvalidProtocolBufferException {
    CodedInputStream in = stored.newCodedInput();
    in.enableAliasing(true);
    KeyValue keyValue = KeyValue.parser().parseFrom(in);
    in.checkLastTagWas(0); // Parsing also stops at a stray end-group tag.
    return keyValue;
  }

  private void warnOfDroppedTenants() {
    List<String> names =
        start.getTenantsList().stream().map(stored -> stored.getTenant().getName()).toList();
    LOG.atWarn()
        .addKeyValue(
            "reason",
            "etcdutl or etcd has changed the file, so its tenants may be outdated: "
                + String.join(", ", names))
        .addKeyValue(
            "remedy",
            "set their limits again (docs/tenants.md), or restore the original snapshot with"
                + " coxswain-store restore, which keeps them")
        .log("dropped the tenants of the snapshot; their limits are not in force");
  }

  /// Whether the `ReplayStart` record that Coxswain adds to a snapshot matches the file's applied
  /// index. The record is stale if etcd has run on the file, because etcd keeps the record but
  /// advances the index. `etcdutl snapshot restore` overwrites the applied index, so the record in
  /// its output may or may not match.
  private boolean hasCurrentReplayStart() {
    return start.getIndex() == appliedIndex;
  }

  private static void validate(List<StoredTenant> tenants) {
    List<Tenant> valid = new ArrayList<>();
    for (StoredTenant stored : tenants) {
      Tenant tenant = stored.getTenant();
      boolean inOrder =
          valid.isEmpty() || valid.getLast().getName().compareTo(tenant.getName()) < 0;
      if (!TenantRules.validate(tenant).equals(tenant)
          || !inOrder
          || stored.getCountedTo() < 0
          || TenantRules.findConflict(valid, tenant).isPresent()) {
        throw new IllegalArgumentException(
            "tenant %s is malformed or conflicts with another".formatted(tenant.getName()));
      }
      valid.add(tenant);
    }
  }

  private interface EntryReader {
    /// @throws IllegalArgumentException with the reason, if the entry is invalid
    void accept(BucketEntry entry) throws InvalidProtocolBufferException;
  }

  private void readBucket(String bucket, EntryReader reader) throws IOException {
    buckets.visit(
        bucket,
        (entry, offset) -> {
          try {
            reader.accept(entry);
          } catch (InvalidProtocolBufferException | IllegalArgumentException wrong) {
            throw new MalformedFile(
                offset,
                "an entry in its bucket %s is invalid: %s".formatted(bucket, wrong.getMessage()));
          } catch (RequestFailed full) {
            throw restoreRefusedFault(
                "its users or its roles exceed the limit of 4 MiB each",
                "Delete some users or roles in etcd and save a new snapshot.");
          }
          writeBatchIfFull(entry.key().size() + entry.value().size());
        });
  }

  private void importMeta(BucketEntry entry) throws InvalidProtocolBufferException {
    switch (entry.key().toStringUtf8()) {
      case EtcdSchema.SCHEDULED_COMPACTION, EtcdSchema.FINISHED_COMPACTION ->
          compacted = Math.max(compacted, HistoryImport.revisionOf(entry.value()));
      case EtcdSchema.STORAGE_VERSION -> {
        String version = entry.value().toStringUtf8();
        if (!KNOWN_VERSION.matcher(version).matches()) {
          throw new IllegalArgumentException(
              "it is from etcd %.20s, and only 3.4 to 3.7 are supported".formatted(version));
        }
      }
      case EtcdSchema.APPLIED_INDEX -> appliedIndex = decodeNumber(entry);
      case EtcdSchema.REPLAY_START -> {
        start = ReplayStart.parseFrom(entry.value());
        var _ = ReplayStarts.levelOf(start);
        validate(start.getTenantsList());
      }
      // Skip the other `meta` keys, which describe the member that wrote the snapshot.
      default -> {}
    }
  }

  private void importAuth(BucketEntry entry) {
    String key = entry.key().toStringUtf8();
    // Fail closed: any value other than false enables authentication.
    if (key.equals(EtcdSchema.AUTH_ENABLED)
        && !entry.value().equals(EtcdSchema.encodeBoolean(false))) {
      authEnabled = true;
      StoredAuth.markAuthEnabled(batch);
    } else if (key.equals(EtcdSchema.AUTH_REVISION)) {
      StoredAuth.restoreRevision(batch, decodeNumber(entry));
    }
  }

  private static long decodeNumber(BucketEntry entry) {
    if (entry.value().size() != Long.BYTES) {
      throw new IllegalArgumentException(entry.key().toStringUtf8() + " is not a number");
    }
    return entry.value().asReadOnlyByteBuffer().order(ByteOrder.BIG_ENDIAN).getLong();
  }

  private void importRole(BucketEntry entry) throws InvalidProtocolBufferException {
    Role role = Role.parseFrom(entry.value());
    requireNameMatchesKey(entry, role.getName());
    auth.restore(batch, role);
  }

  private void importUser(BucketEntry entry) throws InvalidProtocolBufferException {
    User user = User.parseFrom(entry.value());
    requireNameMatchesKey(entry, user.getName());
    auth.restore(batch, user);
  }

  /// Checks that a user's or role's name equals its key in the bucket. A later export uses the name
  /// as the key, and an empty key would make the exported snapshot unreadable.
  private static void requireNameMatchesKey(BucketEntry entry, ByteString name) {
    if (!name.equals(entry.key())) {
      throw new IllegalArgumentException("a name differs from the key that it is stored under");
    }
  }

  private void importLease(BucketEntry entry) throws InvalidProtocolBufferException {
    Lease lease = adjustLease.apply(Lease.parseFrom(entry.value()));
    long seconds = Math.clamp(lease.getTTL(), 1, LeaseStore.TTL_SECONDS_MAX);
    String owner = lease.getCoxswainOwner();
    leases.grant(
        batch,
        lease.getID(),
        seconds,
        hasCurrentReplayStart() && TenantRules.isValidUserName(owner) ? owner : "");
    leases.checkpoint(batch, lease.getID(), Math.clamp(lease.getRemainingTTL(), 0, seconds));
    requireFitsInMemory(0);
  }

  private void writeBatchIfFull(int bytes) {
    batchBytes += bytes;
    if (batchBytes < BATCH_BYTES) {
      return;
    }
    try (StateStore.Batch full = batch) {
      batch = store.newBatch();
      batchBytes = 0;
      store.write(full);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /// Fails if the imported data exceeds the memory budget by more than 25 %. The tolerance is
  /// needed because a full member slightly exceeds its budget, and its snapshot must fit a member
  /// of the same size.
  private void requireFitsInMemory(long keyBytes) {
    if (keyBytes + leases.memoryBytes() > memory.keyIndexBytes() / 4 * 5) {
      throw restoreRefusedFault(
          "its keys and leases need more than the %d MiB of memory available for them"
              .formatted(memory.keyIndexBytes() >> 20),
          "Raise the memory limit of this command and of the member.");
    }
  }

  private static StoreFault restoreRefusedFault(String because, String remedy) {
    return new StoreFault(
        FaultCode.RESTORE_REFUSED, "The snapshot cannot be restored", because, remedy);
  }
}
