package io.coxswain.operator.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The log is what `docs/monitoring.md` says of it.
class LogKeysTest {
  @Test
  void theTableHasEveryKeyAndNoOther() throws IOException {
    String page = Files.readString(Path.of("../docs/monitoring.md"));
    String table = page.substring(page.indexOf("| Key |"));
    String format =
        Files.readString(Path.of("src/main/resources/io/coxswain/operator/log-json.xml"));
    assertThat(
            Stream.of(
                    found("addKeyValue\\(\\s*\"([^\"]+)\"", sources()),
                    found("\"(\\w+)\": ", format),
                    found("<fieldName>(\\w+)", format))
                .flatMap(List::stream))
        .hasSameElementsAs(found("(?m)^\\| `([\\w-]+)` \\|", table));
  }

  @Test
  void whatVariesIsUnderAKeyAndNotInTheMessage() throws IOException {
    List<String> messages =
        found("(?:LOG\\.(?:debug|info|warn|error)|\\.log)\\(\\s*([^;]+);", sources());
    assertThat(messages)
        .isNotEmpty()
        .allMatch(
            call -> call.matches("\"[^\"{]+\"(,\\s+\\w+)?\\)"),
            "a fixed text, and at most a failure");
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }

  /// But for the filter that passes on the messages of others.
  private static String sources() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file :
          files
              .filter(Files::isRegularFile)
              .filter(each -> !each.endsWith("OutsideFailures.java"))
              .toList()) {
        all.append(Files.readString(file));
      }
    }
    return all.toString();
  }
}
