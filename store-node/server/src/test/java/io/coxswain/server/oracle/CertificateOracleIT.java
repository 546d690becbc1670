package io.coxswain.server.oracle;

import static io.coxswain.server.base.tls.TestCertificate.authority;
import static io.coxswain.server.base.tls.TestCertificate.leaf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.Poller;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.StoreProcess;
import io.coxswain.server.base.tls.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Coxswain and etcd get the same certificate files and the same clients.
@Timeout(600)
class CertificateOracleIT {
  private static final List<String> VERSIONS = List.of("TLSv1.2", "TLSv1.3");

  @TempDir Path directory;
  private final ClientCertificates clients = new ClientCertificates().withOddLeaves();
  private final TestCertificate good = leaf("good").signedBy(clients.root);
  private Server etcd;
  private Server ours;

  private record Port(int number, String protocol) {}

  private record Server(StoreProcess process, Port clients, Port peers) {}

  @BeforeEach
  void start() throws Exception {
    Files.writeString(directory.resolve("ca.pem"), clients.bundle());
    install(good.chainPem(), good.keyPem());
    etcd = prepare("etcd", "http/1.1");
    etcd.process.useProgram(List.of(RealEtcd.program().toString()));
    ours = prepare("ours", "h2");
    for (Server server : List.of(etcd, ours)) {
      server.process.start();
    }
    awaitServed(good, "the first certificate");
  }

  @AfterEach
  void stop() {
    etcd.process.close();
    ours.process.close();
  }

  private Server prepare(String name, String peerProtocol) {
    int peerPort = FreePorts.one();
    int clientPort = FreePorts.one();
    String client = "https://127.0.0.1:" + clientPort;
    String peer = "https://127.0.0.1:" + peerPort;
    StoreProcess process =
        new StoreProcess(
            name,
            directory.resolve(name + ".log"),
            List.of(
                "--data-dir=" + directory.resolve(name),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer,
                "--cipher-suites=TLS_RSA_WITH_AES_256_GCM_SHA384,"
                    + "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,"
                    + "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"));
    for (String prefix : List.of("--", "--peer-")) {
      process.addFlag(prefix + "cert-file=" + directory.resolve("cert.pem"));
      process.addFlag(prefix + "key-file=" + directory.resolve("key.pem"));
      process.addFlag(prefix + "trusted-ca-file=" + directory.resolve("ca.pem"));
    }
    return new Server(process, new Port(clientPort, "http/1.1"), new Port(peerPort, peerProtocol));
  }

  private void install(String certificate, String key) throws IOException {
    Files.writeString(directory.resolve("cert.pem"), certificate);
    Files.writeString(directory.resolve("key.pem"), key);
  }

  private void awaitServed(TestCertificate expected, String what) throws InterruptedException {
    for (Server server : List.of(etcd, ours)) {
      for (String version : VERSIONS) {
        new Poller(List.of(server.process))
            .until(
                "%s to serve %s over %s".formatted(server.process.name(), what, version),
                () -> serves(server, version, expected));
      }
    }
  }

  private boolean serves(Server server, String version, TestCertificate expected) {
    try {
      return new TlsProbe(good, version)
          .get(server.clients.number, server.clients.protocol)
          .equals(Optional.of(expected.certificate()));
    } catch (IOException | GeneralSecurityException notListeningYet) {
      return false;
    }
  }

  private boolean accepts(Port port, String version, TestCertificate client) {
    try {
      return new TlsProbe(client, version).get(port.number, port.protocol).isPresent();
    } catch (IOException | GeneralSecurityException notConnected) {
      throw new AssertionError(notConnected);
    }
  }

  @Test
  void clientsAndPeersAreAcceptedAsByEtcdAndRejectionsAreExplained() throws Exception {
    requireSameVerdicts(ours.clients, etcd.clients, Map.of());
    // etcd also compares a peer's names with its source address.
    requireSameVerdicts(
        ours.peers,
        etcd.peers,
        Maps.toMap(
            Sets.filter(clients.cases.keySet(), name -> name.endsWith(" permits")), _ -> true));
    assertThat(ours.process.log())
        .contains(
            "the certificate expired at",
            "signed by an unknown authority",
            "lacks the extended key usage clientAuth",
            "\"subject\":\"CN=old\"",
            "ignoring cipher suites")
        .doesNotContain("OpenSslEngine", "Exception");

    for (String type : List.of("RSA2048", "secp521r1", "Ed25519")) {
      TestCertificate client =
          (type.equals("RSA2048") ? ClientCertificates.withoutSignatureUsage() : leaf(type))
              .key(type)
              .signedBy(clients.root);
      for (String version : VERSIONS) {
        assertThat(accepts(etcd.clients, version, client))
            .as("etcd, %s, %s", type, version)
            .isTrue();
        // The first attempt may fail, and the member learns of that later than the client.
        new Poller(List.of(ours.process))
            .until(
                "%s to be accepted over %s".formatted(type, version),
                () -> accepts(ours.clients, version, client));
      }
    }
    // Those keys have made the member use the JDK's TLS instead of BoringSSL.
    requireSameVerdicts(ours.clients, etcd.clients, Map.of());
  }

  private void requireSameVerdicts(Port own, Port theirs, Map<String, Boolean> known) {
    for (String version : VERSIONS) {
      Map<String, Boolean> differences = new TreeMap<>();
      Map<String, Boolean> verdicts = new TreeMap<>();
      for (var client : clients.cases.entrySet()) {
        boolean accepted = accepts(own, version, client.getValue());
        verdicts.put(client.getKey(), accepted);
        if (accepted != accepts(theirs, version, client.getValue())) {
          differences.put(client.getKey(), accepted);
        }
      }
      assertThat(verdicts).containsEntry("secp256r1", true).containsEntry("an expired root", false);
      assertThat(verdicts).containsEntry(ClientCertificates.ODD + "two intermediates", true);
      assertThat(differences).as(version).containsExactlyInAnyOrderEntriesOf(known);
    }
  }

  @Test
  void bothServeWithEveryTypeOfKeyAndLayoutOfFiles() throws Exception {
    for (String type : List.of("RSA2048", "secp384r1", "secp521r1", "Ed25519")) {
      TestCertificate own = leaf(type).key(type).signedBy(clients.root);
      install(own.chainPem(), own.traditionalKeyPem());
      awaitServed(own, type);
    }
    TestCertificate nameless = leaf("none").withoutSubject().signedBy(clients.root);
    install(nameless.chainPem(), nameless.keyPem());
    awaitServed(nameless, "a certificate without a subject");
    TestCertificate intermediate = authority("intermediate").signedBy(clients.root);
    for (String layout :
        List.of(
            "CHAIN\nKEY",
            "KEY\nCHAIN",
            """
            Bag Attributes
                localKeyID: 01
            subject=CN = x
            CHAIN
            Key Attributes: <No Attributes>
            KEY
            """,
            """
            -----BEGIN EC PARAMETERS-----
            BggqhkjOPQMBBw==
            -----END EC PARAMETERS-----
            KEY
            CHAIN
            """,
            "CHAIN\r\nKEY")) {
      TestCertificate own = leaf("layout").signedBy(intermediate);
      String file = layout.replace("KEY", "%1$s").replace("CHAIN", "%2$s");
      String content = String.format(file, own.keyPem(), own.chainPem());
      if (layout.contains("\r")) {
        content = content.replaceAll("\r?\n", "\r\n");
      }
      install(content, content);
      awaitServed(own, layout);
    }
  }
}
