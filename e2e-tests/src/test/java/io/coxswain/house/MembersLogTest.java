package io.coxswain.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The log of members and backup agents is what `docs/monitoring.md` says of it. Last words, which status quotes, are not meant.
class MembersLogTest {
  private static final List<Path> SOURCES =
      SourceTree.mainSources().stream()
          .filter(file -> SourceTree.name(file).matches("store-node/(server|backup)/.*"))
          .toList();

  @Test
  void everyKeyIsExplained() {
    String page = text(SourceTree.root().resolve("docs/monitoring.md"));
    assertThat(found("addKeyValue\\(\\s*\"([^\"]+)\""))
        .isNotEmpty()
        .allMatch(key -> page.indexOf("`" + key + "`", page.indexOf("## Logs")) > 0);
  }

  @Test
  void whatVariesIsUnderAKeyAndNotInTheMessage() {
    assertThat(found("(?:LOG\\.(?:info|warn|error)|\\.log)\\(\\s*(\"[^;]+);"))
        .isNotEmpty()
        .noneMatch(call -> call.contains("{}") || call.contains(".formatted("));
  }

  @Test
  void onlyWhatNobodyForesawLeavesAStackTrace() {
    Pattern withCause = Pattern.compile("LOG\\.(info|warn|error)\\(\\s*\"[^\"]*\",|\\.setCause\\(");
    assertThat(SOURCES.stream().filter(file -> withCause.matcher(text(file)).find()))
        .map(file -> file.getFileName().toString())
        .containsExactly("Faults.java");
  }

  private static List<String> found(String pattern) {
    String all = SOURCES.stream().map(MembersLogTest::text).collect(Collectors.joining());
    return Pattern.compile(pattern).matcher(all).results().map(match -> match.group(1)).toList();
  }

  private static String text(Path file) {
    return String.join("\n", SourceTree.lines(file));
  }
}
