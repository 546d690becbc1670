package io.coxswain.operator.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.certificates.CertificateTemplate.Usage;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.crd.v1alpha1.CertificateSourceSpec;
import io.coxswain.crd.v1alpha1.CertificateSourceSpecIssuerRefBuilder;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.TlsSpecBuilder;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.model.Tier;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.SecretView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProvidedCertificatesIT {
  private static final Duration DAY = Duration.ofDays(1);
  private static final CertificateSourceSpec MINE = new CertificateSourceSpec(null, "mine");
  private static final CertificateSourceSpec ISSUED =
      new CertificateSourceSpec(
          CertificateSourceSpecIssuerRefBuilder.builder().name("company").build(), null);
  private static final List<String> HOSTS =
      List.of("config-client.demo.svc", "config-peers.demo.svc", "*.config-peers.demo.svc");

  private final ModelCluster cluster = ModelCluster.applied(3);
  private final ModelWorld world = new ModelWorld(cluster);
  private final KeyedCertificate company = authority();

  @Test
  void aClusterIsNotBornBeforeItsSecretIsThere() {
    use(MINE, MINE);
    assertThat(condition("Stalled").message()).contains("Secret mine does not exist");
    assertThat(ModelViews.of(cluster).statefulSet()).isEmpty();
    provide("mine", leaf(company));
    assertThat(condition("Ready").status()).isEqualTo("True");
    assertThat(secret("config-client-tls").trustedCas()).containsExactly(company.certificate());
    Handshakes.assertAccepted(cluster.secrets, cluster.secrets, now());
    assertThat(secret("config-server-tls").trustedCas())
        .as("authorities of clients")
        .doesNotContain(company.certificate());
  }

  @Test
  void aFlawedCertificateIsNamedAndReachesNoMember() {
    use(MINE, MINE);
    SecretView good = leaf(company);
    provide("mine", good);
    assertThat(condition("Ready").status()).isEqualTo("True");
    SecretView before = secret("config-peer-tls");
    Map.of(
            "both as unencrypted PEM",
                good.with(
                    Map.of(
                        "tls.key", "-----BEGIN PRIVATE KEY-----\n!\n-----END PRIVATE KEY-----\n")),
            "tls.key that does not match", good.with(Map.of("tls.key", company.keyPem())),
            "CA certificate in ca.crt, as PEM", good.with(Map.of("ca.crt", "")),
            "not signed by a valid CA", good.with(Map.of("ca.crt", authority().certificatePem())),
            "lacks the DNS names *.config-peers.demo.svc",
                leaf(company, HOSTS.subList(0, 2), Set.of(), -1),
            "lacks the usage client auth", leaf(company, HOSTS, Set.of(Usage.SERVER), -1),
            "expired at", leaf(company, HOSTS, Set.of(), -91),
            "not valid before", leaf(company, HOSTS, Set.of(), 1))
        .forEach((words, flawed) -> {
          provide("mine", flawed);
          assertThat(condition("CertificatesReady").message()).contains("Secret mine", words);
          assertThat(secret("config-peer-tls")).isEqualTo(before);
        });
  }

  @Test
  void aRenewalByTheSameAuthorityIsTakenAtOnceAndAForgottenOneIsReported() {
    use(MINE, null);
    provide("mine", leaf(company, HOSTS, Set.of(), -85));
    assertThat(condition("CertificatesReady").reason()).isEqualTo("CertificateExpiring");
    SecretView renewed = leaf(company);
    provide("mine", renewed);
    assertThat(condition("CertificatesReady").reason()).isEqualTo("CertificatesValid");
    assertThat(secret("config-server-tls").keyedCertificate())
        .isEqualTo(renewed.keyedCertificate());
  }

  @Test
  void aCertificateAboutToExpireDoesNotWaitForTheTrustDelay() {
    use(MINE, null);
    provide("mine", leaf(company, HOSTS, Set.of(), -89));
    passes(3);
    SecretView next = leaf(authority());
    provide("mine", next);
    passes(2);
    assertThat(secret("config-server-tls").keyedCertificate()).isEqualTo(next.keyedCertificate());
  }

  @Test
  void anIssuedSecretCountsWhenItsCertificateIsReadyAndTheCertificateGoesWithItsField() {
    use(null, null);
    assertThat(condition("Ready").status()).isEqualTo("True");
    use(ISSUED, null);
    cluster.sources =
        new CertificateSources(
            Map.of("config-server-issued", leaf(authority())),
            Map.of("config-server-issued", "another issuer"));
    assertThat(condition("CertificatesReady").message()).contains("is not ready (another issuer)");
    assertThat(secret("config-client-tls").trustedCas()).hasSize(1);
    provide("config-server-issued", leaf(company));
    assertThat(condition("CertificatesReady").reason()).isEqualTo("AuthorityChanging");
    use(null, null);
    assertThat(condition("CertificatesReady").reason()).isEqualTo("CertificatesValid");
    assertThat(cluster.objects.keySet()).noneMatch(key -> key.kind().equals("Certificate"));
  }

  @Test
  void authoritiesOfClientsOutliveTheirSecretButNotTheirField() {
    cluster.tls = TlsSpecBuilder.builder().clientCASecretName("teams").build();
    provide("teams", new SecretView(Map.of("ca.crt", company.certificatePem())));
    passes(2);
    cluster.sources = CertificateSources.NONE;
    cluster.secrets.remove("config-client-ca");
    passes(2);
    assertThat(secret("config-server-tls").trustedCas()).contains(company.certificate());
    assertThat(secret("config-peer-tls").trustedCas()).doesNotContain(company.certificate());
    use(null, null);
    passes(1);
    assertThat(secret("config-server-tls").trustedCas()).doesNotContain(company.certificate());
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Tier.choose(1, 4));
  }

  /// The owner changes sources and authorities, also half-way through a change. Copies of the Secrets that are up to six days apart accept each other.
  @ParameterizedTest
  @MethodSource("seeds")
  void sourcesChangeWithoutAnybodyBeingRefused(long seed) {
    Random random = new Random(seed);
    List<KeyedCertificate> authorities = List.of(company, authority(), authority());
    KeyedCertificate signer = company;
    Deque<SortedMap<String, SecretView>> copies = new ArrayDeque<>();
    use(null, null);
    for (int day = 0; day < 140; day++) {
      if (day < 120 && random.nextInt(7) == 0) {
        use(random.nextBoolean() ? MINE : null, random.nextBoolean() ? MINE : null);
        signer = authorities.get(random.nextInt(authorities.size()));
      }
      provide("mine", leaf(signer));
      passes(3);
      copies.addLast(new TreeMap<>(cluster.secrets));
      for (SortedMap<String, SecretView> copy : copies) {
        Handshakes.assertAccepted(copy, cluster.secrets, now());
        Handshakes.assertAccepted(cluster.secrets, copy, now());
      }
      if (copies.size() > 6) {
        copies.removeFirst();
      }
      cluster.advance(DAY.toMillis());
    }
    for (CertificatePlane plane : CertificatePlane.values()) {
      assertThat(
              secret(plane == CertificatePlane.PEER ? "config-peer-tls" : "config-client-tls")
                  .trustedCas())
          .isEqualTo(
              plane.source(cluster.spec()).isPresent()
                  ? List.of(signer.certificate())
                  : secret("config-ca").trustedCas());
    }
  }

  private void use(@Nullable CertificateSourceSpec server, @Nullable CertificateSourceSpec peer) {
    cluster.tls = TlsSpecBuilder.builder().server(server).peer(peer).build();
  }

  private void provide(String name, SecretView secret) {
    cluster.sources = new CertificateSources(Map.of(name, secret), Map.of());
  }

  private void passes(int count) {
    for (int pass = 0; pass < count; pass++) {
      cluster.secrets.putAll(Certificates.desiredSecrets(ModelViews.of(cluster)));
    }
  }

  /// After the operator has had its time.
  private Condition condition(String type) {
    for (int round = 0; round < 30; round++) {
      cluster.members.forEach(member -> member.up = true);
      world.run(1);
    }
    return ModelViews.condition(cluster.status, type);
  }

  private SecretView secret(String name) {
    return Objects.requireNonNull(cluster.secrets.get(name));
  }

  private Instant now() {
    return ModelViews.of(cluster).now();
  }

  /// All have the same name, as when cert-manager renews one with a new key.
  private KeyedCertificate authority() {
    return Issuer.createCa(
        "CN=company", now().minus(DAY.multipliedBy(100)), now().plus(DAY.multipliedBy(1000)));
  }

  private SecretView leaf(KeyedCertificate signer) {
    return leaf(signer, HOSTS, Set.of(Usage.values()), -1);
  }

  /// Valid for 90 days from `firstDay` on, counted from today.
  private SecretView leaf(
      KeyedCertificate signer, List<String> hosts, Set<Usage> usages, int firstDay) {
    Instant from = now().plus(DAY.multipliedBy(firstDay));
    KeyedCertificate made =
        Issuer.issue(
            signer,
            new CertificateTemplate(
                "O=mine", hosts, usages, from, from.plus(DAY.multipliedBy(90))));
    return new SecretView(made.certificatePem(), made.keyPem(), signer.certificatePem());
  }
}
