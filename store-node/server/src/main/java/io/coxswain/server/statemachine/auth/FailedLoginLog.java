package io.coxswain.server.statemachine.auth;

import io.coxswain.api.text.SafeText;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.RecentKeys;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs failed logins, rate-limited to one line per address and 10 lines in total every 10 seconds.
/// Each line has the number of failures since startup. Thread-safe.
public final class FailedLoginLog {
  private static final Logger LOG = LoggerFactory.getLogger(FailedLoginLog.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int ADDRESSES_MAX = 10;
  private static final int USER_CHARS_MAX = 128;

  private final RecentKeys logged;
  private final AtomicLong failures = new AtomicLong();

  public FailedLoginLog(Clock clock) {
    this.logged = new RecentKeys(clock, INTERVAL, ADDRESSES_MAX);
  }

  public void record(PasswordCall call, String user, String reason) {
    long total = failures.incrementAndGet();
    if (logged.add(call.host())) {
      LOG.atWarn()
          .addKeyValue("user", SafeText.truncate(user, USER_CHARS_MAX))
          .addKeyValue("address", call.origin().address())
          .addKeyValue("reason", reason)
          .addKeyValue("failed-logins", total)
          .log("a login failed");
    }
  }
}
