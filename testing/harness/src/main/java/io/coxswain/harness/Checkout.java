package io.coxswain.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Paths in the checkout that the system property `coxswain.root` names.
public final class Checkout {
  private static final Set<String> BUILD_OUTPUT = Set.of("target", "node_modules");

  private Checkout() {}

  public static Path root() {
    return Path.of(System.getProperty("coxswain.root", ".")).toAbsolutePath().normalize();
  }

  /// The packaged launcher. It uses the AOT cache if the package has one.
  ///
  /// @throws HarnessFailure if the store has not been packaged
  public static Path launcher() {
    Path launcher = root().resolve("store-node/server/target/coxswain-store/bin/coxswain-store");
    if (!Files.isExecutable(launcher)) {
      throw new HarnessFailure(
          launcher + " does not exist. Build it with ./mvnw package -DskipTests.");
    }
    return launcher;
  }

  /// The files below a directory, in order of their names. It enters neither hidden directories nor build output, whose files come and
  /// go while other modules are built.
  public static List<Path> sourceFiles(Path directory) {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      for (Path child : children.sorted().toList()) {
        String name = child.getFileName().toString();
        if (Files.isRegularFile(child)) {
          files.add(child);
        } else if (Files.isDirectory(child)
            && !name.startsWith(".")
            && !BUILD_OUTPUT.contains(name)) {
          files.addAll(sourceFiles(child));
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(directory + " cannot be listed.", failure);
    }
    return files;
  }
}
