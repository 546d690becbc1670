package io.coxswain.tools.standby;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RangeStreamResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.grpc.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.Consumer;

/// Finds the net effect of lost revisions that a fenced cluster has compacted, by comparing its
/// keys with those of the promoted cluster. Changes are reported in key order.
final class CompactedChanges {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final Comparator<ByteString> KEY_ORDER =
      ByteString.unsignedLexicographicalComparator();
  private static final Duration SCAN_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(30);
  private static final int PAGE_KEYS = 500;

  private final GrpcCluster promoted;
  private final long first;
  private final long compacted;
  private final Consumer<Event> events;

  /// The keys that have been fetched from the promoted cluster but not yet compared. Only keys
  /// created before the first lost revision are queued.
  private final Deque<ByteString> inherited = new ArrayDeque<>();

  /// The start key of the next page to read from the promoted cluster, or empty after the last
  /// page.
  private ByteString promotedFrom = ZERO;

  /// The key at which the scan of the fenced cluster resumes if it is retried on another member.
  private ByteString fencedFrom = ZERO;

  /// @param first the first lost revision
  /// @param compacted the fenced cluster's compacted revision, from which a watch lists the changes
  /// @param events receives deletions with revision 0, because theirs is unknown
  CompactedChanges(GrpcCluster promoted, long first, long compacted, Consumer<Event> events) {
    this.promoted = promoted;
    this.first = first;
    this.compacted = compacted;
    this.events = events;
  }

  void reportChanges(GrpcCluster fenced) throws IOException {
    var _ = fenced.call(this::scan);
    while (refillInheritedKeys()) {
      reportDeletion(inherited.remove());
    }
  }

  /// Reports the changes of the remaining keys, and returns the key at which a scan would continue.
  private ByteString scan(Channel fenced) throws IOException {
    Iterator<RangeStreamResponse> chunks =
        KVGrpc.newBlockingStub(fenced)
            .withDeadlineAfter(SCAN_TIMEOUT)
            .rangeStream(
                rangeRequestFrom(fencedFrom).setRevision(compacted).setSerializable(true).build());
    while (chunks.hasNext()) {
      for (KeyValue found : chunks.next().getRangeResponse().getKvsList()) {
        reportChangesUpTo(found);
        fencedFrom = found.getKey().concat(ZERO);
      }
    }
    return fencedFrom;
  }

  private void reportChangesUpTo(KeyValue found) throws IOException {
    while (refillInheritedKeys() && KEY_ORDER.compare(inherited.element(), found.getKey()) <= 0) {
      ByteString key = inherited.remove();
      if (!key.equals(found.getKey())) {
        reportDeletion(key);
      }
    }
    if (found.getModRevision() >= first && found.getModRevision() < compacted) {
      events.accept(Event.newBuilder().setKv(found).build());
    }
  }

  private void reportDeletion(ByteString key) {
    events.accept(
        Event.newBuilder()
            .setType(Event.EventType.DELETE)
            .setKv(KeyValue.newBuilder().setKey(key))
            .build());
  }

  private boolean refillInheritedKeys() throws IOException {
    while (inherited.isEmpty() && !promotedFrom.isEmpty()) {
      RangeRequest request =
          rangeRequestFrom(promotedFrom).setKeysOnly(true).setLimit(PAGE_KEYS).build();
      RangeResponse page =
          promoted.call(member ->
              KVGrpc.newBlockingStub(member).withDeadlineAfter(PAGE_TIMEOUT).range(request));
      page.getKvsList().stream()
          .filter(found -> found.getCreateRevision() < first)
          .map(KeyValue::getKey)
          .forEach(inherited::add);
      promotedFrom =
          page.getMore() ? page.getKvsList().getLast().getKey().concat(ZERO) : ByteString.EMPTY;
    }
    return !inherited.isEmpty();
  }

  private static RangeRequest.Builder rangeRequestFrom(ByteString key) {
    return RangeRequest.newBuilder().setKey(key).setRangeEnd(ZERO);
  }
}
