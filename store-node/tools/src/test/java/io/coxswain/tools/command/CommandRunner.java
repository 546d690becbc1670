package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.coxswain.harness.StoreProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Runs `coxswain-store` commands to their end, each with a log of its own.
final class CommandRunner {
  private final Path logs;

  record Run(int exitCode, String output) {
    void failsWith(String words) {
      assertThat(output).contains(words);
      assertThat(exitCode).isEqualTo(1);
    }

    void succeedsWith(String words) {
      assertThat(output).contains(words);
      assertThat(exitCode).isZero();
    }
  }

  CommandRunner(Path logs) {
    this.logs = logs;
  }

  Run run(List<String> arguments) throws Exception {
    Path log = Files.createTempFile(logs, arguments.getFirst(), ".log");
    try (StoreProcess command = new StoreProcess(arguments.getFirst(), log, arguments)) {
      command.start();
      return new Run(command.awaitExit(), command.log());
    }
  }

  /// A checksum of every file, to show that a command has changed none.
  static Map<Path, String> contents(Path directory) throws IOException {
    Map<Path, String> hashes = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        hashes.put(
            file,
            com.google.common.io.Files.asByteSource(file.toFile())
                .hash(Hashing.crc32c())
                .toString());
      }
    }
    return hashes;
  }
}
