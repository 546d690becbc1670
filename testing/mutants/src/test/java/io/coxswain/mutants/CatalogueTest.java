package io.coxswain.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The catalogue fits the sources of today, and what it promises can be hunted.
class CatalogueTest {
  private final HuntFiles paths = HuntFiles.found();

  /// [MutantsIT] also compiles them.
  @Test
  void everyMutantAppliesToItsSource() throws IOException {
    assertThat(paths.catalogue())
        .isNotEmpty()
        .allSatisfy(mutant -> {
          String source = Files.readString(paths.source(mutant));
          assertThat(mutant.applyTo(source)).isNotEqualTo(source);
        });
  }

  @Test
  void thePageShowsTheCatalogueAndItsResults() throws IOException {
    String page = TrackRecord.page(paths, Results.read(paths.results()));
    if (Boolean.getBoolean("coxswain.rewrite")) {
      Files.writeString(paths.trackRecord(), page);
    }
    assertThat(paths.trackRecord()).hasContent(page);
  }

  @Test
  void noMutantIsKnownToSurvive() throws IOException {
    Results results = Results.read(paths.results());
    assertThat(paths.catalogue())
        .allSatisfy(mutant ->
            assertThat(results.of(mutant))
                .as("the last hunt for %s", mutant.name())
                .hasValueSatisfying(outcome -> assertThat(outcome.found()).isTrue()));
  }

  @Test
  void whatPastBugsAreSaidToBeShownByIsThere() throws IOException {
    List<String> mutants = paths.catalogue().stream().map(Mutant::name).toList();
    List<String> classes = testClasses();
    for (Path record : records()) {
      for (PastBug bug : PastBug.read(record)) {
        assertThat(mutants).as(bug.report()).containsAll(bug.mutants());
        assertThat(classes).as(bug.report()).containsAll(bug.tests());
        assertThat(bug.mutants().size() + bug.tests().size()).as(bug.report()).isPositive();
      }
    }
  }

  private List<Path> records() {
    return List.of(paths.etcdRecord(), paths.othersRecord(), paths.operatorsRecord());
  }

  private List<String> testClasses() {
    return Stream.of("store-node", "testing", "operator")
        .flatMap(directory -> Checkout.sourceFiles(paths.root().resolve(directory)).stream())
        .filter(file -> file.toString().contains("src/test/java/"))
        .map(file -> String.valueOf(file.getFileName()))
        .filter(name -> name.endsWith(".java"))
        .map(name -> name.replace(".java", ""))
        .toList();
  }
}
