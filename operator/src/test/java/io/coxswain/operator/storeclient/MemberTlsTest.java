package io.coxswain.operator.storeclient;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.certificates.CertificateTemplate.Usage;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A member that wants a certificate of everybody, called at its address.
class MemberTlsTest {
  private static final String SERVICE = "config-client.demo.svc";
  private static final char[] NO_PASSWORD = {};

  private final Instant now = Instant.now();
  private final KeyedCertificate authority =
      Issuer.createCa("CN=test", now.minusSeconds(60), now.plusSeconds(600));
  private final SSLServerSocket port = listen(issue(List.of(SERVICE), Usage.SERVER));
  private final GrpcStoreAdmin store =
      new GrpcStoreAdmin(MemberDeadlines.uniform(Duration.ofSeconds(30)));

  MemberTlsTest() throws IOException, GeneralSecurityException {
    Thread.startVirtualThread(this::serve);
  }

  private KeyedCertificate issue(List<String> hosts, Usage usage) {
    return Issuer.issue(
        authority,
        new CertificateTemplate(
            "O=test", hosts, Set.of(usage), now.minusSeconds(60), now.plusSeconds(600)));
  }

  private SSLServerSocket listen(KeyedCertificate own)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", own.key(), NO_PASSWORD, new Certificate[] {own.certificate()});
    store.setCertificateEntry("ca", authority.certificate());
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NO_PASSWORD);
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    SSLServerSocket socket =
        (SSLServerSocket)
            context
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    socket.setNeedClientAuth(true);
    return socket;
  }

  /// Speaks HTTP/1.1 alone, so that gRPC is turned away and the operator asks as a guest.
  private void serve() {
    while (!port.isClosed()) {
      try (SSLSocket client = (SSLSocket) port.accept()) {
        InputStream in = client.getInputStream();
        StringBuilder request = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '}'; next = in.read()) {
          request.append((char) next);
        }
        if (request.toString().startsWith("POST")) {
          String body = "{\"identity\":{\"member_id\":\"10\"}}";
          client
              .getOutputStream()
              .write(
                  "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                      .formatted(body.length(), body)
                      .getBytes(US_ASCII));
        }
      } catch (IOException refused) {
        // The next one may fare better.
      }
    }
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    port.close();
  }

  private Endpoint member(String serverName, KeyedCertificate trusted, KeyedCertificate own) {
    return member(
        new ClientIdentity(
            serverName, trusted.certificatePem(), own.certificatePem(), own.keyPem()));
  }

  private Endpoint member(ClientIdentity identity) {
    return new Endpoint("127.0.0.1", port.getLocalPort(), Optional.of(identity));
  }

  @Test
  void isKnownByTheNameOfItsService() {
    KeyedCertificate own = issue(List.of(), Usage.CLIENT);
    assertThat(store.describe(member(SERVICE, authority, own)).response().orElseThrow().memberId())
        .isEqualTo(new MemberId(10));
    assertThat(store.describe(member("other-client.demo.svc", authority, own)).response())
        .isEmpty();
  }

  @Test
  void isNotBelievedUnderAnotherAuthority() {
    KeyedCertificate own = issue(List.of(), Usage.CLIENT);
    KeyedCertificate another =
        Issuer.createCa("CN=test", now.minusSeconds(60), now.plusSeconds(600));
    assertThat(store.describe(member(SERVICE, another, own)).response()).isEmpty();
  }

  @Test
  void aDamagedCertificateOfTheOperatorLosesThisMemberAlone() throws InterruptedException {
    Endpoint member = member(new ClientIdentity(SERVICE, "x", "y", "z"));
    assertThat(store.describe(member).response()).isEmpty();
    CountDownLatch lost = new CountDownLatch(1);
    store.watchLeader(member, _ -> {}, lost::countDown).run();
    assertThat(lost.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(member.toString()).as("keys are not printed").doesNotContain("z]");
  }
}
