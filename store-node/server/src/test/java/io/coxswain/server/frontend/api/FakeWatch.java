package io.coxswain.server.frontend.api;

import io.coxswain.server.statemachine.watch.WatchOutlet;
import io.coxswain.server.statemachine.watch.WatchStream;
import io.coxswain.server.statemachine.watch.WatchStream.WatchSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// One watch stream: what was asked, and the way to answer.
public final class FakeWatch implements WatchStream {
  public final WatchOutlet outlet;
  public final List<WatchSpec> created = new CopyOnWriteArrayList<>();
  public final List<Long> cancelled = new CopyOnWriteArrayList<>();
  public final AtomicInteger progressRequests = new AtomicInteger();
  public final AtomicInteger readies = new AtomicInteger();
  public final CompletableFuture<Void> closed = new CompletableFuture<>();

  /// Whether [#finish] closes the stream, and the result of [#canResume].
  public volatile boolean resumable = true;

  /// The rule of each call of [#finish].
  public final List<ResumeRule> finishes = new CopyOnWriteArrayList<>();

  FakeWatch(WatchOutlet outlet) {
    this.outlet = outlet;
  }

  @Override
  public void create(long watchId, WatchSpec spec) {
    created.add(spec);
    outlet.send(new WatchOutlet.Notice.Created(watchId, 1));
  }

  @Override
  public void reject(String reason) {
    outlet.send(
        new WatchOutlet.Notice.Cancelled(WatchOutlet.Notice.Cancelled.REFUSED, 1, 0, reason));
  }

  @Override
  public void cancel(long watchId) {
    cancelled.add(watchId);
    outlet.send(new WatchOutlet.Notice.Cancelled(watchId, 1, 0, ""));
  }

  @Override
  public void requestProgress() {
    progressRequests.incrementAndGet();
    outlet.send(new WatchOutlet.Notice.Progress(-1, 1));
  }

  @Override
  public CompletableFuture<Boolean> canResume(ResumeRule rule, long compactedElsewhere) {
    return CompletableFuture.completedFuture(resumable);
  }

  @Override
  public CompletableFuture<Boolean> finish(ResumeRule rule, long compactedElsewhere) {
    finishes.add(rule);
    if (!resumable) {
      return CompletableFuture.completedFuture(false);
    }
    outlet.send(new WatchOutlet.Notice.Progress(0, 1));
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public void onReady() {
    readies.incrementAndGet();
  }

  @Override
  public void close() {
    closed.complete(null);
  }
}
