package io.coxswain.cli.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.coxswain.cli.command.Coxswain;
import io.coxswain.cli.screen.ByteStreams;
import io.coxswain.cli.screen.Style;
import io.coxswain.cli.screen.Terminal;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/// Runs the command line in this JVM and captures its output. Lines are not wrapped.
///
/// @param flags added to every command
/// @param typed the answer to a confirmation prompt, or null if there is no terminal
record Cli(
    String program, List<String> flags, Map<String, String> environment, @Nullable String typed) {
  static final Style UNWRAPPED = new Style(false, true, 10_000);

  record Result(int exitCode, String out, String err) {
    /// The standard output of a command that must have succeeded.
    String ok() {
      assertThat(exitCode).as("exit code after%n%s%s", out, err).isZero();
      return out;
    }

    /// The standard error of a command that must have failed with a plain message.
    String error() {
      assertThat(exitCode).as("exit code after%n%s%s", out, err).isEqualTo(1);
      assertThat(err).contains("error: ").doesNotContain("Exception", "\tat ");
      return err;
    }

    JsonNode json() throws IOException {
      return new ObjectMapper().readTree(ok());
    }
  }

  static Cli at(String endpoints) {
    return new Cli("coxswain", List.of("--endpoints=" + endpoints), Map.of(), null);
  }

  static Cli plugin(Path kubeconfig) {
    return new Cli("kubectl coxswain", List.of("--kubeconfig=" + kubeconfig), Map.of(), null);
  }

  Cli typing(String answer) {
    return new Cli(program, flags, environment, answer + "\n");
  }

  Result run(String... arguments) {
    return runWithInput(new byte[0], arguments);
  }

  Result runWithInput(byte[] stdin, String... arguments) {
    ByteArrayOutputStream outBytes = new ByteArrayOutputStream();
    ByteStreams bytes = new ByteStreams(new ByteArrayInputStream(stdin), outBytes, typed != null);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = run(new PrintWriter(out, true), new PrintWriter(err, true), bytes, arguments);
    return new Result(exitCode, out + outBytes.toString(UTF_8), err.toString());
  }

  int run(PrintWriter out, PrintWriter err, String... arguments) {
    return run(out, err, ByteStreams.none(), arguments);
  }

  int run(PrintWriter out, PrintWriter err, ByteStreams bytes, String... arguments) {
    BufferedReader keyboard = typed == null ? null : new BufferedReader(new StringReader(typed));
    return Coxswain.commandLine(
            program, new Terminal(out, err, keyboard, UNWRAPPED, bytes), environment)
        .execute(Stream.concat(flags.stream(), Stream.of(arguments)).toArray(String[]::new));
  }

  /// The text of each file in a support archive, by name.
  static Map<String, String> unzip(Path archive) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
      }
    }
    return files;
  }
}
