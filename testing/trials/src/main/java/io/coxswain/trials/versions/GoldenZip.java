package io.coxswain.trials.versions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.coxswain.harness.Checkout;
import io.coxswain.trials.TrialFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Packs a directory for `testing/golden`.
public final class GoldenZip {
  /// RocksDB's text log names paths, and the reserve is megabytes of random bytes. A member recreates both.
  private static final Pattern OMITTED = Pattern.compile(".*/LOG(\\.old\\.\\d+)?|member/reserve");

  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private GoldenZip() {}

  /// @throws TrialFailed if a file contains the path of the checkout or of the user's home
  public static void pack(Path directory, Path zip) throws IOException {
    try (Stream<Path> paths = Files.walk(directory);
        ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      out.setLevel(Deflater.BEST_COMPRESSION);
      for (Path path : paths.skip(1).sorted().toList()) {
        String name = directory.relativize(path).toString();
        if (Files.isDirectory(path)) {
          add(out, name + "/", new byte[0]);
        } else if (!OMITTED.matcher(name).matches()) {
          add(out, name, withoutLocalPaths(path));
        }
      }
    }
  }

  private static byte[] withoutLocalPaths(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    String text = new String(content, ISO_8859_1);
    for (String path : List.of(Checkout.root().toString(), System.getProperty("user.home"))) {
      if (text.contains(path + "/")) {
        throw new TrialFailed(
            "%s contains the local path %s. Omit the file in GoldenZip.".formatted(file, path));
      }
    }
    return content;
  }

  private static void add(ZipOutputStream out, String name, byte[] content) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(ENTRY_TIME);
    out.putNextEntry(entry);
    out.write(content);
  }
}
