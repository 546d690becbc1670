package io.coxswain.tools.standby;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchProgressRequest;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.standby.EarlierIncarnation;
import io.coxswain.api.standby.Promotion;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.node.ToolSupport;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Lists the key changes that a fenced primary has and its successor lacks.
public final class LostWrites {
  private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
  private static final Duration WATCH_TIMEOUT = Duration.ofMinutes(30);

  /// The interval between watch progress requests. They are repeated because a member ignores them
  /// while the watcher is catching up.
  private static final Duration PROGRESS_EVERY = Duration.ofMillis(200);

  private final Consumer<Event> events;
  private final long last;
  private long next;
  private long compactedBefore;

  /// The revisions from `first` to `last` are lost.
  ///
  /// @param compactedBefore below this revision, only the last change of each key was listed; 0 if all changes were
  public record Range(long first, long last, long compactedBefore) {}

  private LostWrites(long first, long last, Consumer<Event> events) {
    this.next = first;
    this.last = last;
    this.events = events;
  }

  public static Range list(GrpcCluster promoted, GrpcCluster fenced, Consumer<Event> events)
      throws IOException {
    StandbyStatus primary = promoted.describe();
    StandbyStatus old = fenced.describe();
    long first = lastCommonRevision(primary, old) + 1;
    LostWrites lost = new LostWrites(first, old.getRevision(), events);
    while (lost.next <= lost.last) {
      var _ = fenced.call(lost::watch);
      if (onlySkipped(old, lost.next, lost.compactedBefore)) {
        lost.next = lost.compactedBefore + 1;
        lost.compactedBefore = 0;
      } else if (lost.next < lost.compactedBefore) {
        new CompactedChanges(promoted, first, lost.compactedBefore, events).reportChanges(fenced);
        lost.next = lost.compactedBefore;
      }
    }
    return new Range(first, lost.last, lost.compactedBefore);
  }

  /// Whether quorum recoveries have skipped all revisions from `from` through `through`, so that
  /// their compaction hides no change.
  static boolean onlySkipped(StandbyStatus cluster, long from, long through) {
    long revision = from - 1;
    for (EarlierIncarnation ended : cluster.getEarlierIncarnationsList()) {
      if (ended.getRevision() == revision) {
        revision += ToolSupport.recoveryBump();
      }
    }
    return from <= through && revision == through;
  }

  /// The last revision that both clusters are known to share. Without a promotion that links them,
  /// it is 1, the revision of an empty store.
  ///
  /// @throws Conflict unless `old` is fenced, and `primary` has replaced it
  static long lastCommonRevision(StandbyStatus primary, StandbyStatus old) throws Conflict {
    if (!PairTable.isPrimary(primary)) {
      throw new Conflict(
          "the local cluster is not the primary; pass the new primary as --endpoints, and the"
              + " fenced cluster as --remote-endpoints");
    }
    if (!Epochs.shareHistory(primary, old)) {
      throw new Conflict(
          "the remote endpoints do not belong to the previous primary; if it was restored, its"
              + " extra writes are gone");
    }
    if (!PairTable.isFenced(old)) {
      throw new Conflict(
          "the remote cluster is not fenced: " + PairTable.match(primary, old).message());
    }
    Promotion promotion = primary.getState().getPromotion();
    long predecessor = promotion.getPredecessor().getIncarnation();
    if (!Incarnations.isCurrentOrEarlier(old, predecessor)) {
      return 1;
    }
    // After a quorum recovery, the fenced cluster may have reused revision numbers that the
    // promoted cluster had already replicated. Those revisions count as lost too.
    long kept =
        Incarnations.findEarlier(old, predecessor)
            .map(EarlierIncarnation::getRevision)
            .orElse(Long.MAX_VALUE);
    return Math.min(promotion.getRevision(), kept);
  }

  /// Reports events until the last revision, or until it meets a compaction. Returns the
  /// next revision to watch.
  private long watch(Channel member) throws IOException {
    BlockingClientCall<WatchRequest, WatchResponse> call =
        WatchGrpc.newBlockingV2Stub(member).withDeadlineAfter(WATCH_TIMEOUT).watch();
    try {
      call.write(
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder()
                      .setKey(ALL)
                      .setRangeEnd(ALL)
                      .setFragment(true)
                      .setStartRevision(next))
              .build());
      while (next <= last) {
        WatchResponse response = read(call);
        if (response.getCompactRevision() != 0) {
          compactedBefore = response.getCompactRevision();
          break;
        }
        handleResponse(response);
      }
      return next;
    } catch (StatusException failed) {
      throw failed.getStatus().asRuntimeException();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the command was interrupted");
    } finally {
      call.cancel("done", null);
    }
  }

  private void handleResponse(WatchResponse response) throws IOException {
    if (response.getCanceled()) {
      throw new IOException("the watch was canceled: " + response.getCancelReason());
    }
    if (response.getEventsCount() > 0) {
      response.getEventsList().forEach(events);
      // If the watch response is a fragment, more events of its last revision may follow.
      long revision = response.getEventsList().getLast().getKv().getModRevision();
      next = response.getFragment() ? revision : revision + 1;
    } else if (!response.getCreated()) {
      next = Math.max(next, response.getHeader().getRevision() + 1);
    }
  }

  private static WatchResponse read(BlockingClientCall<WatchRequest, WatchResponse> call)
      throws IOException, InterruptedException, StatusException {
    while (true) {
      try {
        WatchResponse response = call.read(PROGRESS_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        if (response == null) {
          throw new IOException("the member has closed the watch");
        }
        return response;
      } catch (TimeoutException _) {
        call.write(
            WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
      }
    }
  }
}
