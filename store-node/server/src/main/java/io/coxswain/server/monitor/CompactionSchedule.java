package io.coxswain.server.monitor;

import io.coxswain.server.config.CompactionMode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;

/// Decides when to compact and to which revision, as etcd's compactors do
/// (`server/etcdserver/api/v3compactor`). Every member samples the revision at fixed intervals, so
/// a new leader already knows which revision is old enough.
sealed interface CompactionSchedule {

  /// The time between checks.
  long intervalNanos();

  /// Samples the revision and checks whether a compaction is due.
  ///
  /// @param revision the store's current revision
  /// @param leads whether this member may compact
  /// @return the revision to compact, if any
  OptionalLong look(long nowNanos, long revision, boolean leads);

  /// Records that the revision is compacted, whether by this member or by a client.
  void compacted(long revision, long nowNanos);

  /// Creates the schedule for a mode, or returns empty if auto-compaction is off.
  static Optional<CompactionSchedule> of(CompactionMode wanted, long nowNanos, long revision) {
    return switch (wanted) {
      case CompactionMode.Off() -> Optional.empty();
      case CompactionMode.Periodic(Duration retention) ->
          Optional.of(new ByAge(retention.toNanos(), nowNanos, revision));
      case CompactionMode.Revisions(long revisions) -> Optional.of(new ByCount(revisions));
    };
  }

  /// Compacts revisions older than the retention period, once per period and at least hourly. It
  /// samples the revision ten times per compaction interval, so it keeps up to a tenth of that
  /// interval more. A failed compaction is retried at the next check.
  final class ByAge implements CompactionSchedule {
    private static final long INTERVAL_NANOS_MAX = Duration.ofHours(1).toNanos();
    private static final int LOOKS_PER_INTERVAL = 10;

    private final long compactEveryNanos;
    private final int noted;
    private final Deque<Long> revisions = new ArrayDeque<>();

    /// The delay until the next compaction. The first delay is the whole retention period, because
    /// no sample is old enough before then.
    private long pauseNanos;

    private long lastNanos;
    private long lastRevision;

    ByAge(long retentionNanos, long nowNanos, long revision) {
      this.compactEveryNanos = Math.min(retentionNanos, INTERVAL_NANOS_MAX);
      this.noted = Math.toIntExact(retentionNanos / intervalNanos()) + 1;
      this.pauseNanos = retentionNanos;
      this.lastNanos = nowNanos;
      revisions.add(revision);
    }

    @Override
    public long intervalNanos() {
      return compactEveryNanos / LOOKS_PER_INTERVAL;
    }

    @Override
    public OptionalLong look(long nowNanos, long revision, boolean leads) {
      long oldest = revisions.getFirst();
      boolean due = leads && nowNanos - lastNanos >= pauseNanos && oldest != lastRevision;
      if (due) {
        pauseNanos = compactEveryNanos;
      }
      revisions.add(revision);
      if (revisions.size() > noted) {
        revisions.removeFirst();
      }
      return due ? OptionalLong.of(oldest) : OptionalLong.empty();
    }

    @Override
    public void compacted(long revision, long nowNanos) {
      lastRevision = revision;
      lastNanos = nowNanos;
    }
  }

  /// Compacts all but the newest revisions, every five minutes.
  final class ByCount implements CompactionSchedule {
    private static final long INTERVAL_NANOS = Duration.ofMinutes(5).toNanos();

    private final long kept;
    private long lastRevision;

    ByCount(long kept) {
      this.kept = kept;
    }

    @Override
    public long intervalNanos() {
      return INTERVAL_NANOS;
    }

    @Override
    public OptionalLong look(long nowNanos, long revision, boolean leads) {
      long old = revision - kept;
      return leads && old > 0 && old != lastRevision ? OptionalLong.of(old) : OptionalLong.empty();
    }

    @Override
    public void compacted(long revision, long nowNanos) {
      lastRevision = revision;
    }
  }
}
