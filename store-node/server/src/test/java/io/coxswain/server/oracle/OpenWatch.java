package io.coxswain.server.oracle;

import io.coxswain.api.etcd.WatchCancelRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchProgressRequest;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// One watch on a stream of its own, and all that it hears. It knows that it has heard everything by an answer to a progress request, not by silence.
final class OpenWatch {
  /// etcd drops a progress request while the watch is behind.
  private static final long ASK_AGAIN_MILLIS = 20;

  private static final long ASKINGS_MAX = Sides.PATIENCE_SECONDS * 1000 / ASK_AGAIN_MILLIS;

  private final BlockingClientCall<WatchRequest, WatchResponse> stream;
  private final long startRevision;
  private final List<String> heard = new ArrayList<>();
  private long id;
  private long progress;
  private boolean over;

  /// Returns when it was created or refused.
  OpenWatch(Channel side, WatchCreateRequest request) throws Exception {
    stream = WatchGrpc.newBlockingV2Stub(side).watch();
    startRevision = request.getStartRevision();
    stream.write(WatchRequest.newBuilder().setCreateRequest(request).build());
    read(Sides.PATIENCE_SECONDS * 1000);
  }

  /// Catches up, cancels, and answers what was heard.
  ///
  /// @param revision of the store now
  String end(long revision) throws Exception {
    WatchRequest asking =
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();
    for (int asked = 0; !over && startRevision <= revision && progress < revision; ) {
      try {
        read(asked == 0 ? 0 : ASK_AGAIN_MILLIS);
      } catch (TimeoutException silent) {
        if (++asked > ASKINGS_MAX) {
          throw silent;
        }
        stream.write(asking);
      }
    }
    if (!over) {
      stream.write(
          WatchRequest.newBuilder()
              .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
              .build());
    }
    while (!over) {
      read(Sides.PATIENCE_SECONDS * 1000);
    }
    stream.cancel("it has heard enough", null);
    return String.join("\n    ", heard);
  }

  private void read(long millis) throws InterruptedException, TimeoutException {
    try {
      take(stream.read(millis, TimeUnit.MILLISECONDS));
    } catch (StatusException ended) {
      heard.add(Sides.describe(ended.getStatus()));
      over = true;
    }
  }

  /// How events are spread over answers is left to the server.
  private void take(WatchResponse answer) {
    over = answer.getCanceled();
    if (answer.getCreated()) {
      id = answer.getWatchId();
    }
    if (answer.getCreated() || over) {
      heard.add(
          Canonical.text(
              answer.getCompactRevision() > 0 ? answer.toBuilder().clearHeader().build() : answer));
    } else if (answer.getEventsCount() == 0) {
      progress = answer.getHeader().getRevision();
    }
    // If the first revision is the compacted one, etcd has lost prev_kv there, and we may have it.
    answer.getEventsList().stream()
        .map(event ->
            event.getKv().getModRevision() == startRevision
                ? event.toBuilder().clearPrevKv().build()
                : event)
        .forEach(event -> heard.add(Canonical.text(event)));
  }
}
