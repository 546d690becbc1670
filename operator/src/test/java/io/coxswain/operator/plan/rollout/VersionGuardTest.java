package io.coxswain.operator.plan.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.ImageSpecBuilder;
import io.coxswain.crd.v1alpha1.UpdateSpec;
import io.coxswain.crd.v1alpha1.UpdateSpecBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which upgrades and rollbacks the operator starts.
class VersionGuardTest {
  private static final String ACCEPTED = "updating all members to";

  /// A cluster that was bootstrapped on 0.2 and is still at feature level 1.
  private static UpgradeScenario upgradedTo(String... versions) {
    UpgradeScenario scenario = new UpgradeScenario("0.2.0");
    List.of(versions).forEach(scenario::rollOut);
    return scenario;
  }

  private static String responseTo(UpgradeScenario scenario, String version) {
    scenario.cluster.version = version;
    return scenario.world.decide().text();
  }

  /// A cluster that is bootstrapped on 0.3 has feature level 2, on 0.4 level 3, and on a later release level 4.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0.1.0      | 0.2.0          | updating
          0.1.0-rc.1 | 0.3.0-SNAPSHOT | updating
          0.2.0      | 0.3.0          | updating
          0.3.1      | 0.3.0          | updating
          0.3.0      | 1.0.0          | updating
          0.4.0      | 0.3.0          | feature level 3; set spec.version back to 0.4.0
          1.0.0      | 0.5.0          | updating
          0.1.0      | 0.4.0          | updating
          0.2.0      | 0.4.0          | updating
          0.3.0      | 0.4.0          | updating
          0.3.0      | 0.5.0          | updating
          0.5.0      | 0.4.0          | feature level 4; set spec.version back to 0.5.0
          0.5.0      | 0.3.0          | feature level 4; set spec.version back to 0.5.0
          0.2.0      | 0.6.0          | starting with 0.5
          0.4.0      | 0.2.0          | feature level 3; set spec.version back to 0.4.0
          0.3.0      | 1.1.0          | starting with 0.5
          0.3.0      | 2.0.0          | cannot upgrade
          0.2.0      | 0.1.0          | may not be able to read the data
          0.8.0      | 0.6.0          | roll back one minor version at a time
          0.3.0      | 0.2.0          | feature level 2; set spec.version back to 0.3.0
          """)
  void versionsAreChecked(String from, String to, String response) {
    assertThat(responseTo(new UpgradeScenario(from), to)).contains(response);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0.3.0 | 0.2.0       | set spec.image.tag back to 0.3.0
          0.3.0 | v0.2        | set spec.image.tag back to 0.3.0
          0.3.0 | 0.6.0-arm64 | cannot upgrade
          0.2.0 | 0.3.1       | updating
          0.3.0 | nightly     | updating
          0.3.0 | 2026.12.01  | updating
          0.2.0 | nightly     | set spec.version back to 0.3.0
          """)
  void aTagThatIsAVersionCountsInsteadOfTheSpecsVersion(
      String version, String tag, String response) {
    UpgradeScenario scenario = new UpgradeScenario("0.3.0");
    scenario.cluster.image = ImageSpecBuilder.builder().tag(tag).build();
    assertThat(responseTo(scenario, version)).contains(response);
  }

  /// Fails when a new minor version is started and `Release` is not adapted.
  @Test
  void everyReleaseUpgradesDirectlyToThisVersion() throws IOException {
    List<String> released =
        Files.readAllLines(Path.of(System.getProperty("coxswain.root"), "RELEASES")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(line -> line.split("\\s+", -1)[1])
            .toList();
    String version = System.getProperty("coxswain.version");

    assertThat(released)
        .isNotEmpty()
        .allSatisfy(from ->
            assertThat(responseTo(new UpgradeScenario(from), version))
                .as("from %s to %s", from, version)
                .contains(ACCEPTED));
  }

  @ParameterizedTest
  @CsvSource({"0.3.0, updating", "0.2.0, updating", "0.1.0, may not be able to read the data"})
  void anUpgradeThatSkippedAReleaseIsRolledBackAtLevelOne(String to, String response) {
    assertThat(responseTo(upgradedTo("0.5.0"), to)).contains(response);
  }

  @Test
  void aCompleteUpgradeIsRolledBackUntilTheLevelIsRaised() {
    UpgradeScenario scenario = upgradedTo("0.3.0", "0.2.0");
    assertThat(scenario.cluster.pods.values()).allMatch(pod -> pod.image().endsWith(":0.2.0"));
    scenario.rollOut("0.3.0");
    assertThat(responseTo(scenario, "0.1.0")).contains("may not be able to read the data");
    scenario.cluster.version = "0.3.0";
    scenario.after(Duration.ofHours(24));

    scenario.cluster.version = "0.2.0";
    scenario.run(30);

    assertThat(scenario.condition("SpecAccepted").reason()).isEqualTo("VersionRefused");
    assertThat(scenario.cluster.setImage).endsWith(":0.3.0");
    assertThat(scenario.world.acts.crimes()).isEmpty();
  }

  @Test
  void membersThatAllCrashAreRolledBackAlsoAfterTheSoakTime() {
    UpgradeScenario scenario = upgradedTo("0.3.0");
    scenario.cluster.crashing.addAll(scenario.cluster.names.pods(3));
    scenario.after(Duration.ofDays(2));
    assertThat(responseTo(scenario, "0.2.0")).contains(ACCEPTED);
  }

  @Test
  void aRaiseThatTheOperatorNeverSawCompleteRulesOutTheRollback() {
    UpgradeScenario scenario = upgradedTo("0.3.0");
    scenario.cluster.levels.soak = "0s";
    for (int second = 0; second < 20 && scenario.cluster.levels.level == 1; second++) {
      scenario.run(1);
    }
    scenario.cluster.crashing.addAll(scenario.cluster.names.pods(3));
    scenario.run(5);

    assertThat(scenario.level().current()).isEqualTo(1);
    assertThat(responseTo(scenario, "0.2.0")).contains("the feature level is unknown");
  }

  @Test
  void aRollbackStopsIfTheLevelIsRaisedByHand() {
    UpgradeScenario scenario = upgradedTo("0.3.0");
    scenario.cluster.version = "0.2.0";
    scenario.run(1);
    scenario.cluster.levels.level = 2;
    scenario.run(60);

    assertThat(scenario.condition("SpecAccepted").reason()).isEqualTo("VersionRefused");
    assertThat(scenario.cluster.pods.values()).allMatch(pod -> pod.image().endsWith(":0.3.0"));
  }

  @Test
  void aLevelThatThisOperatorDoesNotKnowRulesOutTheRollback() {
    UpgradeScenario scenario = new UpgradeScenario("0.7.0");
    assertThat(scenario.cluster.levels.level).isEqualTo(5);
    assertThat(responseTo(scenario, "0.6.0")).contains("may not be able to read the data");
  }

  @Test
  void noMemberSkipsAReleaseAfterAnUnfinishedRollback() {
    UpgradeScenario scenario = upgradedTo("0.5.0");
    scenario.cluster.update = UpdateSpecBuilder.builder().type(UpdateSpec.Type.ON_DELETE).build();
    scenario.cluster.version = "0.2.0";
    scenario.run(3);
    scenario.cluster.deletePod("config-2");
    scenario.run(3);
    assertThat(responseTo(scenario, "0.6.0")).contains("cannot upgrade from 0.2 to 0.6.0");
  }

  @ParameterizedTest
  @CsvSource({"0.3.0, 0.4.0, 2", "0.4.0, 0.5.0, 3"})
  void anUpgradeIsRolledBackUntilTheNextLevel(String from, String to, int level) {
    UpgradeScenario scenario = new UpgradeScenario(from);
    List.of(to, from).forEach(scenario::rollOut);
    assertThat(scenario.cluster.pods.values()).allMatch(pod -> pod.image().endsWith(":" + from));

    scenario.rollOut(to);
    assertThat(scenario.cluster.levels.level).isEqualTo(level);
    scenario.after(Duration.ofHours(24));

    assertThat(responseTo(scenario, from))
        .contains("feature level %d; set spec.version back".formatted(level + 1));
    assertThat(scenario.world.acts.crimes()).isEmpty();
  }

  /// The remedy of `FormatTooNew`.
  @Test
  void aMemberThatWasRolledBackDuringARaiseReturnsWithTheNewerVersion() {
    UpgradeScenario scenario = new UpgradeScenario("0.3.0");
    scenario.rollOut("0.4.0");
    scenario.cluster.version = "0.3.0";
    scenario.run(2);
    scenario.cluster.deletePod("config-2");
    scenario.cluster.levels.level = 3;
    scenario.run(60);
    assertThat(scenario.condition("Degraded").reason()).isEqualTo("FormatTooNew");
    var volumes = Map.copyOf(scenario.cluster.volumes);

    scenario.rollOut("0.4.0");

    assertThat(scenario.condition("Ready").status()).isEqualTo("True");
    assertThat(scenario.cluster.volumes).isEqualTo(volumes);
  }
}
