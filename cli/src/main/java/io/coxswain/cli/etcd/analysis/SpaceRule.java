package io.coxswain.cli.etcd.analysis;

import io.coxswain.cli.etcd.analysis.Cause.Finding;
import io.coxswain.cli.etcd.evidence.LogEvent;
import io.coxswain.cli.etcd.evidence.LogEvent.Kind;
import io.coxswain.cli.etcd.evidence.Member;
import io.coxswain.cli.etcd.evidence.Metric;
import io.coxswain.cli.etcd.evidence.Observations;
import io.coxswain.cli.etcd.evidence.Scrape;
import io.coxswain.operator.assess.ByteSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds databases near their quota, and alarms.
final class SpaceRule {
  private static final double LOW_SHARE = 0.8;
  private static final double FULL_SHARE = 0.95;

  private SpaceRule() {}

  static List<Finding> find(Observations cluster) {
    List<Finding> findings = new ArrayList<>();
    boolean alarm = cluster.activeAlarms().contains("NOSPACE");
    for (Member member : cluster.members()) {
      Scrape last = member.sample().last();
      double quota = last.value(Metric.QUOTA);
      double share = quota > 0 ? last.value(Metric.SIZE) / quota : 0;
      if (share >= LOW_SHARE) {
        String evidence =
            "its database has %s, %s of the quota of %s%s%s"
                .formatted(
                    bytes(last.value(Metric.SIZE)),
                    Words.percent(share),
                    bytes(quota),
                    last.has(Metric.SIZE_IN_USE)
                        ? "; a defragmentation would shrink it to "
                            + bytes(last.value(Metric.SIZE_IN_USE))
                        : "",
                    alarm ? ". The NOSPACE alarm is active, so etcd rejects writes" : "");
        Cause cause = alarm || share >= 1 ? Cause.SPACE_EXCEEDED : Cause.SPACE_LOW;
        findings.add(cause.of(member.name(), alarm || share >= FULL_SHARE, evidence));
      }
    }
    if (findings.stream().noneMatch(one -> one.cause() == Cause.SPACE_EXCEEDED)) {
      findNoSpaceAlarm(cluster).ifPresent(findings::add);
    }
    findCorruptAlarm(cluster).ifPresent(findings::add);
    return findings;
  }

  static Optional<Finding> findNoSpaceAlarm(Observations cluster) {
    return alarm(cluster, "NOSPACE", Kind.NO_SPACE, Kind.NO_SPACE_DISARMED, Cause.SPACE_EXCEEDED);
  }

  static Optional<Finding> findCorruptAlarm(Observations cluster) {
    return alarm(cluster, "CORRUPT", Kind.CORRUPT, Kind.CORRUPT_DISARMED, Cause.CORRUPT_ALARM);
  }

  private static Optional<Finding> alarm(
      Observations cluster, String name, Kind kind, Kind disarmed, Cause cause) {
    if (cluster.activeAlarms().contains(name)) {
      return Optional.of(
          cause.of("", true, "the %s alarm is active, so etcd rejects writes".formatted(name)));
    }
    for (Member member : cluster.currentMembers()) {
      List<LogEvent> active =
          member.log().reversed().stream()
              .takeWhile(event -> event.kind() != disarmed)
              .filter(event -> event.kind() == kind)
              .toList()
              .reversed();
      if (!active.isEmpty()) {
        String evidence =
            "the log of %s has %s".formatted(member.name(), Words.logged(active, name + " error"));
        return Optional.of(cause.of("", true, evidence));
      }
    }
    return Optional.empty();
  }

  private static String bytes(double value) {
    return ByteSize.format(Math.round(value));
  }
}
