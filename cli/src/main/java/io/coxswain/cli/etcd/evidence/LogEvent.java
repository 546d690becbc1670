package io.coxswain.cli.etcd.evidence;

import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A line of a member's log that matters to the diagnosis.
///
/// @param time as `2006-01-02 15:04:05` in the log's time zone, or else as syslog prints it, or empty
/// @param subject the ID of the peer, or the term of an election; empty for other kinds
/// @param seconds the duration that the line reports, or 0 if it has none or is cut
public record LogEvent(Kind kind, String time, String subject, double seconds) {
  /// The log messages that the diagnosis recognizes.
  public enum Kind {
    STARTED,
    STOPPING,
    ELECTED,
    /// etcd logs only an fsync that took more than a second.
    SLOW_FSYNC,
    /// The duration is the time between two heartbeats.
    LATE_HEARTBEAT,
    SLOW_REQUEST,
    /// A slow request with a large response.
    EXPENSIVE_REQUEST,
    /// A wait for the leader or the quorum, which has many causes.
    SLOW_QUORUM,
    PEER_ACTIVE,
    PEER_INACTIVE,
    STREAM_LOST,
    /// Repeats every five seconds while the peer is unreachable.
    PROBE_FAILED,
    /// The peer's clock is behind by the duration.
    CLOCK_DRIFT,
    PEER_REMOVED,
    DEFRAGMENTED,
    NO_SPACE,
    CORRUPT,
    NO_SPACE_DISARMED,
    CORRUPT_DISARMED
  }

  /// Empty if the line has no valid date.
  public Optional<LocalDateTime> dateTime() {
    try {
      return Optional.of(LocalDateTime.parse(time.replace(' ', 'T')));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /// Sorts the events by time if all have a full date, because some tools print the newest first.
  public static List<LogEvent> inOrder(List<LogEvent> events) {
    return events.stream().allMatch(event -> event.time.indexOf('-') > 0)
        ? events.stream().sorted(Comparator.comparing(LogEvent::time)).toList()
        : events;
  }
}
