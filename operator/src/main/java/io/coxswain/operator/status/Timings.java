package io.coxswain.operator.status;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.crd.v1alpha1.TimingStatusBuilder;
import io.coxswain.crd.v1alpha1.TimingStatusFindingBuilder;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.tempo.Binding;
import io.coxswain.tempo.Timing;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Computes `status.timing`: the current heartbeat interval and election timeout, the reason for
/// them, and the measurements behind them.
final class Timings {
  private static final long FIRST_EPOCH = 1;

  /// The minimum number of round-trip samples (echoes). With fewer, the 99th percentile is just the
  /// slowest response, which usually comes from a newly started process.
  private static final long ECHOES_MIN = 100;

  private Timings() {}

  /// The member report to take the timing from. This is the leader's report, even if a slow network
  /// prevents confirming the leader. Without a leader, it is the report of any member that has
  /// recommended timeouts.
  static Optional<MemberReport> sourceReport(ClusterView view) {
    return view.leader()
        .map(LeaderView::report)
        .or(() ->
            view.answers().keySet().stream()
                .sorted()
                .flatMap(pod -> view.report(pod).stream())
                .filter(report -> report.tuning().flatMap(Tuning::target).isPresent())
                .findFirst());
  }

  /// Returns null if the timing has never been observed.
  static @Nullable TimingStatus of(StatusInput input) {
    ClusterView view = input.view();
    TimingStatus before = view.status().timing();
    return sourceReport(view)
        .filter(report ->
            view.confirmedLeader().isPresent()
                || (before != null && report.timing().epoch() >= before.epoch()))
        .map(report -> of(input, report))
        .orElse(before);
  }

  private static TimingStatus of(StatusInput input, MemberReport source) {
    ClusterView view = input.view();
    Optional<Tuning> tuning = source.tuning();
    List<TimingStatus.Finding> findings =
        findings(new PartialFailures(view).mergeWithDiagnosis(tuning));
    ExplainedTiming why = explain(input, source);
    return TimingStatusBuilder.builder()
        .epoch(why.epoch())
        .heartbeatMillis((int) why.timing().heartbeatMillis())
        .electionMillis((int) why.timing().electionMillis())
        .binding(why.binding())
        .reason(why.reason())
        .changedAt(why.changedAt())
        .appliedMembers(source.raft().leading() ? appliedMemberCount(source, why.epoch()) : null)
        .rtt(rtt(view, source))
        .fsyncP99Micros(worstMicros(view, MemberReport::syncP99Nanos))
        .pauseP99Micros(worstMicros(view, MemberReport::pauseP99Nanos))
        .contactGapP999Micros(micros(source.timing().contactGapP999Nanos()))
        .recommended(
            tuning
                .flatMap(Tuning::target)
                .filter(target -> !target.hasSameTimeouts(why.timing()))
                .map(target ->
                    new TimingStatus.Recommended(
                        target.heartbeatMillis(), target.electionMillis(), target.reason()))
                .orElse(null))
        .settlesAt(
            tuning
                .flatMap(Tuning::settlesIn)
                .map(wait ->
                    Operations.timestamp(view.now().plus(wait).truncatedTo(ChronoUnit.MINUTES)))
                .orElse(null))
        .leftOut(
            tuning
                .map(found -> excludedPods(view, found))
                .filter(pods -> !pods.isEmpty())
                .orElse(null))
        .findings(findings.isEmpty() ? null : findings)
        .build();
  }

  private static String excludedPods(ClusterView view, Tuning tuning) {
    return view.membersByPod().entrySet().stream()
        .filter(member -> tuning.leftOut().contains(member.getValue().memberId()))
        .map(Map.Entry::getKey)
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static List<TimingStatus.Finding> findings(List<Tuning.Finding> findings) {
    return findings.stream()
        .map(one ->
            TimingStatusFindingBuilder.builder()
                .reason(one.cause())
                .culprit(one.culprit())
                .harmful(one.harmful())
                .since(Operations.timestamp(one.since()))
                .message(one.message())
                .build())
        .toList();
  }

  private record ExplainedTiming(
      long epoch,
      Timing timing,
      @Nullable String binding,
      @Nullable String reason,
      @Nullable String changedAt) {}

  private static ExplainedTiming explain(StatusInput input, MemberReport source) {
    long epoch = source.timing().epoch();
    Timing inForce = source.timing().toMillis();
    String now = Operations.timestamp(input.view().now());
    if (input.outcome() instanceof Outcome.Retimed set) {
      return new ExplainedTiming(
          set.epoch(), set.timing(), Binding.FIXED.label(), "set in spec.timing", now);
    }
    TimingStatus before = input.view().status().timing();
    Optional<Tuning.Proposal> change =
        source
            .tuning()
            .flatMap(Tuning::change)
            .filter(last -> last.epoch() == epoch && last.hasSameTimeouts(inForce));
    if (before != null && before.epoch() == epoch) {
      return change
          .filter(last -> hasNewReason(last, before))
          .map(last ->
              new ExplainedTiming(
                  epoch, inForce, last.binding(), last.reason(), before.changedAt()))
          .orElse(
              new ExplainedTiming(
                  epoch, inForce, before.binding(), before.reason(), before.changedAt()));
    }
    if (change.isPresent()) {
      return new ExplainedTiming(
          epoch, inForce, change.get().binding(), change.get().reason(), now);
    }
    return new ExplainedTiming(
        epoch,
        inForce,
        null,
        epoch <= FIRST_EPOCH
            ? "the values the members were started with"
            : "set outside the operator, or by an earlier operator version",
        now);
  }

  /// Whether the leader gives a new reason for its timeouts, which it may do without changing them.
  /// A reason that differs only in its numbers does not count, to avoid needless status writes.
  private static boolean hasNewReason(Tuning.Proposal change, TimingStatus before) {
    return !Binding.FIXED.label().equals(before.binding())
        && !withoutNumbers(change.reason()).equals(withoutNumbers(before.reason()));
  }

  private static String withoutNumbers(@Nullable String reason) {
    return reason == null ? "" : reason.replaceAll("[0-9.]+", "");
  }

  private static int appliedMemberCount(MemberReport report, long epoch) {
    long others =
        report.timing().acknowledged().stream()
            .filter(one -> one.epoch() >= epoch)
            .filter(one -> !one.memberId().equals(report.memberId()))
            .count();
    boolean leadersOwn = report.timing().epoch() >= epoch;
    return (int) others + (leadersOwn ? 1 : 0);
  }

  private static TimingStatus.@Nullable Rtt rtt(ClusterView view, MemberReport source) {
    Map<MemberId, String> pods = new HashMap<>();
    view.membersByPod().forEach((pod, member) -> pods.put(member.memberId(), pod));
    view.remoteReports().forEach(remote -> pods.put(remote.memberId(), remote.name()));
    return source.links().stream()
        .filter(link -> link.connected() && link.samples() >= ECHOES_MIN)
        .filter(link -> pods.containsKey(link.memberId()))
        .max(java.util.Comparator.comparingLong(MemberReport.Link::p99Nanos))
        .map(link ->
            new TimingStatus.Rtt(
                micros(link.p50Nanos()),
                micros(link.p99Nanos()),
                pods.getOrDefault(source.memberId(), "the leader")
                    + " to "
                    + pods.get(link.memberId())))
        .orElse(null);
  }

  private static long worstMicros(ClusterView view, ToLongFunction<MemberReport> nanos) {
    return micros(
        view.answers().values().stream()
            .flatMap(answer -> answer.response().stream())
            .mapToLong(nanos)
            .max()
            .orElse(0));
  }

  private static long micros(long nanos) {
    return TwoDigits.round(NANOSECONDS.toMicros(nanos));
  }
}
