package io.coxswain.operator.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.crd.v1alpha1.TlsSpecBuilder;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.view.SecretView;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

class CertificatesTest {
  private static final Duration DAY = Duration.ofDays(1);

  /// Every copy of a Secret is as new as that, whoever has mounted it.
  private static final Duration COPIED_WITHIN = Duration.ofDays(6);

  private final ModelCluster cluster = ModelCluster.applied(3);

  CertificatesTest() {
    cluster.tls = TlsSpec.STANDARD;
  }

  private void renew() {
    for (int pass = 0; pass < 2; pass++) {
      cluster.secrets.putAll(Certificates.desired(ModelViews.of(cluster)));
    }
  }

  private SecretView secret(String name) {
    return Objects.requireNonNull(cluster.secrets.get(name));
  }

  private KeyedCertificate shown(String name) {
    return secret(name).keyedCertificate().orElseThrow();
  }

  @Test
  void authoritiesAreStoredBeforeTheySign() {
    SortedMap<String, SecretView> first = Certificates.desired(ModelViews.of(cluster));
    assertThat(first).containsOnlyKeys("config-ca", "config-client-ca");
    cluster.secrets.putAll(first);
    assertThat(Certificates.desired(ModelViews.of(cluster)))
        .containsOnlyKeys(cluster.names.secrets())
        .containsAllEntriesOf(first);
  }

  @Test
  void whatIsThereStays() {
    renew();
    assertThat(Certificates.desired(ModelViews.of(cluster))).isEqualTo(cluster.secrets);
    cluster.advance(DAY.toMillis());
    assertThat(Certificates.desired(ModelViews.of(cluster))).isEqualTo(cluster.secrets);
  }

  @Test
  void anApplicationHasNoNameThatCouldBeAUsers() {
    renew();
    assertThat(shown("config-client-tls").certificate().getSubjectX500Principal().getName())
        .isEqualTo("O=config");
    assertThat(shown("config-operator-tls").certificate().getSubjectX500Principal().getName())
        .isEqualTo("CN=root");
  }

  @Test
  void anotherHostMakesAnotherCertificateAndNothingElse() {
    renew();
    SortedMap<String, SecretView> before = Certificates.desired(ModelViews.of(cluster));
    cluster.tls = TlsSpecBuilder.builder().hosts(List.of("store.example.org", "10.1.2.3")).build();
    renew();
    Set<String> changed = new HashSet<>(before.keySet());
    changed.removeIf(name -> secret(name).equals(before.get(name)));
    assertThat(changed).containsExactly("config-server-tls");
  }

  /// Six years, every two days: whoever shows its certificate is accepted by everybody whose copy of a Secret is a few days old, and the other way round.
  @Test
  void everythingIsRenewedWithoutAnybodyBeingRefused() {
    renew();
    SortedMap<String, SecretView> old = Certificates.desired(ModelViews.of(cluster));
    Set<String> signers = new HashSet<>();
    for (int day = 0; day < 6 * 365; day += 2) {
      cluster.advance(2 * DAY.toMillis());
      renew();
      signers.add(secret("config-ca").entry(SecretView.CERTIFICATE));
      Handshakes.assertAccepted(cluster.secrets, old, ModelViews.of(cluster).now());
      Handshakes.assertAccepted(old, cluster.secrets, ModelViews.of(cluster).now());
      if (day % COPIED_WITHIN.toDays() == 0) {
        old = Certificates.desired(ModelViews.of(cluster));
      }
    }
    assertThat(signers).as("authorities in six years").hasSize(2);
  }

  /// `kubectl delete secret` is how a person has something made anew.
  @Test
  void aDeletedAuthorityIsTrustedUntilWhatItSignedIsReplaced() {
    renew();
    SortedMap<String, SecretView> before = Certificates.desired(ModelViews.of(cluster));
    cluster.advance(DAY.toMillis());
    cluster.secrets.remove("config-ca");
    cluster.secrets.remove("config-client-ca");
    renew();
    assertThat(shown("config-server-tls")).isEqualTo(Handshakes.shown(before, "config-server-tls"));
    Handshakes.assertAccepted(cluster.secrets, before, ModelViews.of(cluster).now());
    cluster.advance(DAY.multipliedBy(8).toMillis());
    renew();
    assertThat(shown("config-server-tls"))
        .isNotEqualTo(Handshakes.shown(before, "config-server-tls"));
    cluster.advance(DAY.multipliedBy(8).toMillis());
    renew();
    assertThat(secret("config-client-tls").trustedCas()).as("the old one is forgotten").hasSize(1);
  }

  @Test
  void aDamagedSecretIsMadeAnew() {
    renew();
    cluster.secrets.put("config-server-tls", new SecretView("x", "y", "z"));
    renew();
    Handshakes.assertAccepted(cluster.secrets, cluster.secrets, ModelViews.of(cluster).now());
  }
}
