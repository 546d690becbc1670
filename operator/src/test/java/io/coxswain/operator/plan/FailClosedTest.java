package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.Switch;
import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelUsers;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.ObjectView;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A new cluster serves nobody without authentication, and any other cluster says so while it is open.
class FailClosedTest {

  private static final ObjectView.Key SERVICE = new ObjectView.Key("Service", "config-client");
  private static final AuthSpec LATE_SECRET =
      Serialization.unmarshal(
          "users: [{name: shop}, {name: billing, passwordSecretRef: {name: late}}]",
          AuthSpec.class);

  private final ModelCluster cluster = ModelCluster.applied(3);
  private final ModelWorld world = new ModelWorld(cluster);
  private final List<String> events = new ArrayList<>();

  FailClosedTest() {
    cluster.tls = TlsSpec.STANDARD;
    recordEvents();
  }

  private void recordEvents() {
    cluster.operator.eventSink =
        event -> events.add(event.getType() + " " + event.getReason() + ": " + event.getMessage());
  }

  private List<String> events(String reason) {
    return events.stream().filter(event -> event.contains(" " + reason + ": ")).toList();
  }

  private boolean isEnabled() {
    return cluster.users.state().summary().enabled();
  }

  private void runWithoutOpening(int seconds) {
    for (int second = 0; second < seconds; second++) {
      world.run(1);
      if (!isEnabled() || !cluster.objects.containsKey(SERVICE)) {
        assertThat(cluster.objects).doesNotContainKey(SERVICE);
        assertThat(ModelViews.conditionText(cluster.status, "Available")).startsWith("False");
        assertThat(cluster.secrets).doesNotContainKeys("config-client-tls", "config-user-shop");
      }
    }
  }

  @Test
  void onlyTheUserWhoseSecretIsMissingWaits() {
    cluster.auth = LATE_SECRET;

    runWithoutOpening(40);

    assertThat(isEnabled()).isTrue();
    assertThat(cluster.objects).containsKey(SERVICE);
    assertThat(cluster.secrets)
        .containsKeys("config-client-tls", "config-user-shop")
        .doesNotContainKey("config-user-billing");
    assertThat(events("AuthStillOff")).isEmpty();
  }

  @Test
  void aQuorumIsClosedWhileAnInitialMemberCannotStart() {
    cluster.auth = LATE_SECRET;
    cluster.unschedulable.add("config-2");

    runWithoutOpening(40);

    assertThat(cluster.status.bootstrapped()).isFalse();
    assertThat(isEnabled()).isTrue();
  }

  @Test
  void aClusterWithAuthenticationDisabledServesAtOnce() {
    cluster.auth = LATE_SECRET.withEnabled(false);

    world.run(40);

    assertThat(isEnabled()).isFalse();
    assertThat(cluster.objects).containsKey(SERVICE);
    assertThat(events("AuthStillOff")).isEmpty();
  }

  @Test
  void adoptedVolumesAreClosedAtOnce() {
    assertThat(world.settle()).isTrue();
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    cluster.auth = LATE_SECRET;

    runWithClosedMembers(60);

    assertThat(isEnabled()).isTrue();
    assertThat(cluster.secrets).containsKey("config-user-shop");
  }

  @Test
  void aRestoredClusterIsClosedAtOnce() {
    cluster.helpers.restore =
        Serialization.unmarshal("from: {storage: {claimName: backups}}", RestoreSpec.class);
    cluster.auth = LATE_SECRET;

    runWithClosedMembers(90);

    assertThat(isEnabled()).isTrue();
    assertThat(cluster.secrets).containsKey("config-user-shop");
  }

  @Test
  void anImportIsClosedUntilItsSwitchoverEnablesAuthentication() {
    cluster.helpers.importFrom =
        Serialization.unmarshal("endpoints: ['http://etcd']", ImportSpec.class);
    cluster.auth = LATE_SECRET;
    ImportReport.Builder importer =
        ImportReport.newBuilder().setPhase(ImportReport.Phase.FOLLOWING);
    cluster.helpers.importer = importer.build();
    runWithClosedMembers(90);
    assertThat(cluster.voters()).hasSize(3);
    assertThat(isEnabled()).isFalse();
    assertThat(cluster.objects).containsKey(SERVICE);

    cluster.restartOperator();
    recordEvents();
    cluster.tasks.ask("finish", StoreTaskSpec.finishImport("config", null));
    runWithClosedMembers(10);
    cluster.helpers.importer =
        importer
            .setLastSwitch(
                Switch.newBuilder().setRequest("uid-of-finish").setStep(Switch.Step.SUCCEEDED))
            .setPhase(ImportReport.Phase.FINISHED)
            .build();
    runWithClosedMembers(30);

    assertThat(isEnabled()).isTrue();
    assertThat(cluster.secrets).containsKey("config-user-shop");
  }

  private void runWithClosedMembers(int seconds) {
    for (int second = 0; second < seconds; second++) {
      world.run(1);
      if (!isEnabled()) {
        assertThat(cluster.users.awaiting).containsAll(cluster.pods.keySet());
      }
    }
    assertThat(events("AuthStillOff")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void membersOpenIfTheSpecChangesItsMindBeforeAuthenticationWasOn(boolean removed) {
    cluster.auth = LATE_SECRET;
    cluster.startMillis = 20_000;
    world.run(10);
    assertThat(cluster.users.awaiting).hasSize(3);

    cluster.auth = removed ? null : new AuthSpec(false, null);
    assertThat(world.settle()).isTrue();

    assertThat(isEnabled()).isFalse();
    assertThat(cluster.users.awaiting).isEmpty();
  }

  @Test
  void aClusterThatServesClientsWaitsForAllUsersAndWarnsOnce() {
    assertThat(world.settle()).isTrue();
    cluster.auth = LATE_SECRET;

    world.run(60);

    assertThat(isEnabled()).isFalse();
    assertThat(cluster.objects).containsKey(SERVICE);
    assertThat(cluster.membersConfig).containsEntry("require-auth", "false");
    assertThat(events("AuthStillOff")).singleElement().asString().startsWith("Warning");
    for (String type : List.of("Ready", "AuthReady")) {
      assertThat(ModelViews.conditionText(cluster.status, type))
          .contains("authentication is still off", "late is missing");
    }
  }

  @Test
  void disablingAuthIsForecastAndReportedAsAWarning() {
    cluster.auth = new AuthSpec(true, List.of(ModelUsers.APP));
    assertThat(world.settle()).isTrue();
    cluster.auth = new AuthSpec(false, List.of(ModelUsers.APP));

    assertThat(Forecast.of(ModelViews.of(cluster), cluster.settings))
        .extracting(Forecast.Stage::kind)
        .contains(Forecast.Kind.WARNING);
    assertThat(world.settle()).isTrue();

    assertThat(events("AuthDisabled"))
        .singleElement()
        .asString()
        .startsWith("Warning")
        .contains("authentication is off");
    assertThat(cluster.membersConfig).containsEntry("require-auth", "false");
  }

  @Test
  void everyNewCaGetsAnEventAndALostOneAWarning() {
    assertThat(world.settle()).isTrue();
    world.run(5);
    assertThat(events("CaCreated")).hasSize(2).allMatch(event -> event.startsWith("Normal"));
    events.clear();

    cluster.delete(new ObjectView.Key("Secret", "config-ca"));
    world.run(10);

    assertThat(events("CaCreated"))
        .singleElement()
        .asString()
        .startsWith("Warning")
        .contains("config-ca");
  }
}
