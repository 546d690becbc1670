package io.coxswain.server.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Damages RocksDB's table files in place, as a disk would.
public final class DamagedTables {
  private static final long BYTES_MIN = 200_000;

  private DamagedTables() {}

  /// The table files that hold many values.
  public static List<Path> largeIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".sst") && file.toFile().length() > BYTES_MIN)
          .toList();
    }
  }

  /// Inverts a byte in the middle of each file. A second call repairs them.
  public static void flip(List<Path> tables) throws IOException {
    assertThat(tables).isNotEmpty();
    for (Path table : tables) {
      try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
        file.seek(file.length() / 2);
        int old = file.read();
        file.seek(file.length() / 2);
        file.write(~old);
      }
    }
  }
}
