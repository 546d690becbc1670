package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.archive.Scratch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup",
        "backup list",
        "backup run",
        "import",
        "diagnose",
        "export",
        "rebuild",
        "feature-level"
      })
  void everyCommandPrintsTheVersion(String command) {
    StringWriter out = new StringWriter();

    int exitCode =
        Commands.commandLine()
            .setOut(new PrintWriter(out))
            .execute((command + " -V").split(" ", -1));

    assertThat(exitCode).isZero();
    assertThat(out.toString()).isEqualTo(ToolSupport.version());
  }

  @Test
  void aFileOutsideTheStorageIsNotRead(@TempDir Path directory) throws IOException {
    Path storage = Files.createDirectory(directory.resolve("storage"));
    Path outside = Files.writeString(directory.resolve("storage.db"), "outside");
    Files.writeString(storage.resolve("etcd.db"), "inside");
    try (Scratch scratch = Scratch.in(directory)) {
      RecoveryOptions options = new RecoveryOptions();
      options.storage.storage = storage.toString();
      for (String file : List.of("../storage.db", "a/../../storage.db", outside.toString())) {
        options.file = file;
        assertThatThrownBy(() -> options.fetch(scratch, scratch.file("out"), new Progress()))
            .hasMessageContaining("is outside");
      }
      options.file = "etcd.db";
      var _ = options.fetch(scratch, scratch.file("out"), new Progress());
      assertThat(scratch.file("out")).hasContent("inside");
    }
  }
}
