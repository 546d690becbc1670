package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.ClientServiceSpec;
import io.coxswain.crd.v1alpha1.ConnectionStatus;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.assess.rollout.PodRevision;
import io.coxswain.operator.certificate.CertificateProfile;
import io.coxswain.operator.certificate.Certificates;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SecretView;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The endpoints in the status, the Secrets, the server certificate and the members' flags.
class ClientConnectionTest {
  private final ModelCluster cluster = ModelCluster.applied(1);
  private final ModelWorld world = new ModelWorld(cluster);

  ClientConnectionTest() {
    cluster.tls = TlsSpec.STANDARD;
  }

  private ClusterView settle() {
    assertThat(world.settle()).isTrue();
    return ModelViews.of(cluster);
  }

  private ConnectionStatus connection() {
    return Objects.requireNonNull(cluster.status.connection());
  }

  private static List<String> flags(ClusterView view) {
    return StoreContainer.of(
            view, Objects.requireNonNull(view.status().version()), StorePorts.of(view))
        .getArgs();
  }

  @Test
  void aPlaintextClusterHasOnlyAnEndpoint() {
    cluster.tls = null;
    settle();
    assertThat(connection())
        .isEqualTo(
            new ConnectionStatus(
                "http://" + cluster.names.clientHost() + ":2379", null, null, null));
  }

  @Test
  void aUsersSecretHasTheEndpointAndItsTemplate() {
    cluster.auth =
        Serialization.unmarshal(
            "users: [{name: app, secretTemplate: {annotations: {copy: shop}, labels: {team: a,"
                + " coxswain.dev/cluster: other}}}]",
            AuthSpec.class);
    Secret secret =
        Secrets.of(settle()).stream()
            .filter(one -> one.getMetadata().getName().equals("config-user-app"))
            .findFirst()
            .orElseThrow();
    assertThat(secret.getMetadata().getAnnotations()).containsEntry("copy", "shop");
    assertThat(secret.getMetadata().getLabels())
        .containsEntry("team", "a")
        .containsEntry("coxswain.dev/cluster", "config");
    assertThat(SecretView.of(secret).data())
        .containsEntry("endpoint", connection().endpoint())
        .containsEntry("host", cluster.names.clientHost())
        .containsEntry("port", "2379");
    assertThat(connection().users())
        .extracting(ConnectionStatus.User::secretName)
        .containsExactly("config-root", "config-user-app");
  }

  @Test
  void olderSecretsGainEntriesWithoutNewCertificatesOrRestarts() {
    settle();
    world.run(2);
    Map<String, SecretView> complete = settle().secrets();
    var pods = Map.copyOf(cluster.pods);
    for (Secret secret : Secrets.of(ModelViews.of(cluster))) {
      secret.getData().keySet().retainAll(List.of("ca.crt", "ca.crl", "tls.crt", "tls.key"));
      cluster.apply(secret);
    }
    world.run(15);
    assertThat(settle().secrets()).isEqualTo(complete);
    assertThat(cluster.pods).isEqualTo(pods);
  }

  @Test
  void theMembersMountTheRevocationListThatTheirFlagNames() {
    ClusterView view = settle();
    assertThat(flags(view)).contains("--client-crl-file=/etc/coxswain/client-crl/ca.crl");
    assertThat(StorePorts.of(view).mounts())
        .anyMatch(mount ->
            mount.getName().equals("client-crl")
                && mount.getMountPath().equals("/etc/coxswain/client-crl"));
    assertThat(StorePorts.of(view).volumes())
        .filteredOn(volume -> volume.getName().equals("client-crl"))
        .extracting(volume -> view.secrets().get(volume.getSecret().getSecretName()))
        .singleElement()
        .satisfies(secret -> assertThat(secret.entry("ca.crl")).startsWith("-----BEGIN X509 CRL"));
  }

  @Test
  void anAdvertisedAddressReachesTheMembersAndTheCertificate() {
    String revision = PodRevision.of(settle());
    cluster.clientService =
        Serialization.unmarshal(
            """
            type: LoadBalancer
            nodePort: 32379
            loadBalancerSourceRanges: [10.0.0.0/8]
            advertisedAddresses: ['a.test:443']
            """,
            ClientServiceSpec.class);
    ClusterView view = settle();
    assertThat(PodRevision.of(view)).isNotEqualTo(revision);
    assertThat(flags(view)).anyMatch(flag -> flag.endsWith(".svc:2379,https://a.test:443"));
    assertThat(CertificateProfile.of(view, CertificatePlane.SERVER).hosts()).contains("a.test");
    assertThat(connection().externalEndpoints()).containsExactly("https://a.test:443");
    var service = Services.clientService(view).orElseThrow().getSpec();
    assertThat(service.getPorts().getFirst().getNodePort()).isEqualTo(32379);
    assertThat(service.getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
  }

  @Test
  void theLoadBalancerEntersOnlyTheOperatorsCertificate() {
    ClusterView before = settle();
    List<String> hosts = List.of("192.0.2.1", "2001:db8::1", "lb.test");
    ClusterView view =
        before.withObjects(
            List.of(
                new ObjectView(
                    "Service",
                    "config-client",
                    "u",
                    "1",
                    Optional.of(before.uid()),
                    false,
                    Optional.empty(),
                    List.of(),
                    Map.of(),
                    hosts,
                    true,
                    Optional.empty(),
                    Optional.empty())));
    assertThat(CertificateProfile.of(view, CertificatePlane.SERVER).hosts()).containsAll(hosts);
    Map<String, SecretView> issued = Certificates.desiredSecrets(view);
    assertThat(Certificates.desiredSecrets(view.withSecrets(issued))).isEqualTo(issued);
    assertThat(PodRevision.of(view)).isEqualTo(PodRevision.of(before));
    TlsSpec external = Serialization.unmarshal("server: {issuerRef: {name: i}}", TlsSpec.class);
    assertThat(
            CertificateProfile.of(
                    view.withSpec(view.spec().withTls(external)), CertificatePlane.SERVER)
                .hosts())
        .doesNotContainAnyElementsOf(hosts);
  }

  @Test
  void optionalCertificatesReachTheMembers() {
    cluster.auth = new AuthSpec(null, null);
    cluster.tls = TlsSpec.STANDARD.withClientCertificates(TlsSpec.ClientCertificates.OPTIONAL);
    assertThat(flags(settle())).contains("--client-cert-optional=true", "--client-cert-auth=true");
  }
}
