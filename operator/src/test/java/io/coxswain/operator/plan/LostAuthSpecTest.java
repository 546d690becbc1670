package io.coxswain.operator.plan;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.ConnectionStatus;
import io.coxswain.crd.v1alpha1.LimitsSpecBuilder;
import io.coxswain.crd.v1alpha1.SecretTemplateSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelUsers;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.Transport;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A spec loses `auth`, and perhaps `tls`, by mistake. The store stays as closed as it was.
class LostAuthSpecTest {
  private final ModelCluster cluster = ModelCluster.applied(3);
  private final ModelWorld world = new ModelWorld(cluster);
  private final AuthSpec auth =
      new AuthSpec(
          true,
          List.of(
              ModelUsers.APP
                  .withLimits(LimitsSpecBuilder.builder().keys(9L).build())
                  .withSecretTemplate(
                      new SecretTemplateSpec(Map.of("team", "shop"), Map.of("copy-to", "web"))),
              ModelUsers.HUMAN));

  enum Beside {
    NOTHING,
    OPERATOR_RESTART,
    RECREATED_STORE_CLUSTER
  }

  LostAuthSpecTest() {
    cluster.tls = TlsSpec.STANDARD;
    cluster.auth = auth;
    assertThat(world.settle()).isTrue();
  }

  private String condition(String type) {
    return ModelViews.conditionText(cluster.status, type);
  }

  @ParameterizedTest
  @EnumSource
  void usersSecretsAndLimitsStay(Beside beside) {
    AuthState users = cluster.users.state();
    Map<String, SecretView> secrets = Map.copyOf(cluster.secrets);

    loseAuth(beside);
    List<String> events = new ArrayList<>();
    cluster.operator.eventSink = event -> events.add(event.getType() + " " + event.getReason());
    assertThat(world.settle()).isTrue();
    world.run(30);

    assertThat(cluster.users.state()).isEqualTo(users);
    assertThat(cluster.secrets).isEqualTo(secrets);
    assertThat(cluster.tenants.stored).containsKey("coxswain:user:app");
    assertThat(condition("Ready")).startsWith("True AuthKept").contains("spec.auth is missing");
    assertThat(events).containsOnlyOnce("Warning AuthKept");

    cluster.auth = auth;
    assertThat(world.settle()).isTrue();
    assertThat(cluster.users.state()).isEqualTo(users);
    assertThat(condition("AuthReady")).startsWith("True AuthEnabled");
  }

  @ParameterizedTest
  @EnumSource
  void certificatesAreRenewedAndLoginsStay(Beside beside) {
    Map<String, SecretView> before = Map.copyOf(cluster.secrets);
    loseAuth(beside);

    for (int month = 0; month < 6; month++) {
      cluster.advance(Duration.ofDays(30).toMillis());
      assertThat(world.settle()).isTrue();
    }

    assertThat(cluster.status.connectionUsers()).hasSize(3);
    for (ConnectionStatus.User user : cluster.status.connectionUsers()) {
      SecretView old = requireNonNull(before.get(user.secretName()));
      SecretView renewed = requireNonNull(cluster.secrets.get(user.secretName()));
      X509Certificate first = old.keyedCertificate().orElseThrow().certificate();
      X509Certificate last = renewed.keyedCertificate().orElseThrow().certificate();
      assertThat(last.getNotAfter().toInstant())
          .isAfter(first.getNotAfter().toInstant().plus(Duration.ofDays(90)));
      assertThat(last.getSubjectX500Principal()).isEqualTo(first.getSubjectX500Principal());
      assertThat(renewed.data().keySet()).isEqualTo(old.data().keySet());
      assertThat(renewed.entry("password")).isEqualTo(old.entry("password"));
    }
  }

  @Test
  void aSecretKeepsTheMetadataOfItsTemplate() {
    loseAuth(Beside.OPERATOR_RESTART);
    cluster.advance(Duration.ofDays(90).toMillis());
    assertThat(world.settle()).isTrue();

    SecretTemplateSpec metadata =
        requireNonNull(cluster.objects.get(new ObjectView.Key("Secret", "config-user-app")))
            .userSecretMetadata()
            .orElseThrow();
    assertThat(metadata.labels()).containsEntry("team", "shop");
    assertThat(metadata.annotations()).containsEntry("copy-to", "web");
  }

  private void loseAuth(Beside beside) {
    cluster.auth = null;
    if (beside == Beside.RECREATED_STORE_CLUSTER) {
      cluster.deleteAndApplyAgain();
      cluster.adoptExisting = true;
    }
    if (beside == Beside.OPERATOR_RESTART) {
      cluster.restartOperator();
    }
  }

  @Test
  void theStatusSaysSoWithoutALeader() {
    cluster.auth = null;
    cluster.crashing.addAll(List.of("config-0", "config-1"));
    world.breathe();
    cluster.restartOperator();
    world.run(30);

    assertThat(condition("AuthReady")).startsWith("True AuthKept");
  }

  @Test
  void preparedUsersStayToo() {
    cluster.auth = auth.withEnabled(false);
    assertThat(world.settle()).isTrue();

    cluster.auth = null;
    assertThat(world.settle()).isTrue();

    assertThat(cluster.users.state().users()).containsKey("app");
    assertThat(cluster.secrets).containsKey("config-user-app");
    assertThat(condition("AuthReady")).startsWith("False AuthKept");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tlsStaysUntilAuthenticationIsOff(boolean statefulSetDeleted) {
    cluster.auth = null;
    cluster.tls = TlsSpec.STANDARD.withAllowPlaintext(true);
    assertThat(world.settle()).isTrue();

    cluster.tls = null;
    if (statefulSetDeleted) {
      cluster.setReplicas = Optional.empty();
      world.breathe();
      cluster.restartOperator();
    }
    for (int second = 0; second < 120; second++) {
      world.run(1);
      assertThat(cluster.pods.values())
          .allMatch(pod -> pod.template().transport() == Transport.TLS_PEERS);
    }
    assertThat(condition("Ready")).startsWith("False TlsKept: spec.tls is missing");

    cluster.tls = TlsSpec.STANDARD.withAllowPlaintext(true);
    cluster.auth = new AuthSpec(false, null);
    assertThat(world.settle()).isTrue();
    cluster.auth = null;
    cluster.tls = null;
    assertThat(world.settle()).isTrue();
    assertThat(cluster.pods.values()).noneMatch(pod -> pod.template().transport().acceptsTls());
    assertThat(cluster.users.state().users()).isEmpty();
  }
}
