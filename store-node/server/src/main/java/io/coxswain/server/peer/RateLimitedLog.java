package io.coxswain.server.peer;

import io.coxswain.raft.MemberId;
import io.coxswain.server.world.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/// Says the same thing about the same peer at most once in a while: dials are repeated all the time.
/// Thread-safe.
final class RateLimitedLog {
  private static final Logger LOG = LoggerFactory.getLogger(PeerTransport.class);
  private static final Duration SILENCE = Duration.ofSeconds(30);
  private static final int REMEMBERED_MAX = 256;

  private final Clock clock;
  private final Map<String, Long> saidAtNanos = new LinkedHashMap<>();

  RateLimitedLog(Clock clock) {
    this.clock = clock;
  }

  /// @param message a fixed text
  /// @param facts what varies, by the keys of the log
  void warn(String message, long member, Map<String, Object> facts) {
    say(Level.WARN, message, member, facts);
  }

  void info(String message, long member, Map<String, Object> facts) {
    say(Level.INFO, message, member, facts);
  }

  private void say(Level level, String message, long member, Map<String, Object> facts) {
    Map<String, Object> sorted = new TreeMap<>(facts);
    if (isNews(message + member + sorted)) {
      LoggingEventBuilder line = LOG.atLevel(level).addKeyValue("member", MemberId.format(member));
      for (Map.Entry<String, Object> fact : sorted.entrySet()) {
        line = line.addKeyValue(fact.getKey(), fact.getValue());
      }
      line.log(message);
    }
  }

  private synchronized boolean isNews(String about) {
    long now = clock.nanoTime();
    saidAtNanos.values().removeIf(said -> now - said >= SILENCE.toNanos());
    if (saidAtNanos.containsKey(about) || saidAtNanos.size() >= REMEMBERED_MAX) {
      return false;
    }
    saidAtNanos.put(about, now);
    return true;
  }
}
