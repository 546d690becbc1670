package io.coxswain.cli.etcd.analysis;

import io.coxswain.cli.etcd.analysis.Cause.Finding;
import io.coxswain.cli.etcd.evidence.Histogram;
import io.coxswain.cli.etcd.evidence.LogEvent;
import io.coxswain.cli.etcd.evidence.LogEvent.Kind;
import io.coxswain.cli.etcd.evidence.Member;
import io.coxswain.cli.etcd.evidence.Metric;
import io.coxswain.cli.etcd.evidence.Sample;
import io.coxswain.cli.etcd.evidence.Scrape;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// Finds a member that has too much work. Every other cause also makes requests queue and take
/// long, so this one needs evidence of the work itself.
final class LoadRule {
  private static final int QUEUED_MIN = 50;
  private static final int BUSY_WRITES_PER_SECOND = 200;
  private static final double BUSY_CORES = 0.25;
  private static final int SLOW_REQUESTS_MIN = 10;

  /// etcd rejects writes at a backlog of 5,000 entries.
  private static final int BACKLOG_MIN = 1000;

  private LoadRule() {}

  static Optional<Finding> find(Member member) {
    return Finding.worseOf(measuredLoad(member), loggedLoad(member));
  }

  private static Optional<Finding> measuredLoad(Member member) {
    Sample sample = member.sample();
    Scrape increase = sample.increase();
    double queued = median(sample, scrape -> scrape.value(Metric.PENDING));
    double backlog =
        median(
            sample,
            scrape ->
                scrape.has(Metric.APPLIED)
                    ? scrape.value(Metric.COMMITTED) - scrape.value(Metric.APPLIED)
                    : 0);
    double slow = increase.value(Metric.SLOW_REQUESTS);
    if (sample.seconds() > 0 && sample.restarts() == 0) {
      double writes = increase.value(Metric.COMMITTED) / sample.seconds();
      double cores = increase.value(Metric.CPU_SECONDS) / sample.seconds();
      if ((writes >= BUSY_WRITES_PER_SECOND && (queued >= QUEUED_MIN || backlog >= BACKLOG_MIN))
          || (cores >= BUSY_CORES && slow >= SLOW_REQUESTS_MIN)) {
        String evidence =
            "it commits %d writes and serves %d reads per second with %s of a core; %s are pending, and %s took more than 100 ms"
                .formatted(
                    Math.round(writes),
                    Math.round(increase.value(Metric.RANGES) / sample.seconds()),
                    Words.percent(cores),
                    Words.count(queued, "proposal"),
                    Words.count(slow, "request"));
        return Optional.of(
            Cause.OVERLOADED.of(
                member.name(),
                slow >= SLOW_REQUESTS_MIN || backlog >= BACKLOG_MIN || queued >= writes / 10,
                evidence));
      }
    }
    return Optional.empty();
  }

  private static Optional<Finding> loggedLoad(Member member) {
    List<LogEvent> expensive = member.logged(Kind.EXPENSIVE_REQUEST);
    return expensive.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Cause.OVERLOADED.of(
                member.name(),
                expensive.size() >= SLOW_REQUESTS_MIN,
                "its log has %s. Each returned at least 1,000 keys or 1 MB"
                    .formatted(Words.logged(expensive, "slow read"))));
  }

  /// Slow or queued requests in a cluster for which no rule found a cause.
  static Optional<Finding> findSlowRequests(Member member) {
    return Finding.worseOf(measuredSlowRequests(member), loggedSlowRequests(member));
  }

  private static Optional<Finding> measuredSlowRequests(Member member) {
    Scrape increase = member.sample().increase();
    double slow = increase.value(Metric.SLOW_REQUESTS);
    double queued = median(member.sample(), scrape -> scrape.value(Metric.PENDING));
    double requests = increase.value(Metric.COMMITTED) + increase.value(Metric.RANGES);
    if (queued >= QUEUED_MIN || slow >= Math.max(SLOW_REQUESTS_MIN, requests / 100)) {
      return Optional.of(
          Cause.OVERLOADED.of(
              member.name(),
              false,
              "%s took more than 100 ms %s, and %s are pending. The metrics show no slow disk or link, and cannot tell expensive requests from a lack of CPU"
                  .formatted(
                      Words.count(slow, "request"),
                      Words.period(member),
                      Words.count(queued, "proposal"))));
    }
    return Optional.empty();
  }

  private static Optional<Finding> loggedSlowRequests(Member member) {
    List<LogEvent> applies = member.logged(Kind.SLOW_REQUEST);
    List<LogEvent> waits = member.logged(Kind.SLOW_QUORUM);
    if (applies.isEmpty() && waits.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Cause.UNKNOWN_DELAY.of(
            member.name(),
            applies.size() + waits.size() >= SLOW_REQUESTS_MIN,
            "its log has %s. A log cannot tell a slow disk, a lack of CPU, load and a slow network apart"
                .formatted(
                    applies.isEmpty()
                        ? Words.logged(waits, "replication warning")
                        : Words.logged(applies, "slow request"))));
  }

  static Optional<Finding> findDefragmentation(Member member) {
    Sample sample = member.sample();
    Histogram finished =
        sample.isTotals() ? Histogram.EMPTY : sample.increase().histogram(Metric.DEFRAGMENTATION);
    List<LogEvent> logged = member.logged(Kind.DEFRAGMENTED);
    String evidence;
    if (sample.last().value(Metric.DEFRAGMENTING) > 0) {
      evidence = "it is being defragmented";
    } else if (finished.sum() >= Delays.STALL_SECONDS) {
      evidence =
          "it was defragmented for %s %s"
              .formatted(Words.duration(finished.sum()), Words.period(member));
    } else if (Words.longest(logged) >= 1) {
      evidence = "its log has " + Words.logged(logged, "defragmentation");
    } else {
      return Optional.empty();
    }
    return Optional.of(
        Cause.DEFRAGMENTATION.of(
            member.name(), false, evidence + ". This blocks its reads and writes"));
  }

  private static double median(Sample sample, ToDoubleFunction<Scrape> gauge) {
    List<Double> values = sample.scrapes().stream().map(gauge::applyAsDouble).toList();
    return TimeoutRule.longest(values, (values.size() + 1) / 2);
  }
}
