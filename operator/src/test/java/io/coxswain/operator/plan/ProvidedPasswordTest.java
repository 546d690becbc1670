package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.standby.SpecDifferences;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.user.UserPlan;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.SecretView;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProvidedPasswordTest {
  private static final String PROVIDED = "passwordSecretRef: {name: mine}";
  private static final String SECRET = "config-user-app";

  private final ModelCluster cluster = ModelCluster.applied(1);
  private final ModelWorld world = new ModelWorld(cluster);

  ProvidedPasswordTest() {
    cluster.tls = TlsSpec.STANDARD;
    declare(PROVIDED);
  }

  private void declare(String fields) {
    cluster.auth =
        Serialization.unmarshal("users: [{name: app, %s}]".formatted(fields), AuthSpec.class);
  }

  private void provide(String key, String password) {
    cluster.sources =
        new CertificateSources(Map.of("mine", new SecretView(Map.of(key, password))), Map.of());
  }

  private void settleWith(String password) {
    provide("password", password);
    settle();
  }

  private void settle() {
    world.run(40);
    assertThat(condition("Ready")).startsWith("True");
  }

  private String condition(String type) {
    return ModelViews.conditionText(cluster.status, type);
  }

  private SecretView secret() {
    return Objects.requireNonNull(cluster.secrets.get(SECRET));
  }

  private List<String> markers() {
    return cluster.users.state().roles().keySet().stream()
        .filter(role -> role.startsWith("coxswain-password:"))
        .toList();
  }

  private void assertPassword(String password) {
    assertThat(cluster.users.password("app")).contains(password);
    assertThat(secret().utf8Data())
        .containsEntry("username", "app")
        .containsEntry("password", password);
    assertThat(markers()).hasSize(1);
  }

  @Test
  void aNewClusterIsReadyOnlyWithItsUsersAndAuthentication() {
    provide("password", "one");
    world.run(1);
    for (int i = 0; i < 100 && !condition("Ready").startsWith("True"); i++) {
      world.run(1);
    }
    assertThat(condition("Ready")).startsWith("True");
    assertThat(cluster.users.state().summary().enabled()).isTrue();
    assertPassword("one");
  }

  @Test
  void theStoreChangesOnlyWhenThePasswordDoes() {
    settleWith("one\n");
    assertPassword("one");
    AuthState before = cluster.users.state();
    cluster.secrets.remove(SECRET);
    settleWith("one\r\n");
    assertThat(cluster.users.state()).isEqualTo(before);
    settleWith(new String("grün ".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    assertPassword("grün ");
  }

  @Test
  void anUnusableSecretIsNamed() {
    world.run(40);
    assertThat(condition("Ready")).contains("False", "PasswordSecretUnusable", "mine is missing");
    assertThat(SpecDifferences.describe(ModelViews.of(cluster)).orElseThrow())
        .contains("mine is missing");
    provide("pass", "one");
    world.run(15);
    assertThat(condition("AuthReady")).contains("has no key password");
    for (String invalid : List.of("\n", "x".repeat(73), "ÿ")) {
      provide("password", invalid);
      world.run(15);
      assertThat(condition("AuthReady")).contains("1 to 72 bytes");
    }
    assertThat(cluster.secrets).doesNotContainKey(SECRET);
    settleWith("one");
    assertPassword("one");
  }

  @Test
  void aLostSecretKeepsThePasswordAndDelaysNoRevocation() {
    declare(PROVIDED + ", root: true");
    settleWith("one");
    cluster.sources = CertificateSources.NONE;
    world.run(15);
    assertPassword("one");
    cluster.secrets.remove(SECRET);
    declare(PROVIDED);
    world.run(15);
    assertThat(roles()).contains("coxswain:app").doesNotContain("root");
  }

  private List<String> roles() {
    return Objects.requireNonNull(cluster.users.state().users().get("app")).roles();
  }

  @Test
  void aRestoredUserGetsTheCurrentPassword() {
    settleWith("one");
    // A restore brings back an earlier password, and revokes all roles.
    cluster.users.change(new AuthChange.ChangePassword("app", "earlier"));
    roles().forEach(role -> cluster.users.change(new AuthChange.RevokeRole("app", role)));
    settle();
    assertPassword("one");
  }

  @Test
  void anInterruptedChangeCanBeReverted() {
    settleWith("one");
    provide("password", "two");
    int steps = pendingChanges().size();
    for (int done = 1; done <= steps; done++) {
      provide("password", "two");
      pendingChanges().subList(0, done).forEach(cluster.users::change);
      settleWith("one");
      assertPassword("one");
    }
  }

  private List<AuthChange> pendingChanges() {
    return UserPlan.of(ModelViews.of(cluster)).orElseThrow().tasks().getFirst().changes();
  }

  @Test
  void aUserCanChangeBetweenAllLogins() {
    declare("login: Password");
    settleWith("one");
    String generated = secret().entry("username");
    cluster.advance(Duration.ofDays(3).toMillis());
    declare(PROVIDED);
    settle();
    assertPassword("one");
    assertThat(cluster.users.password(generated)).isPresent();
    cluster.advance(Duration.ofDays(1).toMillis());
    settle();
    assertThat(cluster.users.password(generated)).isEmpty();

    declare("login: Certificate");
    settle();
    assertThat(cluster.users.password("app")).isEmpty();
    assertThat(markers()).isEmpty();
    declare(PROVIDED);
    settle();
    assertPassword("one");

    declare("login: Password");
    settle();
    assertThat(cluster.users.password("app")).contains("one");
    cluster.auth = new AuthSpec(null, List.of());
    settle();
    assertThat(cluster.users.password("app")).isEmpty();
    assertThat(markers()).isEmpty();
  }

  @Test
  void aManuallyCreatedUserKeepsItsPassword() {
    cluster.users.change(new AuthChange.AddUser("app", Optional.of("manual")));
    cluster.users.change(new AuthChange.GrantRole("app", "root"));
    provide("password", "one");
    world.run(40);
    assertThat(condition("Ready")).contains("False", "UserExists");
    assertThat(cluster.users.password("app")).contains("manual");
    assertThat(cluster.secrets).doesNotContainKey(SECRET);
  }

  @Test
  void thePasswordSurvivesACaRotation() {
    settleWith("one");
    cluster.secrets.remove("config-client-ca");
    settle();
    assertPassword("one");
  }
}
