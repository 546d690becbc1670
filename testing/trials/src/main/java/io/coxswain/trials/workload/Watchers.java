package io.coxswain.trials.workload;

import io.coxswain.harness.MemberProcess;
import io.coxswain.history.KvHistory;
import io.coxswain.history.watch.KeyRange;
import io.coxswain.history.watch.WatchRequest;
import java.util.ArrayList;
import java.util.List;

/// Clients that watch all keys, each at one member, and take up at the next member where they were when a watch
/// ends.
public final class Watchers implements AutoCloseable {
  private final KvHistory history;
  private final List<Watcher> watchers = new ArrayList<>();

  public Watchers(List<MemberProcess> members, int count, KvHistory history) {
    this.history = history;
    for (int i = 0; i < count; i++) {
      Watcher watcher = new Watcher(new Roaming("watcher-" + i, members, i));
      watchers.add(watcher);
      watcher.begin();
    }
  }

  /// Ends all watches; what they heard is in the history then.
  @Override
  public void close() {
    watchers.forEach(Watcher::end);
  }

  private final class Watcher {
    private final Roaming roaming;
    private long next;
    private boolean ended;
    private WatchClient watch;

    Watcher(Roaming roaming) {
      this.roaming = roaming;
      watch = fromNext();
    }

    private WatchClient fromNext() {
      return new WatchClient(WatchRequest.from(KeyRange.all(), next), this::over);
    }

    synchronized void begin() {
      var _ = watch.listen(roaming.channel());
    }

    /// A watch is over: what it heard is noted, and the next begins after the last revision that came.
    synchronized void over(WatchClient which) {
      if (ended || !which.equals(watch)) {
        return;
      }
      note();
      roaming.goOn();
      watch = fromNext();
      begin();
    }

    synchronized void end() {
      ended = true;
      roaming.close();
      note();
    }

    private void note() {
      watch
          .log(roaming.name())
          .ifPresent(log -> {
            history.add(log);
            next = Math.max(next, watch.next());
          });
    }
  }
}
