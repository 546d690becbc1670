package io.coxswain.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.cli.screen.Style;
import io.coxswain.cli.screen.Terminal;
import io.coxswain.harness.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// The command line without a cluster. The integration tests in this package use real members.
class CoxswainTest {
  /// A reserved port on which nothing listens.
  private static final String CLOSED = "127.0.0.1:" + FreePorts.one();

  private final StringWriter printed = new StringWriter();

  private Terminal terminal(@Nullable String typed) {
    PrintWriter both = new PrintWriter(printed, true);
    return new Terminal(
        both,
        both,
        typed == null ? null : new BufferedReader(new StringReader(typed)),
        Style.PLAIN);
  }

  private CommandLine program() {
    return Coxswain.commandLine("coxswain", terminal(null), Map.of());
  }

  /// The operator's RemedyTest keeps that file complete.
  @Test
  void everyPluginCommandThatAMessageNamesIsUnderstood() throws IOException {
    Path examples =
        Path.of(
            System.getProperty("coxswain.root"), "operator/src/test/resources/remedy-commands.txt");

    assertThat(Files.readAllLines(examples))
        .filteredOn(line -> line.startsWith(Coxswain.PLUGIN + " "))
        .isNotEmpty()
        .allSatisfy(line -> {
          String[] words = line.substring(Coxswain.PLUGIN.length() + 1).split(" ", -1);
          assertThat(program().parseArgs(words).subcommand().commandSpec().name())
              .isEqualTo(words[0]);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stats                                            | Did you mean: coxswain status
          status config --endpoints $CLOSED                | not both
          status 127.0.0.1:2379 --kubeconfig no-such-file  | cannot read no-such-file
          status --endpoints ftp://host                    | 10.0.0.1:2379
          status --endpoints $CLOSED                       | has the client port
          status --endpoints $CLOSED --cert pom.xml        | --cert and --key must be used together
          status --endpoints $CLOSED --cacert no.crt       | cannot read no.crt
          status --endpoints $CLOSED --cacert pom.xml      | ca.crt
          status -o xml                                    | JSON
          timing --endpoints $CLOSED                       | has the client port
          top --endpoints $CLOSED --seconds 600            | from 1 to 60
          limits --endpoints $CLOSED                       | has the client port
          limits --endpoints $CLOSED --max-keys 1          | --set TENANT
          limits --endpoints $CLOSED --set a               | needs a setting
          limits --endpoints $CLOSED --set a --remove a    | not both
          limits --endpoints $CLOSED --set a --weight 0    | from 1 to 1000
          limits --endpoints $CLOSED --set a --max-keys -1 | 0 for no limit
          limits --endpoints $CLOSED --set a --max-bytes 200m | such as 200Mi
          limits --endpoints $CLOSED --set a --max-bytes 2GB | such as 200Mi
          get greeting                                     | name and then KEY
          get config greeting --endpoints $CLOSED          | specify only KEY
          get k --endpoints $CLOSED                        | Connection refused
          get k --endpoints $CLOSED --raw --prefix         | one value
          watch k --endpoints $CLOSED --revision -1        | negative
          watch k --endpoints $CLOSED                      | Connection refused
          put k --endpoints $CLOSED                        | the value is missing
          put k \ufffd --endpoints $CLOSED                 | Pass it on stdin
          replace config                                   | MEMBER
          replace config config-1 --endpoints $CLOSED      | etcdctl member remove
          backup --endpoints $CLOSED                       | --to FILE
          backup --endpoints $CLOSED --to pom.xml          | already exists
          plan --file no.yaml                              | file not found: no.yaml
          """)
  void aMistakeHasItsAnswerInTheMessage(String line, String answer) {
    assertThat(program().execute(line.replace("$CLOSED", CLOSED).split(" ", -1))).isEqualTo(1);
    assertThat(printed.toString())
        .startsWith("error: ")
        .contains(answer)
        .doesNotContain("Exception", "\tat ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          diagnose --metrics http://root:hush@$CLOSED/metrics
          diagnose --metrics http://root:hush@hush@$CLOSED
          diagnose --metrics http://root:hush/hush@$CLOSED
          diagnose --metrics root:hush@$CLOSED
          diagnose --logs http://root:hush@$CLOSED
          diagnose http://root:hush@$CLOSED --seconds 1
          diagnose --endpoints http://root:hush@$CLOSED --seconds 1
          status --endpoints $CLOSED,root:hush@$CLOSED
          status --endpoints http://root:hush,hush@$CLOSED
          status --endpoints ftp://root:hush@$CLOSED
          status --endpoint=http://root:hush@$CLOSED
          """)
  void noErrorHasThePasswordOfAUrl(String line) {
    assertThat(program().execute(line.replace("$CLOSED", CLOSED).split(" ", -1))).isEqualTo(1);
    assertThat(printed.toString()).startsWith("error: ").doesNotContain("hush");
  }

  @ParameterizedTest
  @CsvSource({"status --endpoints $A --endpoints $B", "--endpoints $A status --endpoints $B"})
  void endpointsCanBeRepeated(String line) {
    String other = "127.0.0.1:" + FreePorts.one();

    program().execute(line.replace("$A", CLOSED).replace("$B", other).split(" ", -1));

    assertThat(printed.toString()).contains("no member responds", CLOSED, other);
  }

  @Test
  void anActThatLosesSomethingNeedsTheWordOrTheFlag() throws IOException {
    Consent consent = new Consent();
    assertThatThrownBy(() -> consent.require(terminal(null), "a volume goes", "config-1"))
        .hasMessageContaining("--yes");
    assertThatThrownBy(() -> consent.require(terminal("yes\n"), "a volume goes", "config-1"))
        .hasMessage("cancelled: nothing was changed.");
    assertThatThrownBy(() -> consent.require(terminal(""), "a volume goes", "config-1"))
        .hasMessage("cancelled: nothing was changed.");
    consent.require(terminal("config-1\n"), "a volume goes", "config-1");
    consent.yes = true;
    consent.require(terminal(null), "it is named all the same", "config-1");
    assertThat(printed.toString()).contains("it is named all the same");
  }

  @Test
  void kubectlIsToldHowAWordGoesOn() {
    program().execute("__complete", "--", "rest");
    assertThat(printed.toString().lines()).containsExactlyInAnyOrder("restart", "restore");
  }

  @Test
  void thePageHasEveryCommandAndFlag() throws IOException {
    String page = Files.readString(Path.of("../docs/cli.md"));
    program().getSubcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(command -> !command.usageMessage().hidden())
        .forEach(command -> {
          assertThat(page).contains("`" + command.name());
          command.options().forEach(flag -> assertThat(page).contains(flag.longestName()));
        });
  }
}
