package io.coxswain.server.oracle;

import static io.coxswain.server.base.tls.TestCertificate.leaf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.Poller;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.StoreProcess;
import io.coxswain.server.base.tls.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Coxswain and etcd dial the same peers, each of which presents another certificate.
class DialedCertificateOracleIT {
  private static final String BY_NAME = "dialed by name: ";

  /// Whether Coxswain accepts what etcd does not, or the reverse. `docs/etcd-differences.md` has the reasons.
  private static final Map<String, Boolean> DIFFERENCES =
      Map.of(
          BY_NAME + "only the common name", true, BY_NAME + "the common name and an address", true);

  @TempDir Path directory;
  private final ClientCertificates certificates = new ClientCertificates();

  @Test
  void peersAreAcceptedAsByEtcdAndRejectionsAreExplained() throws Exception {
    addNames();
    certificates.cases.put(
        BY_NAME + "a partial wildcard", named("local*").signedBy(certificates.root));
    TestCertificate own = leaf("own").signedBy(certificates.root);
    Files.writeString(directory.resolve("ca.pem"), certificates.bundle());
    Files.writeString(directory.resolve("own.pem"), own.chainPem() + own.keyPem());

    Map<String, Boolean> theirs = verdictsOf("etcd");
    Map<String, Boolean> ours = verdictsOf("ours");

    assertThat(theirs).containsEntry("secp256r1", true).containsEntry("another address", false);
    assertThat(Maps.difference(ours, theirs).entriesDiffering().keySet())
        .isEqualTo(DIFFERENCES.keySet());
    assertThat(ours).containsAllEntriesOf(DIFFERENCES);
    assertThat(Files.readString(directory.resolve("ours.log")))
        .contains(
            "127.0.0.2", "the certificate expired at", "lacks the extended key usage serverAuth")
        .doesNotContain("OpenSslEngine", "Exception");
  }

  private void addNames() {
    Map.of(
            "another address",
            leaf("a").names(new GeneralName(GeneralName.iPAddress, "127.0.0.2")),
            "the address as a DNS name",
            named("127.0.0.1"),
            "the address as the common name",
            leaf("127.0.0.1").without(Extension.subjectAlternativeName),
            BY_NAME + "its name",
            named("localhost"),
            BY_NAME + "its name in capitals",
            named("LOCALHOST"),
            BY_NAME + "another name",
            named("example.org"),
            BY_NAME + "a wildcard",
            named("*.localhost"),
            BY_NAME + "only its address",
            leaf("a"),
            BY_NAME + "the common name and an address",
            leaf("localhost"),
            BY_NAME + "only the common name",
            leaf("localhost").without(Extension.subjectAlternativeName))
        .forEach(
            (name, builder) -> certificates.cases.put(name, builder.signedBy(certificates.root)));
  }

  private static TestCertificate.Builder named(String name) {
    return leaf("a").names(new GeneralName(GeneralName.dNSName, name));
  }

  private Map<String, Boolean> verdictsOf(String system) throws Exception {
    Map<String, FakeTlsPeer> peers = new TreeMap<>();
    List<String> others = new ArrayList<>();
    for (var one : certificates.cases.entrySet()) {
      FakeTlsPeer peer = new FakeTlsPeer(one.getValue());
      peers.put(one.getKey(), peer);
      String host = one.getKey().startsWith(BY_NAME) ? "localhost" : "127.0.0.1";
      others.add("m%d=https://%s:%d".formatted(peers.size(), host, peer.port()));
    }
    try (StoreProcess member = member(system, String.join(",", others))) {
      member.start();
      new Poller(List.of(member))
          .until(
              system + " to dial all peers",
              () -> peers.values().stream().allMatch(peer -> peer.accepted().isDone()));
      return new TreeMap<>(Maps.transformValues(peers, peer -> peer.accepted().join()));
    } finally {
      for (FakeTlsPeer peer : peers.values()) {
        peer.close();
      }
    }
  }

  private StoreProcess member(String system, String others) {
    String client = FreePorts.url();
    String peer = "https://127.0.0.1:" + FreePorts.one();
    StoreProcess process =
        new StoreProcess(
            system,
            directory.resolve(system + ".log"),
            List.of(
                "--data-dir=" + directory.resolve(system),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer + "," + others,
                "--peer-cert-file=" + directory.resolve("own.pem"),
                "--peer-key-file=" + directory.resolve("own.pem"),
                "--peer-trusted-ca-file=" + directory.resolve("ca.pem")));
    if (system.equals("etcd")) {
      process.useProgram(List.of(RealEtcd.program().toString()));
    }
    return process;
  }
}
