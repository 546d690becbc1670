package io.coxswain.server.frontend.api.metrics;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.ServerMetric;
import io.coxswain.server.base.metrics.StorageMetric;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.statemachine.watch.WatchAccount;
import io.coxswain.server.statemachine.watch.WatchHub;
import io.coxswain.server.statemachine.watch.WatchOutlet;
import io.coxswain.server.statemachine.watch.WatchStream;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeScan;
import io.coxswain.server.storage.mvcc.ReadCost;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decorates an [ApiBackend] to record the duration of range reads and of watch sends.
public final class TimedBackend {
  private final Clock clock;

  private TimedBackend(Clock clock) {
    this.clock = clock;
  }

  public static ApiBackend of(ApiBackend backend, Metrics metrics, Clock clock) {
    TimedBackend timed = new TimedBackend(clock);
    return new ApiBackend(
        backend.facts(),
        backend.scheduler(),
        backend.proposals(),
        backend.reads(),
        timed.new Ranges(backend.kv(), metrics),
        timed.new Watches(backend.watches(), metrics),
        backend.leases(),
        backend.membership(),
        backend.leadership(),
        backend.hashes(),
        backend.exports(),
        backend.auth(),
        backend.authentication(),
        backend.memory());
  }

  private double secondsSince(long nanos) {
    return (clock.nanoTime() - nanos) / 1e9;
  }

  private final class Ranges implements KvReads {
    private final KvReads kv;
    private final DoubleConsumer successes;
    private final DoubleConsumer failures;

    Ranges(KvReads kv, Metrics metrics) {
      this.kv = kv;
      this.successes = metrics.histogram(ServerMetric.RANGE_TIME, "true");
      this.failures = metrics.histogram(ServerMetric.RANGE_TIME, "false");
    }

    @Override
    public KvRangeResult range(RangeQuery query, ReadCost max) {
      long start = clock.nanoTime();
      boolean succeeded = false;
      try {
        KvRangeResult answer = kv.range(query, max);
        succeeded = true;
        return answer;
      } finally {
        (succeeded ? successes : failures).accept(secondsSince(start));
      }
    }

    @Override
    public RangeScan scan(RangeQuery query, long heldBytesMax) {
      return kv.scan(query, heldBytesMax);
    }

    @Override
    public ReadCost estimateCost(RangeQuery query, ReadCost max) {
      return kv.estimateCost(query, max);
    }

    @Override
    public boolean visit(RangeQuery query, Predicate<KeyValue> visitor) {
      return kv.visit(query, visitor);
    }

    @Override
    public long estimateVisitNanos(RangeQuery query, long nanosMax) {
      return kv.estimateVisitNanos(query, nanosMax);
    }

    @Override
    public boolean visitSizes(@Nullable ByteString behind, SizeVisitor visitor) {
      return kv.visitSizes(behind, visitor);
    }

    @Override
    public long currentRevision() {
      return kv.currentRevision();
    }

    @Override
    public long compactedRevision() {
      return kv.compactedRevision();
    }

    @Override
    public boolean wasCompacted() {
      return kv.wasCompacted();
    }
  }

  private final class Watches implements WatchHub {
    private final WatchHub hub;
    private final DoubleConsumer events;
    private final DoubleConsumer perEvent;
    private final DoubleConsumer control;
    private final DoubleConsumer progress;

    Watches(WatchHub hub, Metrics metrics) {
      this.hub = hub;
      this.events = metrics.histogram(StorageMetric.WATCH_EVENTS_TIME);
      this.perEvent = metrics.histogram(StorageMetric.WATCH_EVENT_TIME);
      this.control = metrics.histogram(StorageMetric.WATCH_CONTROL_TIME);
      this.progress = metrics.histogram(StorageMetric.WATCH_PROGRESS_TIME);
    }

    @Override
    public CompletableFuture<Void> visitWatchers(Visitor visitor) {
      return hub.visitWatchers(visitor);
    }

    @Override
    public WatchStream open(WatchOutlet outlet) {
      return hub.open(
          new WatchOutlet() {
            @Override
            public String clientAddress() {
              return outlet.clientAddress();
            }

            @Override
            public boolean isReady() {
              return outlet.isReady();
            }

            @Override
            public void send(Notice notice) {
              long start = clock.nanoTime();
              outlet.send(notice);
              observe(notice, secondsSince(start));
            }

            @Override
            public long unreadNanos() {
              return outlet.unreadNanos();
            }

            @Override
            public long unreadBytes() {
              return outlet.unreadBytes();
            }

            @Override
            public boolean joinsFragments() {
              return outlet.joinsFragments();
            }

            @Override
            public Optional<PiecewiseResponse> newPiecewiseResponse(long watchId, long revision) {
              return outlet.newPiecewiseResponse(watchId, revision);
            }

            @Override
            public WatchAccount account() {
              return outlet.account();
            }

            @Override
            public boolean mayRead(WatchStream.WatchSpec spec) {
              return outlet.mayRead(spec);
            }

            @Override
            public Optional<WatchStream.ResumeRule> resumeRule() {
              return outlet.resumeRule();
            }

            @Override
            public void endUnauthorized() {
              outlet.endUnauthorized();
            }

            @Override
            public void abort() {
              outlet.abort();
            }
          });
    }

    private void observe(WatchOutlet.Notice notice, double seconds) {
      switch (notice) {
        case WatchOutlet.Notice.Events sent -> {
          events.accept(seconds);
          perEvent.accept(seconds / Math.max(1, sent.events().size()));
        }
        case WatchOutlet.Notice.Created _, WatchOutlet.Notice.Cancelled _ ->
            control.accept(seconds);
        case WatchOutlet.Notice.Progress _ -> progress.accept(seconds);
      }
    }
  }
}
