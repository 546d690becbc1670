package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.Link;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.peer.PeerGrpc;
import io.coxswain.api.peer.RecallReply;
import io.coxswain.api.peer.RecallRequest;
import io.coxswain.api.peer.RetainedFilesRequest;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.harness.Checkout;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Release;
import io.coxswain.server.base.tls.TestCertificate;
import io.coxswain.server.cluster.peer.identity.PeerIdentity;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One CA signs the certificates of members and applications.
@Timeout(600)
class MemberCertificatesIT {
  @TempDir Path directory;
  private TlsCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void anApplicationIsRejectedAlsoByAMemberThatRestartsAlone() throws Exception {
    prepare("a", "b");
    issue("elsewhere", leaf().names(new GeneralName(GeneralName.iPAddress, "192.0.2.1")));
    issue("fitting", leaf().names(new GeneralName(GeneralName.dNSName, "localhost")));
    cluster.startAll();
    MemberProcess a = cluster.member("a");
    a.await("to reject the application", () -> !actsAsMember("app", "a"));

    assertThat(actsAsMember("elsewhere", "a")).isFalse();
    assertThat(actsAsMember("b", "a")).isTrue();
    a.await("to resolve a name to a member's address", () -> actsAsMember("fitting", "a"));
    assertThat(recall("app", "a").getMembersList()).as("for a joining member").hasSize(2);
    assertThat(doubted(a)).isEmpty();

    cluster.member("b").kill();
    a.kill();
    a.start();
    a.await("to open its peer port", () -> recall("app", "a").getMemberId() != 0);
    assertThat(actsAsMember("app", "a")).isFalse();
  }

  @Test
  void noCertificateOfAMemberCostsTheQuorum() throws Exception {
    prepare("a", "b");
    issueWithoutNames("b-calls");
    cluster.startAll();
    MemberProcess a = cluster.member("a");
    MemberProcess b = cluster.member("b");
    a.await("to report b", () -> doubted(a).equals(List.of("b")));
    assertThat(actsAsMember("app", "a")).isTrue();

    cluster.ca.issue(directory.resolve("b-calls"), "secp256r1", "b");
    a.await("to reject the application", () -> !actsAsMember("app", "a"));
    b.await("to reject the application", () -> !actsAsMember("app", "b"));

    a.kill();
    b.kill();
    issueWithoutNames("a-calls");
    issueWithoutNames("b-calls");
    cluster.startAll();
    a.await("to write", () -> a.put("k", "v") > 1);

    MemberProcess c = cluster.add("c");
    issueWithoutNames("c-calls");
    MemberAddRequest add = MemberAddRequest.newBuilder().addPeerURLs(cluster.peerUrl("c")).build();
    a.await("to add c", () -> a.cluster().memberAdd(add).hasMember());
    c.start("--initial-cluster-state=existing");
    c.await("to write", () -> c.put("k", "v") > 1);
    c.await("to reject the application", () -> !actsAsMember("app", "c"));
    assertThat(actsAsMember("app", "a")).isFalse();
    a.await("to report all", () -> doubted(a).equals(List.of("a", "b", "c")));
  }

  @Test
  void aMemberThatIsRolledBackKeepsItsPlaceWithAnyCertificate() throws Exception {
    prepare("a", "b");
    List<String> released = List.of(Release.last().launcher().toString());
    MemberProcess a = cluster.member("a");
    MemberProcess b = cluster.member("b");
    // An initial member of the last release keeps the feature level from being raised.
    b.useProgram(released);
    cluster.startAll();
    b.stop();
    b.useProgram(List.of(Checkout.launcher().toString()));
    b.start();
    a.await("to reject the application", () -> !actsAsMember("app", "a"));

    b.stop();
    issueWithoutNames("b-calls");
    b.useProgram(released);
    b.start();

    b.await("to reach a", () -> describe(b).getLinksList().stream().anyMatch(Link::getConnected));
    b.await("to write", () -> b.put("k", "v") > 1);
    a.await("to report b", () -> doubted(a).equals(List.of("b")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--peer-skip-client-san-verification",
        "--experimental-peer-skip-client-san-verification",
        "--peer-cert-allowed-cn=app"
      })
  void aFlagReplacesTheCheck(String flag) throws Exception {
    prepare("a");
    cluster.startAll();
    MemberProcess a = cluster.member("a");
    a.await("to reject the application", () -> !actsAsMember("app", "a"));
    a.stop();

    cluster.startAll(flag);

    assertThat(actsAsMember("app", "a")).isTrue();
    assertThat(doubted(a)).isEmpty();
  }

  private void prepare(String... members) throws IOException {
    cluster = new TlsCluster(directory, members);
    issueWithoutNames("app");
  }

  private static TestCertificate.Builder leaf() {
    return TestCertificate.leaf("app");
  }

  private void issueWithoutNames(String stem) throws IOException {
    issue(stem, leaf().without(Extension.subjectAlternativeName));
  }

  private void issue(String stem, TestCertificate.Builder leaf) throws IOException {
    TestCertificate issued = leaf.signedBy(cluster.ca);
    Files.writeString(directory.resolve(stem + ".crt"), issued.chainPem());
    Files.writeString(directory.resolve(stem + ".key"), issued.keyPem());
  }

  private static DescribeResponse describe(MemberProcess member) {
    return member.admin().describe(DescribeRequest.getDefaultInstance());
  }

  private static List<String> doubted(MemberProcess member) {
    return describe(member).getCertificateFindingsList().stream()
        .map(Finding::getCulprit)
        .sorted()
        .toList();
  }

  private RecallReply recall(String certificate, String member) {
    return call(certificate, member, peer -> peer.recall(RecallRequest.getDefaultInstance()));
  }

  /// Calls in the called member's own name, which a cluster of one accepts too.
  private boolean actsAsMember(String certificate, String member) {
    RecallReply known = recall(certificate, member);
    RetainedFilesRequest request =
        RetainedFilesRequest.newBuilder()
            .setRoute(
                new PeerIdentity(known.getClusterId(), known.getMemberId(), 1)
                    .routeTo(known.getMemberId()))
            .build();
    try {
      var _ = call(certificate, member, peer -> peer.retainedFiles(request));
      return true;
    } catch (StatusRuntimeException rejected) {
      assertThat(rejected).hasMessageContaining("names no member's host");
      return false;
    }
  }

  private <T> T call(
      String certificate, String member, Function<PeerGrpc.PeerBlockingStub, T> request) {
    try {
      ManagedChannel channel =
          Grpc.newChannelBuilderForAddress(
                  "127.0.0.1",
                  cluster.peerPort(member),
                  TlsChannelCredentials.newBuilder()
                      .keyManager(TlsCluster.keyManager(directory.resolve(certificate)))
                      .trustManager(directory.resolve("ca.crt").toFile())
                      .build())
              .build();
      try {
        return request.apply(PeerGrpc.newBlockingStub(channel));
      } finally {
        channel.shutdownNow();
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
