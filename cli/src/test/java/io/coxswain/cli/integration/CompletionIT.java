package io.coxswain.cli.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Checkout;
import io.coxswain.harness.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shell completion with the packaged launchers.
class CompletionIT {
  private static final Path BIN = Checkout.root().resolve("cli/target/coxswain/bin");

  /// Loads the script in `$1`, and calls its function as Bash does when Tab is pressed after the other arguments.
  private static final String PRESS_TAB =
      """
      source "$1"
      COMP_WORDS=("${@:2}") COMP_CWORD=$(($# - 2)) COMP_LINE="${*:2}"
      "$(complete -p coxswain | sed 's/.*-F \\([^ ]*\\).*/\\1/')" 2>/dev/null
      printf '%s\\n' "${COMPREPLY[@]}"
      """;

  @Test
  void bashCompletesCommandsAndFlags(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path script = directory.resolve("completion.bash");
    Files.writeString(script, run(BIN.resolve("coxswain").toString(), "completion"));

    assertThat(lines("bash", "-c", PRESS_TAB, "bash", script.toString(), "coxswain", "rest"))
        .containsExactlyInAnyOrder("restart", "restore");
    assertThat(
            lines("bash", "-c", PRESS_TAB, "bash", script.toString(), "coxswain", "top", "--sec"))
        .containsExactly("--seconds");
  }

  @Test
  void kubectlCompletesFlags() throws IOException, InterruptedException {
    assertThat(lines(BIN.resolve("kubectl_complete-coxswain").toString(), "top", "--sec"))
        .containsExactly("--seconds");
  }

  private static List<String> lines(String... command) throws IOException, InterruptedException {
    return run(command).lines().toList();
  }

  /// Without a cache directory, the launcher does not build its class archive in the background.
  private static String run(String... command) throws IOException, InterruptedException {
    return Programs.run(
        Stream.concat(Stream.of("env", "XDG_CACHE_HOME=/dev/null"), Stream.of(command))
            .toArray(String[]::new));
  }
}
