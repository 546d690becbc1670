package io.coxswain.server.cluster.tuning;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.diagnosis.Findings;
import io.coxswain.server.cluster.tuning.Trace.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Scores the findings of one injection by the rules of `testing/bench/culprits`, from the end of
/// the previous injection until its own end.
///
/// The recording moved on as soon as the recorded members had cleared their findings. A diagnosis
/// that clears them later is not wrong for that, within the benchmark's limit.
final class InjectionScore {
  private static final long NAMED_FOR_MILLIS = 10_000;
  private static final long CLEARED_MILLIS_MAX = 300_000;
  private static final double NEIGHBOR_RUN_QUEUE_EXCESS = 0.1;
  private static final Pattern CPU_WAIT = Pattern.compile("waits for CPU (\\d+) % of the time");

  private final @Nullable InjectionScore previous;
  private final List<Fault> faults = new ArrayList<>();
  private final Set<String> causes = new TreeSet<>();
  private final Set<String> wrong = new TreeSet<>();
  private long injectedMillis;
  private OptionalLong removedMillis = OptionalLong.empty();
  private OptionalLong clearedAfterMillis = OptionalLong.empty();
  private OptionalLong namedSinceMillis = OptionalLong.empty();
  private OptionalLong namedAfterMillis = OptionalLong.empty();

  private record Fault(String member, String name, String finding, String size) {
    boolean blames(Finding found) {
      return List.of(found.getCulprit().split(" to ", -1)).contains(member);
    }

    boolean isExpected(Finding found) {
      return found.getCause().equals(finding)
          && blames(found)
          && isThrottled(found) == name.equals("cpu-limit");
    }

    /// Whether both other members blame this fault first among the findings of its cause.
    boolean isNamed(Map<String, ReplayedMember> cluster) {
      List<ReplayedMember> others =
          cluster.entrySet().stream()
              .filter(one -> !one.getKey().equals(member))
              .map(Map.Entry::getValue)
              .toList();
      double background =
          others.stream()
              .mapToDouble(other -> other.telemetry().getHost().getRunQueueShare())
              .reduce(0, Math::max);
      return others.stream()
          .allMatch(other ->
              other.assessment().getFindingsList().stream()
                  .filter(this::isExpected)
                  .anyMatch(found ->
                      !name.equals("neighbor")
                          || cpuWaitShare(found) >= background + NEIGHBOR_RUN_QUEUE_EXCESS));
    }
  }

  InjectionScore(@Nullable InjectionScore previous) {
    this.previous = previous;
  }

  void inject(Event mark) {
    List<String> words = mark.values();
    String size = String.join(" ", words.subList(4, words.size()));
    faults.add(new Fault(words.get(1), words.get(2), words.get(3), size));
    injectedMillis = mark.millis();
  }

  void remove(Event mark) {
    removedMillis = OptionalLong.of(mark.millis());
  }

  void observe(long millis, Map<String, ReplayedMember> cluster) {
    List<Finding> found =
        cluster.values().stream().flatMap(one -> Findings.of(one.assessment()).stream()).toList();
    observeClearing(millis, found);
    if (previous != null) {
      previous.observeClearing(millis, found);
    }
    found.stream()
        .filter(one -> previous == null || !previous.isStillClearing(one, millis))
        .forEach(this::score);
    if (faults.isEmpty() || namedAfterMillis.isPresent()) {
      return;
    }
    if (!faults.stream().allMatch(fault -> fault.isNamed(cluster))) {
      namedSinceMillis = OptionalLong.empty();
    } else if (namedSinceMillis.isEmpty()) {
      namedSinceMillis = removedMillis.isPresent() ? OptionalLong.empty() : OptionalLong.of(millis);
    } else if (millis - namedSinceMillis.getAsLong() >= NAMED_FOR_MILLIS) {
      namedAfterMillis = OptionalLong.of(namedSinceMillis.getAsLong() - injectedMillis);
    }
  }

  private void score(Finding found) {
    if (isExpected(found) || !isBackground(found)) {
      causes.add(found.getCause());
    }
    if (!isExpected(found) && !isBackground(found)) {
      wrong.add(found.getCause() + " " + found.getCulprit());
    }
  }

  private void observeClearing(long millis, List<Finding> found) {
    if (removedMillis.isPresent()
        && clearedAfterMillis.isEmpty()
        && found.stream().noneMatch(one -> isExpected(one) && !isBackground(one))) {
      clearedAfterMillis = OptionalLong.of(millis - removedMillis.getAsLong());
    }
  }

  private boolean isStillClearing(Finding found, long millis) {
    return isExpected(found)
        && clearedAfterMillis.isEmpty()
        && millis - removedMillis.orElseThrow() < CLEARED_MILLIS_MAX;
  }

  private boolean isExpected(Finding found) {
    return faults.stream().anyMatch(fault -> fault.isExpected(found));
  }

  private static boolean isBackground(Finding found) {
    return found.getCause().equals("CpuStarved") && !isThrottled(found);
  }

  private static boolean isThrottled(Finding found) {
    return found.getEvidence().contains("is throttled");
  }

  private static double cpuWaitShare(Finding found) {
    Matcher percent = CPU_WAIT.matcher(found.getEvidence());
    return percent.find() ? Integer.parseInt(percent.group(1)) / 100.0 : 0;
  }

  /// The injected causes, without their members and sizes.
  String kind() {
    return faults.stream().map(Fault::name).sorted().collect(Collectors.joining(" + "));
  }

  /// The causes of all findings, except the CPU shortage of a busy machine.
  Set<String> reportedCauses() {
    return causes;
  }

  boolean isWrong() {
    return !wrong.isEmpty();
  }

  OptionalLong namedAfterMillis() {
    return namedAfterMillis;
  }

  @Override
  public String toString() {
    return faults.stream()
            .map(fault -> "%s %s, %s".formatted(fault.member, fault.name, fault.size))
            .collect(Collectors.joining(" and "))
        + (": " + describe("named", namedAfterMillis))
        + (", " + describe("cleared", clearedAfterMillis))
        + (isWrong() ? ", WRONG: " + String.join(", ", wrong) : "");
  }

  private static String describe(String outcome, OptionalLong afterMillis) {
    return afterMillis.isPresent()
        ? "%s after %d s".formatted(outcome, Math.round(afterMillis.getAsLong() / 1e3))
        : "NOT " + outcome;
  }
}
