package io.coxswain.server.peer;

import io.coxswain.raft.MemberId;
import io.coxswain.server.world.Clock;
import io.coxswain.server.world.RecentKeys;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/// Logs a line about a peer at most once per interval, because dials are repeated all the time. Thread-safe.
final class RateLimitedLog {
  private static final Logger LOG = LoggerFactory.getLogger(PeerTransport.class);
  private static final Duration SILENCE = Duration.ofSeconds(30);
  private static final int REMEMBERED_MAX = 256;

  private final RecentKeys logged;

  RateLimitedLog(Clock clock) {
    this.logged = new RecentKeys(clock, SILENCE, REMEMBERED_MAX);
  }

  /// @param message a fixed text
  /// @param facts the structured log fields
  void warn(String message, long member, Map<String, Object> facts) {
    say(Level.WARN, message, member, facts);
  }

  void info(String message, long member, Map<String, Object> facts) {
    say(Level.INFO, message, member, facts);
  }

  private void say(Level level, String message, long member, Map<String, Object> facts) {
    Map<String, Object> sorted = new TreeMap<>(facts);
    if (logged.add(message + member + sorted)) {
      LoggingEventBuilder line = LOG.atLevel(level).addKeyValue("member", MemberId.format(member));
      for (Map.Entry<String, Object> fact : sorted.entrySet()) {
        line = line.addKeyValue(fact.getKey(), fact.getValue());
      }
      line.log(message);
    }
  }
}
