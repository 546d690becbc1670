package io.coxswain.cli.screen;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTest {
  private static final String RIGHT_TO_LEFT = Character.toString(0x202e);
  private static final String NAME = "ann\033\233" + RIGHT_TO_LEFT;

  @Test
  void messagesAndTablesArePrintableAndBounded() {
    StringWriter text = new StringWriter();
    Terminal terminal =
        new Terminal(new PrintWriter(text), new PrintWriter(text), null, Style.PLAIN);
    String name = NAME + "x".repeat(100_000);
    Table table = new Table(List.of("NAME"));

    terminal.printDone(name);
    terminal.printError(name);
    terminal.printProgress(name);
    table.add(Style.Tone.PLAIN, List.of(name));

    assertThat(text + table.render(Style.PLAIN))
        .contains("Done: ann", "error: ann")
        .doesNotContain("\033", "\233", RIGHT_TO_LEFT)
        .hasSizeLessThan(30_000);
  }

  @Test
  void jsonAndYamlEscapeControlCharacters() throws IOException {
    String json = Terminal.serialize(Terminal.Format.JSON, List.of(NAME));

    assertThat(json).doesNotContain("\033", "\233", RIGHT_TO_LEFT);
    assertThat(new JsonMapper().readTree(json).get(0).asText()).isEqualTo(NAME);
    assertThat(Terminal.serialize(Terminal.Format.YAML, List.of(NAME)))
        .doesNotContain("\033", "\233");
  }
}
