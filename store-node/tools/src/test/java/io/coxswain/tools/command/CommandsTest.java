package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.node.ToolSupport;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest {
  @ParameterizedTest
  @ValueSource(strings = {"backup", "backup list", "backup run", "import", "diagnose"})
  void everyCommandPrintsTheVersion(String command) {
    StringWriter out = new StringWriter();

    int exitCode =
        Commands.commandLine()
            .setOut(new PrintWriter(out))
            .execute((command + " -V").split(" ", -1));

    assertThat(exitCode).isZero();
    assertThat(out.toString()).isEqualTo(ToolSupport.version());
  }
}
