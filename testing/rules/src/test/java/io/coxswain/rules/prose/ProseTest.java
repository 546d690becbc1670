package io.coxswain.rules.prose;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the checkout's prose, and checks the check against planted text.
class ProseTest {
  private static final Path ROOT =
      Path.of(requireNonNull(System.getProperty("coxswain.root"), "run the tests through ./mvnw"));
  private static final Path LISTS = ROOT.resolve("testing/rules/prose");

  @TempDir Path checkout;
  @TempDir Path lists;

  @Test
  void documentationAndMessagesUseStandardTerms() throws IOException {
    assertThat(new ProseCheck(LISTS).problems(ROOT))
        .as("reword these, or allow an ordinary use in testing/rules/prose/exceptions.txt")
        .isEmpty();
  }

  @Test
  void findsAPlantedTermInEveryKindOfFile() throws IOException {
    write("cli/src/main/java/A.java", "char c = '\"';\nString s = \"It starts anew.\";");
    write("cli/src/main/java/B.java", "String s = \"\"\"\n  It \"starts\"\n  anew.\"\"\";");
    write("cli/src/main/java/package-info.java", "/// It starts anew.");
    write("crds/a.yaml", "description: It starts anew.");
    write("deploy/local/up", "echo \"It starts anew.\"");
    write("docs/a.md", "# Title\n\nAnew it starts.");
    write("helm/coxswain/monitoring/alerts.yaml", "summary: It starts anew.");

    assertThat(problems(""))
        .map(problem -> problem.substring(0, problem.indexOf(": ")))
        .containsExactly(
            "cli/src/main/java/A.java:2",
            "cli/src/main/java/B.java:3",
            "cli/src/main/java/package-info.java:1",
            "crds/a.yaml:1",
            "deploy/local/up:1",
            "docs/a.md:3",
            "helm/coxswain/monitoring/alerts.yaml:1");
  }

  @Test
  void findsAPhraseThatSpansLinesOrLiterals() throws IOException {
    write("cli/src/main/java/A.java", "String s = \"Read its last\"\n    + \" words.\";");
    write("cli/src/main/java/package-info.java", "/// Read its last\n/// words.");
    write("cli/src/main/java/B.java", "  // Read its last\n  // words.\n  int a;");

    assertThat(problems(""))
        .hasSize(3)
        .allMatch(problem -> problem.endsWith(":1: \"last words\": write \"termination message\""));
  }

  @Test
  void rejectsHistoryInDocumentationButNotInMessages() throws IOException {
    write("cli/src/main/java/A.java", "String s = \"The member is no longer the leader.\";");
    write("docs/a.md", "The member no longer crashes.");

    assertThat(problems("")).singleElement().asString().startsWith("docs/a.md:1: \"no longer\"");
  }

  @Test
  void ignoresNamesAndOrdinaryUses() throws IOException {
    write(
        "cli/src/main/java/A.java", "/// @param founder see [#unfit()]\nlog(\"unfit\", founder);");
    write("cli/src/main/java/package-info.java", "/// Start reading at [Authority].");
    write("crds/a.yaml", "unfit: true\nauthorityTrustDelay: 7d");
    write("deploy/local/up", "# It starts anew.\nstory=1; echo \"$story\"");
    write(
        "docs/a.md",
        """
        See `unfit`, member/births, coxswain_unfit, testing/trials and [a page](births.md).
        The leader of a Kubernetes cluster found a certificate authority in its history.
        """);

    assertThat(problems("")).isEmpty();
  }

  @Test
  void anExceptionAllowsOnlyItsTextInItsFile() throws IOException {
    write("docs/a.md", "A free trial.\nAnother trial.");
    write("docs/b.md", "A free trial.");

    assertThat(problems("docs/a.md => free trial"))
        .map(problem -> problem.substring(0, problem.indexOf(": ")))
        .containsExactly("docs/a.md:2", "docs/b.md:1");
  }

  @Test
  void anExceptionThatMatchesNothingIsAProblem() throws IOException {
    write("docs/a.md", "Plain text.");

    assertThat(problems("docs/a.md => free trial"))
        .singleElement()
        .asString()
        .contains("free trial", "matches nothing");
  }

  private void write(String path, String content) throws IOException {
    Path file = checkout.resolve(path);
    Files.createDirectories(requireNonNull(file.getParent()));
    Files.writeString(file, content);
  }

  /// Checks the planted files with the project's word lists and the given exceptions.
  private List<String> problems(String exceptions) throws IOException {
    for (String list : List.of("terms.txt", "history.txt")) {
      Files.copy(LISTS.resolve(list), lists.resolve(list));
    }
    Files.writeString(lists.resolve("exceptions.txt"), exceptions);
    return new ProseCheck(lists).problems(checkout);
  }
}
