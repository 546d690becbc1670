package io.coxswain.server.cluster.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.config.ApiVersion;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.MetadataRecords;
import io.coxswain.server.statemachine.apply.ReplayStarts;
import io.coxswain.server.statemachine.auth.StoredAuth;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.lease.LeaseRecords;
import io.coxswain.server.storage.bbolt.BucketEntry;
import io.coxswain.server.storage.mvcc.HistoryExport;
import io.coxswain.server.storage.mvcc.Scan;
import io.grpc.Status;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Emits a consistent view of the state as etcd's buckets, in small steps. The scan can be
/// repeated. Any thread may close it.
final class StateScan implements Scan {
  /// The approximate size of one step, which bounds how long [#close()] waits.
  private static final int STEP_BYTES = 128 << 10;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final StateStore.View view;
  private final Timing configured;
  private volatile boolean closed;
  private volatile boolean released;
  private StateStore.@Nullable Cursor cursor;
  private ByteString zeros = ByteString.EMPTY;
  private boolean inLeases;
  private long revision;

  /// Receives buckets in name order, and their entries in key order.
  ///
  /// @param endBucket receives a bucket's name after its entries
  /// @param lengthsOnly whether the sink needs only the lengths of values
  record Sink(Consumer<BucketEntry> entries, Consumer<String> endBucket, boolean lengthsOnly) {}

  StateScan(StateStore.View view, Timing configured) {
    this.view = view;
    this.configured = configured;
  }

  /// Emits the next entries.
  ///
  /// @return true if the scan is complete; another step restarts it
  /// @throws io.grpc.StatusRuntimeException `UNAVAILABLE` if the scan was closed
  synchronized boolean step(Sink sink) throws IOException {
    if (closed) {
      throw Status.UNAVAILABLE
          .withDescription(
              "this member installed a snapshot from the leader during the request; retry the"
                  + " request")
          .asRuntimeException();
    }
    if (cursor == null) {
      emitAuth(sink);
      HistoryExport history = new HistoryExport(view);
      revision = history.revision();
      cursor = history.scanRecords();
    }
    if (emitRecords(cursor, sink)) {
      return false;
    }
    closeCursor();
    sink.endBucket.accept(inLeases ? EtcdSchema.LEASE : EtcdSchema.KEY);
    inLeases = !inLeases;
    if (inLeases) {
      cursor = view.scan(Family.LEASE, new byte[0], Optional.empty());
      return false;
    }
    AppliedMetadata applied = MetadataRecords.load(view, configured);
    emitMembers(applied, sink);
    emitMeta(applied, sink);
    return true;
  }

  /// The revision of the view. Valid after the first step.
  synchronized long revision() {
    return revision;
  }

  /// Emits one step's records, and returns whether there may be more.
  private boolean emitRecords(StateStore.Cursor records, Sink sink) throws IOException {
    for (long bytes = 0; bytes < STEP_BYTES; ) {
      if (!records.next()) {
        return false;
      }
      byte[] key = records.key();
      Optional<ByteString> value =
          inLeases
              ? LeaseRecords.toEtcdValue(key, records.value())
              : Optional.of(exportValue(records, sink));
      bytes += key.length + value.orElse(ByteString.EMPTY).size();
      value.ifPresent(found ->
          sink.entries.accept(new BucketEntry(UnsafeByteOperations.unsafeWrap(key), found)));
    }
    return true;
  }

  /// Returns the record's value. If the sink needs only lengths, returns zeros to avoid a copy.
  private ByteString exportValue(StateStore.Cursor record, Sink sink) {
    if (!sink.lengthsOnly) {
      return HistoryExport.toEtcdValue(record.value());
    }
    int bytes = HistoryExport.etcdValueBytes(record);
    if (zeros.size() < bytes) {
      zeros = UnsafeByteOperations.unsafeWrap(new byte[bytes]);
    }
    return zeros.substring(0, bytes);
  }

  private void emitAuth(Sink sink) throws IOException {
    StoredAuth auth = new StoredAuth(view);
    emitBucket(
        EtcdSchema.AUTH,
        Map.of(
            EtcdSchema.AUTH_ENABLED,
            EtcdSchema.encodeBoolean(auth.status().isEnabled()),
            EtcdSchema.AUTH_REVISION,
            EtcdSchema.encodeNumber(auth.status().revision())),
        sink);
    auth.roles()
        .forEach(role -> sink.entries.accept(new BucketEntry(role.getName(), role.toByteString())));
    sink.endBucket.accept(EtcdSchema.ROLES);
    auth.users()
        .forEach(user -> sink.entries.accept(new BucketEntry(user.getName(), user.toByteString())));
    sink.endBucket.accept(EtcdSchema.USERS);
  }

  private static void emitMembers(AppliedMetadata applied, Sink sink) {
    Map<String, ByteString> members = new HashMap<>();
    for (Membership.Member member : applied.members().members()) {
      ObjectNode json =
          JSON.createObjectNode().put("id", new BigInteger(Long.toUnsignedString(member.id())));
      json.put("name", member.name()).put("isLearner", member.learner());
      member.peerUrls().forEach(json.putArray("peerURLs")::add);
      member.clientUrls().forEach(json.putArray("clientURLs")::add);
      members.put(Long.toHexString(member.id()), ByteString.copyFromUtf8(json.toString()));
    }
    emitBucket(EtcdSchema.MEMBERS, members, sink);
  }

  private void emitMeta(AppliedMetadata applied, Sink sink) throws IOException {
    HistoryExport history = new HistoryExport(view);
    Map<String, ByteString> meta = new HashMap<>();
    meta.put(EtcdSchema.APPLIED_INDEX, EtcdSchema.encodeNumber(applied.index()));
    meta.put(EtcdSchema.REPLAY_START, ReplayStarts.load(view, applied).toByteString());
    meta.put(EtcdSchema.TERM, EtcdSchema.encodeNumber(applied.term()));
    meta.put(EtcdSchema.STORAGE_VERSION, ByteString.copyFromUtf8(ApiVersion.SNAPSHOT));
    history.scheduledCompaction().ifPresent(at -> meta.put(EtcdSchema.SCHEDULED_COMPACTION, at));
    history.finishedCompaction().ifPresent(at -> meta.put(EtcdSchema.FINISHED_COMPACTION, at));
    emitBucket(EtcdSchema.META, meta, sink);
  }

  private static void emitBucket(String bucket, Map<String, ByteString> entries, Sink sink) {
    new TreeMap<>(entries).forEach((key, value) -> sink.entries.accept(BucketEntry.of(key, value)));
    sink.endBucket.accept(bucket);
  }

  private void closeCursor() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }

  @Override
  public boolean isClosed() {
    return released;
  }

  @Override
  public void close() {
    // Set `closed` before taking the lock. Otherwise a busy export could keep reacquiring the lock
    // and starve this thread.
    closed = true;
    synchronized (this) {
      if (!released) {
        closeCursor();
        view.close();
        released = true;
      }
    }
  }
}
