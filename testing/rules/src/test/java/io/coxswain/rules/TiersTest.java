package io.coxswain.rules;

import static io.coxswain.rules.CiTables.CHECKS;
import static io.coxswain.rules.CiTables.GROUPS;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Checkout;
import io.coxswain.rules.CiTables.Check;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every test class is in a tier that runs it, no test can skip itself, and a change to any source
/// directory selects a check. `docs/dev/testing.md` describes the tiers.
class TiersTest {
  private static final int SHARD_SECONDS_MAX = 750;

  private static final Pattern TEST_METHOD =
      Pattern.compile("(?m)^\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");
  private static final Pattern INHERITED =
      Pattern.compile("(?m)^(public )?(abstract class|interface) ");
  private static final Pattern END_TO_END =
      Pattern.compile("(?m)^(@EndToEnd\\b|@Tag\\(\"e2e\"\\))");
  private static final String END_TO_END_RUNNER = ".*(e2e-tests|testing/containers)/run ";
  private static final String STRESS_TEST = "store-node/server/src/test/java/.*Stress\\.java";
  private static final Pattern OWN_TAG =
      Pattern.compile("(?m)^import org.junit.jupiter.api.Tags?;");
  private static final Pattern SKIPS =
      Pattern.compile(
          "(?m)^import (static )?org\\.(junit\\.jupiter\\.api\\.(Assumptions|Disabled|condition)"
              + "|assertj\\.core\\.api\\.Assumptions|opentest4j\\.TestAbortedException)");
  private static final Pattern STARTS_PROCESSES =
      Pattern.compile(
          "(?m)^import io\\.coxswain\\.harness\\.(\\w+Process|ProcessCluster|RealEtcd);|new"
              + " ProcessBuilder\\(");

  private static final String IGNORED_BY_GIT =
      "e2e-tests/out/.*|.*/__pycache__/.*|.*/\\.[^/]*|.*\\.iml";

  /// The suite of a client library, which `testing/clients/run` builds by itself.
  private static final String OUTSIDE_THE_BUILD = "testing/clients/";

  private record Source(String path, String className, String text) {
    static Source of(Path file) {
      return new Source(
          SourceTree.name(file),
          String.valueOf(file.getFileName()).replace(".java", ""),
          String.join("\n", SourceTree.lines(file)));
    }

    boolean has(Pattern pattern) {
      return pattern.matcher(text).find();
    }
  }

  private static final List<Source> SOURCES =
      SourceTree.allSources().stream().map(Source::of).toList();

  /// All files but those in hidden directories.
  private static final List<String> FILES =
      Checkout.sourceFiles(SourceTree.root()).stream().map(SourceTree::name).toList();

  @Test
  void everyTestClassHasANameThatMavenRuns() {
    assertThat(testClasses().map(Source::path))
        .isNotEmpty()
        .allMatch(
            path ->
                path.matches(".*/src/test/java/.*(Test|IT)\\.java") || path.matches(STRESS_TEST),
            "is named *Test or *IT, or *Stress in the server");
  }

  @Test
  void theStressTestsAreInAShard() {
    assertThat(testClasses().map(Source::path)).anyMatch(path -> path.matches(STRESS_TEST));
    assertThat(CHECKS.stream().filter(Check::isInAShard).map(Check::command))
        .contains("testing/bin/stress-tests");
  }

  @Test
  void everyModuleWithTestsIsPartOfTheBuild() {
    List<String> modules = modulesUnder(SourceTree.root()).map(SourceTree::name).toList();
    assertThat(testClasses().map(test -> test.path().replaceFirst("/src/test/.*", "")).distinct())
        .isSubsetOf(modules);
  }

  @Test
  void everyEndToEndTestIsInExactlyOneCheck() {
    List<String> listed =
        CHECKS.stream()
            .map(Check::command)
            .filter(command -> command.matches(END_TO_END_RUNNER + ".*"))
            .map(command -> command.replaceFirst(END_TO_END_RUNNER, ""))
            .toList();
    assertThat(testClasses().filter(test -> test.has(END_TO_END)).map(Source::className))
        .as("the end-to-end tests, against the rows of .ci/checks")
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(listed);
  }

  @Test
  void checksHaveDistinctNamesAndAKnownTurn() {
    assertThat(CHECKS).extracting(Check::name).doesNotHaveDuplicates();
    assertThat(CHECKS)
        .allMatch(check -> check.when().matches("setup|every|core|nightly|[1-9]\\d*"));
  }

  @Test
  void shardsAreNumberedWithoutGapsAndFitTheirTime() {
    Map<Integer, List<Check>> shards =
        CHECKS.stream()
            .filter(Check::isInAShard)
            .collect(groupingBy(check -> Integer.valueOf(check.when())));
    assertThat(shards).containsOnlyKeys(IntStream.rangeClosed(1, shards.size()).boxed().toList());
    assertThat(shards.values())
        .allSatisfy(shard ->
            assertThat(shard.stream().mapToInt(Check::seconds).sum())
                .isLessThanOrEqualTo(SHARD_SECONDS_MAX));
  }

  @Test
  void everyIntegrationTestIsInOnePartOfMavenFull() {
    List<Check> parts = CHECKS.stream().filter(Check::isPartOfMavenFull).toList();
    List<String> tests =
        testClasses().map(Source::path).filter(path -> path.endsWith("IT.java")).toList();
    assertThat(tests)
        .allMatch(
            test -> parts.stream().filter(part -> part.includes(test)).count() == 1,
            "is in exactly one of the rows maven/full/* of .ci/checks");
    assertThat(parts)
        .isNotEmpty()
        .allMatch(part -> tests.stream().anyMatch(part::includes), "includes a test");
  }

  @Test
  void everySourceDirectorySelectsACheck() {
    List<Predicate<String>> patterns =
        Stream.concat(
                CHECKS.stream().flatMap(Check::patterns),
                GROUPS.getOrDefault("everything", List.of()).stream())
            .distinct()
            .map(CiTables::coveredBy)
            .toList();
    assertThat(
            FILES.stream()
                .filter(file -> file.contains("/") && !file.matches(IGNORED_BY_GIT))
                .filter(file -> patterns.stream().noneMatch(pattern -> pattern.test(file))))
        .as("files that select no check; add their directory to a group in .ci/paths")
        .isEmpty();
  }

  @Test
  void everyPathPatternMatchesAFile() {
    assertThat(
            GROUPS.values().stream()
                .flatMap(List::stream)
                .distinct()
                .filter(pattern -> !Files.exists(SourceTree.root().resolve(pattern)))
                .filter(pattern -> FILES.stream().noneMatch(CiTables.coveredBy(pattern))))
        .as("patterns in .ci/paths that match nothing; correct or remove them")
        .isEmpty();
  }

  @Test
  void theFirstTierStartsNoProcess() {
    assertThat(
            testClasses()
                .filter(test -> test.className().endsWith("Test") && !test.has(END_TO_END))
                .filter(test -> test.has(STARTS_PROCESSES) && !test.className().equals("TiersTest"))
                .map(Source::path))
        .as("tests that start a process, and must be named *IT")
        .isEmpty();
  }

  @Test
  void nothingSkipsOrHidesATestButTheExplicitFlag() {
    assertThat(SOURCES.stream().filter(source -> source.has(SKIPS)).map(Source::className))
        .as("classes that can skip a test; a missing prerequisite must fail")
        .containsExactlyInAnyOrder("Prerequisite", "PrerequisiteTest");
    assertThat(SOURCES.stream().filter(source -> source.has(OWN_TAG)).map(Source::className))
        .as("classes with a tag; the class name and .ci/checks decide when a test runs")
        .containsExactlyInAnyOrder(
            "ContainersTest", "EndToEnd", "RemediesAreAcceptedTest", "ServerSideApplyTest");
  }

  private static Stream<Source> testClasses() {
    return SOURCES.stream()
        .filter(source -> source.has(TEST_METHOD) && !source.has(INHERITED))
        .filter(source -> !source.path().startsWith(OUTSIDE_THE_BUILD));
  }

  private static Stream<Path> modulesUnder(Path directory) {
    return Pattern.compile("<module>(.*?)</module>")
        .matcher(String.join("\n", SourceTree.lines(directory.resolve("pom.xml"))))
        .results()
        .map(module -> directory.resolve(module.group(1)))
        .flatMap(module -> Stream.concat(Stream.of(module), modulesUnder(module)));
  }
}
