package io.coxswain.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.server.node.ToolSupport;
import org.junit.jupiter.api.Test;

/// The tools depend on the server, and a member runs without the tools and their libraries. This test checks the classes; the
/// enforcer rule in `store-node/server/pom.xml` checks the jars, including transitive ones.
class ToolsBoundaryTest {
  private static final String TOOLS = "io.coxswain.tools..";

  /// Our packages on a member's class path, and the tools.
  private static final JavaClasses STORE =
      MainClasses.in(
          "io.coxswain.server..",
          "io.coxswain.raft..",
          "io.coxswain.tempo..",
          "io.coxswain.diagnosis..",
          "io.coxswain.certificates..",
          TOOLS);

  @Test
  void aMemberUsesNeitherTheToolsNorTheirLibraries() {
    noClasses()
        .that()
        .resideOutsideOfPackage(TOOLS)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(TOOLS, "software.amazon..", "com.google.crypto.tink..", "picocli..")
        .because("the launchers put lib/tools on the class path of tool commands only")
        .check(STORE);
  }

  @Test
  void theToolsUseTheServerThroughOneInterface() {
    noClasses()
        .that()
        .resideInAPackage(TOOLS)
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.coxswain.server..")
                .and(not(belongToAnyOf(ToolSupport.class, Replica.class, KeyRange.class))))
        .because("the rest of the server is free to change")
        .check(STORE);
  }
}
