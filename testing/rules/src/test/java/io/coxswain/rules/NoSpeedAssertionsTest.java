package io.coxswain.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// No test asserts an upper bound on real time, which a slow machine would exceed. The rule reads
/// text, so it finds only a bound that is written as a duration in a file that reads a real clock.
/// The `deadline` of a wait for a condition is allowed.
class NoSpeedAssertionsTest {
  private static final Pattern REAL_TIME =
      Pattern.compile(
          "System(\\.|::)(nanoTime|currentTimeMillis)|Instant(\\.|::)now|Stopwatch|@EndToEnd");
  private static final Pattern DURATION_VARIABLE = Pattern.compile("\\bDuration (\\w+) =");
  private static final Pattern UPPER_BOUND = Pattern.compile("\\.is(LessThan\\w*|Between)\\(");
  private static final Pattern ELAPSED = Pattern.compile("Duration\\.|nanoTime\\(|\\.elapsed\\(");

  @Test
  void noTestBoundsRealTime() {
    assertThat(SourceTree.testSources())
        .filteredOn(file -> !file.endsWith("NoSpeedAssertionsTest.java"))
        .flatMap(NoSpeedAssertionsTest::violationsIn)
        .as("upper bounds on real time; use SpeedTargets, a simulated clock or a benchmark")
        .isEmpty();
  }

  @Test
  void findsUpperBoundsButNotLowerBoundsOrSimulatedTime() {
    String start = "Duration MAX = Duration.ZERO; long began = System.nanoTime();";
    assertThat(violations(start + "assertThat(took).isLessThan(MAX);")).hasSize(1);
    assertThat(violations(start + "assertThat(System.nanoTime() - began).isLessThan(9);"))
        .hasSize(1);
    assertThat(violations(start + "assertThat(took).isGreaterThan(MAX);")).isEmpty();
    assertThat(violations(start + "assertThat(bytes).isLessThan(BYTES_MAX);")).isEmpty();
    assertThat(violations("assertThat(clock.nanoTime()).isLessThan(9);")).isEmpty();
  }

  private static List<String> violationsIn(Path file) {
    return violations(String.join("\n", SourceTree.lines(file))).stream()
        .map(statement -> SourceTree.name(file) + ": " + statement.strip())
        .toList();
  }

  private static List<String> violations(String source) {
    if (!REAL_TIME.matcher(source).find()) {
      return List.of();
    }
    List<String> durations =
        DURATION_VARIABLE.matcher(source).results().map(found -> found.group(1)).toList();
    return Stream.of(source.split(";", -1))
        .filter(UPPER_BOUND.asPredicate())
        .filter(statement -> !statement.endsWith("(deadline)"))
        .filter(statement ->
            ELAPSED.matcher(statement).find()
                || Stream.of(statement.split("\\W+", -1)).anyMatch(durations::contains))
        .toList();
  }
}
