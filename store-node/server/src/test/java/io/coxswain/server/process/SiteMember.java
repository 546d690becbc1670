package io.coxswain.server.process;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.server.base.tls.TestCertificate;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.x509.GeneralName;

/// The only member of a site that has its own CA. Both of its ports accept TLS and plaintext.
final class SiteMember implements AutoCloseable {
  final MemberProcess process;
  final int peerPort = FreePorts.one();
  private final Path home;
  private final List<ManagedChannel> channels = new ArrayList<>();

  SiteMember(Path directory, String site) throws IOException {
    home = Files.createDirectories(directory.resolve(site));
    TestCertificate authority = TestCertificate.authority(site + "-ca").selfSigned();
    TestCertificate own =
        TestCertificate.leaf(site)
            .names(
                new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
                new GeneralName(GeneralName.dNSName, "peers.example"))
            .signedBy(authority);
    Files.writeString(home.resolve("ca.crt"), authority.chainPem());
    Files.writeString(home.resolve("tls.crt"), own.chainPem());
    Files.writeString(home.resolve("tls.key"), own.keyPem());
    Files.copy(home.resolve("ca.crt"), home.resolve("trusted.crt"));
    int clientPort = FreePorts.one();
    process =
        new MemberProcess(
            site,
            home,
            clientPort,
            List.of(
                "--site=" + site,
                "--listen-client-urls=" + FreePorts.url(clientPort) + "," + https(clientPort),
                "--advertise-client-urls=" + https(clientPort),
                "--listen-peer-urls=" + FreePorts.url(peerPort) + "," + https(peerPort),
                "--peer-cert-allowed-hostname=peers.example",
                "--snapshot-count=5",
                "--snapshot-catchup-entries=1"));
    for (String side : List.of("--", "--peer-")) {
      process.addFlag(side + "cert-file=" + home.resolve("tls.crt"));
      process.addFlag(side + "key-file=" + home.resolve("tls.key"));
      process.addFlag(side + "trusted-ca-file=" + home.resolve("trusted.crt"));
    }
  }

  static String https(int port) {
    return "https://127.0.0.1:" + port;
  }

  void trust(SiteMember other) throws IOException {
    Files.write(
        home.resolve("trusted.crt"),
        Files.readAllBytes(other.home.resolve("ca.crt")),
        StandardOpenOption.APPEND);
  }

  /// Calls a port with this site's certificate, and the CAs that it trusts at the moment.
  AdminGrpc.AdminBlockingStub calling(int port) throws IOException {
    return calling(
        port,
        TlsChannelCredentials.newBuilder()
            .trustManager(home.resolve("trusted.crt").toFile())
            .keyManager(home.resolve("tls.crt").toFile(), home.resolve("tls.key").toFile())
            .build());
  }

  AdminGrpc.AdminBlockingStub calling(int port, ChannelCredentials credentials) {
    channels.add(Grpc.newChannelBuilderForAddress("127.0.0.1", port, credentials).build());
    return AdminGrpc.newBlockingStub(channels.getLast());
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    process.close();
  }
}
