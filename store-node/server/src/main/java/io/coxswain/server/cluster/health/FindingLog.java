package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.Finding;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs when a finding begins and when it ends, for each member and link.
public final class FindingLog {
  private static final Logger LOG = LoggerFactory.getLogger(FindingLog.class);

  private FindingLog() {}

  static boolean hasSameCauseAndCulprit(Finding one, Finding other) {
    return one.getCause().equals(other.getCause()) && one.getCulprit().equals(other.getCulprit());
  }

  /// Logs the findings that have appeared, changed their severity or cleared between `before` and
  /// `after`.
  public static void logChanges(List<Finding> before, List<Finding> after) {
    for (Finding now : after) {
      if (before.stream()
          .noneMatch(
              old -> hasSameCauseAndCulprit(old, now) && old.getHarmful() == now.getHarmful())) {
        (now.getHarmful() ? LOG.atWarn() : LOG.atInfo())
            .addKeyValue("cause", now.getCause())
            .addKeyValue("culprit", now.getCulprit())
            .addKeyValue("evidence", now.getEvidence())
            .addKeyValue("action", now.getAction())
            .addKeyValue("remedy", now.getRemedy())
            .log("diagnosis reported a finding");
      }
    }
    for (Finding old : before) {
      if (after.stream().noneMatch(now -> hasSameCauseAndCulprit(old, now))) {
        LOG.atInfo()
            .addKeyValue("cause", old.getCause())
            .addKeyValue("culprit", old.getCulprit())
            .log("diagnosis cleared a finding");
      }
    }
  }
}
