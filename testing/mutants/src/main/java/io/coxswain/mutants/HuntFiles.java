package io.coxswain.mutants;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The files that the mutation tests read and write, in the checkout that `coxswain.root` names.
record HuntFiles(Path root) {
  private static final List<String> TEST_CLASSES =
      List.of(
          "store-node/raft/target/test-classes",
          "store-node/server/target/test-classes",
          "store-node/tools/target/test-classes",
          "testing/history/target/test-classes",
          "operator/target/test-classes");
  private static final String MUTANT = ".mutant";

  static HuntFiles found() {
    String root = System.getProperty("coxswain.root");
    if (root == null) {
      throw new IllegalStateException(
          "coxswain.root is not set; run testing/mutants/hunt or ./mvnw");
    }
    return new HuntFiles(Path.of(root));
  }

  /// All mutants, by name.
  List<Mutant> catalogue() throws IOException {
    try (Stream<Path> files = Files.list(catalogueDirectory())) {
      return files
          .filter(file -> file.toString().endsWith(MUTANT))
          .sorted()
          .map(HuntFiles::read)
          .toList();
    }
  }

  private static Mutant read(Path file) {
    String name = String.valueOf(file.getFileName()).replace(MUTANT, "");
    try {
      return Mutant.parse(name, Files.readString(file));
    } catch (IOException unreadable) {
      throw new IllegalStateException(file + " can't be read", unreadable);
    }
  }

  private Path catalogueDirectory() {
    return root.resolve("testing/mutants/catalogue");
  }

  /// Each hunted mutant's last result.
  Path results() {
    return root.resolve("testing/mutants/results.tsv");
  }

  /// The last result of each simulation that was run without a mutant.
  Path unmutated() {
    return root.resolve("testing/mutants/unmutated.tsv");
  }

  /// What became of etcd's known bugs here.
  Path etcdRecord() {
    return root.resolve("testing/mutants/etcd.tsv");
  }

  /// What became of known bugs of other stores, and of older ones of etcd.
  Path othersRecord() {
    return root.resolve("testing/mutants/others.tsv");
  }

  /// What became of known bugs of other operators.
  Path operatorsRecord() {
    return root.resolve("testing/mutants/operators.tsv");
  }

  /// The end of the page: mistakes that are none.
  Path harmless() {
    return root.resolve("testing/mutants/harmless.md");
  }

  Path trackRecord() {
    return root.resolve("docs/dev/mutation-tests.md");
  }

  Path source(Mutant mutant) {
    return root.resolve(mutant.source());
  }

  /// For the mutated classes and the log of a hunt.
  Path workshop(String name) {
    return root.resolve("testing/mutants/target/hunts").resolve(name);
  }

  /// Everything the simulations need, unmutated.
  String classPath() {
    StringBuilder path = new StringBuilder();
    for (String tests : TEST_CLASSES) {
      path.append(root.resolve(tests)).append(File.pathSeparator);
    }
    return path + System.getProperty("java.class.path");
  }
}
