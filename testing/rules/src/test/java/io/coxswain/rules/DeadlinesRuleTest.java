package io.coxswain.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// A fixed deadline fails at some distance. So code that waits for a member takes its deadlines from the member's `Deadlines` or the operator's
/// `MemberDeadlines`, and `fixed-durations.txt` gives the reason for every other duration in that code.
class DeadlinesRuleTest {
  private static final String REASONS = "testing/rules/src/test/resources/fixed-durations.txt";

  private static final Pattern CHECKED =
      Pattern.compile(
          "/raft/src/main/|/server/node/[A-Z]|/server/\\w+/(bootstrap|concurrency|consensus|forward|gateway/health|lease|membership|monitor|peer|state)/"
              + "|/operator/(storeclient/(?!MemberDeadlines)|observe/MemberPoll|controller/(StepRunner|LeaderWatcher)|resource/StoreContainer)");

  private static final Pattern CONSTANT = Pattern.compile("static final \\w+ ([A-Z_]+) = (.*)");
  private static final Pattern UNIT_IN_NAME = Pattern.compile("NANOS|MICROS|MILLIS|SECONDS");
  private static final Pattern CONVERSION =
      Pattern.compile("NANOS|[A-Z]+_PER_(SECOND|MILLI|MICRO)");
  private static final Pattern NUMBER = Pattern.compile("\\b\\d");
  private static final Pattern LITERAL =
      Pattern.compile(
          "Duration\\.of\\w+\\(\\d[\\d_L]*\\)|\\b\\d[\\d_L]*,"
              + " TimeUnit\\.\\w+|(sleep|\\.toNanos|\\.toMillis)\\(\\d[\\d_L]*\\)|\\b\\d[\\d_]*_000_000L?\\b");

  @Test
  void everyFixedDurationOnAPathToAMemberHasAReason() {
    Set<String> found = new TreeSet<>();
    for (Path file : SourceTree.mainSources()) {
      if (CHECKED.matcher(SourceTree.name(file)).find()) {
        String type = file.getFileName().toString().replace(".java", "");
        durations(SourceTree.lines(file)).forEach(duration -> found.add(type + " " + duration));
      }
    }
    List<String> explained =
        SourceTree.lines(SourceTree.root().resolve(REASONS)).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(line -> line.substring(0, line.indexOf(": ")))
            .toList();

    assertThat(found)
        .as(
            "Derive a deadline in Deadlines or MemberDeadlines. Explain another duration in %s",
            REASONS)
        .containsExactlyInAnyOrderElementsOf(explained);
  }

  @Test
  void findsConstantsAndLiteralsButNoConversions() {
    String source =
        """
        /// Waits for Duration.ofSeconds(1).
        private static final Duration WAIT =
            Duration.ofSeconds(5);
        static final long RETRY_NANOS = 500_000_000L;
        static final int CALL_SECONDS_MAX = 3;
        static final long NANOS_PER_MILLI = 1_000_000;
        void call() { reply.get(2, TimeUnit.SECONDS); long end = now + 5_000_000_000L; }
        void derived() { reply.get(deadlines.request().toNanos(), TimeUnit.NANOSECONDS); }
        """;

    assertThat(durations(source.lines().toList()))
        .containsExactlyInAnyOrder(
            "WAIT", "RETRY_NANOS", "CALL_SECONDS_MAX", "2, TimeUnit.SECONDS", "5_000_000_000L");
  }

  /// The names of the constants that are durations, and the text of other literal durations.
  private static Set<String> durations(List<String> lines) {
    String code =
        lines.stream()
            .map(String::strip)
            .filter(line -> !line.startsWith("//"))
            .collect(Collectors.joining(" "));
    Set<String> found = new TreeSet<>();
    for (String statement : code.split(";", -1)) {
      Matcher constant = CONSTANT.matcher(statement);
      if (!constant.find()) {
        LITERAL.matcher(statement).results().forEach(literal -> found.add(literal.group()));
      } else if (isDuration(constant.group(1), constant.group(2))) {
        found.add(constant.group(1));
      }
    }
    return found;
  }

  private static boolean isDuration(String name, String value) {
    return !CONVERSION.matcher(name).matches()
        && (LITERAL.matcher(value).find()
            || (UNIT_IN_NAME.matcher(name).find() && NUMBER.matcher(value).find()));
  }
}
