package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.coxswain.server.base.config.LogRotation;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.sim.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class LogSetupIT {
  /// The rotation races with the deletion of old files, so the test is repeated.
  static IntStream attempts() {
    return IntStream.range(0, Seeds.EXHAUSTIVE ? 20 : 4);
  }

  @ParameterizedTest
  @MethodSource("attempts")
  void aRotatedLogKeepsItsNewestFiles(int attempt, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("store.log");
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    LogSetup.install(
        context,
        new NodeConfig.Logging(
            NodeConfig.Logging.Level.INFO,
            NodeConfig.Logging.Format.JSON,
            List.of(file.toString()),
            Optional.of(new LogRotation(100_000, 0, 2, false, false))));

    IntStream.range(0, 500)
        .forEach(line ->
            context.getLogger("io.coxswain.test").info("line {} {}", line, "x".repeat(1000)));
    context.stop();

    assertThat(file).content().contains("line 499 ").doesNotContain("line 300 ");
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).as("attempt %d", attempt).hasSize(3);
    }
  }

  @ParameterizedTest
  @EnumSource
  void textFromAClientIsEscapedAndBounded(NodeConfig.Logging.Format format, @TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("store.log");
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    LogSetup.install(
        context,
        new NodeConfig.Logging(
            NodeConfig.Logging.Level.INFO, format, List.of(file.toString()), Optional.empty()));
    String text = "ann\nforged\033\233" + "x".repeat(1 << 20);

    context
        .getLogger("io.coxswain.test")
        .atWarn()
        .addKeyValue("name", text)
        .setCause(new IOException(text))
        .log("a message");
    context.stop();

    assertThat(Files.readString(file))
        .contains("a message", "ann\\nforged", "IOException")
        .doesNotContain("\nforged", "\033", "\233")
        .hasSizeLessThan(40_000);
  }
}
