package io.coxswain.server.base.config;

import java.time.Duration;

/// Automatic compaction of old revisions: etcd's `--auto-compaction-mode` and `--auto-compaction-retention`.
public sealed interface CompactionMode {

  /// etcd's default: history is compacted when a client asks for it, and grows until then.
  CompactionMode OFF = new Off();

  /// Nothing is compacted automatically.
  record Off() implements CompactionMode {}

  /// Keeps the revisions of the last `retention` period, which must be at least [#RETENTION_MIN].
  record Periodic(Duration retention) implements CompactionMode {
    /// The shortest retention. The compactor wakes up ten times per retention period.
    public static final Duration RETENTION_MIN = Duration.ofMillis(10);

    public Periodic {
      if (retention.compareTo(RETENTION_MIN) < 0) {
        throw new ConfigRefused(
            "%s must be 0 or at least %d ms, was %s."
                .formatted(
                    Flag.AUTO_COMPACTION_RETENTION.option(), RETENTION_MIN.toMillis(), retention));
      }
    }
  }

  /// Keeps the newest `revisions`, at least one.
  record Revisions(long revisions) implements CompactionMode {}

  /// Parses both flags as etcd does: a plain number means hours in periodic mode, and `0` disables
  /// compaction. A duration in revision mode is rejected, because etcd reads it as a number of
  /// nanoseconds and then never compacts.
  ///
  /// @throws ConfigRefused if the retention is invalid
  static CompactionMode parse(boolean periodic, String retention) {
    boolean number = retention.matches("\\d{1,18}");
    if (!periodic && !number) {
      throw new ConfigRefused(
          "%s must be a number of revisions in the mode \"revision\", was \"%s\"."
              .formatted(Flag.AUTO_COMPACTION_RETENTION.option(), retention));
    }
    if (number && Long.parseLong(retention) == 0) {
      return OFF;
    }
    return periodic
        ? parsePeriodic(number ? retention + "h" : retention)
        : new Revisions(Long.parseLong(retention));
  }

  private static CompactionMode parsePeriodic(String retention) {
    try {
      Duration kept = GoDuration.parse(retention);
      return kept.isZero() ? OFF : new Periodic(kept);
    } catch (IllegalArgumentException notADuration) {
      throw new ConfigRefused(
          "%s must be hours or a duration such as 5m or 1h30m, was \"%s\"."
              .formatted(Flag.AUTO_COMPACTION_RETENTION.option(), retention));
    }
  }
}
