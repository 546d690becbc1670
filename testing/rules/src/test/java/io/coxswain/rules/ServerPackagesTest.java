package io.coxswain.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks the server's classes against the table of groups in its `package-info.java`, and against each group's table of packages.
class ServerPackagesTest {
  private static final String SERVER = "io.coxswain.server.";
  private static final JavaClasses CLASSES = MainClasses.in("io.coxswain.server..");
  private static final Path SOURCES =
      SourceTree.root().resolve("store-node/server/src/main/java/io/coxswain/server");
  private static final Pattern ROW = Pattern.compile("^/// \\| `([\\w.]+)` \\|");

  /// From top to bottom.
  private static final List<String> GROUPS = namesInTable(SOURCES);

  @Test
  void theTablesListEveryPackageAndNoOther() {
    List<String> listed = new ArrayList<>();
    for (String group : GROUPS) {
      namesInTable(SOURCES.resolve(group)).forEach(name -> listed.add(SERVER + group + "." + name));
    }
    // Only this group has classes of its own.
    listed.add(SERVER + "node");

    assertThat(
            CLASSES.stream()
                .filter(type -> !type.getSimpleName().equals("package-info"))
                .map(JavaClass::getPackageName)
                .distinct())
        .containsExactlyInAnyOrderElementsOf(listed);
  }

  @Test
  void aGroupUsesOnlyTheGroupsBelowIt() {
    List<String> patterns = GROUPS.stream().map(group -> SERVER + group + "..").toList();
    assertThat(patterns).hasSizeGreaterThan(1);
    for (int row = 1; row < patterns.size(); row++) {
      noClasses()
          .that()
          .resideInAPackage(patterns.get(row))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(patterns.subList(0, row).toArray(String[]::new))
          .allowEmptyShould(false)
          .check(CLASSES);
    }
  }

  @Test
  void noPackagesFormACycle() {
    slices()
        .matching(SERVER + "(**)")
        .should()
        .beFreeOfCycles()
        .allowEmptyShould(false)
        .check(CLASSES);
  }

  private static List<String> namesInTable(Path directory) {
    return SourceTree.lines(directory.resolve("package-info.java")).stream()
        .flatMap(line -> ROW.matcher(line).results())
        .map(row -> row.group(1))
        .toList();
  }
}
